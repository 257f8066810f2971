import { lazy, Suspense, useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { setValue } from '../json/json-edits';
import { referenceTo } from '../json/secret-references';
import '../secrets/secrets.css';
import { useSecretsHere } from '../secrets/known-secrets';
import { Icon } from '../ui/icons';
import { titleOf } from './field-frame';
import type { KindOfFieldProps } from './field-props';
import { useForm } from './form-context';

const MoveToSecret = lazy(async () => ({ default: (await import('../secrets/move-to-secret')).MoveToSecret }));

/** Offers to put a text into a secret. Where the schema calls it confidential, this says who can read it. */
export function ToSecret({ path, label, placed, rules, isConfidential }: Omit<KindOfFieldProps, 'kinds'>) {
  const here = useSecretsHere();
  const { edit, isReadOnly, added } = useForm();
  const [isOpen, setIsOpen] = useState(false);
  if (!here || isReadOnly) return null;
  const text = String(placed.node.value);
  const refer = (name: string): void => {
    added.pointer = pointerOf(path);
    edit((source) => setValue(source, path, referenceTo(name)));
  };
  return (
    <>
      <button
        type="button"
        className={isConfidential ? undefined : 'quiet to-secret'}
        title="Put into a secret"
        aria-label={`Put into a secret: ${titleOf(rules) ?? label}`}
        onClick={() => setIsOpen(true)}
      >
        <Icon name="secret" size={15} />
        {isConfidential && 'Put into a secret'}
      </button>
      {isConfidential && text !== '' && (
        <span className="beneath why">Everybody who may look at this config can read this text.</span>
      )}
      {isOpen && (
        <Suspense>
          <MoveToSecret here={here} path={path} text={text} onMoved={refer} onClose={() => setIsOpen(false)} />
        </Suspense>
      )}
    </>
  );
}
