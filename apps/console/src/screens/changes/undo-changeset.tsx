import { Modal, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import { PublishWays } from '../../publishing/publish-ways';
import { Awaited } from '../../ui/awaited';
import { NoteInput } from '../../ui/note-input';
import { DeletionsAmong } from '../promotion/deletions-among';
import { isRefused, needsApproval, PromotedConfig } from '../promotion/promoted-config';
import { requestedUndo } from './requested-undo';
import { undoOf } from './undo-title';

interface UndoChangesetProps {
  readonly projectId: string;
  readonly changeset: Pick<Shapes['ChangesetDto'], 'id' | 'title'>;
  readonly onClose: () => void;
}

const route = '/v1/changesets/{changesetId}/revert';

/** Previews and undoes a whole changeset. */
export function UndoChangeset({ projectId, changeset: { id: changesetId, title }, onClose }: UndoChangesetProps) {
  const [note, setNote] = useState('');
  const path = { changesetId };
  const preview = useQuery({
    queryKey: ['project', projectId, 'undo', changesetId],
    staleTime: 0,
    queryFn: async () => {
      const answer = await dataOf(api.POST(route, { params: { path }, body: { dryRun: true } }));
      return answer as Shapes['ChangesetDryRunDto'];
    },
  });
  const items = preview.data?.items ?? [];
  const undo = useChange(
    (emergency: string | undefined, header) => {
      const body = { note: note || undoOf(title), ...(emergency && { emergency }) };
      return dataOf(api.POST(route, { params: { path, header }, body }));
    },
    {
      changes: [['project', projectId], ['changeset', changesetId], ['activity']],
      done: () => `Undid “${title}”.`,
      onDone: onClose,
      isQuiet: true,
    },
  );
  return (
    <Modal opened onClose={onClose} size="lg" title={`Undo ${title}`}>
      <Stack>
        <Text>All of its configs will be reverted atomically:</Text>
        <Awaited answer={preview}>
          {({ items }) =>
            items.map((item) => (
              <PromotedConfig key={`${item.projectId} ${item.key}`} item={item} isChosen onChoose={undefined} />
            ))
          }
        </Awaited>
        <DeletionsAmong items={items} />
        <NoteInput value={note} onChange={setNote} />
        <PublishWays
          projectId={projectId}
          label="Undo"
          onPublish={(emergency) => undo.mutate(emergency)}
          isPublishing={undo.isPending}
          error={undo.error}
          needsApproval={items.some(needsApproval)}
          disabled={preview.data === undefined || items.some(isRefused)}
          wanted={() => requestedUndo(changesetId, { title: undoOf(title), note })}
          onAsked={onClose}
          onBack={onClose}
        />
      </Stack>
    </Modal>
  );
}
