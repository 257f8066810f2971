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
  const insertion = { rendered, hasNext: next !== undefined, isMultiline, indent, parentIndent };
  return previous ? insertAfter(text, previous, insertion) : insertFirst(text, parent, insertion);
}

interface Insertion {
  /** The text of each new child. */
  readonly rendered: readonly string[];
  /** Whether an existing child follows the new ones. */
  readonly hasNext: boolean;
  /** Whether each child gets its own line, as it does in an empty parent. */
  readonly isMultiline: boolean;
  readonly indent: string;
  /** In an empty parent, the indentation of its closing bracket. */
  readonly parentIndent: string;
}

/** Inserts after the opening bracket, and after any comment on its line. */
function insertFirst(text: string, parent: Node, insertion: Insertion): string {
  const { rendered, hasNext, isMultiline, indent, parentIndent } = insertion;
  const insertOffset = skipTrailingComment(text, parent.offset + 1);
  const children = isMultiline ? `\n${indent}${rendered.join(`,\n${indent}`)}` : rendered.join(', ');
  const start = text.slice(0, insertOffset) + children;
  const rest = text.slice(insertOffset);
  if (hasNext) return start + (isMultiline ? ',' : ', ') + rest;
  // The parent was empty, so its closing bracket may have to move to a new line.
  const lineBreak = /^[ \t]*\n/.test(rest) ? '' : `\n${parentIndent}`;
  return start + lineBreak + rest.replace(/^[ \t]+(?=[}\]])/, '');
}

/** Inserts after a child, its comma and any comment on its line. A missing comma is added before the comment. */
function insertAfter(text: string, previous: Node, { rendered, hasNext, isMultiline, indent }: Insertion): string {
  const comma = findCommaAfter(text, endOf(previous));
  const hasComma = comma >= 0;
  const commentOffset = hasComma ? comma + 1 : endOf(previous);
  const insertOffset = skipTrailingComment(text, commentOffset);
  const comment = text.slice(commentOffset, insertOffset);
  // Anything after `//` on the same line would become part of the comment.
  const separator = isMultiline || comment.trimStart().startsWith('//') ? `\n${indent}` : ' ';
  const textBefore = text.slice(0, commentOffset) + (hasComma ? '' : ',') + comment;
  return textBefore + separator + rendered.join(`,${separator}`) + (hasNext ? ',' : '') + text.slice(insertOffset);
}
