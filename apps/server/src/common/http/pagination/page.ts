import { ApiPropertyOptional } from '@nestjs/swagger';
import { Transform } from 'class-transformer';
import { IsIn, IsInt, IsOptional, Max, Min } from 'class-validator';
import { reject } from '../../problems/rejected';
import { jsonText } from '@config-guardian/values';
import { ReadQuery } from '../read-query';
import { Deadline } from '../../deadline';
import { TimeSlicer } from '../../time-slicer';
import { IsStringUpTo } from '../validation/bounds';

const defaultLimit = 50;

export class PageQuery extends ReadQuery {
  @ApiPropertyOptional({
    type: 'integer',
    minimum: 1,
    maximum: 200,
    default: defaultLimit,
    description: 'The maximum number of items to return.',
  })
  @IsOptional()
  @Transform(({ value }: { value: unknown }) =>
    typeof value === 'string' && /^\d{1,9}$/.test(value) ? Number(value) : value,
  )
  @IsInt({ message: 'limit must be an integer from 1 to 200' })
  @Min(1, { message: 'limit must be an integer from 1 to 200' })
  @Max(200, { message: 'limit must be an integer from 1 to 200' })
  readonly limit: number = defaultLimit;

  @ApiPropertyOptional({ description: 'The `nextCursor` of the previous page.' })
  @IsOptional()
  @IsStringUpTo(2000)
  readonly cursor?: string;
}

export class SearchQuery extends PageQuery {
  @ApiPropertyOptional({ description: 'Return only items that contain this text (case-insensitive).' })
  @IsOptional()
  @IsStringUpTo(200)
  readonly q?: string;

  @ApiPropertyOptional({
    enum: ['name'],
    description:
      'Sort by name (users by email address), case-insensitively and in natural order: `team-9` comes before ' +
      '`team-10`. The default is by ID.',
  })
  @IsOptional()
  @IsIn(['name'])
  readonly sort?: 'name';
}

export interface Page<Item> {
  readonly items: readonly Item[];
  readonly nextCursor: string | null;
}

/** A cursor holds the position of the last item, so pagination is stable while items are added and deleted. */
export const encodeCursor = (position: readonly (string | number)[]): string =>
  Buffer.from(JSON.stringify(position)).toString('base64url');

/** Returns the parts of the cursor's position, and rejects unless there are `length` of them. */
export function decodeCursor(cursor: string, length: number): readonly string[] {
  try {
    const position: unknown = JSON.parse(Buffer.from(cursor, 'base64url').toString('utf8'));
    if (
      Array.isArray(position) &&
      position.length === length &&
      position.every((part) => ['string', 'number'].includes(typeof part))
    ) {
      return position.map(String);
    }
  } catch {
    // Not valid JSON: rejected below.
  }
  return rejectCursor();
}

/** Parses the cursor of a list that is ordered by log index. */
export function parseCursorIndex(cursor: string): number {
  const index = Number(decodeCursor(cursor, 1)[0]);
  return Number.isSafeInteger(index) && index >= 0 ? index : rejectCursor();
}

export function rejectCursor(): never {
  return reject('validation-failed', {
    errors: [{ parameter: 'cursor', message: 'must be a nextCursor returned by this list' }],
  });
}

/** Yields the rows whose texts contain `q`, ignoring case. Yields all rows if `q` is empty. */
export function* rowsContaining<Row>(
  rows: Iterable<Row>,
  q: string | undefined,
  textsOf: (row: Row) => readonly (string | null)[],
): Generator<Row> {
  const needle = q?.toLowerCase() ?? '';
  for (const row of rows) {
    if (needle === '' || textsOf(row).some((text) => text?.toLowerCase().includes(needle))) yield row;
  }
}

export interface PageLimits {
  readonly limit: number;
  readonly maxBytes: number;
}

/** Fills a page up to its item and byte limits, with at least one item, and returns the cursor for the next page. */
export function toPage<Row, Item>(
  rows: Iterable<Row>,
  { limit, maxBytes }: PageLimits,
  present: (row: Row) => Item,
  positionOf: (row: Row) => readonly (string | number)[],
): Page<Item> {
  const items: Item[] = [];
  let bytes = 0;
  let lastRow: Row | undefined;
  for (const row of rows) {
    if (items.length === limit)
      return { items, nextCursor: lastRow === undefined ? null : encodeCursor(positionOf(lastRow)) };
    const item = present(row);
    bytes += Buffer.byteLength(jsonText(item));
    if (items.length > 0 && bytes > maxBytes)
      return { items, nextCursor: lastRow === undefined ? null : encodeCursor(positionOf(lastRow)) };
    items.push(item);
    lastRow = row;
  }
  return { items, nextCursor: null };
}

/**
 * Like `toPage`, for a source of `count` items that are slow to compute. The page also ends after a quarter of the
 * request's remaining time.
 */
export async function toTimedPage<Item>(
  source: AsyncIterable<Item>,
  { count, deadline, ...limits }: PageLimits & { readonly count: number; readonly deadline: Deadline },
  positionOf: (item: Item) => readonly (string | number)[],
): Promise<Page<Item>> {
  const pageEnd = Deadline.after(deadline.remainingMs / 4);
  const slicer = new TimeSlicer();
  const computed: Item[] = [];
  for await (const item of source) {
    computed.push(item);
    if (computed.length === limits.limit || pageEnd.isExpired) break;
    await slicer.next();
  }
  const { items } = toPage(computed, limits, (item) => item, positionOf);
  const last = items.at(-1);
  return { items, nextCursor: last !== undefined && items.length < count ? encodeCursor(positionOf(last)) : null };
}
