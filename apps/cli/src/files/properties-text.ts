import { isJsonArray, isJsonObject, jsonText, type JsonValue } from '@config-guardian/values';
import { FormatError } from './file-format';

/** The value is a scalar, an empty list or an empty object. */
type Property = readonly [name: string, value: JsonValue];

/** Writes Java properties, with nested values as `limits.burst=5` and `hosts[0]=a`. Throws if two names collide. */
export function propertiesText(value: JsonValue): string {
  const properties = flatten(value, (parent, field) => (parent === undefined ? field : `${parent}.${field}`));
  return toLines(properties, (name) => {
    throw new FormatError(`Two values map to the same property, ${name}. With :spring, the later one wins.`);
  });
}

/** Writes properties for Spring Boot's binder, which drops special characters from names unless they are in brackets. */
export function springPropertiesText(value: JsonValue, warn: (message: string) => void): string {
  // Spring Boot fails to bind an empty string to a map.
  const properties = [...flatten(value, springName)].filter(([, leaf]) => !isJsonObject(leaf));
  return toLines(properties, (name) => warn(`Two values map to the property ${name}. Using the later one.`));
}

const word = String.raw`_*[A-Za-z0-9][\w-]*`;
const bracketed = String.raw`\[[^[\]]+\]`;
/** Matches as much of a name as is already in Spring's notation, such as `server.port` or `routes[/api].url`. */
const springPath = new RegExp(String.raw`^(?:${word}|${bracketed})(?:\.${word}|${bracketed})*(?=\.|$)`);

function springName(parent: string | undefined, field: string): string {
  const path = springPath.exec(field)?.[0];
  if (path === field)
    return parent === undefined || field.startsWith('[') ? `${parent ?? ''}${field}` : `${parent}.${field}`;
  // A top-level name may be a whole path, as in a properties file. A nested one is a single key of a map.
  const [prefix, key] =
    parent === undefined && path !== undefined ? [path, field.slice(path.length + 1)] : [parent ?? '', field];
  if (key === '' || !hasBalancedBrackets(key))
    throw new FormatError(
      `Spring cannot bind ${prefix}[${key}], because the name is empty or has an unmatched bracket.`,
    );
  return `${prefix}[${key}]`;
}

function hasBalancedBrackets(text: string): boolean {
  let depth = 0;
  for (const char of text) {
    if (char === '[') depth += 1;
    else if (char === ']' && --depth < 0) return false;
  }
  return depth === 0;
}

function* flatten(
  value: JsonValue,
  nameOf: (parent: string | undefined, field: string) => string,
): Generator<Property> {
  if (!isJsonObject(value)) throw new FormatError('Only an object can be written as properties.');
  const stack = Object.entries(value)
    .map(([field, child]) => [nameOf(undefined, field), child] as const)
    .reverse();
  for (let next = stack.pop(); next; next = stack.pop()) {
    const [name, current] = next;
    const children = isJsonArray(current)
      ? current.map((item, n) => [`${name}[${n}]`, item] as const)
      : isJsonObject(current)
        ? Object.entries(current).map(([field, child]) => [nameOf(name, field), child] as const)
        : [];
    if (children.length === 0) yield next;
    else for (const child of children.reverse()) stack.push(child);
  }
}

/** The output is pure ASCII, because old readers assume Latin-1 and new ones UTF-8. */
function toLines(properties: Iterable<Property>, onDuplicate: (name: string) => void): string {
  const entries = new Map<string, string>();
  for (const [name, value] of properties) {
    if (entries.has(name)) onDuplicate(name);
    const isEmpty = value === null || isJsonArray(value) || isJsonObject(value);
    entries.set(name, isEmpty ? '' : typeof value === 'string' ? value : jsonText(value));
  }
  return [...entries]
    .map(([name, text]) => `${escapeText(name, /[ =:#!\\]/g)}=${escapeText(text, /^ |\\/g)}\n`)
    .join('');
}

const escapeSequences: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t', '\f': '\\f' };

const escapeText = (text: string, special: RegExp): string =>
  text
    .replace(special, '\\$&')
    .replace(
      /[^\x20-\x7e]/g,
      (char) => escapeSequences[char] ?? `\\u${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
    );
