import type { RequestContext } from '../../common/http/request-context';
import { problems } from '../../common/problems/problems';
import { reject, Rejected } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import { type RejectedItem, throwIfAnyRejected } from './item-errors';
import type { ChangeInput } from './change-input';

/** Maps each item, yielding to the event loop in between. Rejects with the errors of all failed items. */
export async function mapItems<Result>(
  items: readonly ChangeInput[],
  { deadline }: RequestContext,
  map: (item: ChangeInput, position: number) => Result | Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const rejected: RejectedItem[] = [];
  const slicer = new TimeSlicer();
  for (const [position, item] of items.entries()) {
    if (deadline.isExpired) reject('timeout');
    try {
      results.push(await map(item, position));
    } catch (error) {
      rejected.push({ position, rejection: asItemRejection(error) });
    }
    await slicer.next();
  }
  throwIfAnyRejected(rejected);
  return results;
}

/** Returns the error if an item caused it. Rethrows other errors, such as an overloaded node. */
export function asItemRejection(error: unknown): Rejected {
  // `schema-changed` is an internal signal to validate again, so it has no HTTP status.
  const isItemError =
    error instanceof Rejected && (error.code === 'schema-changed' || problems[error.code].status < 500);
  if (!isItemError) throw error;
  return error;
}
