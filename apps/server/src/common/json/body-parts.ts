import {
  isJsonArray,
  isJsonObject,
  type JsonObject,
  jsonText,
  type JsonValue,
  type ParseLimits,
} from '@config-guardian/values';
import { Rejected } from '../problems/rejected';

/**
 * A large body that was parsed on a worker thread. Contents stay serialized and long arrays are split into parts, so
 * that the main thread never has to create many values at once.
 */
export type BodyParts = readonly BodyField[] | null;

type BodyField =
  /** The canonical JSON of a `content` field. */
  | { readonly kind: 'content'; readonly name: string; readonly text: string }
  | { readonly kind: 'list'; readonly name: string; readonly parts: readonly ListPart[] }
  | { readonly kind: 'object'; readonly name: string; readonly fields: readonly BodyField[] }
  | { readonly kind: 'value'; readonly name: string; readonly text: string };

/** The fields that hold users' JSON, which may be large and must keep its exact numbers. */
export const verbatimFields: readonly string[] = ['content', 'patch'];

/** A slice of an array as JSON text, without the items' verbatim fields. */
export interface ListPart {
  readonly text: string;
  /** The canonical JSON of each verbatim field, with its item's index in this part. */
  readonly contents: readonly (readonly [index: number, name: string, text: string])[];
}

export interface ReadBodyRequest extends ParseLimits {
  readonly bytes: Uint8Array;
}

/** The name of the only nested object that may hold long arrays, as a body may: a change request's `promotion`. */
export const nestedBodyField = 'promotion';

const targetPartLength = 32 * 1024;
/** More fields than any route accepts. */
const maxFields = 1_000;
/**
 * The maximum JSON length of an object or array. No route accepts a longer one, except in `content`, in
 * `nestedBodyField` and as a top-level array.
 */
const maxContainerLength = 4 * 1024;

/** Splits a body into parts, or returns null if it is not an object. Rejects a body with too many fields. */
export function splitBody(body: JsonValue): BodyParts {
  return isJsonObject(body) ? splitFields(body, '') : null;
}

function splitFields(body: JsonObject, pointer: string): readonly BodyField[] {
  const fields = Object.entries(body);
  if (fields.length > maxFields) {
    const message = `has ${fields.length} fields, but the limit is ${maxFields}`;
    throw new Rejected('validation-failed', { errors: [{ pointer, message }] });
  }
  return fields.map(([name, value]): BodyField => {
    if (name === 'content') return { kind: 'content', name, text: jsonText(value) };
    if (isJsonArray(value)) return { kind: 'list', name, parts: [...listParts(value)] };
    if (pointer === '' && name === nestedBodyField && isJsonObject(value))
      return { kind: 'object', name, fields: splitFields(value, `/${name}`) };
    return { kind: 'value', name, text: jsonText(dropIfOversized(value)) };
  });
}

function* listParts(items: readonly JsonValue[]): Generator<ListPart> {
  let [texts, contents, characters] = [[] as string[], [] as [number, string, string][], 0];
  for (const item of items) {
    for (const name of verbatimFields)
      if (isJsonObject(item) && Object.hasOwn(item, name))
        contents.push([texts.length, name, jsonText(item[name] ?? null)]);
    const text = jsonText(isJsonObject(item) ? withoutContent(item) : dropIfOversized(item));
    texts.push(text);
    characters += text.length;
    if (characters < targetPartLength) continue;
    yield { text: `[${texts.join()}]`, contents };
    [texts, contents, characters] = [[], [], 0];
  }
  if (texts.length > 0) yield { text: `[${texts.join()}]`, contents };
}

/** An item with too many fields is rejected anyway, so the excess is dropped. */
const withoutContent = (item: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries(item)
      .filter(([name]) => !verbatimFields.includes(name))
      .slice(0, maxFields)
      .map(([name, value]) => [name, dropIfOversized(value)]),
  );

/** Replaces an oversized object or array with an empty object, which validation rejects just the same. */
function dropIfOversized(value: JsonValue): JsonValue {
  if (typeof value !== 'object' || value === null) return value;
  return jsonText(value).length > maxContainerLength ? {} : value;
}
