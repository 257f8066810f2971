import { Button, Group, Stack, Text } from '@mantine/core';
import { CopiedText } from '../ui/copied-text';
import type { Draft } from './drafts';

interface StrandedDraftProps {
  readonly draft: Draft;
  readonly onDiscard: () => void;
}

/** Shows a draft whose base version cannot be loaded, so that the user can copy its text. */
export const StrandedDraft = ({ draft, onDiscard }: StrandedDraftProps) => (
  <Stack my="md" ta="start">
    <Text size="sm">Your unpublished draft:</Text>
    <CopiedText label="draft" text={draft.text} />
    <Group>
      <Button variant="default" onClick={onDiscard}>
        Discard draft
      </Button>
    </Group>
  </Stack>
);
