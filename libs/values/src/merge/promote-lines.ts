import { lineEdits, splitLines } from '../diff/line-diff';
import type { JsonValue } from '../json/json-value';
import { textOf } from '../json/templates';
import type { MaybeJson } from './merge-documents';
import { mergeTextContents } from './merge-lines';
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
 * has the environment's. Returns undefined if the contents do not merge by lines.
 */
export function promoteLines(versions: Versions): PromotedLines | undefined {
  const contents = [versions.ancestor, versions.current, versions.incoming];
  if (!mergesByLines(...contents)) return undefined;
  const [ancestor = '', current = '', incoming = ''] = contents.map(textOf);
  const normalized = [normalize(ancestor), normalize(current), normalize(incoming)] as const;
  const merged = mergeTextContents(...normalized, { guardsRemovals: true });
  const conflictLine = merged?.conflicts[0]?.line;
  const resolved =
    conflictLine === undefined ? merged : mergeTextContents(...normalized, { guardsRemovals: true, overwrites: true });
  const text = withEndingsOf(current, textOf(resolved?.content) ?? '');
  // The final line ending is merged like a value: the side that changed it wins.
  const decidingText = isTerminated(current) === isTerminated(ancestor) ? incoming : current;
  const content = textLike(versions.current, isTerminated(decidingText) ? text : text.replace(lineEnding, ''));
  return { content, conflictLine };
}

const isTerminated = (text: string): boolean => text === '' || text.endsWith('\n');

const terminate = (text: string, ending: string): string => (isTerminated(text) ? text : text + ending);

/** Ends every line with a line feed alone. */
const normalize = (text: string): string => terminate(text.replaceAll('\r\n', '\n'), '\n');

/** Lines of `original` keep their own endings, which may be mixed. New lines get that of its first line. */
function withEndingsOf(original: string, normalized: string): string {
  if (!original.includes('\r\n')) return normalized;
  const ending = /\r?\n/.exec(original)?.[0] ?? '\n';
  const originalLines = splitLines(terminate(original, ending));
  const lines = splitLines(normalized);
  let text = '';
  let position = 0;
  for (const { start, end, newStart, newEnd } of lineEdits(splitLines(normalize(original)), lines)) {
    text += originalLines.slice(position, start).join('');
    text += lines.slice(newStart, newEnd).join('').replaceAll('\n', ending);
    position = end;
  }
  return text + originalLines.slice(position).join('');
}
