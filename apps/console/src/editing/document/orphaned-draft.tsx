import { Button, Group, Stack, Text } from '@mantine/core';
import { CopyableText } from '../../ui/copyable-text';
import type { DraftContent } from './drafts';

interface OrphanedDraftProps {
  readonly draft: DraftContent;
  readonly onDiscard: () => void;
}

/** Shows a draft whose base version cannot be loaded, so that the user can copy its text. */
export const OrphanedDraft = ({ draft, onDiscard }: OrphanedDraftProps) => (
  <Stack my="md" ta="start">
    <Text size="sm">Your unpublished draft:</Text>
    <CopyableText label="draft" text={draft.text} />
    <Group>
      <Button variant="default" onClick={onDiscard}>
        Discard draft
      </Button>
    </Group>
  </Stack>
);
