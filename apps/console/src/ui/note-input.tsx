import { TextInput } from '@mantine/core';

interface NoteInputProps {
  readonly value: string;
  readonly onChange: (note: string) => void;
  readonly isFirst?: boolean;
}

/** The reason for a change, which is recorded in the history. */
export const NoteInput = ({ value, onChange, isFirst = false }: NoteInputProps) => (
  <TextInput
    label="Reason"
    description="Optional. Shown in the history."
    maxLength={500}
    data-autofocus={isFirst || undefined}
    value={value}
    onChange={(event) => onChange(event.currentTarget.value)}
  />
);
