import { Button, Stack, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useChange } from '../ui/use-change';
import { Dialog } from '../ui/dialog';
import { ErrorAlert } from '../ui/error-alert';
import { UserText } from '../ui/user-text';
import { Form } from '../ui/form';
import { nameConflict, notifyRestored, type Restorable } from './restore-deleted';
import { DialogButtons } from '../ui/dialog-buttons';

/**
 * Asks for a new name if the old name is in use. The dialog is part of the shell, because the Undo button of a
 * notification can start a restore on any screen.
 */
export function RestoreConflictDialog({ deleted }: { deleted: Restorable }) {
  const [name, setName] = useInputState('');
  const close = (): void => nameConflict.set(undefined);
  const change = useChange((_input: undefined, header) => deleted.restore(header, name), {
    onDone: () => {
      close();
      notifyRestored(deleted, name);
    },
    showsErrorsInline: true,
  });
  return (
    <Dialog onClose={close} title={`Restore ${deleted.name}`}>
      <Form onSubmit={() => change.mutate(undefined)}>
        <Stack>
          <p>
            The name <UserText>{deleted.name}</UserText> is already in use.
          </p>
          <TextInput label={deleted.nameLabel ?? 'New name'} required data-autofocus value={name} onChange={setName} />
          {change.error && <ErrorAlert error={change.error} />}
          <DialogButtons onCancel={close}>
            <Button type="submit" loading={change.isPending}>
              Restore
            </Button>
          </DialogButtons>
        </Stack>
      </Form>
    </Dialog>
  );
}
