import { definitionKeywords, type SchemaNode } from './schema-graph';
import { postOrder, resolveAlias } from './schema-traversal';

/**
 * Ajv generates code for every keyword, and compiling that code takes about 25 kB of memory for each. A schema of this
 * size therefore still compiles in a worker's heap.
 */
export const maxKeywords = 10_000;

export interface SchemaSize {
  /** The keywords that can apply to a value. Annotations and unused definitions do not count. */
  readonly keywordCount: number;
  /** Whether the schema stays within `maxKeywords` if Ajv copies each referenced schema to the place of its reference. */
  readonly canInlineReferences: boolean;
}

export function measureSchema(root: SchemaNode): SchemaSize {
  const nodes = [...postOrder([root], compiledSchemasOf)];
  const keywordCount = sum(nodes.map(countOwnKeywords));
  return { keywordCount, canInlineReferences: keywordCount + countInlinedKeywords(nodes) <= maxKeywords };
}

/** The linker replaces a reference to an alias with one to its final target. */
function* compiledSchemasOf({ keywords, references }: SchemaNode): Generator<SchemaNode> {
  for (const { keyword, children } of keywords)
    if (!definitionKeywords.has(keyword)) for (const { node } of children) yield node;
  for (const { target } of references) if (target) yield resolveAlias(target);
}

/** `false` has no keyword, but needs code too. */
const countOwnKeywords = ({ keywords, references }: SchemaNode): number =>
  Math.max(1, keywords.filter(({ keyword }) => !definitionKeywords.has(keyword)).length + references.length);

/** Ajv inlines only schemas that contain no reference. `nodes` must be in post-order. */
function countInlinedKeywords(nodes: readonly SchemaNode[]): number {
  const inlinableSizes = new Map<SchemaNode, number>();
  for (const node of nodes) {
    if (node.references.length > 0) continue;
    const childSizes = [...compiledSchemasOf(node)].map((child) => inlinableSizes.get(child));
    if (childSizes.every((size) => size !== undefined))
      inlinableSizes.set(node, countOwnKeywords(node) + sum(childSizes));
  }
  const targets = nodes.flatMap(({ references }) => references.flatMap(({ target }) => target ?? []));
  return sum(targets.map((target) => inlinableSizes.get(resolveAlias(target)) ?? 0));
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
