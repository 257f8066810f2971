import { TextInput } from '@mantine/core';

interface NoteInputProps {
  readonly value: string;
  readonly onChange: (note: string) => void;
  readonly autoFocus?: boolean;
}

/** The reason for a change, which is recorded in the history. */
export const NoteInput = ({ value, onChange, autoFocus = false }: NoteInputProps) => (
  <TextInput
    label="Reason"
    description="Optional. Shown in the history."
    maxLength={500}
    data-autofocus={autoFocus || undefined}
    value={value}
    onChange={(event) => onChange(event.currentTarget.value)}
  />
);
