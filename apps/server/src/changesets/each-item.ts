import type { RequestContext } from '../common/http/request-context';
import { problems } from '../common/problems/problems';
import { reject, Rejected } from '../common/problems/rejected';
import { Slices } from '../common/slices';
import type { RefusedItem } from './refused-items';
import { refuseSome } from './refused-items';
import type { WantedChange } from './wanted-change';

/** The result of each item; other requests run in between. Rejects with the errors of all items. */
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

/** The errors of an item. Other errors, such as those of a busy node, concern no item and are thrown. */
export function refusalIn(error: unknown): Rejected {
  const isOfItem = error instanceof Rejected && (error.code === 'schema-changed' || problems[error.code].status < 500);
  if (!isOfItem) throw error;
  return error;
}
