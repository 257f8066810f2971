import { decodeCursor, type Page, rowsContaining, type SearchQuery, toPage } from './page';

/** Describes how to list, search and present named rows. */
export interface NamedRows<Row, Item> {
  /** Returns the rows after `id` in ID order, or all rows if `id` is omitted. */
  readonly rowsAfter: (id?: string) => Iterable<Row>;
  readonly nameOf: (row: Row) => string;
  /** Returns the strings that `q` is matched against. */
  readonly searchableTexts: (row: Row) => readonly (string | null)[];
  readonly present: (row: Row) => Item;
}

type Position = readonly [name: string, id: string];

const collator = new Intl.Collator('en', { numeric: true, sensitivity: 'base' });

const compare = ([name, id]: Position, [otherName, otherId]: Position): number =>
  collator.compare(name, otherName) || (id < otherId ? -1 : Number(id > otherId));

/** Returns one page of the rows that match the query, in the requested order. */
export function namedPage<Row extends { readonly id: string }, Item>(
  { limit, cursor, q, sort }: SearchQuery,
  maxBytes: number,
  { rowsAfter, nameOf, searchableTexts, present }: NamedRows<Row, Item>,
): Page<Item> {
  const limits = { limit, maxBytes };
  const positionOf = (row: Row): Position => [nameOf(row), row.id];
  if (sort === undefined) {
    const after = cursor === undefined ? undefined : decodeCursor(cursor, 1)[0];
    return toPage(rowsContaining(rowsAfter(after), q, searchableTexts), limits, present, ({ id }) => [id]);
  }
  const after = cursor === undefined ? undefined : (decodeCursor(cursor, 2) as Position);
  // Fetch one extra row to detect whether there is a next page.
  const rows = firstRowsAfter(after, rowsContaining(rowsAfter(), q, searchableTexts), positionOf, limit + 1);
  return toPage(rows, limits, present, positionOf);
}

interface Candidate<Row> {
  readonly row: Row;
  readonly position: Position;
}

/**
 * Returns the first `count` rows after a position without sorting all rows. Comparing names is the main cost, and most
 * rows take one comparison: with the last candidate.
 */
function firstRowsAfter<Row>(
  after: Position | undefined,
  rows: Iterable<Row>,
  positionOf: (row: Row) => Position,
  count: number,
): readonly Row[] {
  const candidates: Candidate<Row>[] = [];
  for (const row of rows) {
    const position = positionOf(row);
    const last = candidates[count - 1];
    if ((last && compare(position, last.position) > 0) || (after && compare(position, after) <= 0)) continue;
    candidates.splice(findInsertionIndex(candidates, position), 0, { row, position });
    if (candidates.length > count) candidates.pop();
  }
  return candidates.map(({ row }) => row);
}

function findInsertionIndex(sorted: readonly Candidate<unknown>[], position: Position): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (compare((sorted[middle] as Candidate<unknown>).position, position) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
