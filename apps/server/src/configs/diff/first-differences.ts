import type { JsonValue } from '@config-guardian/values';
import type { ShownChangeDto } from '../config-revisions.dto';
import { isJsonArray, JsonText, jsonText, longestPart, parseStored, shorten } from '@config-guardian/values';

/** The number of changed values shown per change. */
export const mostShown = 5;
/** Longer values are omitted, because they are unreadable in a list. */
const longest = 1_000;

type Change = Omit<ShownChangeDto, 'isCut'>;

const isLong = (value: JsonValue | undefined): boolean => value !== undefined && jsonText(value).length > longest;

/** A config's diff that is larger than this is reported as one replacement. */
export const longestDifference = 256 * 1024;

/** Returns the first few changes of a possibly large diff, omitting long values. */
export function firstDifferences(
  { text }: JsonText,
  contents: readonly [before: string | null, after: string | null],
  most: number,
): { readonly changes: readonly ShownChangeDto[]; readonly hasMore: boolean } {
  // Only a replacement of the whole content can exceed the limit. Parsing it would block the event loop.
  const all = text.length > longestDifference ? [wholeChange(...contents)] : parseChanges(text);
  const changes = all.slice(0, most).map(({ before, after, ...place }) => ({
    ...place,
    pointer: shorten(place.pointer),
    isCut: isLong(before) || isLong(after) || place.pointer.length > longestPart,
    ...(before !== undefined && !isLong(before) && { before }),
    ...(after !== undefined && !isLong(after) && { after }),
  }));
  return { changes, hasMore: all.length > most };
}

function parseChanges(text: string): readonly Change[] {
  const all = parseStored(text);
  if (!isJsonArray(all)) throw new Error('the diff is not an array');
  return all as unknown as readonly Change[];
}

const wholeChange = (before: string | null, after: string | null): Change => ({
  pointer: '',
  kind: before === null ? 'added' : after === null ? 'removed' : 'changed',
  ...(before !== null && { before: new JsonText(before) }),
  ...(after !== null && { after: new JsonText(after) }),
});
