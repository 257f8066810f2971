import { useState } from 'react';
import { setValue } from '../json/json-edits';
import { compact, parseJson, textOf } from '../json/json-tree';
import type { FieldProps } from './field-props';
import { FieldFrame } from './field-frame';
import { useForm, useUnfinished } from './form-context';

/** Edits a value as raw JSON when no other control fits. The value does not change until the input is valid. */
export function WrittenField(props: FieldProps) {
  const { path, placed } = props;
  const { edit, isReadOnly } = useForm();
  const present = textOf(placed);
  const [begun, setBegun] = useState<{ readonly typed: string; readonly instead: string }>();
  // An external change to the value, such as an undo, discards the typed text.
  const typed = begun?.instead === compact(present) ? begun.typed : undefined;
  const mistake = typed === undefined ? undefined : parseJson(typed).mistakes[0];
  useUnfinished(mistake !== undefined);
  const change = (next: string): void => {
    const isJson = parseJson(next).root !== undefined;
    setBegun({ typed: next, instead: compact(isJson ? next : present) });
    if (isJson) edit((text) => setValue(text, path, next.trim()));
  };
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <span className="tall">
          <textarea
            {...attributes}
            className="code"
            spellCheck={false}
            readOnly={isReadOnly}
            rows={Math.min(12, (typed ?? present).split('\n').length + 1)}
            value={typed ?? present}
            onBlur={() => !mistake && setBegun(undefined)}
            onChange={({ currentTarget }) => change(currentTarget.value)}
          />
          {mistake && (
            <span role="alert" className="error">
              {mistake.message}. The value is unchanged until this is valid JSON.
            </span>
          )}
        </span>
      )}
    </FieldFrame>
  );
}
