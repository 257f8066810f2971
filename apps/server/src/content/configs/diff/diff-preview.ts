// Builds the short diffs of history and activity. The functions are pure, and run on a worker thread if the input is large.
import {
  diffJson,
  diffLines,
  jsonText,
  type JsonValue,
  maxQuotedLength,
  type MaybeJson,
  parseStored,
  shorten,
  textOf,
} from '@config-guardian/values';
import type { ShownChangeDto } from '../history/config-revisions.dto';

/** The maximum number of changed values in a diff preview. */
export const maxPreviewChanges = 5;
/** Longer values are omitted, because they are unreadable in a list. */
const maxValueLength = 1_000;
/** If a config's diff is larger than this, the preview reports it as one replacement of the whole content. */
const maxDiffBytes = 256 * 1024;
const maxHunkLines = 40;
const maxLineLength = 200;

export interface PreviewRequest {
  /** Canonical JSON. `before` is null for a creation, and `after` is null for a deletion. */
  readonly before: string | null;
  readonly after: string | null;
  /** The maximum number of changes. */
  readonly limit: number;
}

export interface DiffPreview {
  readonly changes: readonly ShownChangeDto[];
  readonly hasMore: boolean;
}

type Change = Omit<ShownChangeDto, 'isCut' | 'hunks'>;
type Hunks = NonNullable<ShownChangeDto['hunks']>;

const isLong = (value: JsonValue | undefined): boolean =>
  value !== undefined && jsonText(value).length > maxValueLength;

/** Returns the first few changes of a possibly large diff, omitting long values. */
export function previewDiff({ limit, ...contents }: PreviewRequest): DiffPreview {
  const [from, to] = [contents.before, contents.after].map((text) => (text === null ? undefined : parseStored(text)));
  const allChanges = findChanges(from, to);
  const changes = allChanges.slice(0, limit).map(({ before, after, ...location }) => {
    const hunks = previewLines(before, after);
    return {
      ...location,
      pointer: shorten(location.pointer),
      isCut: isLong(before) || isLong(after) || location.pointer.length > maxQuotedLength,
      ...(before !== undefined && !isLong(before) && { before }),
      ...(after !== undefined && !isLong(after) && { after }),
      ...(hunks && { hunks }),
    };
  });
  return { changes, hasMore: allChanges.length > limit };
}

function findChanges(before: MaybeJson, after: MaybeJson): readonly Change[] {
  if (before === undefined) return after === undefined ? [] : [{ pointer: '', kind: 'added', after }];
  if (after === undefined) return [{ pointer: '', kind: 'removed', before }];
  return diffJson(before, after, { maxBytes: maxDiffBytes }).changes;
}

/** Returns the start of a diff by lines, or undefined if the values are not texts with several lines. */
function previewLines(...values: readonly MaybeJson[]): Hunks | undefined {
  const [before, after] = values.map((value) => (value === undefined ? '' : textOf(value)));
  if (before === undefined || after === undefined || !(before.includes('\n') || after.includes('\n'))) return undefined;
  const hunks = diffLines(before, after);
  const shown: Hunks[number][] = [];
  let remaining = maxHunkLines;
  for (const hunk of hunks) {
    const lines = hunk.lines.slice(0, remaining).map(shortenLine);
    remaining -= lines.length;
    const isCut = hunk.lines.some((line, index) => line !== lines[index]) || (remaining === 0 && hunk !== hunks.at(-1));
    shown.push({ ...hunk, lines, ...(isCut && { isCut }) });
    if (remaining === 0) break;
  }
  return shown;
}

const shortenLine = (line: string): string =>
  line.length <= maxLineLength ? line : shorten(line, maxLineLength - 1) + (line.endsWith('\n') ? '\n' : '');
