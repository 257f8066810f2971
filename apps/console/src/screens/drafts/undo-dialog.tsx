import { Dialog } from '../../ui/dialog';
import { fetchUndoPlan, type PastChange } from '../../editing/publishing/undo-changes';
import { undoTitle } from '../../editing/publishing/undo-title';
import { PublishItems } from './publish-items';

interface UndoDialogProps {
  readonly change: PastChange;
  readonly onClose: () => void;
}

/** Previews the server's plan for undoing a change, and publishes it or opens a change request for it. */
export const UndoDialog = ({ change: { index, title }, onClose }: UndoDialogProps) => (
  <Dialog onClose={onClose} size="lg" title={`Undo ${title}`}>
    <PublishItems
      queryKey={['undo', index]}
      fetchProposal={() => fetchUndoPlan(index)}
      title={undoTitle(title)}
      submitLabel="Undo"
      successMessage={() => `Undid “${title}”.`}
      emptyMessage="Nothing is left to undo."
      isInitiallySelected
      onClose={onClose}
    />
  </Dialog>
);
