import { Modal } from '@mantine/core';
import { api, dataOf } from '../../api/client';
import type { Proposal } from '../drafts/publish-items';
import { PublishItems } from '../drafts/publish-items';

interface RollbackToTimeDialogProps {
  readonly projectId: string;
  readonly at: string;
  readonly keys: readonly string[];
  readonly onClose: () => void;
}

const timeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });
const maxKeysPerRequest = 1_000;

/** Each response holds one changeset, in the order of the keys, so the next one continues after its last item. */
async function proposeRollback(projectId: string, at: string, keys: readonly string[]): Promise<Proposal> {
  const parts: Proposal[] = [];
  for (let start = 0; start < keys.length;) {
    const body = { at, keys: keys.slice(start, start + maxKeysPerRequest) };
    const params = { path: { projectId } };
    const part = await dataOf(api.POST('/v1/projects/{projectId}/restorations', { params, body }));
    parts.push(part);
    const lastItem = part.hasMore ? part.items.at(-1) : undefined;
    start += lastItem ? body.keys.indexOf(lastItem.key) + 1 : body.keys.length;
  }
  const batches = parts.map(({ items }) => items);
  const changedSecrets = [...new Set(parts.flatMap((part) => part.changedSecrets ?? []))];
  return {
    items: batches.flat(),
    preview: parts.flatMap(({ preview }) => preview),
    hasMore: false,
    batches,
    changedSecrets,
  };
}

/** Rolls configs back to a point in time. */
export function RollbackToTimeDialog({ projectId, at, keys, onClose }: RollbackToTimeDialogProps) {
  const time = timeFormat.format(new Date(at));
  return (
    <Modal
      opened
      onClose={onClose}
      size="xl"
      title={`Roll back ${keys.length === 1 ? keys[0] : `${keys.length} configs`}`}
    >
      <PublishItems
        queryKey={['restoration', projectId, at, keys]}
        fetchProposal={() => proposeRollback(projectId, at, keys)}
        title={`Roll back to ${time}`}
        submitLabel="Roll back"
        undoLabel="rollback"
        successMessage={(subject) => `Rolled back ${subject} to ${time}.`}
        emptyMessage="There is nothing to roll back."
        intro={<p>Rolling back to {time}:</p>}
        isInitiallySelected
        onClose={onClose}
      />
    </Modal>
  );
}
