import { Slices } from '../common/slices';
import { limits } from './changeset-size';
import type { WantedChange } from './wanted-change';

export type WantedChanges = Iterable<WantedChange> | AsyncIterable<WantedChange>;

/** Leaves headroom below the size limit, because a config can grow between validation and the write. */
const filled = 0.95;

/** Splits items of the given sizes into changesets and returns the number of items in each. */
export function lengthsOf(sizes: readonly number[]): readonly number[] {
  const lengths: number[] = [];
  let [length, bytes] = [0, 0];
  for (const size of sizes) {
    if (length === limits.items || (length > 0 && bytes + size > limits.bytes * filled)) {
      lengths.push(length);
      [length, bytes] = [0, 0];
    }
    length += 1;
    bytes += size;
  }
  return length === 0 ? lengths : [...lengths, length];
}

/**
 * Passes the items through, yielding to the event loop in between. Producing an item can take as long as validating it.
 */
export async function* inTurns(items: WantedChanges): AsyncGenerator<WantedChange, void> {
  const slices = new Slices();
  for await (const item of items) {
    yield item;
    await slices.next();
  }
}

/** Groups the items into batches of the given lengths. */
export async function* inPieces(
  items: WantedChanges,
  lengths: readonly number[],
): AsyncGenerator<readonly WantedChange[], void> {
  let piece: WantedChange[] = [];
  let at = 0;
  for await (const item of inTurns(items)) {
    piece.push(item);
    if (piece.length !== lengths[at]) continue;
    yield piece;
    piece = [];
    at += 1;
  }
  if (piece.length > 0 || at < lengths.length) throw new Error('the items of a series changed after validation');
}
