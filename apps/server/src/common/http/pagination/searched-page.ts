import { jsonText } from '@config-guardian/values';
import { encodeCursor, type Page, type PageLimits } from './page';

/** A key that a search examined, and the item found there, if any. */
export interface SearchResult<Item> {
  readonly key: string;
  readonly item?: Item | undefined;
}

/** A non-empty page ends after this many keys without a match. The next page resumes from there. */
const maxMisses = 2_000;

/** Like `toPage`, for items found by scanning. The cursor is the last key examined. */
export async function toSearchedPage<Item>(
  results: AsyncIterable<SearchResult<Item>>,
  { limit, maxBytes }: PageLimits,
): Promise<Page<Item>> {
  const items: Item[] = [];
  let [bytes, misses, lastKey] = [0, 0, ''];
  for await (const { key, item } of results) {
    if (item === undefined) misses += 1;
    else bytes += Buffer.byteLength(jsonText(item));
    const isFull = item === undefined ? misses > maxMisses : items.length === limit || bytes > maxBytes;
    if (isFull && items.length > 0) return { items, nextCursor: encodeCursor([lastKey]) };
    if (item !== undefined) items.push(item);
    lastKey = key;
  }
  return { items, nextCursor: null };
}
