import { pointerOf } from '@config-guardian/values';
import { setValue } from '../json/json-edits';
import { FieldFrame } from './field-frame';
import type { KindOfFieldProps } from './field-props';
import { useForm } from './form-context';
import { KindChoice } from './kind-choice';
import { kindsBesideNothing } from './value-kinds';

/** A field for `null`. */
export function NothingField(props: KindOfFieldProps) {
  const { path, allRules } = props;
  const { edit, isReadOnly, added } = useForm();
  const setFirstValue = (first: string): void => {
    added.pointer = pointerOf(path);
    edit((text) => setValue(text, path, first));
  };
  const kinds = kindsBesideNothing(allRules);
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <>
          <input {...attributes} readOnly value="not set" className="null-value" />
          {kinds.length > 0 && !isReadOnly && (
            <KindChoice kinds={() => kinds} onChoose={setFirstValue}>
              Set value
            </KindChoice>
          )}
        </>
      )}
    </FieldFrame>
  );
}

export function EmptyButton({ path, label }: Pick<KindOfFieldProps, 'path' | 'label'>) {
  const { edit, isReadOnly } = useForm();
  if (isReadOnly) return null;
  return (
    <button type="button" aria-label={`Clear ${label}`} onClick={() => edit((text) => setValue(text, path, 'null'))}>
      Clear
    </button>
  );
}
