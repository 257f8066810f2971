import { useState } from 'react';
import { setValue } from '../../../json/json-edits';
import { compact, parseJson, textOf } from '../../../json/json-tree';
import type { FieldProps } from './field-props';
import { FieldFrame } from './field-frame';
import { useForm, useIncompleteInput } from '../form-context';

/** Edits a value as raw JSON when no other control fits. The value does not change until the input is valid. */
export function RawJsonField(props: FieldProps) {
  const { path, json } = props;
  const { edit, isReadOnly } = useForm();
  const current = textOf(json);
  const [pending, setPending] = useState<{ readonly typedText: string; readonly baseValue: string }>();
  // An external change to the value, such as an undo, discards the typed text.
  const typedText = pending?.baseValue === compact(current) ? pending.typedText : undefined;
  const syntaxError = typedText === undefined ? undefined : parseJson(typedText).syntaxErrors[0];
  useIncompleteInput(syntaxError !== undefined);
  const change = (next: string): void => {
    const isJson = parseJson(next).root !== undefined;
    setPending({ typedText: next, baseValue: compact(isJson ? next : current) });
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
            rows={Math.min(12, (typedText ?? current).split('\n').length + 1)}
            value={typedText ?? current}
            onBlur={() => !syntaxError && setPending(undefined)}
            onChange={({ currentTarget }) => change(currentTarget.value)}
          />
          {syntaxError && (
            <span role="alert" className="error">
              {syntaxError.message}. The value is unchanged until this is valid JSON.
            </span>
          )}
        </span>
      )}
    </FieldFrame>
  );
}
