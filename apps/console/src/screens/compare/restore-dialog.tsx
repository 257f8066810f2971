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
        name={['restoration', projectId, at, keys]}
        propose={propose}
        title={`Restore to ${time}`}
        verb="Restore"
        noun="restore"
        done={(subject) => `Restored ${subject} to ${time}.`}
        emptyMessage="Nothing has changed since then."
        remark={<p>Restoring to {time}:</p>}
        selectAll
        onClose={onClose}
      />
    </Modal>
  );
}
