import { Modal, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { KeyboardEvent } from 'react';
import { useRef, useState } from 'react';
import type { Shapes } from '../../api/client';
import { hasCode } from '../../api/problem';
import { schema } from '../../api/queries';
import type { ConfigEditing } from '../../document/config-editing';
import { Difference } from '../../document/difference';
import type { Change } from '../../json/json-changes';
import { PublishWays } from '../../publishing/publish-ways';
import { ReplacedTexts } from '../../secrets/replaced-texts';
import { ChangeList, placeWithEntries, schemaOf } from '../../ui/change-list';
import { NoteInput } from '../../ui/note-input';
import { requestedText } from './publication';
import { usePublish } from './use-publish';

interface ReviewDialogProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
  readonly onClose: () => void;
}

const mostPlaces = 3;

/** For example, `checkout: pool › max, port`. */
function titleOf(key: string, changes: readonly Change[]): string {
  const places = changes.slice(0, mostPlaces).map(placeWithEntries);
  const more = changes.length - places.length;
  return `${key}: ${places.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** Shows the diff, asks for a reason, and publishes. */
export function ReviewDialog({ current, editing, onClose }: ReviewDialogProps) {
  const { data: rules } = useQuery(schema(current.schemaId));
  const before = schemaOf(current);
  const [note, setNote] = useState('');
  // Captured once, so that exactly what the user saw is published.
  const [{ text, base, changes }] = useState(() => ({
    text: editing.document.text,
    base: editing.base.get(),
    changes: editing.changes() ?? [],
  }));
  const { publish, waitsFor } = usePublish(current, editing, onClose);
  const button = useRef<HTMLButtonElement>(null);
  const isConflict = hasCode(publish.error, 'version-conflict');
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    button.current?.click();
  };
  return (
    <Modal opened onClose={onClose} size="xl" title={`Publish ${current.key}`} onKeyDown={onKeyDown}>
      <Stack>
        <ChangeList changes={changes} schemas={rules && [before, { ...before, version: rules.version }]} />
        <Difference before={base.text} after={text} labels={[`Version ${base.version}`, 'Your draft']} />
        <ReplacedTexts changes={changes} />
        <NoteInput value={note} onChange={setNote} isFirst />
        {waitsFor && <Text role="status">{waitsFor} Retrying…</Text>}
        <PublishWays
          projectId={current.projectId}
          label="Publish"
          ref={button}
          title="Ctrl+Enter"
          onPublish={(emergency) => publish.mutate({ text, note, emergency })}
          isPublishing={publish.isPending}
          error={
            isConflict
              ? new Error('A newer version has been published. Close this dialog and merge it with your draft.')
              : publish.error
          }
          disabled={isConflict}
          wanted={() => requestedText(current, base.version, { text, note }, titleOf(current.key, changes))}
          onAsked={() => {
            // The draft now lives in the change request, where it can still be edited.
            editing.discard();
            onClose();
          }}
          onBack={onClose}
        />
      </Stack>
    </Modal>
  );
}
