import { lineEdits, splitLines } from '../diff/line-diff';
import type { JsonValue } from '../json/json-value';
import { textOf } from '../json/templates';
import type { MaybeJson } from './merge-documents';
import { mergeLines, mergePreferringOurs } from './merge-lines';
import { mergesByLines, textLike } from './text-values';

interface Versions {
  /** The base project's text that was last promoted. */
  readonly ancestor: MaybeJson;
  /** The environment's text. */
  readonly current: MaybeJson;
  /** The base project's new text. */
  readonly incoming: MaybeJson;
}

interface PromotedLines {
  /** Has the environment's lines wherever there is a conflict. */
  readonly content: JsonValue;
  /** The number of the first conflicting line. */
  readonly conflictLine: number | undefined;
}

const lineEnding = /\r?\n$/;

/**
 * Merges the base project's changes into an environment's text. Lines are compared without their endings, and the result
 * has the environment's line endings. Returns undefined unless the contents are texts with several lines.
 */
export function promoteLines(versions: Versions): PromotedLines | undefined {
  const contents = [versions.ancestor, versions.current, versions.incoming];
  if (!mergesByLines(...contents)) return undefined;
  const [ancestor = '', current = '', incoming = ''] = contents.map(textOf);
  const merged = mergeKeepingCurrent(normalize(ancestor), normalize(current), normalize(incoming));
  const terminatedText = withEndingsOf(current, merged.text);

  // The final line ending is merged like a value: the side that added or removed it wins.
  const decidingText = isTerminated(current) === isTerminated(ancestor) ? incoming : current;
  const text = isTerminated(decidingText) ? terminatedText : terminatedText.replace(lineEnding, '');
  // `textLike` wraps the text in a template if the environment's content is one.
  return { content: textLike(versions.current, text), conflictLine: merged.conflictLine };
}

/** Merges up to twice: first to find a conflict to report, and then to resolve it in the environment's favor. */
function mergeKeepingCurrent(
  ancestor: string,
  current: string,
  incoming: string,
): { readonly text: string; readonly conflictLine: number | undefined } {
  // With `guardsRemovals`, it is also a conflict if one side adds lines next to a block that the other side removes.
  const options = { guardsRemovals: true };
  const { text, conflicts } = mergeLines(ancestor, current, incoming, options);
  const conflictLine = conflicts[0]?.line;
  if (conflictLine === undefined) return { text, conflictLine };

  // Suppose that the base changes lines 1 and 2, and the environment changes line 2. The first merge treats both lines
  // as one conflict. In the second, the environment wins only line 2, and line 1 comes from the base.
  return { text: mergePreferringOurs(ancestor, current, incoming, options).text, conflictLine };
}

const isTerminated = (text: string): boolean => text === '' || text.endsWith('\n');

const terminate = (text: string, ending: string): string => (isTerminated(text) ? text : text + ending);

/** Ends every line with a line feed alone. */
const normalize = (text: string): string => terminate(text.replaceAll('\r\n', '\n'), '\n');

/**
 * Reverses `normalize`. Unchanged lines get their endings from `original`, and new lines the ending of its first line.
 */
function withEndingsOf(original: string, normalized: string): string {
  if (!original.includes('\r\n')) return normalized;
  const ending = /\r?\n/.exec(original)?.[0] ?? '\n';
  const originalLines = splitLines(terminate(original, ending));
  const lines = splitLines(normalized);
  let text = '';
  let position = 0;
  // Each edit replaces the original lines `start..end` with the new lines `newStart..newEnd`.
  for (const { start, end, newStart, newEnd } of lineEdits(splitLines(normalize(original)), lines)) {
    text += originalLines.slice(position, start).join('');
    text += lines.slice(newStart, newEnd).join('').replaceAll('\n', ending);
    position = end;
  }
  return text + originalLines.slice(position).join('');
}
