import { lazy, Suspense, useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { setValue } from '../../../json/json-edits';
import { referenceTo } from '../../../json/secret-references';
import '../../secret-inputs/secrets.css';
import type { ProjectSecrets } from '../../secret-inputs/secrets-context';
import { Icon } from '../../../ui/icons';
import { UserText } from '../../../ui/user-text';
import { FieldFrame } from '../fields/field-frame';
import type { FieldProps } from '../fields/field-props';
import { useErrorsIn, useForm } from '../form-context';
import { useFocusWhenAdded } from '../fields/scalar-fields';

const PutSecret = lazy(async () => ({ default: (await import('../../secret-inputs/put-secret')).PutSecret }));

interface SecretFieldProps extends FieldProps {
  readonly projectSecrets: ProjectSecrets;
  /** The name of the referenced secret. */
  readonly name: string;
}

/** A secret reference. Shows the secret's name, never its value. */
export function SecretField({ projectSecrets: { projectId, secrets, owner }, name, ...props }: SecretFieldProps) {
  const { path } = props;
  const { edit, isReadOnly, justAdded } = useForm();
  const control = useFocusWhenAdded<HTMLSelectElement>(props);
  const [isDialogOpen, setIsDialogOpen] = useState(false);
  const hasError = useErrorsIn(path) !== undefined;
  const existing = secrets.find((secret) => secret.name === name);
  const change = (next: string): void => {
    justAdded.pointer = pointerOf(path);
    edit((text) => setValue(text, path, next === '' ? '""' : referenceTo(next)));
  };
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <>
          <Icon name="secret" size={15} />
          <select
            {...attributes}
            ref={control}
            disabled={isReadOnly}
            value={name}
            onChange={({ currentTarget }) => change(currentTarget.value)}
          >
            {!existing && <option value={name}>secret {name}</option>}
            {secrets.map((secret) => (
              <option key={secret.name} value={secret.name}>
                secret {secret.name}
              </option>
            ))}
            <option value="">plain text (not a secret)</option>
          </select>
          {!isReadOnly && (
            <button
              type="button"
              onClick={() => setIsDialogOpen(true)}
              aria-label={`${existing ? 'Rotate' : 'Create secret'}: ${name}`}
            >
              {existing ? 'Rotate' : 'Create secret'}
            </button>
          )}
          {owner !== undefined && (
            <span className="hint">
              in <UserText>{owner}</UserText>
            </span>
          )}
          {owner === undefined && !existing && !hasError && (
            <span role="alert" className="below-input error">
              This secret does not exist here. Secrets are set per environment.
            </span>
          )}
          {isDialogOpen && (
            <Suspense>
              <PutSecret projectId={projectId} name={name} existing={existing} onClose={() => setIsDialogOpen(false)} />
            </Suspense>
          )}
        </>
      )}
    </FieldFrame>
  );
}
