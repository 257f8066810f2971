import { isJsonArray, isJsonObject } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { formatCheck, isLinearFormat } from './formats';
import type { KeywordEntry, SchemaNode, SchemaResource } from './schema-graph';
import { definitionKeywords, inPlaceKeywords } from './schema-graph';
import { endOfReferences, fromTheEnds } from './schema-order';

export type Engine = 'ajv' | 'hyperjump';

export interface SchemaAnalysis {
  readonly engine: Engine;
  /**
   * An upper bound on the number of checks for any one value. Infinity if there is no bound: for patterns, non-linear
   * formats, recursive schemas and the slower engine.
   */
  readonly cost: number;
}

/**
 * Chooses the engine. Ajv is faster, so Hyperjump is used only for mixed drafts and for cases that Ajv gets wrong:
 *
 * - `unevaluatedItems` and `unevaluatedProperties`: Ajv collects the wrong annotations behind `if`, `$ref` and
 * `contains`.
 * - Dynamic references: Ajv always resolves them to the first target.
 * - A field named `__proto__`: Ajv skips it.
 * - A required field with an empty name: Ajv does not report it as missing under `if`, `not` or `anyOf`.
 */
export function analyse(
  root: SchemaNode,
  resources: readonly SchemaResource[],
  nodes: readonly SchemaNode[],
): SchemaAnalysis {
  const engine =
    nodes.some(isBeyondAjv) || new Set(resources.map(({ dialect }) => dialect.draft)).size > 1 ? 'hyperjump' : 'ajv';
  return { engine, cost: engine === 'ajv' ? costOf(root) : Infinity };
}

function isBeyondAjv(node: SchemaNode): boolean {
  return (
    node.references.some(({ dynamic }) => dynamic) ||
    node.keywords.some(
      ({ keyword, value }) =>
        keyword === 'unevaluatedItems' || keyword === 'unevaluatedProperties' || namesWhatAjvLoses(keyword, value),
    )
  );
}

function namesWhatAjvLoses(keyword: string, value: JsonValue): boolean {
  if (keyword === 'enum' || keyword === 'const') return false;
  if (isJsonArray(value)) return listsLostName(value);
  if (!isJsonObject(value)) return false;
  return (
    Object.hasOwn(value, '__proto__') || Object.values(value).some((item) => isJsonArray(item) && listsLostName(item))
  );
}

const listsLostName = (names: readonly JsonValue[]): boolean => names.includes('__proto__') || names.includes('');

function costOf(root: SchemaNode): number {
  const known = new Map<SchemaNode, number>();
  // A node without a cost yet is an ancestor of the current one, so the schema is recursive.
  const of = (node: SchemaNode): number => known.get(node) ?? Infinity;
  for (const node of fromTheEnds([root], schemasBelow)) {
    let cost = 1;
    for (const entry of node.keywords) cost += costOfKeyword(entry, of);
    for (const { target } of node.references) cost += target ? of(target) : 0;
    known.set(node, cost);
  }
  return of(root);
}

function* schemasBelow({ keywords, references }: SchemaNode): Generator<SchemaNode> {
  for (const { keyword, children } of keywords)
    if (!definitionKeywords.has(keyword)) for (const { node } of children) yield node;
  for (const { target } of references) if (target) yield target;
}

function costOfKeyword({ keyword, value, children }: KeywordEntry, of: (node: SchemaNode) => number): number {
  if (definitionKeywords.has(keyword)) return 0;
  if (keyword === 'pattern' || keyword === 'patternProperties') return Infinity;
  if (keyword === 'format')
    return typeof value !== 'string' || isLinearFormat(value) || !formatCheck(value) ? 1 : Infinity;
  let cost = isJsonArray(value) ? value.length : 1;
  for (const { node } of children) cost += of(node);
  return cost;
}

/** With a few hundred more, the engine can overflow its call stack. */
const mostInPlace = 1_500;

/**
 * Finds a schema that applies to the same value infinitely or through too many levels. Returns undefined if there is
 * none.
 */
export function findEndlessSchema(
  nodes: readonly SchemaNode[],
): { readonly node: SchemaNode; readonly message: string } | undefined {
  const lengths = new Map<SchemaNode, number>();
  let endless: SchemaNode | undefined;
  for (const node of fromTheEnds(nodes, schemasInPlace, (again) => (endless ??= again))) {
    if (endless) return { node: endless, message: 'recurses infinitely on the same value' };
    let longest = 0;
    for (const next of schemasInPlace(node)) longest = Math.max(longest, lengths.get(next) ?? 0);
    const isAlias = endOfReferences(node) !== node;
    lengths.set(node, isAlias ? longest : longest + 1);
    if (longest >= mostInPlace)
      return { node, message: `applies more than ${mostInPlace} nested schemas to the same value` };
  }
  return undefined;
}

function* schemasInPlace(node: SchemaNode): Generator<SchemaNode> {
  for (const { target, dynamic } of node.references) if (target && !dynamic) yield target;
  for (const { keyword, children } of node.keywords) {
    if (inPlaceKeywords.has(keyword)) for (const child of children) yield child.node;
  }
}
