import { setValue } from '../../../json/json-edits';
import { compact, kindOf, textOf } from '../../../json/json-tree';
import type { FieldProps } from './field-props';
import { FieldFrame } from './field-frame';
import type { Choice } from '../../schema/subschema';
import { useForm } from '../form-context';

/** A dropdown of allowed values. A current value that is not in the list stays visible until the user picks another. */
export function ChoiceField({ choices, ...props }: FieldProps & { readonly choices: readonly Choice[] }) {
  const { path, json } = props;
  const { edit, isReadOnly } = useForm();
  // Normalize, because JSON can escape the same string in several ways.
  const current = kindOf(json) === 'string' ? JSON.stringify(json.node.value) : compact(textOf(json));
  const isListed = choices.some(({ text }) => text === current);
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <>
          <select
            {...attributes}
            disabled={isReadOnly}
            value={current}
            onChange={({ currentTarget }) => edit((text) => setValue(text, path, currentTarget.value))}
          >
            {!isListed && <option value={current}>{current}</option>}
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
