import type { EntityManager } from 'typeorm';

/** A range of log indexes that excludes both bounds. */
export interface IndexBounds {
  readonly after: number;
  readonly below: number;
}

/** Adds a query parameter and returns its placeholder. */
type Bind = (value: unknown) => string;

/**
 * A filtered set of rows that carry their audit record's log index, and that a PostgreSQL index returns in log order.
 * In a combination of lists, only the first may contain a log index more than once.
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

function queryWith(...first: readonly unknown[]): Query {
  const parameters = [...first];
  return { parameters, bind: (value) => `$${parameters.push(value)}` };
}

/** Returns the highest log index of each list within the range, or 0 if it has none. */
async function newestOfEach(
  transaction: EntityManager,
  lists: readonly RecordList[],
  { after, below }: IndexBounds,
): Promise<ReadonlyMap<RecordList, number>> {
  const { parameters, bind } = queryWith(after, below);
  const newest = lists.map(
    ({ table, column, where }) =>
      `coalesce((SELECT ${column} FROM ${table} WHERE ${where(bind)} AND ${column} > $1 AND ${column} < $2
        ORDER BY ${column} DESC LIMIT 1), 0)`,
  );
  const [found] = await transaction.query<{ newest: string[] }[]>(`SELECT ARRAY[${newest.join()}]::text[] AS newest`, [
    ...parameters,
  ]);
  return new Map(lists.map((list, position) => [list, Number(found?.newest[position] ?? 0)]));
}

/** Intersects the lists. PostgreSQL does this from their indexes alone, without reading any records. */
async function newestInAll(
  transaction: EntityManager,
  lists: readonly RecordList[],
  { after, below }: IndexBounds,
  limit: number,
): Promise<readonly number[]> {
  const { parameters, bind } = queryWith(after, below, limit);
  const rows = lists.map(
    ({ table, column, where }, position) =>
      `(SELECT ${column} AS index FROM ${table} WHERE ${where(bind)} AND ${column} > $1 AND ${column} < $2) AS list${position}`,
  );
  const [first = '', ...others] = rows;
  const joined = others.map((other, position) => `JOIN ${other} ON list${position + 1}.index = list0.index`);
  const found = await transaction.query<{ index: string }[]>(
    `SELECT DISTINCT list0.index FROM ${first} ${joined.join(' ')} ORDER BY list0.index DESC LIMIT $3`,
    [...parameters],
  );
  return found.map(({ index }) => Number(index));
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
  const newest = lists.length > 1 ? await newestOfEach(transaction, lists, { after, below }) : undefined;
  const found = await Promise.all(
    combinations.map(async (combination) => {
      // At least one list has nothing above this index, so neither does the intersection.
      const last = Math.min(...combination.map((list) => newest?.get(list) ?? below - 1));
      return last > after ? newestInAll(transaction, combination, { after, below: last + 1 }, limit) : [];
    }),
  );
  return found.flat();
}
