import { Rejected } from '../common/problems/rejected';
import type { InputError, RejectionCode } from '../common/problems/rejected';

/** A rejected item and its position in the changeset. */
export interface RefusedItem {
  readonly place: number;
  readonly refusal: Rejected;
}

/**
 * Default messages for rejections that have only a code. They are stored with command outcomes, so released messages
 * must not change.
 */
const texts: Partial<Record<RejectionCode, string>> = {
  'project-not-found': 'there is no such project',
  'config-not-found': 'there is no such config',
  'schema-not-found': 'there is no such schema',
  'revision-not-found': 'the config never had this version',
  'key-taken': 'the project already has a config with this key',
};

/** Returns an item's errors, with pointers relative to the item. */
function errorsOf({ code, detail }: Rejected): readonly InputError[] {
  const { errors = [{ message: detail.detail ?? texts[code] ?? code }], currentVersion } = detail;
  return errors.map((error) => ({ ...error, ...(currentVersion !== undefined && { currentVersion }) }));
}

/** Returns an item's errors, with pointers prefixed by the item's pointer in the request. */
export function errorsAt(place: string, refusal: Rejected): readonly InputError[] {
  return errorsOf(refusal).map(({ pointer = '', ...error }) => ({ pointer: `${place}${pointer}`, ...error }));
}

/**
 * Merges the rejections into one with the first code. `schema-changed` takes precedence, because it triggers
 * revalidation of all items.
 */
export function refusalOf(refused: readonly [RefusedItem, ...RefusedItem[]]): Rejected {
  const [first] = refused;
  const { refusal } = refused.find((item) => item.refusal.code === 'schema-changed') ?? first;
  const errors = refused.flatMap(({ place, refusal: own }) => errorsAt(`/items/${place}`, own));
  const { retryAfterSeconds } = refusal.detail;
  return new Rejected(refusal.code, { errors, ...(retryAfterSeconds !== undefined && { retryAfterSeconds }) });
}

/** Runs `action` on every item, even after a failure, so that all errors are reported together. */
export function tryEach<Item>(items: readonly Item[], act: (item: Item, place: number) => void): void {
  const refused: RefusedItem[] = [];
  for (const [place, item] of items.entries()) {
    try {
      act(item, place);
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      refused.push({ place, refusal: error });
    }
  }
  refuseSome(refused);
}

export function refuseSome(refused: readonly RefusedItem[]): void {
  const [first, ...others] = refused;
  if (first) throw refusalOf([first, ...others]);
}
