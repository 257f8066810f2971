import { createScanner, type Node } from 'jsonc-parser';

/*
 * Edits JSON so that every comment stays on its line. jsonc-parser's `modify` does not: it deletes the comment before
 * a removed field, and moves the last field's comment to a newly added field. The console has separate edit code,
 * because its documents have no comments and its editor needs minimal edits for undo.
 */

const endOf = ({ offset, length }: Node): number => offset + length;

/** Returns the offset of the next comma, skipping comments, or -1 if the next token is not a comma. */
function findCommaAfter(text: string, offset: number): number {
  const scanner = createScanner(text, true);
  scanner.setPosition(offset);
  scanner.scan();
  return text[scanner.getTokenOffset()] === ',' ? scanner.getTokenOffset() : -1;
}

/** Returns the offset after a trailing comment, or `offset` if the rest of the line is not a comment. */
function skipTrailingComment(text: string, offset: number): number {
  const comment = /^[ \t]*(?:\/\/[^\n]*|(?:\/\*(?:(?!\*\/).)*\*\/[ \t]*)+(?=\n|$))/.exec(text.slice(offset));
  return offset + (comment?.[0].length ?? 0);
}

/** Removes one field or array item. Comments above it are kept. */
export function removeChild(text: string, parent: Node, index: number): string {
  const children = parent.children ?? [];
  const [child, previous] = [children[index], children[index - 1]];
  if (!child) return text;
  const comma = findCommaAfter(text, endOf(child));
  let end = skipTrailingComment(text, comma < 0 ? endOf(child) : comma + 1);
  let start = child.offset;
  const lineStart = text.lastIndexOf('\n', start - 1) + 1;
  const isAloneOnLine = text.slice(lineStart, start).trim() === '' && (text[end] === '\n' || end === text.length);
  if (isAloneOnLine) [start, end] = [lineStart, end + 1];
  else end += /^[ \t]*/.exec(text.slice(end))?.[0].length ?? 0;
  const rest = text.slice(0, start) + text.slice(end);
  // When the last child is removed, remove the comma before it too.
  const danglingComma = comma < 0 && previous ? findCommaAfter(text, endOf(previous)) : -1;
  return danglingComma < 0
    ? rest
    : rest.slice(0, danglingComma) + rest.slice(danglingComma + 1).replace(/^ +(?=[}\]])/, ' ');
}

/** Inserts fields or items after the first `count` children. `write` receives the offset to use for indentation. */
export function insertChildren(
  text: string,
  parent: Node,
  count: number,
  write: (offset: number) => readonly string[],
): string {
  const children = parent.children ?? [];
  const [previous, next] = [children[count - 1], children[count]];
  const [first] = children;
  const isMultiline = first === undefined || text.slice(parent.offset, first.offset).includes('\n');
  const lineStart = text.lastIndexOf('\n', (first ?? parent).offset - 1) + 1;
  const parentIndent = /^[ \t]*/.exec(text.slice(lineStart))?.[0] ?? '';
  const indent = first ? parentIndent : parentIndent + (/^[ \t]+(?=\S)/m.exec(text)?.[0] ?? '  ');
  // In a single-line list, the new child takes the indentation of that line.
  const rendered = write((first ?? parent).offset).map((child) => child.replaceAll(`\n${parentIndent}`, `\n${indent}`));
  const comma = previous ? findCommaAfter(text, endOf(previous)) : -1;
  if (!previous) {
    const insertOffset = skipTrailingComment(text, parent.offset + 1);
    const rest = text.slice(insertOffset);
    const gap = next ? `,${isMultiline ? '' : ' '}` : /^[ \t]*\n/.test(rest) ? '' : `\n${parentIndent}`;
    return (
      text.slice(0, insertOffset) +
      (isMultiline ? `\n${indent}` : '') +
      rendered.join(isMultiline ? `,\n${indent}` : ', ') +
      gap +
      (next ? rest : rest.replace(/^[ \t]+(?=[}\]])/, ''))
    );
  }
  const insertOffset = skipTrailingComment(text, comma < 0 ? endOf(previous) : comma + 1);
  const comment = text.slice(comma < 0 ? endOf(previous) : comma + 1, insertOffset);
  // Anything after `//` on the same line would become part of the comment.
  const separator = isMultiline || comment.trimStart().startsWith('//') ? `\n${indent}` : ' ';
  const textBefore = comma < 0 ? `${text.slice(0, endOf(previous))},${comment}` : text.slice(0, insertOffset);
  return textBefore + separator + rendered.join(`,${separator}`) + (next ? ',' : '') + text.slice(insertOffset);
}
