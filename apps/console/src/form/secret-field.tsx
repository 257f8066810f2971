import { lazy, Suspense, useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { setValue } from '../json/json-edits';
import { referenceTo } from '../json/secret-references';
import '../secrets/secrets.css';
import type { KnownSecrets } from '../secrets/known-secrets';
import { Icon } from '../ui/icons';
import { FieldFrame } from './field-frame';
import type { FieldProps } from './field-props';
import { useErrorsIn, useForm } from './form-context';
import { useArrival } from './scalar-fields';

const PutSecret = lazy(async () => ({ default: (await import('../secrets/put-secret')).PutSecret }));

interface SecretFieldProps extends FieldProps {
  readonly here: KnownSecrets;
  /** The name of the referenced secret. */
  readonly name: string;
}

/** A secret reference. Shows the secret's name, never its value. */
export function SecretField({ here: { projectId, secrets }, name, ...props }: SecretFieldProps) {
  const { path } = props;
  const { edit, isReadOnly, added } = useForm();
  const control = useArrival<HTMLSelectElement>(props);
  const [isPutting, setIsPutting] = useState(false);
  const isTold = useErrorsIn(path) !== undefined;
  const present = secrets.find((secret) => secret.name === name);
  const change = (next: string): void => {
    added.pointer = pointerOf(path);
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
            {!present && <option value={name}>secret {name}</option>}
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
              onClick={() => setIsPutting(true)}
              aria-label={`${present ? 'Rotate' : 'Create secret'}: ${name}`}
            >
              {present ? 'Rotate' : 'Create secret'}
            </button>
          )}
          {!present && !isTold && (
            <span role="alert" className="below-input error">
              This secret does not exist here. Secrets are set per environment.
            </span>
          )}
          {isPutting && (
            <Suspense>
              <PutSecret projectId={projectId} name={name} present={present} onClose={() => setIsPutting(false)} />
            </Suspense>
          )}
        </>
      )}
    </FieldFrame>
  );
}
