import { useState } from 'react';
import { fieldOf, itemsOf, kindOf, textOf } from '../../json/json-tree';
import { useForm, useIncompleteInput } from '../form/form-context';
import { numberTypeOf, type Rule } from './rule';
import { setChoices } from './rule-edits';

const numberFormats = {
  integer: { pattern: /^-?(?:0|[1-9]\d*)$/, error: 'Enter one whole number per line' },
  number: { pattern: /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/, error: 'Enter one number per line' },
};

/** Edits an enum with one value per line. Blank lines are ignored. The values are numbers if the rule's type says so. */
export function AllowedValues({ rule, name }: { readonly rule: Rule; readonly name: string }) {
  const { edit, isReadOnly } = useForm();
  const list = fieldOf(rule.constraints, 'enum');
  const values = (list ? itemsOf(list) : [])
    .map((item) => (kindOf(item) === 'string' ? String(item.node.value) : textOf(item)))
    .join('\n');
  const [typed, setTyped] = useState<{ readonly text: string; readonly values: string; readonly error?: string }>();
  // An external change to the values, such as an undo, discards the typed text.
  const { text, error } = typed?.values === values ? typed : { text: values, error: undefined };
  useIncompleteInput(`Allowed values, ${name}`, error !== undefined);
  const numberType = numberTypeOf(rule.constraints);
  const format = numberType && numberFormats[numberType];
  const change = (input: string): void => {
    const lines = input.split('\n').filter((line) => line.trim() !== '');
    const next = format ? lines.map((line) => line.trim()) : lines;
    if (format && !next.every((line) => format.pattern.test(line)))
      return setTyped({ text: input, values, error: format.error });
    setTyped({ text: input, values: next.join('\n') });
    edit(setChoices(rule.constraintsPath, format ? next : next.map((line) => JSON.stringify(line))));
  };
  return (
    <label>
      <span>Allowed {numberType ?? 'string'}s, one per line</span>
      <textarea
        aria-label={`Allowed values, ${name}`}
        aria-invalid={error !== undefined}
        readOnly={isReadOnly}
        spellCheck={false}
        rows={Math.min(8, text.split('\n').length + 1)}
        value={text}
        onChange={({ currentTarget }) => change(currentTarget.value)}
      />
      {error && (
        <span role="alert" className="error">
          {error}
        </span>
      )}
    </label>
  );
}
