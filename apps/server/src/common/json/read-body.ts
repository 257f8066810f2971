import { Rejected } from '../problems/rejected';
import { describeNotUtf8 } from '@config-guardian/values';
import { withPlainNumbers } from './plain-numbers';
import { parseReceived } from './received-json';
import type { JsonValue } from '@config-guardian/values';
import { isJsonArray, isJsonObject } from '@config-guardian/values';
import { appendShortened } from './shortened-pointers';
import type { ReadBodyRequest } from './body-parts';
import { nestedBody } from './body-parts';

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
    if (pointer === '' && name === nestedBody) requireShortLists(value, `/${name}`);
    if (name === 'content' || !isJsonArray(value) || value.length <= maxListItems) continue;
    const message = `has ${value.length} items, but the limit is ${maxListItems}`;
    throw new Rejected('payload-too-large', { errors: [{ pointer: appendShortened(pointer, name), message }] });
  }
}

function decode(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    throw new Rejected('malformed-json', { detail: describeNotUtf8(bytes) });
  }
}
