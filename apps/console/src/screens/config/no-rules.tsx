import { Button, Group, Text } from '@mantine/core';
import { useSubject } from '../../api/subject';
import type { ConfigEditing } from '../../document/config-editing';

interface NoRulesProps {
  readonly editing: ConfigEditing;
  /** Undefined if the user lacks permission. */
  readonly onMakeRules: (() => void) | undefined;
}

/** Shown above the form of a config whose schema accepts anything. */
export function NoRules({ editing, onMakeRules }: NoRulesProps) {
  const isFinished = useSubject(editing.document.unfinished).size === 0;
  return (
    <Group gap="sm" mb="md">
      <Text size="sm" c="dimmed" component="span">
        This config has no schema yet, so any value is accepted.
        {!onMakeRules && ' An administrator can generate one from these values.'}
      </Text>
      {onMakeRules && (
        <Button variant="light" onClick={onMakeRules} disabled={!isFinished}>
          Generate schema from values
        </Button>
      )}
    </Group>
  );
}
