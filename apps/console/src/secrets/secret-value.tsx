import { describeOuterWhitespace } from '@config-guardian/values';
import { Checkbox, Stack, Text, Textarea } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { KeyboardEvent } from 'react';
import './secrets.css';

interface SecretValueProps {
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/**
 * A field for the value of a secret, which may have lines, as a certificate has. It is never filled, and no password field:
 * browsers would offer to keep what is typed.
 */
export function SecretValue({ value, onChange }: SecretValueProps) {
  const [isShown, shown] = useDisclosure();
  const hasLines = value.includes('\n');
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key !== 'Enter' || event.shiftKey || hasLines) return;
    event.preventDefault();
    event.currentTarget.form?.requestSubmit();
  };
  return (
    <Stack gap="xs" className="secret-value">
      <Textarea
        label="Value"
        description="Nobody can read it here later. Services get it."
        required
        withAsterisk={false}
        data-autofocus
        data-shown={isShown || undefined}
        rows={hasLines ? 8 : 1}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        value={value}
        // What is copied from a terminal often has a line break at its end, and a password has none.
        onChange={({ currentTarget }) =>
          onChange(currentTarget.value.replace(/^\ufeff/, '').replace(/^([^\n]+)\n$/, '$1'))
        }
        onKeyDown={onKeyDown}
      />
      <Text size="sm" fw={500} component="output">
        {describeOuterWhitespace(value)}
      </Text>
      <Checkbox label="Show it" checked={isShown} onChange={shown.toggle} />
    </Stack>
  );
}
