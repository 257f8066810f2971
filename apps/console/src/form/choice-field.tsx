import { setValue } from '../json/json-edits';
import { compact, kindOf, textOf } from '../json/json-tree';
import type { FieldProps } from './field-props';
import { FieldFrame } from './field-frame';
import type { Choice } from './field-rules';
import { useForm } from './form-context';

/** A dropdown of allowed values. A current value that is not in the list stays visible until the user picks another. */
export function ChoiceField({ choices, ...props }: FieldProps & { readonly choices: readonly Choice[] }) {
  const { path, placed } = props;
  const { edit, isReadOnly } = useForm();
  // Normalize, because JSON can escape the same string in several ways.
  const present = kindOf(placed) === 'string' ? JSON.stringify(placed.node.value) : compact(textOf(placed));
  const isKnown = choices.some(({ text }) => text === present);
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <>
          <select
            {...attributes}
            disabled={isReadOnly}
            value={present}
            onChange={({ currentTarget }) => edit((text) => setValue(text, path, currentTarget.value))}
          >
            {!isKnown && <option value={present}>{present}</option>}
            {choices.map(({ text, label }) => (
              <option key={text} value={text}>
                {text === 'null' ? 'not set' : label}
              </option>
            ))}
          </select>
        </>
      )}
    </FieldFrame>
  );
}
