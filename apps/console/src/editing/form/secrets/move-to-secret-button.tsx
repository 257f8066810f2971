import { lazy, Suspense, useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { setValue } from '../../../json/json-edits';
import { referenceTo } from '../../../json/secret-references';
import '../../secret-inputs/secrets.css';
import { useProjectSecrets } from '../../secret-inputs/secrets-context';
import { Icon } from '../../../ui/icons';
import { titleOf } from '../fields/field-frame';
import type { TypedFieldProps } from '../fields/field-props';
import { useForm } from '../form-context';

const MoveToSecret = lazy(async () => ({ default: (await import('../../secret-inputs/move-to-secret')).MoveToSecret }));

/** Offers to move a string to a secret. If the schema marks it as sensitive, also warns who can read it. */
export function MoveToSecretButton({ path, label, json, subschema, isConfidential }: Omit<TypedFieldProps, 'kinds'>) {
  const projectSecrets = useProjectSecrets();
  const { edit, isReadOnly, justAdded } = useForm();
  const [isOpen, setIsOpen] = useState(false);
  if (!projectSecrets || isReadOnly) return null;
  const text = String(json.node.value);
  const setReference = (name: string): void => {
    justAdded.pointer = pointerOf(path);
    edit((source) => setValue(source, path, referenceTo(name)));
  };
  return (
    <>
      <button
        type="button"
        className={isConfidential ? undefined : 'quiet to-secret'}
        title="Move to secret"
        aria-label={`Move to secret: ${titleOf(subschema) ?? label}`}
        onClick={() => setIsOpen(true)}
      >
        <Icon name="secret" size={15} />
        {isConfidential && 'Move to secret'}
      </button>
      {isConfidential && text !== '' && (
        <span className="below-input hint">Anyone who can view this config can read this value.</span>
      )}
      {isOpen && (
        <Suspense>
          <MoveToSecret
            projectSecrets={projectSecrets}
            path={path}
            text={text}
            onMoved={setReference}
            onClose={() => setIsOpen(false)}
          />
        </Suspense>
      )}
    </>
  );
}
