/** A TypeScript type, before it is rendered. `is` tells the variants apart. */
export type Type =
  /** A keyword, a literal, or bracketed source text. */
  | { readonly is: 'text'; readonly text: string }
  | { readonly is: 'named'; readonly name: TypeName }
  | { readonly is: 'list'; readonly items: Type }
  | { readonly is: 'tuple'; readonly items: readonly Type[]; readonly required: number; readonly rest: Type | null }
  /** `others` is the type of the index signature, or null if the object has none. */
  | { readonly is: 'object'; readonly members: readonly Member[]; readonly others: Type | null }
  | { readonly is: 'union' | 'intersection'; readonly types: readonly Type[] };

/**
 * A type with its own declaration. Declarations are needed for recursive schemas, and let users recognize a schema by
 * its name.
 */
export interface TypeName {
  readonly preferredName: string;
  readonly comment: Comment;
  /** Undefined while the schema is being read. */
  type?: Type;
}

export interface Comment {
  readonly text: string | null;
  readonly isDeprecated: boolean;
}

export const noComment: Comment = { text: null, isDeprecated: false };

export interface Member {
  readonly name: string;
  readonly type: Type;
  readonly isRequired: boolean;
  readonly comment: Comment;
}

/**
 * Renders a literal that is valid in both JSON and TypeScript. Escapes the two line separators that only JSON allows.
 */
export const quote = (value: unknown): string =>
  JSON.stringify(value).replaceAll(/[\u2028\u2029]/g, (char) => `\\u${char.charCodeAt(0).toString(16)}`);

export const text = (word: string): Type => ({ is: 'text', text: word });
export const [unknown, never] = [text('unknown'), text('never')];

const isText = (type: Type, word: string): boolean => type.is === 'text' && type.text === word;
export const isUnknown = (type: Type): boolean => isText(type, 'unknown');

/** Returns a deduplication key for a text type. Other types get an empty key and are never deduplicated. */
const keyOf = (type: Type): string => (type.is === 'text' ? type.text : '');

export function union(types: readonly Type[]): Type {
  const flat = types.flatMap((type) => (type.is === 'union' ? type.types : [type]));
  if (flat.some(isUnknown)) return unknown;
  return join('union', flat, 'never');
}

export function intersection(types: readonly Type[]): Type {
  const flat = types.flatMap((type) => (type.is === 'intersection' ? type.types : [type]));
  if (flat.some((type) => isText(type, 'never'))) return never;
  return join('intersection', flat, 'unknown');
}

/**
 * Combines the distinct types. `neutral` is the identity element: it is dropped from the combination, and is the
 * result if no types remain.
 */
function join(is: 'union' | 'intersection', types: readonly Type[], neutral: string): Type {
  const seen = new Set<string>([neutral]);
  const distinct = types.filter((type) => {
    const key = keyOf(type);
    if (key !== '' && seen.has(key)) return false;
    seen.add(key);
    return true;
  });
  const [only, ...others] = distinct;
  if (!only) return text(neutral);
  return others.length === 0 ? only : { is, types: distinct };
}
