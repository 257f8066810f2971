import type { Path, Placed } from './json-tree';
import { compact, textOf } from './json-tree';

/** An object field or array item in the source text. */
export interface Part {
  readonly name?: string;
  /** The text of the value. */
  readonly text: string;
  /** The source range, including the field name. */
  readonly from: number;
  readonly to: number;
}

type Written = Pick<Part, 'name' | 'text'>;

/** The intended effect of an edit on an object's fields or an array's items. */
export type ChangeOfParts = (parts: readonly Written[]) => readonly Written[];

/** In source order, including duplicate field names. */
export const partsOf = ({ node, source }: Placed): readonly Part[] =>
  (node.children ?? []).map((part) => {
    const [name, value = part] = part.type === 'property' ? (part.children ?? []) : [undefined, part];
    const text = textOf({ node: value, source });
    return { ...(name && { name: String(name.value) }), text, from: part.offset, to: part.offset + part.length };
  });

/** The index of a part. For duplicate field names, the last one wins. */
export const placeIn = (parts: readonly Written[], place: string | number | undefined): number =>
  typeof place === 'number' ? place : parts.findLastIndex(({ name }) => name === place);

/** Whether `after` equals `before` with exactly this change applied at the end of the path. */
export function isAsMeant(before: Placed, after: Placed, path: Path, change: ChangeOfParts): boolean {
  if (path.length === 0) return change([{ text: '' }]).every(({ text }) => compact(text) === compact(textOf(after)));
  const [parts, written] = [partsOf(before), partsOf(after)];
  const [place, ...inner] = path;
  const at = placeIn(parts, place);
  const meant = inner.length === 0 ? change(parts) : parts;
  return (
    before.node.type === after.node.type &&
    meant.length === written.length &&
    meant.every(({ name, text }, position) => {
      const other = written[position];
      if (name !== other?.name) return false;
      if (inner.length === 0 || position !== at)
        return text === other?.text || compact(text) === compact(other?.text ?? '');
      const [was, is] = [before, after].map((placed) => valueAt(placed, position));
      return was !== undefined && is !== undefined && isAsMeant(was, is, inner, change);
    })
  );
}

function valueAt({ node, source }: Placed, position: number): Placed | undefined {
  const part = node.children?.[position];
  const value = part?.type === 'property' ? part.children?.[1] : part;
  return value && { node: value, source };
}
