import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { type Activity, describeActivity } from '../../api/activity';
import { UndoDialog } from '../drafts/undo-dialog';

export function UndoButton({ change }: { readonly change: Activity }) {
  const [isUndoing, dialog] = useDisclosure();
  return (
    <>
      <Button size="xs" color="red" onClick={dialog.open}>
        Undo this change
      </Button>
      {isUndoing && (
        <UndoDialog change={{ index: change.index, title: describeActivity(change) }} onClose={dialog.close} />
      )}
    </>
  );
}
