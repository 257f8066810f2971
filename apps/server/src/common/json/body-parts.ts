import { isJsonArray, isJsonObject, jsonText } from '@config-guardian/values';
import type { JsonObject, JsonValue, ParseLimits } from '@config-guardian/values';
import { Rejected } from '../problems/rejected';

/**
 * A long body that another thread has read. The texts of its contents stay texts, and long lists come in parts, so that
 * the main thread never makes many values at once.
 */
export type BodyParts = readonly BodyMember[] | null;

type BodyMember =
  /** The canonical text of any value. */
  | { readonly kind: 'content'; readonly name: string; readonly text: string }
  | { readonly kind: 'list'; readonly name: string; readonly parts: readonly ListPart[] }
  | { readonly kind: 'object'; readonly name: string; readonly members: readonly BodyMember[] }
  | { readonly kind: 'value'; readonly name: string; readonly text: string };

/** Some items of a list as JSON text, without their contents. */
export interface ListPart {
  readonly text: string;
  /** The canonical texts of the contents, with the places of their items in this part. */
  readonly contents: readonly (readonly [place: number, text: string])[];
}

export interface ReadBodyRequest extends ParseLimits {
  readonly bytes: Uint8Array;
}

/** The one field of a body that is itself a body, with long lists: the promotion of a change request. */
export const nestedBody = 'promotion';

const partCharacters = 32 * 1024;
/** No route takes as many. */
const mostMembers = 1_000;
/** No route takes a longer object or list than this, except for contents, `nestedBody` and the lists of a body. */
const longestContainer = 4 * 1024;

/** Null if the body is no object. Rejects one with more members than any route takes. */
export function partsOf(body: JsonValue): BodyParts {
  return isJsonObject(body) ? membersOf(body, '') : null;
}

function membersOf(body: JsonObject, pointer: string): readonly BodyMember[] {
  const members = Object.entries(body);
  if (members.length > mostMembers) {
    const message = `has ${members.length} members, and no request takes more than ${mostMembers}`;
    throw new Rejected('validation-failed', { errors: [{ pointer, message }] });
  }
  return members.map(([name, value]): BodyMember => {
    if (name === 'content') return { kind: 'content', name, text: jsonText(value) };
    if (isJsonArray(value)) return { kind: 'list', name, parts: [...listParts(value)] };
    if (pointer === '' && name === nestedBody && isJsonObject(value))
      return { kind: 'object', name, members: membersOf(value, `/${name}`) };
    return { kind: 'value', name, text: jsonText(short(value)) };
  });
}

function* listParts(items: readonly JsonValue[]): Generator<ListPart> {
  let [texts, contents, characters] = [[] as string[], [] as [number, string][], 0];
  for (const item of items) {
    if (isJsonObject(item) && Object.hasOwn(item, 'content'))
      contents.push([texts.length, jsonText(item['content'] ?? null)]);
    const text = jsonText(isJsonObject(item) ? aboutItem(item) : short(item));
    texts.push(text);
    characters += text.length;
    if (characters < partCharacters) continue;
    yield { text: `[${texts.join()}]`, contents };
    [texts, contents, characters] = [[], [], 0];
  }
  if (texts.length > 0) yield { text: `[${texts.join()}]`, contents };
}

/** An item with so many members is refused anyway, so the others are left out. */
const aboutItem = (item: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries(item)
      .filter(([name]) => name !== 'content')
      .slice(0, mostMembers)
      .map(([name, value]) => [name, short(value)]),
  );

/** An empty object stands for a container that is too long for any route, and is refused like it. */
function short(value: JsonValue): JsonValue {
  if (typeof value !== 'object' || value === null) return value;
  return jsonText(value).length > longestContainer ? {} : value;
}
