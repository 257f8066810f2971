import { type JsonValue, isJsonArray, isJsonObject, isExactNumber, RawNumber } from '@config-guardian/values';
import { describeInvalidText } from '../http/invalid-text';
import { ErrorList } from '../problems/input-errors';
import { Rejected, reject } from '../problems/rejected';
import { type ReadBodyRequest, nestedBodyField, verbatimFields } from './body-parts';
import { parseReceived } from './received-json';
import { appendShortened } from './shortened-pointers';

/**
 * Numbers inside a `content` or `patch` field keep their original text. Other numbers are API parameters such as
 * `expectedVersion`, where `3.0` means 3; they are converted, or rejected if JavaScript cannot represent them exactly.
 */
function withPlainNumbers(body: JsonValue): JsonValue {
  const errors = new ErrorList();
  const convert = (value: JsonValue, pointer: string): JsonValue => {
    if (value instanceof RawNumber) {
      if (!isExactNumber(value.text))
        errors.add({ pointer, message: `${shorten(value.text)} cannot be represented exactly` });
      return Number(value.text);
    }
    if (isJsonArray(value)) return value.map((item, index) => convert(item, appendShortened(pointer, index)));
    if (!isJsonObject(value)) return value;
    const fields = value as Record<string, JsonValue>;
    for (const name of Object.keys(fields))
      if (!verbatimFields.includes(name)) fields[name] = convert(fields[name] ?? null, appendShortened(pointer, name));
    return fields;
  };
  const result = convert(body, '');
  const errorList = errors.toArray();
  if (errorList.length > 0) reject('value-not-representable', { detail: errorList[0]?.message, errors: errorList });
  return result;
}

const shorten = (token: string): string => (token.length > 60 ? `${token.slice(0, 60)}...` : token);

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: false });

/** Applies to a body's top-level arrays. Most routes accept far fewer items. */
const maxListItems = 100_000;

/** Parses a JSON body. Throws `malformed-json`, `value-not-representable` or `payload-too-large`. */
export function readBody({ bytes, ...limits }: ReadBodyRequest): JsonValue {
  const body = parseReceived(decode(bytes), limits);
  requireShortLists(body);
  return withPlainNumbers(body);
}

/** Checks array lengths before anything iterates over the items. */
function requireShortLists(body: JsonValue, pointer = ''): void {
  if (!isJsonObject(body)) return;
  for (const [name, value] of Object.entries(body)) {
    if (pointer === '' && name === nestedBodyField) requireShortLists(value, `/${name}`);
    if (name === 'content' || !isJsonArray(value) || value.length <= maxListItems) continue;
    const message = `has ${value.length} items, but the limit is ${maxListItems}`;
    throw new Rejected('payload-too-large', { errors: [{ pointer: appendShortened(pointer, name), message }] });
  }
}

function decode(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    throw new Rejected('malformed-json', { detail: describeInvalidText(bytes, 'utf-8') });
  }
}
