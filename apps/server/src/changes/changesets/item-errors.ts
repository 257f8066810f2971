import { type InputError, Rejected, type RejectionCode } from '../../common/problems/rejected';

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

/** Returns an item's errors, with pointers prefixed by the item's pointer in the request. */
export function errorsAt(itemPointer: string, { code, detail: problem }: Rejected): readonly InputError[] {
  const errors: readonly InputError[] = problem.errors ?? [
    { message: problem.detail ?? defaultMessages[code] ?? code },
  ];
  const versionField = problem.currentVersion === undefined ? {} : { currentVersion: problem.currentVersion };
  return errors.map(({ pointer = '', ...error }) => ({ pointer: itemPointer + pointer, ...error, ...versionField }));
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

/** Throws one rejection with the errors of all items. */
export function throwIfAnyRejected(rejected: readonly RejectedItem[]): void {
  // The first item determines the code, but `schema-changed` takes precedence: it triggers revalidation of all items.
  const primary = rejected.find(({ rejection }) => rejection.code === 'schema-changed') ?? rejected[0];
  if (!primary) return;
  const errors = rejected.flatMap(({ position, rejection }) => errorsAt(`/items/${position}`, rejection));
  const { retryAfterSeconds } = primary.rejection.detail;
  throw new Rejected(primary.rejection.code, { errors, ...(retryAfterSeconds !== undefined && { retryAfterSeconds }) });
}
