import { Modal } from '@mantine/core';
import type { Activity } from '../../api/activity';
import { api, dataOf } from '../../api/client';
import { PublishItems } from '../drafts/publish-items';
import { UndoChangeset } from '../drafts/undo-changeset';
import { undoTitle } from '../drafts/undo-title';

interface UndoActivityProps {
  readonly change: Activity;
  readonly title: string;
  readonly onClose: () => void;
}

/**
 * Undoes a change: exactly if nothing has changed since, otherwise field by field. In a protected project, this opens a
 * change request.
 */
export function UndoActivity({ change: { index, changesetId, places, undo }, title, onClose }: UndoActivityProps) {
  // Revert the changeset itself, so that the feed marks it as undone.
  if (changesetId !== null && undo?.isExact)
    return (
      <UndoChangeset projectId={places[0]?.projectId ?? ''} changeset={{ id: changesetId, title }} onClose={onClose} />
    );
  return (
    <Modal opened onClose={onClose} size="lg" title={`Undo ${title}`}>
      <PublishItems
        name={['undo', index]}
        propose={() => dataOf(api.POST('/v1/activity/{index}/undo', { params: { path: { index } } }))}
        title={undoTitle(title)}
        verb="Undo"
        done={(subject) => `Undid the change to ${subject}.`}
        emptyMessage="Nothing to undo: every value has been changed since."
        remark={!undo?.isExact && <p>Later changes are kept.</p>}
        selectAll
        onClose={onClose}
      />
    </Modal>
  );
}
