import { findNodeAtOffset, getLocation, getNodePath, getNodeValue, type Node, parseTree } from 'jsonc-parser';
import { type Path, pretty } from '../../json/json-tree';
import { childSubschema, keywordsOf, type Subschema, subschemaForValue, valuesIn } from './subschema';
import { initialValue } from './initial-value';
import { hintOf } from './describe-constraints';

export interface SchemaCompletion {
  readonly label: string;
  /** Replaces the text between `from` and `to`. */
  readonly text: string;
  /** The range of `text` to select afterwards, because the user is likely to edit it next. */
  readonly selection: readonly [from: number, to: number];
  /** The description from the schema. */
  readonly info: string;
}

export interface SchemaCompletions {
  readonly from: number;
  readonly to: number;
  readonly options: readonly SchemaCompletion[];
}

/** Returns the subschema and the value at a path, as far as the text can be parsed. */
function resolvePath(root: Subschema, tree: Node | undefined, path: Path) {
  let value: unknown = tree && getNodeValue(tree);
  let subschema = root;
  for (const step of path) {
    subschema = childSubschema(subschemaForValue(subschema, value), step, value);
    value = typeof value === 'object' && value !== null ? (value as Record<string | number, unknown>)[step] : undefined;
  }
  return { subschema, value };
}

/** The title, description and constraints of a value. */
function describeValue(subschema: Subschema, value: unknown): string {
  const resolved = subschemaForValue(subschema, value);
  const { title, description } = keywordsOf(resolved);
  return [title, description, hintOf(resolved)].filter((part) => typeof part === 'string' && part !== '').join('\n');
}

/** The completions at the cursor. The text is often not valid JSON at this point. */
export function completionsAt(root: Subschema, text: string, cursor: number): SchemaCompletions | undefined {
  const { path, isAtPropertyKey, previousNode } = getLocation(text, cursor);
  const isInside = previousNode !== undefined && cursor <= previousNode.offset + previousNode.length;
  // Only a comma can follow a complete value, so there is nothing to suggest.
  if (previousNode && !isInside) return undefined;
  const [word = ''] = /[\w$.+-]*$/.exec(text.slice(0, cursor)) ?? [];
  const from = isInside ? previousNode.offset : cursor - word.length;
  const to = isInside ? previousNode.offset + previousNode.length : cursor;
  const typedPrefix = text.slice(from, cursor).replace(/^"/, '').toLowerCase();
  // Remove a half-typed word, or the parser would miss what follows it. A name followed by a colon can stay.
  const isBeforeColon = text.slice(to).trimStart().startsWith(':');
  const tree = parseTree(isBeforeColon ? text : text.slice(0, from) + text.slice(to));
  const options = isAtPropertyKey
    ? fieldNamesAt(resolvePath(root, tree, path.slice(0, -1)), String(path.at(-1)), text, from, to)
    : valuesAt(resolvePath(root, tree, path));
  const matching = options.filter(({ label }) => label.toLowerCase().includes(typedPrefix));
  return matching.length > 0 ? { from, to, options: matching } : undefined;
}

function valuesAt({ subschema, value }: ReturnType<typeof resolvePath>): readonly SchemaCompletion[] {
  const info = describeValue(subschema, value);
  return valuesIn(subschema).map(({ text, label }) => ({ label, text, selection: [text.length, text.length], info }));
}

/** Suggests the missing fields, each with an initial value. */
function fieldNamesAt(
  { subschema, value }: ReturnType<typeof resolvePath>,
  currentName: string,
  text: string,
  from: number,
  to: number,
): readonly SchemaCompletion[] {
  const resolved = subschemaForValue(subschema, value);
  const { properties } = keywordsOf(resolved);
  const schemaFields = Object.keys(typeof properties === 'object' && properties !== null ? properties : {});
  const existingNames = new Set(Object.keys(typeof value === 'object' && value !== null ? value : {}));
  const [indent = ''] = /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', from - 1) + 1, from)) ?? [];
  const rest = text.slice(to).trimStart();
  return schemaFields
    .filter((name) => name === currentName || !existingNames.has(name))
    .map((name) => {
      const fieldSchema = childSubschema(resolved, name, value ?? {});
      const info = describeValue(fieldSchema, undefined);
      const quoted = JSON.stringify(name);
      // There is already a value, so replace only the name.
      if (rest.startsWith(':')) return { label: name, text: quoted, selection: [quoted.length, quoted.length], info };
      const initial = pretty(initialValue(fieldSchema)).replaceAll('\n', `\n${indent}`);
      const start = quoted.length + 2;
      const end = start + initial.length;
      // Select a scalar without its quotation marks. For an object or array, just place the cursor: between empty
      // brackets, or after the closing one.
      const selection = /^(".*"|\{\}|\[\])$/.test(initial)
        ? [start + 1, end - 1]
        : [/^[[{]/.test(initial) ? end : start, end];
      return {
        label: name,
        text: `${quoted}: ${initial}${rest === '' || /^[,}]/.test(rest) ? '' : ','}`,
        selection: [selection[0] ?? end, selection[1] ?? end],
        info,
      };
    });
}

/** The schema's description of the field name or value at this offset. */
export function tooltipAt(root: Subschema, text: string, offset: number): string | undefined {
  const tree = parseTree(text);
  const node = tree && findNodeAtOffset(tree, offset);
  if (!node || node.type === 'object' || node.type === 'array') return undefined;
  const { subschema, value } = resolvePath(root, tree, getNodePath(node));
  return describeValue(subschema, value) || undefined;
}
