import { Button, Group, Text } from '@mantine/core';
import { useSubject } from '../../api/subject';
import type { EditSession } from '../../document/edit-session';

interface NoSchemaNoticeProps {
  readonly editSession: EditSession;
  /** Undefined if the user lacks permission. */
  readonly onGenerateSchema: (() => void) | undefined;
}

/** Shown above the form of a config whose schema accepts anything. */
export function NoSchemaNotice({ editSession, onGenerateSchema }: NoSchemaNoticeProps) {
  const isFinished = useSubject(editSession.document.unfinished).size === 0;
  return (
    <Group gap="sm" mb="md">
      <Text size="sm" c="dimmed" component="span">
        This config has no schema yet, so any value is accepted.
        {!onGenerateSchema && ' An administrator can generate one from these values.'}
      </Text>
      {onGenerateSchema && (
        <Button variant="light" onClick={onGenerateSchema} disabled={!isFinished}>
          Generate schema from values
        </Button>
      )}
    </Group>
  );
}
