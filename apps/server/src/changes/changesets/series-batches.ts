// Splits a change that is too large for one changeset, such as an import, into a series of changesets.
import { TimeSlicer } from '../../common/time-slicer';
import { changesetLimits } from './changeset-size';
import type { ChangeInput } from './change-input';

export type ChangeInputs = Iterable<ChangeInput> | AsyncIterable<ChangeInput>;

/** Leaves headroom below the size limit, because a config can grow between validation and the write. */
export const fillFactor = 0.95;

/** Splits items of the given sizes into changesets and returns the number of items in each. */
export function batchLengths(sizes: readonly number[]): readonly number[] {
  const lengths: number[] = [];
  let [length, bytes] = [0, 0];
  for (const size of sizes) {
    if (length === changesetLimits.items || (length > 0 && bytes + size > changesetLimits.bytes * fillFactor)) {
      lengths.push(length);
      [length, bytes] = [0, 0];
    }
    length += 1;
    bytes += size;
  }
  return length === 0 ? lengths : [...lengths, length];
}

/** Takes one number for each item, and returns their sum for each batch. */
export function sumByBatch(numbers: readonly number[], lengths: readonly number[]): readonly number[] {
  let offset = 0;
  return lengths.map((length) => {
    const batch = numbers.slice(offset, offset + length);
    offset += length;
    return batch.reduce((sum, number) => sum + number, 0);
  });
}

/** Returns the most memory that a series needs at any time. A later batch may free some, but too late. */
export function peakGrowth(batchGrowths: readonly number[]): number {
  let total = 0;
  let peak = 0;
  for (const growth of batchGrowths) {
    total += growth;
    peak = Math.max(peak, total);
  }
  return peak;
}

/**
 * Passes the items through and yields to the event loop between them, because producing an item can take as long as
 * validating it.
 */
export async function* withEventLoopBreaks(items: ChangeInputs): AsyncGenerator<ChangeInput, void> {
  const slicer = new TimeSlicer();
  for await (const item of items) {
    yield item;
    await slicer.next();
  }
}

/** Groups the items into batches of the given lengths. */
export async function* inBatches(
  items: ChangeInputs,
  lengths: readonly number[],
): AsyncGenerator<readonly ChangeInput[], void> {
  let batch: ChangeInput[] = [];
  let batchIndex = 0;
  for await (const item of withEventLoopBreaks(items)) {
    batch.push(item);
    if (batch.length !== lengths[batchIndex]) continue;
    yield batch;
    batch = [];
    batchIndex += 1;
  }
  if (batch.length > 0 || batchIndex < lengths.length)
    throw new Error('the items of a series changed after validation');
}
