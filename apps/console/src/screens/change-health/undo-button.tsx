import { type Activity, describeActivity } from '../../api/activity';
import { UndoDialog } from '../drafts/undo-dialog';
import { OpenButton } from '../../ui/dialog-buttons';

interface UndoButtonProps {
  readonly change: Activity;
  readonly variant?: 'default';
  readonly label?: string | undefined;
}

export function UndoButton({ change, variant, label = 'Undo this change' }: UndoButtonProps) {
  return (
    <OpenButton label={label} size="xs" color="red" variant={variant ?? 'filled'}>
      {(onClose) => <UndoDialog change={{ index: change.index, title: describeActivity(change) }} onClose={onClose} />}
    </OpenButton>
  );
}
