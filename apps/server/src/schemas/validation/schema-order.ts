import type { SchemaNode } from './schema-graph';

type Next = (node: SchemaNode) => Iterable<SchemaNode>;

/**
 * Yields all schemas that can be reached, each after those that it leads to. Calls `onLoop` for a schema that leads to
 * itself. Keeps a stack of its own, because a chain of references may have any length.
 */
export function* fromTheEnds(
  roots: Iterable<SchemaNode>,
  next: Next,
  onLoop: (node: SchemaNode) => void = () => undefined,
): Generator<SchemaNode> {
  const isOpen = new Map<SchemaNode, boolean>();
  for (const root of roots) {
    if (isOpen.has(root)) continue;
    isOpen.set(root, true);
    const stack = [{ node: root, rest: next(root)[Symbol.iterator]() }];
    for (let top = stack.at(-1); top; top = stack.at(-1)) {
      const { done, value: node } = top.rest.next();
      if (done) {
        stack.pop();
        isOpen.set(top.node, false);
        yield top.node;
      } else if (isOpen.get(node)) onLoop(node);
      else if (!isOpen.has(node)) {
        isOpen.set(node, true);
        stack.push({ node, rest: next(node)[Symbol.iterator]() });
      }
    }
  }
}

const ends = new WeakMap<SchemaNode, SchemaNode>();

/** The schema that a reference means in the end: one that does nothing but refer to another stands for that one. */
export function endOfReferences(node: SchemaNode): SchemaNode {
  const way: SchemaNode[] = [];
  let end = node;
  // A loop of references was refused before.
  for (let target = nextOf(end); target; target = nextOf(end)) {
    way.push(end);
    end = target;
  }
  // Each part of a long chain is walked once.
  for (const passed of way) ends.set(passed, end);
  return end;
}

const nextOf = (node: SchemaNode): SchemaNode | undefined => ends.get(node) ?? onlyTargetOf(node);

function onlyTargetOf({ keywords, references, dynamicAnchor, resource }: SchemaNode): SchemaNode | undefined {
  const [reference] = references;
  const refers = keywords.length === 0 && references.length === 1 && dynamicAnchor === undefined;
  if (!refers || reference?.keyword !== '$ref') return undefined;
  // Passing through a resource adds its dynamic anchors to the dynamic scope, so the step that leaves it must stay.
  const affectsScope = resource.dynamicAnchors.size > 0 || resource.isRecursiveAnchor;
  return affectsScope && reference.target?.resource !== resource ? undefined : reference.target;
}
