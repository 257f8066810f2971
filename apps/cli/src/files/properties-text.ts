import { isJsonArray, isJsonObject, jsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { FormatError } from './file-format';

/**
 * Writes Java properties, flattened as Spring expects: `limits.burst=5` and `hosts[0]=a`. The output is pure ASCII,
 * because old readers assume Latin-1 and new ones UTF-8. Throws if the value cannot be represented.
 */
export function propertiesText(value: JsonValue): string {
  if (!isJsonObject(value)) throw new FormatError('Only an object can be written as properties.');
  const entries = new Map<string, string>();
  const add = (name: string, text: string): void => {
    if (entries.has(name)) throw new FormatError(`Two values map to the same property, ${name}.`);
    entries.set(name, text);
  };
  const stack: (readonly [name: string, value: JsonValue])[] = Object.entries(value).reverse();
  for (let next = stack.pop(); next; next = stack.pop()) {
    const [name, current] = next;
    const children: (readonly [string, JsonValue])[] | undefined = isJsonArray(current)
      ? current.map((item, n) => [`${name}[${n}]`, item] as const)
      : isJsonObject(current)
        ? Object.entries(current).map(([field, child]) => [`${name}.${field}`, child] as const)
        : undefined;
    if (children === undefined)
      add(name, typeof current === 'string' ? current : current === null ? '' : jsonText(current));
    else if (children.length === 0) add(name, '');
    else stack.push(...children.reverse());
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
