import { Button, Group, Modal, Stack, TextInput } from '@mantine/core';
import type { QueryKey } from '@tanstack/react-query';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { hasCode } from '../api/problem';
import { queryClient } from '../api/queries';
import { Subject, useSubject } from '../api/subject';
import { useChange } from '../api/use-change';
import { notifySuccess, notifyError } from '../ui/notices';
import { ErrorAlert } from '../ui/error-alert';
import { UserText } from '../ui/user-text';

/** A deleted resource that can be restored. */
export interface Restorable {
  readonly id: string;
  readonly name: string;
  /** The label of the input that asks for another name if the old name is in use. Defaults to `New name`. */
  readonly nameLabel?: string;
  /** Sends the restore request, optionally with a new name. */
  readonly restore: (name?: string) => Promise<unknown>;
  /** The query keys to invalidate afterwards. */
  readonly invalidates: readonly QueryKey[];
}

/** The resource that needs a new name, because its old one has been reused. */
const nameConflict = new Subject<Restorable | undefined>(undefined);

function notifyRestored({ invalidates }: Restorable, name: string): void {
  for (const queryKey of invalidates) void queryClient.invalidateQueries({ queryKey });
  notifySuccess(`Restored ${name}.`);
}

export async function restoreDeleted(deleted: Restorable): Promise<void> {
  try {
    await deleted.restore();
    notifyRestored(deleted, deleted.name);
  } catch (error) {
    if (hasCode(error, 'name-taken') || hasCode(error, 'email-taken')) nameConflict.set(deleted);
    else notifyError(error);
  }
}

/**
 * Asks for a new name if the old name is in use. The dialog is part of the shell, because the Undo button of a
 * notification can start a restore on any screen.
 */
export function RestoreConflictDialog() {
  const deleted = useSubject(nameConflict);
  return deleted && <NewNameDialog key={deleted.id} deleted={deleted} />;
}

function NewNameDialog({ deleted }: { deleted: Restorable }) {
  const [name, setName] = useState('');
  const close = (): void => nameConflict.set(undefined);
  const change = useChange((_input: undefined) => deleted.restore(name), {
    invalidates: [],
    onDone: () => {
      close();
      notifyRestored(deleted, name);
    },
    showsErrorsInline: true,
  });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    change.mutate(undefined);
  };
  return (
    <Modal opened onClose={close} title={`Restore ${deleted.name}`}>
      <form onSubmit={submit}>
        <Stack>
          <p>
            The name <UserText>{deleted.name}</UserText> is already in use.
          </p>
          <TextInput
            label={deleted.nameLabel ?? 'New name'}
            required
            withAsterisk={false}
            data-autofocus
            value={name}
            onChange={(event) => setName(event.currentTarget.value)}
          />
          {change.error && <ErrorAlert error={change.error} />}
          <Group justify="flex-end">
            <Button variant="default" onClick={close}>
              Cancel
            </Button>
            <Button type="submit" loading={change.isPending}>
              Restore
            </Button>
          </Group>
        </Stack>
      </form>
    </Modal>
  );
}
