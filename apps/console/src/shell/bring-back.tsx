import { Button, Group, Modal, Stack, TextInput } from '@mantine/core';
import type { QueryKey } from '@tanstack/react-query';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { hasCode } from '../api/problem';
import { queries } from '../api/queries';
import { Subject, useSubject } from '../api/subject';
import { useChange } from '../api/use-change';
import { tellDone, tellTrouble } from '../ui/notices';
import { Trouble } from '../ui/trouble';
import { Written } from '../ui/written-text';

/** A deleted resource that can be restored. */
export interface Deleted {
  readonly id: string;
  readonly name: string;
  /** The input label if the name is taken. Defaults to `New name`. */
  readonly newName?: string;
  /** Sends the restore request, optionally with a new name. */
  readonly restore: (name?: string) => Promise<unknown>;
  /** The query keys to invalidate afterwards. */
  readonly changes: readonly QueryKey[];
}

/** The resource that needs a new name, because its old one has been reused. */
const unnamed = new Subject<Deleted | undefined>(undefined);

function tellReturn({ changes }: Deleted, name: string): void {
  for (const queryKey of changes) void queries.invalidateQueries({ queryKey });
  tellDone(`Restored ${name}.`);
}

export async function bringBack(deleted: Deleted): Promise<void> {
  try {
    await deleted.restore();
    tellReturn(deleted, deleted.name);
  } catch (error) {
    if (hasCode(error, 'name-taken') || hasCode(error, 'email-taken')) unnamed.set(deleted);
    else tellTrouble(error);
  }
}

/**
 * Asks for a new name if the old one is taken. Part of the shell, because an Undo notification can trigger it on any
 * screen.
 */
export function RenamedReturn() {
  const deleted = useSubject(unnamed);
  return deleted && <NewName key={deleted.id} deleted={deleted} />;
}

function NewName({ deleted }: { deleted: Deleted }) {
  const [name, setName] = useState('');
  const close = (): void => unnamed.set(undefined);
  const change = useChange((_input: undefined) => deleted.restore(name), {
    changes: [],
    onDone: () => {
      close();
      tellReturn(deleted, name);
    },
    isQuiet: true,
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
            The name <Written>{deleted.name}</Written> is already in use.
          </p>
          <TextInput
            label={deleted.newName ?? 'New name'}
            required
            withAsterisk={false}
            data-autofocus
            value={name}
            onChange={(event) => setName(event.currentTarget.value)}
          />
          {change.error && <Trouble error={change.error} />}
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
