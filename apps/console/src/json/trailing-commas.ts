// A value that is added after the last one gives the line above it a comma, which a diff of the texts would mark.
import { fieldsOf, itemsOf, type JsonNode, parseJson } from './json-tree';

const childrenOf = (json: JsonNode): ReadonlyMap<string | number, JsonNode> =>
  new Map<string | number, JsonNode>([
    ...itemsOf(json).entries(),
    ...fieldsOf(json).map((it) => [it.name, it] as const),
  ]);

/** Yields the end offset of each last value that another value follows in the other document. */
function* findEnds(json: JsonNode, other: JsonNode): Generator<number> {
  const [children, otherChildren] = [childrenOf(json), childrenOf(other)];
  const [lastName, otherLastName] = [children, otherChildren].map((each) => [...each.keys()].at(-1));
  for (const [name, child] of children) {
    const counterpart = otherChildren.get(name);
    if (!counterpart) continue;
    yield* findEnds(child, counterpart);
    if (name === lastName && name !== otherLastName) yield child.node.offset + child.node.length;
  }
}

/**
 * Adds a comma to the lines that have one only in the `other` document. The result is not valid JSON. `shown` has the
 * lines of `text`, possibly with masks.
 */
export function alignTrailingCommas(shown: string, text: string, other: string): string {
  const [root, otherRoot] = [parseJson(text).root, parseJson(other).root];
  if (!root || !otherRoot) return shown;
  const ends = new Set(findEnds(root, otherRoot));
  const lineEnds = Array.from(text.matchAll(/\n/g), ({ index }) => index);
  return shown
    .split('\n')
    .map((line, position) => (ends.has(lineEnds[position] ?? -1) ? `${line},` : line))
    .join('\n');
}
