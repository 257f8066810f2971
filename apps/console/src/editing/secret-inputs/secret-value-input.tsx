import { describeOuterWhitespace } from '@config-guardian/values';
import { Checkbox, Stack, Text, Textarea } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { KeyboardEvent } from 'react';
import './secrets.css';

interface SecretValueInputProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/**
 * The input for a secret's value, which may be multi-line, like a certificate. It is never prefilled, and is not a
 * password input because browsers would offer to save it.
 */
export function SecretValueInput({ value, onChange }: SecretValueInputProps) {
  const [isRevealed, visibility] = useDisclosure();
  const isMultiline = value.includes('\n');
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key !== 'Enter' || event.shiftKey || isMultiline) return;
    event.preventDefault();
    // As in a text input, Enter clicks the submit button, which may have a handler of its own.
    event.currentTarget.form?.querySelector<HTMLButtonElement>('[type="submit"]')?.click();
  };
  return (
    <Stack gap="xs" className="secret-value">
      <Textarea
        label="Value"
        description="Only services can read it. It cannot be viewed here later."
        required
        data-autofocus
        data-shown={isRevealed || undefined}
        rows={isMultiline ? 8 : 1}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        value={value}
        // Text copied from a terminal often ends with a newline that is not part of the password.
        onChange={({ currentTarget }) =>
          onChange(currentTarget.value.replace(/^\ufeff/, '').replace(/^([^\n]+)\n$/, '$1'))
        }
        onKeyDown={onKeyDown}
      />
      <Text size="sm" fw={500} component="output">
        {describeOuterWhitespace(value)}
      </Text>
      <Checkbox label="Show value" checked={isRevealed} onChange={visibility.toggle} />
    </Stack>
  );
}
