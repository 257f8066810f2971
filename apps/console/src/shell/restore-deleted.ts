import { hasCode } from '../api/problem';
import { Subject } from '../api/subject';
import { notifySuccess, notifyError, notifyWarning } from '../ui/notices';
import { retryWrite, type IdempotencyHeader } from '../api/retry-write';

/** A deleted resource that can be restored. */
export interface Restorable {
  readonly id: string;
  readonly name: string;
  /** The label of the input that asks for another name if the old name is in use. Defaults to `New name`. */
  readonly nameLabel?: string;
  /** Names anything that the user still has to restore. */
  readonly caveat?: string;
  /** Sends the restore request, optionally with a new name. */
  readonly restore: (header: IdempotencyHeader, name?: string) => Promise<unknown>;
}

/** The resource that needs a new name, because its old one has been reused. */
export const nameConflict = new Subject<Restorable | undefined>(undefined);

export function notifyRestored({ caveat }: Restorable, name: string): void {
  if (caveat) notifyWarning(`Restored ${name}. ${caveat}`);
  else notifySuccess(`Restored ${name}.`);
}

export async function restoreDeleted(deleted: Restorable): Promise<void> {
  try {
    await retryWrite((header) => deleted.restore(header));
    notifyRestored(deleted, deleted.name);
  } catch (error) {
    if (hasCode(error, 'name-taken') || hasCode(error, 'email-taken')) nameConflict.set(deleted);
    else notifyError(error);
  }
}

export const notifyDeleted = (message: string, deleted: Restorable): void =>
  notifySuccess(message, { label: 'Undo delete', run: () => void restoreDeleted(deleted) });
