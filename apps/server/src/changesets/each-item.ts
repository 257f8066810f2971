import type { RequestContext } from '../common/http/request-context';
import { problems } from '../common/problems/problems';
import { reject, Rejected } from '../common/problems/rejected';
import { Slices } from '../common/slices';
import type { RefusedItem } from './refused-items';
import { refuseSome } from './refused-items';
import type { WantedChange } from './wanted-change';

/** Maps each item, yielding to the event loop in between. Rejects with the errors of all failed items. */
export async function forEachItem<Given>(
  items: readonly WantedChange[],
  { deadline }: RequestContext,
  resultOf: (item: WantedChange, place: number) => Given | Promise<Given>,
): Promise<readonly Given[]> {
  const given: Given[] = [];
  const refused: RefusedItem[] = [];
  const slices = new Slices();
  for (const [place, item] of items.entries()) {
    if (deadline.isOver) reject('timeout');
    try {
      given.push(await resultOf(item, place));
    } catch (error) {
      refused.push({ place, refusal: refusalIn(error) });
    }
    await slices.next();
  }
  refuseSome(refused);
  return given;
}

/** Returns the error if an item caused it. Rethrows other errors, such as an overloaded node. */
export function refusalIn(error: unknown): Rejected {
  const isOfItem = error instanceof Rejected && (error.code === 'schema-changed' || problems[error.code].status < 500);
  if (!isOfItem) throw error;
  return error;
}
