import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { type Activity, describeActivity } from '../../api/activity';
import { UndoDialog } from '../drafts/undo-dialog';

interface UndoButtonProps {
  readonly change: Activity;
  readonly variant?: 'default';
  readonly label?: string | undefined;
}

export function UndoButton({ change, variant, label = 'Undo this change' }: UndoButtonProps) {
  const [isUndoing, dialog] = useDisclosure();
  return (
    <>
      <Button size="xs" color="red" variant={variant} onClick={dialog.open}>
        {label}
      </Button>
      {isUndoing && (
        <UndoDialog change={{ index: change.index, title: describeActivity(change) }} onClose={dialog.close} />
      )}
    </>
  );
}
