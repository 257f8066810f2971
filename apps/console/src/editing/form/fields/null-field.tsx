import { pointerOf } from '@config-guardian/values';
import { setValue } from '../../../json/json-edits';
import { FieldFrame } from './field-frame';
import type { TypedFieldProps } from './field-props';
import { useForm } from '../form-context';
import { KindChoice } from './kind-choice';
import { nonNullKinds } from '../../schema/value-kinds';

/** A field for `null`. */
export function NullField(props: TypedFieldProps) {
  const { path, fullSubschema } = props;
  const { edit, isReadOnly, justAdded } = useForm();
  const setInitialValue = (initial: string): void => {
    justAdded.pointer = pointerOf(path);
    edit((text) => setValue(text, path, initial));
  };
  const kinds = nonNullKinds(fullSubschema);
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <>
          <input {...attributes} readOnly value="not set" className="null-value" />
          {kinds.length > 0 && !isReadOnly && (
            <KindChoice kinds={() => kinds} onChoose={setInitialValue}>
              Set value
            </KindChoice>
          )}
        </>
      )}
    </FieldFrame>
  );
}

export function ClearButton({ path, label }: Pick<TypedFieldProps, 'path' | 'label'>) {
  const { edit, isReadOnly } = useForm();
  if (isReadOnly) return null;
  return (
    <button type="button" aria-label={`Clear ${label}`} onClick={() => edit((text) => setValue(text, path, 'null'))}>
      Clear
    </button>
  );
}
