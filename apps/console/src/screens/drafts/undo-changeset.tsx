import { Modal, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import { PublishActions } from '../../publishing/publish-actions';
import { QueryView } from '../../ui/query-view';
import { NoteInput } from '../../ui/note-input';
import { DeletionWarning } from '../promotion/deletion-warning';
import { wouldBeRejected, needsApproval, ConfigPreview } from '../promotion/config-preview';
import { buildUndoRequest } from './undo-request';
import { undoTitle } from './undo-title';

interface UndoChangesetProps {
  readonly projectId: string;
  readonly changeset: Pick<ApiSchemas['ChangesetDto'], 'id' | 'title'>;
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
      const response = await dataOf(api.POST(route, { params: { path }, body: { dryRun: true } }));
      return response as ApiSchemas['ChangesetDryRunDto'];
    },
  });
  const items = preview.data?.items ?? [];
  const undo = useChange(
    (emergency: string | undefined, header) => {
      const body = { note: note || undoTitle(title), ...(emergency && { emergency }) };
      return dataOf(api.POST(route, { params: { path, header }, body }));
    },
    {
      invalidates: [['project', projectId], ['changeset', changesetId], ['activity']],
      successMessage: () => `Undid “${title}”.`,
      onDone: onClose,
      showsErrorsInline: true,
    },
  );
  return (
    <Modal opened onClose={onClose} size="lg" title={`Undo ${title}`}>
      <Stack>
        <Text>All of its configs will be reverted atomically:</Text>
        <QueryView query={preview}>
          {({ items }) =>
            items.map((item) => (
              <ConfigPreview key={`${item.projectId} ${item.key}`} item={item} isSelected onSelect={undefined} />
            ))
          }
        </QueryView>
        <DeletionWarning items={items} />
        <NoteInput value={note} onChange={setNote} />
        <PublishActions
          projectId={projectId}
          label="Undo"
          onPublish={(emergency) => undo.mutate(emergency)}
          isPublishing={undo.isPending}
          error={undo.error}
          needsApproval={items.some(needsApproval)}
          disabled={preview.data === undefined || items.some(wouldBeRejected)}
          buildRequest={() => buildUndoRequest(changesetId, { title: undoTitle(title), note })}
          onRequested={onClose}
          onBack={onClose}
        />
      </Stack>
    </Modal>
  );
}
