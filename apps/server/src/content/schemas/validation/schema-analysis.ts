import { isJsonArray, isJsonObject, type JsonValue } from '@config-guardian/values';
import { formatCheck, isLinearFormat } from './formats';
import {
  definitionKeywords,
  inPlaceKeywords,
  type KeywordEntry,
  type SchemaNode,
  type SchemaResource,
} from './schema-graph';
import { resolveAlias, postOrder } from './schema-traversal';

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
export function analyzeSchema(
  root: SchemaNode,
  resources: readonly SchemaResource[],
  nodes: readonly SchemaNode[],
): SchemaAnalysis {
  const engine =
    nodes.some(needsHyperjump) || new Set(resources.map(({ dialect }) => dialect.draft)).size > 1 ? 'hyperjump' : 'ajv';
  return { engine, cost: engine === 'ajv' ? costOf(root) : Infinity };
}

function needsHyperjump(node: SchemaNode): boolean {
  return (
    node.references.some(({ isDynamic }) => isDynamic) ||
    node.keywords.some(
      ({ keyword, value }) =>
        keyword === 'unevaluatedItems' || keyword === 'unevaluatedProperties' || usesUnsafeFieldName(keyword, value),
    )
  );
}

function usesUnsafeFieldName(keyword: string, value: JsonValue): boolean {
  if (keyword === 'enum' || keyword === 'const') return false;
  if (isJsonArray(value)) return listsUnsafeName(value);
  if (!isJsonObject(value)) return false;
  return (
    Object.hasOwn(value, '__proto__') || Object.values(value).some((item) => isJsonArray(item) && listsUnsafeName(item))
  );
}

const listsUnsafeName = (names: readonly JsonValue[]): boolean => names.includes('__proto__') || names.includes('');

function costOf(root: SchemaNode): number {
  const costs = new Map<SchemaNode, number>();
  // A node without a cost yet is an ancestor of the current one, so the schema is recursive.
  const costOfNode = (node: SchemaNode): number => costs.get(node) ?? Infinity;
  for (const node of postOrder([root], subschemasOf)) {
    let cost = 1;
    for (const entry of node.keywords) cost += costOfKeyword(entry, costOfNode);
    for (const { target } of node.references) cost += target ? costOfNode(target) : 0;
    costs.set(node, cost);
  }
  return costOfNode(root);
}

function* subschemasOf({ keywords, references }: SchemaNode): Generator<SchemaNode> {
  for (const { keyword, children } of keywords)
    if (!definitionKeywords.has(keyword)) for (const { node } of children) yield node;
  for (const { target } of references) if (target) yield target;
}

function costOfKeyword({ keyword, value, children }: KeywordEntry, costOfNode: (node: SchemaNode) => number): number {
  if (definitionKeywords.has(keyword)) return 0;
  if (keyword === 'pattern' || keyword === 'patternProperties') return Infinity;
  if (keyword === 'format')
    return typeof value !== 'string' || isLinearFormat(value) || !formatCheck(value) ? 1 : Infinity;
  let cost = isJsonArray(value) ? value.length : 1;
  for (const { node } of children) cost += costOfNode(node);
  return cost;
}

/**
 * The most schemas that may be nested on the same value, through `$ref`, `allOf` and similar keywords. With a few
 * hundred more, the engine can overflow its call stack.
 */
const maxInPlaceDepth = 1_500;

/**
 * Finds a schema that applies to the same value infinitely or through too many levels. Returns undefined if there is
 * none.
 */
export function findExcessiveRecursion(
  nodes: readonly SchemaNode[],
): { readonly node: SchemaNode; readonly message: string } | undefined {
  const depths = new Map<SchemaNode, number>();
  let cyclic: SchemaNode | undefined;
  for (const node of postOrder(nodes, schemasInPlace, (revisited) => (cyclic ??= revisited))) {
    if (cyclic) return { node: cyclic, message: 'recurses infinitely on the same value' };
    let maxDepth = 0;
    for (const next of schemasInPlace(node)) maxDepth = Math.max(maxDepth, depths.get(next) ?? 0);
    const isAlias = resolveAlias(node) !== node;
    depths.set(node, isAlias ? maxDepth : maxDepth + 1);
    if (maxDepth >= maxInPlaceDepth)
      return { node, message: `applies more than ${maxInPlaceDepth} nested schemas to the same value` };
  }
  return undefined;
}

/** Yields the subschemas that apply to the same value as the node. */
function* schemasInPlace(node: SchemaNode): Generator<SchemaNode> {
  for (const { target, isDynamic } of node.references) if (target && !isDynamic) yield target;
  for (const { keyword, children } of node.keywords) {
    if (inPlaceKeywords.has(keyword)) for (const child of children) yield child.node;
  }
}
