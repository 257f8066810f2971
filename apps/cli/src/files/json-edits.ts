import type { Node } from 'jsonc-parser';
import { createScanner } from 'jsonc-parser';

/*
 * Edits JSON so that every comment stays on its line. jsonc-parser's `modify` does not: it deletes the comment before a
 * removed field, and moves the last field's comment to a new one. The console has separate edit code, because its
 * documents have no comments and its editor needs minimal edits for undo.
 */

const endOf = ({ offset, length }: Node): number => offset + length;

/** Returns the offset of the next comma, skipping comments, or -1 if the next token is not a comma. */
function commaBehind(text: string, offset: number): number {
  const scanner = createScanner(text, true);
  scanner.setPosition(offset);
  scanner.scan();
  return text[scanner.getTokenOffset()] === ',' ? scanner.getTokenOffset() : -1;
}

/** Returns the offset after a trailing comment, if the rest of the line is one. */
function endOfRemark(text: string, offset: number): number {
  const remark = /^[ \t]*(?:\/\/[^\n]*|(?:\/\*(?:(?!\*\/).)*\*\/[ \t]*)+(?=\n|$))/.exec(text.slice(offset));
  return offset + (remark?.[0].length ?? 0);
}

/** Removes one field or array item. Comments above it are kept. */
export function removePart(text: string, parent: Node, place: number): string {
  const parts = parent.children ?? [];
  const [part, previous] = [parts[place], parts[place - 1]];
  if (!part) return text;
  const comma = commaBehind(text, endOf(part));
  let end = endOfRemark(text, comma < 0 ? endOf(part) : comma + 1);
  let start = part.offset;
  const lineStart = text.lastIndexOf('\n', start - 1) + 1;
  const isAloneOnLine = text.slice(lineStart, start).trim() === '' && (text[end] === '\n' || end === text.length);
  if (isAloneOnLine) [start, end] = [lineStart, end + 1];
  else end += /^[ \t]*/.exec(text.slice(end))?.[0].length ?? 0;
  const rest = text.slice(0, start) + text.slice(end);
  // When the last child is removed, remove the comma before it too.
  const left = comma < 0 && previous ? commaBehind(text, endOf(previous)) : -1;
  return left < 0 ? rest : rest.slice(0, left) + rest.slice(left + 1).replace(/^ +(?=[}\]])/, ' ');
}

/** Inserts fields or items after the first `count` children. `write` receives the offset to use for indentation. */
export function addBehind(
  text: string,
  parent: Node,
  count: number,
  write: (offset: number) => readonly string[],
): string {
  const parts = parent.children ?? [];
  const [previous, next] = [parts[count - 1], parts[count]];
  const [first] = parts;
  const hasLines = first === undefined || text.slice(parent.offset, first.offset).includes('\n');
  const lineStart = text.lastIndexOf('\n', (first ?? parent).offset - 1) + 1;
  const outer = /^[ \t]*/.exec(text.slice(lineStart))?.[0] ?? '';
  const margin = first ? outer : outer + (/^[ \t]+(?=\S)/m.exec(text)?.[0] ?? '  ');
  // In a single-line list, the new child takes the indentation of that line.
  const written = write((first ?? parent).offset).map((part) => part.replaceAll(`\n${outer}`, `\n${margin}`));
  const comma = previous ? commaBehind(text, endOf(previous)) : -1;
  if (!previous) {
    const at = endOfRemark(text, parent.offset + 1);
    const rest = text.slice(at);
    const gap = next ? `,${hasLines ? '' : ' '}` : /^[ \t]*\n/.test(rest) ? '' : `\n${outer}`;
    return (
      text.slice(0, at) +
      (hasLines ? `\n${margin}` : '') +
      written.join(hasLines ? `,\n${margin}` : ', ') +
      gap +
      (next ? rest : rest.replace(/^[ \t]+(?=[}\]])/, ''))
    );
  }
  const at = endOfRemark(text, comma < 0 ? endOf(previous) : comma + 1);
  const remark = text.slice(comma < 0 ? endOf(previous) : comma + 1, at);
  // Anything after `//` on the same line would become part of the comment.
  const lead = hasLines || remark.trimStart().startsWith('//') ? `\n${margin}` : ' ';
  const before = comma < 0 ? `${text.slice(0, endOf(previous))},${remark}` : text.slice(0, at);
  return before + lead + written.join(`,${lead}`) + (next ? ',' : '') + text.slice(at);
}
