export interface BatchLimits {
  readonly items: number;
  /** Maximum total size. A larger item gets a batch to itself. */
  readonly size: number;
}

/** Splits a list into batches, so that only one batch's data has to be in memory at a time. */
export function* inBatches<Item>(
  items: Iterable<Item>,
  { items: maxItems, size: maxSize }: BatchLimits,
  sizeOf: (item: Item) => number,
): Generator<readonly Item[], void> {
  let batch: Item[] = [];
  let batchSize = 0;
  for (const item of items) {
    const size = sizeOf(item);
    if (batch.length > 0 && (batch.length === maxItems || batchSize + size > maxSize)) {
      yield batch;
      [batch, batchSize] = [[], 0];
    }
    batch.push(item);
    batchSize += size;
  }
  if (batch.length > 0) yield batch;
}
