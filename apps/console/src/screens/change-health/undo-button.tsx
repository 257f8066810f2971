import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { type Activity, describeActivity } from '../../api/activity';
import { UndoDialog } from '../drafts/undo-dialog';

export function UndoButton({ change, variant }: { readonly change: Activity; readonly variant?: 'default' }) {
  const [isUndoing, dialog] = useDisclosure();
  return (
    <>
      <Button size="xs" color="red" variant={variant} onClick={dialog.open}>
        Undo this change
      </Button>
      {isUndoing && (
        <UndoDialog change={{ index: change.index, title: describeActivity(change) }} onClose={dialog.close} />
      )}
    </>
  );
}
