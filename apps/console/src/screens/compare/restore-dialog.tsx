import { Modal } from '@mantine/core';
import { api, dataOf } from '../../api/client';
import { PublishItems } from '../drafts/publish-items';

interface RestoreDialogProps {
  readonly projectId: string;
  readonly at: string;
  readonly keys: readonly string[];
  readonly onClose: () => void;
}

const timeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });

/** Restores configs to a point in time. */
export function RestoreDialog({ projectId, at, keys, onClose }: RestoreDialogProps) {
  const time = timeFormat.format(new Date(at));
  const propose = () =>
    dataOf(
      api.POST('/v1/projects/{projectId}/restorations', {
        params: { path: { projectId } },
        body: { at, keys: [...keys] },
      }),
    );
  return (
    <Modal
      opened
      onClose={onClose}
      size="xl"
      title={`Restore ${keys.length === 1 ? keys[0] : `${keys.length} configs`}`}
    >
      <PublishItems
        queryKey={['restoration', projectId, at, keys]}
        fetchProposal={propose}
        title={`Restore to ${time}`}
        submitLabel="Restore"
        undoLabel="restore"
        successMessage={(subject) => `Restored ${subject} to ${time}.`}
        emptyMessage="Nothing has changed since then."
        intro={<p>Restoring to {time}:</p>}
        isInitiallySelected
        onClose={onClose}
      />
    </Modal>
  );
}
