import { useEffect, useId, useRef, useState } from 'react';
import { useForm, useUnfinished } from '../form/form-context';

interface HeldInputProps {
  readonly label: string;
  readonly value: string;
  /** Updates the schema, or returns an error message. Rejected text stays in the input until it is valid. */
  readonly onType: (next: string) => string | undefined;
  readonly className?: string;
  readonly placeholder?: string;
  /** The input's pointer in the schema. The input takes the focus if that value was just added. */
  readonly pointer?: string;
}

/** An input in the schema table that buffers its text until it is valid for the schema. */
export function HeldInput({ label, value, onType, className, placeholder, pointer }: HeldInputProps) {
  const { isReadOnly, added } = useForm();
  const control = useRef<HTMLInputElement>(null);
  const id = useId();
  const [held, setHeld] = useState<{ readonly typed: string; readonly instead: string; readonly why: string }>();
  // An external change to the value, such as an undo, discards the typed text.
  const mistake = held?.instead === value ? held : undefined;
  useUnfinished(mistake !== undefined);
  useEffect(() => {
    if (pointer === undefined || added.pointer !== pointer) return;
    added.pointer = undefined;
    control.current?.focus();
    control.current?.select();
  }, []);
  const change = (typed: string): void => {
    const why = onType(typed);
    setHeld(why === undefined ? undefined : { typed, instead: value, why });
  };
  return (
    <span className={className}>
      <input
        ref={control}
        dir="auto"
        aria-label={label}
        aria-invalid={mistake !== undefined}
        aria-describedby={mistake && id}
        autoComplete="off"
        spellCheck={false}
        placeholder={placeholder}
        readOnly={isReadOnly}
        value={mistake?.typed ?? value}
        onChange={({ currentTarget }) => change(currentTarget.value)}
      />
      {mistake && (
        <span id={id} role="alert" className="error">
          {mistake.why}
        </span>
      )}
    </span>
  );
}
