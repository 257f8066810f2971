import type { Node } from 'jsonc-parser';
import { findNodeAtOffset, getLocation, getNodePath, getNodeValue, parseTree } from 'jsonc-parser';
import type { Path } from '../json/json-tree';
import { pretty } from '../json/json-tree';
import type { Rules } from './field-rules';
import { innerRules, schemaIn, rulesForValue, valuesIn } from './field-rules';
import { firstValue } from './first-value';
import { hintOf } from './plain-words';

export interface Proposal {
  readonly label: string;
  /** Replaces the text between `from` and `to`. */
  readonly text: string;
  /** The range of `text` to select afterwards, because the user is likely to edit it next. */
  readonly chosen: readonly [from: number, to: number];
  /** The description from the schema. */
  readonly about: string;
}

export interface Proposals {
  readonly from: number;
  readonly to: number;
  readonly options: readonly Proposal[];
}

/** Returns the subschema and the value at a path, as far as the text can be parsed. */
function follow(root: Rules, tree: Node | undefined, path: Path) {
  let value: unknown = tree && getNodeValue(tree);
  let rules = root;
  for (const step of path) {
    rules = innerRules(rulesForValue(rules, value), step, value);
    value = typeof value === 'object' && value !== null ? (value as Record<string | number, unknown>)[step] : undefined;
  }
  return { rules, value };
}

/** The title, description and constraints of a value. */
function aboutOf(rules: Rules, value: unknown): string {
  const own = rulesForValue(rules, value);
  const { title, description } = schemaIn(own);
  return [title, description, hintOf(own)].filter((part) => typeof part === 'string' && part !== '').join('\n');
}

/** The completions at the cursor. The text is often not valid JSON at this point. */
export function proposalsAt(root: Rules, text: string, cursor: number): Proposals | undefined {
  const { path, isAtPropertyKey, previousNode } = getLocation(text, cursor);
  const isInside = previousNode !== undefined && cursor <= previousNode.offset + previousNode.length;
  // Only a comma can follow a complete value, so there is nothing to suggest.
  if (previousNode && !isInside) return undefined;
  const [word = ''] = /[\w$.+-]*$/.exec(text.slice(0, cursor)) ?? [];
  const from = isInside ? previousNode.offset : cursor - word.length;
  const to = isInside ? previousNode.offset + previousNode.length : cursor;
  const typed = text.slice(from, cursor).replace(/^"/, '').toLowerCase();
  // Remove a half-typed word, or the parser would miss what follows it. A name followed by a colon can stay.
  const isNamed = text.slice(to).trimStart().startsWith(':');
  const tree = parseTree(isNamed ? text : text.slice(0, from) + text.slice(to));
  const options = isAtPropertyKey
    ? namesAt(follow(root, tree, path.slice(0, -1)), String(path.at(-1)), text, from, to)
    : valuesAt(follow(root, tree, path));
  const meant = options.filter(({ label }) => label.toLowerCase().includes(typed));
  return meant.length > 0 ? { from, to, options: meant } : undefined;
}

function valuesAt({ rules, value }: ReturnType<typeof follow>): readonly Proposal[] {
  const about = aboutOf(rules, value);
  return valuesIn(rules).map(({ text, label }) => ({ label, text, chosen: [text.length, text.length], about }));
}

/** Suggests the missing fields, each with an initial value. */
function namesAt(
  { rules, value }: ReturnType<typeof follow>,
  present: string,
  text: string,
  from: number,
  to: number,
): readonly Proposal[] {
  const own = rulesForValue(rules, value);
  const { properties } = schemaIn(own);
  const known = Object.keys(typeof properties === 'object' && properties !== null ? properties : {});
  const taken = new Set(Object.keys(typeof value === 'object' && value !== null ? value : {}));
  const [indent = ''] = /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', from - 1) + 1, from)) ?? [];
  const rest = text.slice(to).trimStart();
  return known
    .filter((name) => name === present || !taken.has(name))
    .map((name) => {
      const inner = innerRules(own, name, value ?? {});
      const about = aboutOf(inner, undefined);
      const quoted = JSON.stringify(name);
      // There is already a value, so replace only the name.
      if (rest.startsWith(':')) return { label: name, text: quoted, chosen: [quoted.length, quoted.length], about };
      const first = pretty(firstValue(inner)).replaceAll('\n', `\n${indent}`);
      const start = quoted.length + 2;
      const end = start + first.length;
      // Select a scalar without its quotation marks. For an object or array, just place the cursor: between empty
      // brackets, or after the closing one.
      const chosen = /^(".*"|\{\}|\[\])$/.test(first) ? [start + 1, end - 1] : [/^[[{]/.test(first) ? end : start, end];
      return {
        label: name,
        text: `${quoted}: ${first}${rest === '' || /^[,}]/.test(rest) ? '' : ','}`,
        chosen: [chosen[0] ?? end, chosen[1] ?? end],
        about,
      };
    });
}

/** The schema's description of the field name or value at this offset. */
export function explanationAt(root: Rules, text: string, place: number): string | undefined {
  const tree = parseTree(text);
  const node = tree && findNodeAtOffset(tree, place);
  if (!node || node.type === 'object' || node.type === 'array') return undefined;
  const { rules, value } = follow(root, tree, getNodePath(node));
  return aboutOf(rules, value) || undefined;
}
