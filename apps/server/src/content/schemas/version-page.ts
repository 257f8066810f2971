import {
  Between,
  type FindOptionsSelect,
  type FindOptionsWhere,
  LessThan,
  type ObjectLiteral,
  type Repository,
} from 'typeorm';
import { decodeCursor, encodeCursor, type Page, PageQuery, rejectCursor } from '../../common/http/pagination/page';
import { JsonText } from '@config-guardian/values';
import { type BooleanString, BooleanStringProperty } from '../../common/http/validation/boolean-string';
import { maxVersion } from './expected-version';

export class VersionsQuery extends PageQuery {
  @BooleanStringProperty(
    'true',
    'If false, items do not include `content`, and pages are limited only by `limit`, not by response size.',
  )
  readonly content?: BooleanString;
}

/** Upper bound on the size of a row in the response, excluding its content. */
const overheadBytes = 700;

/** A row of a version history. */
interface VersionRow extends ObjectLiteral {
  readonly version: number;
}

/** Wraps stored content for the response. Undefined means that it was not requested. */
export const toResponseContent = (content: string | null | undefined): JsonText | null | undefined =>
  typeof content === 'string' ? new JsonText(content) : content;

/**
 * Reads one page of a version history, newest first. The history is append-only, so consecutive queries see the same
 * rows.
 */
export async function readVersionPage<Row extends VersionRow, Item>(
  repository: Repository<Row>,
  filter: FindOptionsWhere<Row>,
  { limit, cursor, content }: VersionsQuery,
  maxBytes: number,
  toItem: (row: Row) => Item,
): Promise<Page<Item>> {
  const before = cursor === undefined ? undefined : parseCursorVersion(cursor);
  const order = { version: 'DESC' } as never;
  if (content === 'false') {
    const columns = repository.metadata.columns.map(({ propertyName }) => [propertyName, propertyName !== 'content']);
    const select = Object.fromEntries(columns) as FindOptionsSelect<Row>;
    const where = { ...filter, ...(before !== undefined && { version: LessThan(before) }) };
    const rows = await repository.find({ select, where, order, take: limit + 1 });
    return pageOf(rows.slice(0, limit), rows.length > limit, toItem);
  }
  const sizes = await readSizes(repository, filter, limit + 1, before);
  const sizesOnPage = takeWithinBytes(sizes.slice(0, limit), maxBytes);
  const [newest, oldest] = [sizesOnPage[0], sizesOnPage.at(-1)];
  if (!newest || !oldest) return { items: [], nextCursor: null };
  const rows = await repository.find({ where: { ...filter, version: Between(oldest.version, newest.version) }, order });
  return pageOf(rows, sizesOnPage.length < sizes.length, toItem);
}

const pageOf = <Row extends VersionRow, Item>(
  rows: readonly Row[],
  hasMore: boolean,
  toItem: (row: Row) => Item,
): Page<Item> => ({
  items: rows.map(toItem),
  nextCursor: hasMore ? encodeCursor([rows.at(-1)?.version ?? 0]) : null,
});

interface VersionSize {
  readonly version: number;
  readonly bytes: number;
}

/** Reads the sizes before the contents, so that no more is loaded into memory than fits in the response. */
function readSizes<Row extends VersionRow>(
  repository: Repository<Row>,
  filter: FindOptionsWhere<Row>,
  limit: number,
  before: number | undefined,
): Promise<VersionSize[]> {
  const sizes = repository
    .createQueryBuilder('row')
    .select('row.version', 'version')
    .addSelect('coalesce(octet_length(row.content), 0)', 'bytes')
    .where(filter)
    .orderBy('row.version', 'DESC')
    .limit(limit);
  if (before !== undefined) sizes.andWhere('row.version < :before', { before });
  return sizes.getRawMany<VersionSize>();
}

/** Returns the leading rows that fit in `maxBytes`, but at least one. */
function takeWithinBytes<Size extends { readonly bytes: number }>(
  sizes: readonly Size[],
  maxBytes: number,
): readonly Size[] {
  let bytes = 0;
  const end = sizes.findIndex((size, index) => (bytes += size.bytes + overheadBytes) > maxBytes && index > 0);
  return end === -1 ? sizes : sizes.slice(0, end);
}

function parseCursorVersion(cursor: string): number {
  const version = Number(decodeCursor(cursor, 1)[0]);
  return Number.isInteger(version) && version > 0 && version <= maxVersion ? version : rejectCursor();
}
