export interface GroupLimits {
  readonly items: number;
  /** Maximum total size. A larger item gets a batch to itself. */
  readonly size: number;
}

/** Splits a list into batches, so that only one batch's data has to be in memory at a time. */
export function* inGroups<Item>(
  items: Iterable<Item>,
  { items: most, size: largest }: GroupLimits,
  sizeOf: (item: Item) => number,
): Generator<readonly Item[], void> {
  let group: Item[] = [];
  let sizes = 0;
  for (const item of items) {
    const size = sizeOf(item);
    if (group.length > 0 && (group.length === most || sizes + size > largest)) {
      yield group;
      [group, sizes] = [[], 0];
    }
    group.push(item);
    sizes += size;
  }
  if (group.length > 0) yield group;
}
