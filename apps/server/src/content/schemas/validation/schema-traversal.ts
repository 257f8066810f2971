import type { SchemaNode } from './schema-graph';

type ListChildren = (node: SchemaNode) => Iterable<SchemaNode>;

/**
 * Yields all reachable schemas in depth-first post-order, and calls `onCycle` for a schema that is part of a cycle.
 * Uses an explicit stack, because a chain of references can be arbitrarily long.
 */
export function* postOrder(
  roots: Iterable<SchemaNode>,
  childrenOf: ListChildren,
  onCycle: (node: SchemaNode) => void = () => undefined,
): Generator<SchemaNode> {
  const isOnStack = new Map<SchemaNode, boolean>();
  for (const root of roots) {
    if (isOnStack.has(root)) continue;
    isOnStack.set(root, true);
    const stack = [{ node: root, rest: childrenOf(root)[Symbol.iterator]() }];
    for (let top = stack.at(-1); top; top = stack.at(-1)) {
      const { done, value: node } = top.rest.next();
      if (done) {
        stack.pop();
        isOnStack.set(top.node, false);
        yield top.node;
      } else if (isOnStack.get(node)) onCycle(node);
      else if (!isOnStack.has(node)) {
        isOnStack.set(node, true);
        stack.push({ node, rest: childrenOf(node)[Symbol.iterator]() });
      }
    }
  }
}

const aliasTargets = new WeakMap<SchemaNode, SchemaNode>();

/** Follows a chain of aliases, which are schemas that contain only a `$ref`, to its final target. */
export function resolveAlias(node: SchemaNode): SchemaNode {
  const chain: SchemaNode[] = [];
  let end = node;
  // Reference cycles have already been rejected.
  for (let target = nextOf(end); target; target = nextOf(end)) {
    chain.push(end);
    end = target;
  }
  // Path compression, so that each part of a long chain is walked only once.
  for (const alias of chain) aliasTargets.set(alias, end);
  return end;
}

const nextOf = (node: SchemaNode): SchemaNode | undefined => aliasTargets.get(node) ?? aliasTargetOf(node);

function aliasTargetOf({ keywords, references, dynamicAnchor, resource }: SchemaNode): SchemaNode | undefined {
  const [reference] = references;
  const isAlias = keywords.length === 0 && references.length === 1 && dynamicAnchor === undefined;
  if (!isAlias || reference?.keyword !== '$ref') return undefined;
  // Entering a resource adds its dynamic anchors to the dynamic scope, so a reference out of it cannot be skipped.
  const affectsScope = resource.dynamicAnchors.size > 0 || resource.isRecursiveAnchor;
  return affectsScope && reference.target?.resource !== resource ? undefined : reference.target;
}
