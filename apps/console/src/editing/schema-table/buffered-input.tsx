import { useEffect, useId, useRef, useState } from 'react';
import { useForm, useIncompleteInput } from '../form/form-context';

interface BufferedInputProps {
  readonly label: string;
  readonly value: string;
  /** Updates the schema, or returns an error message. Rejected text stays in the input until the user corrects it. */
  readonly onType: (next: string) => string | undefined;
  /** The input's pointer in the schema. The input takes the focus if that value was just added. */
  readonly pointer?: string;
}

/** An input in the schema table that buffers its text until it is valid for the schema. */
export function BufferedInput({ label, value, onType, pointer }: BufferedInputProps) {
  const { isReadOnly, justAdded } = useForm();
  const control = useRef<HTMLInputElement>(null);
  const id = useId();
  const [buffered, setBuffered] = useState<{
    readonly typed: string;
    readonly baseValue: string;
    readonly error: string;
  }>();
  // An external change to the value, such as an undo, discards the typed text.
  const invalidInput = buffered?.baseValue === value ? buffered : undefined;
  useIncompleteInput(label, invalidInput !== undefined);
  useEffect(() => {
    if (pointer === undefined || justAdded.pointer !== pointer) return;
    justAdded.pointer = undefined;
    control.current?.focus();
    control.current?.select();
    // oxlint-disable-next-line react/exhaustive-deps -- Only a newly mounted input takes the focus.
  }, []);
  const change = (typed: string): void => {
    const error = onType(typed);
    setBuffered(error === undefined ? undefined : { typed, baseValue: value, error });
  };
  return (
    <span>
      <input
        ref={control}
        dir="auto"
        aria-label={label}
        aria-invalid={invalidInput !== undefined}
        aria-describedby={invalidInput && id}
        autoComplete="off"
        spellCheck={false}
        readOnly={isReadOnly}
        value={invalidInput?.typed ?? value}
        onChange={({ currentTarget }) => change(currentTarget.value)}
      />
      {invalidInput && (
        <span id={id} role="alert" className="error">
          {invalidInput.error}
        </span>
      )}
    </span>
  );
}
