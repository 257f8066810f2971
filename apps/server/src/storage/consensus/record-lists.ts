import type { EntityManager } from 'typeorm';

/** A range of log indexes that excludes both bounds. */
export interface IndexBounds {
  readonly after: number;
  readonly below: number;
}

/** Adds a query parameter and returns its placeholder. */
type Bind = (value: unknown) => string;

/**
 * A filtered set of rows that each refer to an audit record by its log index. A PostgreSQL index must return the rows
 * in log order. When several lists are intersected, only the first list may contain a log index more than once.
 */
export interface RecordList {
  readonly table: string;
  /** The column that holds the log index. */
  readonly column: string;
  /** Builds the SQL condition that selects the rows. */
  readonly where: (bind: Bind) => string;
}

interface Query {
  readonly parameters: readonly unknown[];
  readonly bind: Bind;
}

function createQuery(...initialParameters: readonly unknown[]): Query {
  const parameters = [...initialParameters];
  return { parameters, bind: (value) => `$${parameters.push(value)}` };
}

/** Returns the highest log index of each list within the range, or 0 if it has none. */
async function findNewestPerList(
  transaction: EntityManager,
  lists: readonly RecordList[],
  { after, below }: IndexBounds,
): Promise<ReadonlyMap<RecordList, number>> {
  const { parameters, bind } = createQuery(after, below);
  const subqueries = lists.map(
    ({ table, column, where }) =>
      `coalesce((SELECT ${column} FROM ${table} WHERE ${where(bind)} AND ${column} > $1 AND ${column} < $2
        ORDER BY ${column} DESC LIMIT 1), 0)`,
  );
  const [row] = await transaction.query<{ newest: string[] }[]>(
    `SELECT ARRAY[${subqueries.join()}]::text[] AS newest`,
    [...parameters],
  );
  return new Map(lists.map((list, position) => [list, Number(row?.newest[position] ?? 0)]));
}

/** Intersects the lists. PostgreSQL does this from their indexes alone, without reading any records. */
async function intersectLists(
  transaction: EntityManager,
  lists: readonly RecordList[],
  { after, below }: IndexBounds,
  limit: number,
): Promise<readonly number[]> {
  const { parameters, bind } = createQuery(after, below, limit);
  const subqueries = lists.map(
    ({ table, column, where }, position) =>
      `(SELECT ${column} AS index FROM ${table} WHERE ${where(bind)} AND ${column} > $1 AND ${column} < $2) AS list${position}`,
  );
  const [first = '', ...others] = subqueries;
  const joined = others.map((other, position) => `JOIN ${other} ON list${position + 1}.index = list0.index`);
  const rows = await transaction.query<{ index: string }[]>(
    `SELECT DISTINCT list0.index FROM ${first} ${joined.join(' ')} ORDER BY list0.index DESC LIMIT $3`,
    [...parameters],
  );
  return rows.map(({ index }) => Number(index));
}

/**
 * Returns, for each combination of lists, the highest log indexes that are in all of its lists. With a plain query,
 * PostgreSQL would scan most records when each filter matches many but their intersection is small.
 */
export async function newestInCombinations(
  transaction: EntityManager,
  combinations: readonly (readonly RecordList[])[],
  { after, below }: IndexBounds,
  limit: number,
): Promise<readonly number[]> {
  const lists = [...new Set(combinations.flat())];
  const newest = lists.length > 1 ? await findNewestPerList(transaction, lists, { after, below }) : undefined;
  const indexesPerCombination = await Promise.all(
    combinations.map(async (combination) => {
      // At least one list has nothing above this index, so neither does the intersection.
      const upperBound = Math.min(...combination.map((list) => newest?.get(list) ?? below - 1));
      return upperBound > after
        ? intersectLists(transaction, combination, { after, below: upperBound + 1 }, limit)
        : [];
    }),
  );
  return indexesPerCombination.flat();
}
