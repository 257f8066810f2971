import { isJsonArray, isJsonObject, pointerOf, setMember, tokensOf, valueAt } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { stop } from '../command-line/stopped';

/** A config (`checkout`) or a value inside it (`checkout#/port`). */
export interface ConfigPlace {
  readonly key: string;
  readonly tokens: readonly string[];
}

export function placeFrom(text: string): ConfigPlace {
  const [, key = '', pointer = ''] = /^([^#]*)(?:#(.*))?$/s.exec(text) ?? [];
  requireKey(key);
  const tokens = tokensOf(pointer);
  if (!tokens)
    stop(
      'failed',
      pointer.startsWith('/')
        ? `${key}#${pointer} is not a valid JSON Pointer. Escape ~ as ~0 and / as ~1.`
        : `The JSON Pointer after # must start with a slash: ${key}#/${pointer}`,
    );
  return { key, tokens };
}

export const isKey = (text: string): boolean => /^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$/.test(text);

export function requireKey(key: string): string {
  if (isKey(key)) return key;
  return stop(
    'failed',
    `"${key}" is not a valid config key. Use ASCII letters, digits, dots, dashes and underscores, starting with ` +
      'a letter or digit.',
  );
}

export function valueIn(content: JsonValue, { key, tokens }: ConfigPlace): JsonValue {
  const value = valueAt(content, tokens as string[]);
  if (value !== undefined) return value;
  return stop('failed', `${key} has no value at ${pointerOf(tokens)}.`);
}

/**
 * Returns a copy of the content with the value at the path replaced. The path may also add a field or append an array
 * item.
 */
export function withValue(content: JsonValue, { key, tokens }: ConfigPlace, value: JsonValue, depth = 0): JsonValue {
  const first = tokens[depth];
  if (first === undefined) return value;
  const at = pointerOf(tokens.slice(0, depth));
  const within = (held: JsonValue | undefined): JsonValue => {
    const missing = `${at}${pointerOf([first])}`;
    const rest = tokens.slice(depth + 1);
    if (held === undefined && rest.length > 0)
      stop('failed', `Cannot set ${rest.join('/')} because ${key} has no ${missing}. Set #${missing} first.`);
    return withValue(held ?? null, { key, tokens }, value, depth + 1);
  };
  if (isJsonArray(content)) {
    const index = first === '-' ? content.length : /^(?:0|[1-9]\d*)$/.test(first) ? Number(first) : Infinity;
    if (index > content.length)
      stop('failed', `${key}#${at} has no index "${first}". Its length is ${content.length}, and indexes start at 0.`);
    return index === content.length ? [...content, within(undefined)] : content.with(index, within(content[index]));
  }
  if (!isJsonObject(content))
    return stop('failed', `Cannot set "${first}" because ${key}#${at} is not an object or array.`);
  const changed: Record<string, JsonValue> = {};
  for (const name of Object.keys(content)) setMember(changed, name, content[name] ?? null);
  setMember(changed, first, within(Object.hasOwn(content, first) ? content[first] : undefined));
  return changed;
}
