import type { JsonValue } from '@config-guardian/values';
import type { ShownChangeDto } from '../config-revisions.dto';
import { isJsonArray, JsonText, jsonText, maxQuotedLength, parseStored, shorten } from '@config-guardian/values';

/** The maximum number of changed values in a diff preview. */
export const maxPreviewChanges = 5;
/** Longer values are omitted, because they are unreadable in a list. */
const maxValueLength = 1_000;

type Change = Omit<ShownChangeDto, 'isCut'>;

const isLong = (value: JsonValue | undefined): boolean =>
  value !== undefined && jsonText(value).length > maxValueLength;

/** If a config's diff is larger than this, the preview reports it as one replacement of the whole content. */
export const maxPreviewDiffBytes = 256 * 1024;

/** Returns the first few changes of a possibly large diff, omitting long values. */
export function previewDiff(
  { text }: JsonText,
  contents: readonly [before: string | null, after: string | null],
  limit: number,
): { readonly changes: readonly ShownChangeDto[]; readonly hasMore: boolean } {
  // Only a replacement of the whole content can exceed the limit. Parsing it would block the event loop.
  const allChanges = text.length > maxPreviewDiffBytes ? [wholeContentChange(...contents)] : parseChanges(text);
  const changes = allChanges.slice(0, limit).map(({ before, after, ...location }) => ({
    ...location,
    pointer: shorten(location.pointer),
    isCut: isLong(before) || isLong(after) || location.pointer.length > maxQuotedLength,
    ...(before !== undefined && !isLong(before) && { before }),
    ...(after !== undefined && !isLong(after) && { after }),
  }));
  return { changes, hasMore: allChanges.length > limit };
}

function parseChanges(text: string): readonly Change[] {
  const allChanges = parseStored(text);
  if (!isJsonArray(allChanges)) throw new Error('the diff is not an array');
  return allChanges as unknown as readonly Change[];
}

const wholeContentChange = (before: string | null, after: string | null): Change => ({
  pointer: '',
  kind: before === null ? 'added' : after === null ? 'removed' : 'changed',
  ...(before !== null && { before: new JsonText(before) }),
  ...(after !== null && { after: new JsonText(after) }),
});
