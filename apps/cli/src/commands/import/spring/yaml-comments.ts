import { isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';
import type { JsonObject } from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';
import { childName } from './properties';

/** Writes YAML with each comment above the field or list item that has its name. Other comments go to the top. */
export function writeWithComments(
  content: JsonObject,
  comments: readonly (readonly [string, readonly string[]])[],
): string {
  const text = yamlText(content);
  const lineStarts = new Map<string, number>();
  const visit = (name: string, start: unknown, node: unknown): void => {
    if (isNode(start) && start.range) lineStarts.set(name, text.lastIndexOf('\n', start.range[0]) + 1);
    if (isSeq(node)) for (const [index, item] of node.items.entries()) visit(`${name}[${index}]`, item, item);
    if (isMap(node))
      for (const { key, value } of node.items) if (isScalar(key)) visit(childName(name, String(key.value)), key, value);
  };
  if (comments.length > 0)
    visit('', undefined, parseDocument(text, { schema: 'failsafe', uniqueKeys: false }).contents);
  // A parent has no line of its own if it is part of a dotted name.
  const offsetOf = (name: string): number =>
    lineStarts.get(name) ?? [...lineStarts].find(([other]) => other.startsWith(`${name}.`))?.[1] ?? 0;
  const insertions = comments.map(([name, lines]) => ({ offset: offsetOf(name), lines }));
  let [result, end] = ['', 0];
  for (const { offset, lines } of insertions.sort((a, b) => a.offset - b.offset)) {
    const indent = /^ */.exec(text.slice(offset))?.[0] ?? '';
    result += text.slice(end, offset) + lines.map((line) => `${indent}${line}\n`).join('');
    end = offset;
  }
  return result + text.slice(end);
}
