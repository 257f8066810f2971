import { isJsonArray, isJsonObject, jsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { Mistake } from './file-format';

/**
 * Writes Java properties, flattened as Spring expects: `limits.burst=5` and `hosts[0]=a`. The output is pure ASCII,
 * because old readers assume Latin-1 and new ones UTF-8. Throws if the value cannot be represented.
 */
export function propertiesText(value: JsonValue): string {
  if (!isJsonObject(value)) throw new Mistake('Only an object can be written as properties.');
  const entries = new Map<string, string>();
  const add = (name: string, text: string): void => {
    if (entries.has(name)) throw new Mistake(`Two values map to the same property, ${name}.`);
    entries.set(name, text);
  };
  const waiting: (readonly [name: string, value: JsonValue])[] = Object.entries(value).reverse();
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    const [name, held] = next;
    const parts: (readonly [string, JsonValue])[] | undefined = isJsonArray(held)
      ? held.map((item, n) => [`${name}[${n}]`, item] as const)
      : isJsonObject(held)
        ? Object.entries(held).map(([inner, part]) => [`${name}.${inner}`, part] as const)
        : undefined;
    if (parts === undefined) add(name, typeof held === 'string' ? held : held === null ? '' : jsonText(held));
    else if (parts.length === 0) add(name, '');
    else waiting.push(...parts.reverse());
  }
  return [...entries].map(([name, text]) => `${escaped(name, /[ =:#!\\]/g)}=${escaped(text, /^ |\\/g)}\n`).join('');
}

const named: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t', '\f': '\\f' };

const escaped = (text: string, special: RegExp): string =>
  text
    .replace(special, '\\$&')
    .replace(
      /[^\x20-\x7e]/g,
      (char) => named[char] ?? `\\u${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
    );
