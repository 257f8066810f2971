import { compact, type JsonNode, type Path, textOf } from './json-tree';

/** An object field or array item in the source text. */
export interface JsonChild {
  readonly name?: string;
  /** The text of the value. */
  readonly text: string;
  /** The source range, including the field name. */
  readonly from: number;
  readonly to: number;
}

type ChildText = Pick<JsonChild, 'name' | 'text'>;

/** The intended effect of an edit on an object's fields or an array's items. */
export type ChildrenChange = (children: readonly ChildText[]) => readonly ChildText[];

/** The fields or items of a value in source order, including duplicate field names. */
export const childrenOf = ({ node, source }: JsonNode): readonly JsonChild[] =>
  (node.children ?? []).map((child) => {
    const [name, value = child] = child.type === 'property' ? (child.children ?? []) : [undefined, child];
    const text = textOf({ node: value, source });
    return { ...(name && { name: String(name.value) }), text, from: child.offset, to: child.offset + child.length };
  });

/** The index of the child at a path segment. For duplicate field names, the last one wins. */
export const indexOfChild = (children: readonly ChildText[], step: string | number | undefined): number =>
  typeof step === 'number' ? step : children.findLastIndex(({ name }) => name === step);

/** Whether `after` equals `before` with exactly this change applied at the end of the path. */
export function matchesChange(before: JsonNode, after: JsonNode, path: Path, change: ChildrenChange): boolean {
  if (path.length === 0)
    return change([{ text: '' }]).every(
      ({ text }) => text === textOf(after) || compact(text) === compact(textOf(after)),
    );
  const [children, actual] = [childrenOf(before), childrenOf(after)];
  const [step, ...inner] = path;
  const changedIndex = indexOfChild(children, step);
  const expected = inner.length === 0 ? change(children) : children;
  return (
    before.node.type === after.node.type &&
    expected.length === actual.length &&
    expected.every(({ name, text }, position) => {
      const other = actual[position];
      if (name !== other?.name) return false;
      if (inner.length === 0 || position !== changedIndex)
        return text === other?.text || compact(text) === compact(other?.text ?? '');
      const [oldChild, newChild] = [before, after].map((json) => valueAt(json, position));
      return oldChild !== undefined && newChild !== undefined && matchesChange(oldChild, newChild, inner, change);
    })
  );
}

function valueAt({ node, source }: JsonNode, position: number): JsonNode | undefined {
  const child = node.children?.[position];
  const value = child?.type === 'property' ? child.children?.[1] : child;
  return value && { node: value, source };
}
