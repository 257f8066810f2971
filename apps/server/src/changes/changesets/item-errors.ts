import { Rejected } from '../../common/problems/rejected';
import type { InputError, RejectionCode } from '../../common/problems/rejected';

/** A rejected item and its position in the changeset. */
export interface RejectedItem {
  readonly position: number;
  readonly rejection: Rejected;
}

/**
 * Default messages for rejections that have only a code. They are stored with command outcomes, so released messages
 * must not change.
 */
const defaultMessages: Partial<Record<RejectionCode, string>> = {
  'project-not-found': 'there is no such project',
  'config-not-found': 'there is no such config',
  'schema-not-found': 'there is no such schema',
  'revision-not-found': 'the config never had this version',
  'key-taken': 'the project already has a config with this key',
};

/** Returns an item's errors, with pointers relative to the item. */
function errorsOf({ code, detail }: Rejected): readonly InputError[] {
  const { errors = [{ message: detail.detail ?? defaultMessages[code] ?? code }], currentVersion } = detail;
  return errors.map((error) => ({ ...error, ...(currentVersion !== undefined && { currentVersion }) }));
}

/** Returns an item's errors, with pointers prefixed by the item's pointer in the request. */
export function errorsAt(itemPointer: string, rejection: Rejected): readonly InputError[] {
  return errorsOf(rejection).map(({ pointer = '', ...error }) => ({ pointer: `${itemPointer}${pointer}`, ...error }));
}

/**
 * Merges the rejections into one, which has the code of the first. `schema-changed` takes precedence, because it
 * triggers revalidation of all items.
 */
export function mergeRejections(rejected: readonly [RejectedItem, ...RejectedItem[]]): Rejected {
  const [first] = rejected;
  const { rejection } = rejected.find((item) => item.rejection.code === 'schema-changed') ?? first;
  const errors = rejected.flatMap(({ position, rejection: itemRejection }) =>
    errorsAt(`/items/${position}`, itemRejection),
  );
  const { retryAfterSeconds } = rejection.detail;
  return new Rejected(rejection.code, { errors, ...(retryAfterSeconds !== undefined && { retryAfterSeconds }) });
}

/** Runs `action` on every item, even after a failure, so that all errors are reported together. */
export function tryEach<Item>(items: readonly Item[], action: (item: Item, position: number) => void): void {
  const rejected: RejectedItem[] = [];
  for (const [position, item] of items.entries()) {
    try {
      action(item, position);
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      rejected.push({ position, rejection: error });
    }
  }
  throwIfAnyRejected(rejected);
}

export function throwIfAnyRejected(rejected: readonly RejectedItem[]): void {
  const [first, ...others] = rejected;
  if (first) throw mergeRejections([first, ...others]);
}
