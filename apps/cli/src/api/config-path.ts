import {
  isJsonArray,
  isJsonObject,
  type JsonValue,
  pointerOf,
  setOwnField,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import { abortCommand } from '../terminal/command-error';

/** A config (`checkout`) or a value inside it (`checkout#/port`). */
export interface ConfigPath {
  readonly key: string;
  /** The reference tokens of the JSON Pointer. Empty for the whole config. */
  readonly tokens: readonly string[];
  /** Lets `withValue` create missing objects, or a missing list if the next token is `-` or `0`. */
  readonly createsParents?: true | undefined;
}

export function parseConfigPath(text: string): ConfigPath {
  const [, key = '', pointer = ''] = /^([^#]*)(?:#(.*))?$/s.exec(text) ?? [];
  requireKey(key);
  const tokens = tokensOf(pointer);
  if (!tokens)
    abortCommand(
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
  return abortCommand(
    'failed',
    `"${key}" is not a valid config key. Use ASCII letters, digits, dots, dashes and underscores, starting with ` +
      'a letter or digit.',
  );
}

export function requireValueAt(content: JsonValue, { key, tokens }: ConfigPath): JsonValue {
  const value = valueAt(content, tokens as string[]);
  if (value !== undefined) return value;
  return abortCommand('failed', `${key} has no value at ${pointerOf(tokens)}.`);
}

/**
 * Returns a copy of the content with the value at the path replaced. The path may also add a field or append an array
 * item.
 */
export function withValue(content: JsonValue, path: ConfigPath, value: JsonValue, depth = 0): JsonValue {
  const { key, tokens, createsParents } = path;
  const token = tokens[depth];
  if (token === undefined) return value;
  const parentPointer = pointerOf(tokens.slice(0, depth));
  const updateChild = (child: JsonValue | undefined): JsonValue => {
    const childPointer = `${parentPointer}${pointerOf([token])}`;
    const rest = tokens.slice(depth + 1);
    if (child === undefined && rest.length > 0 && !createsParents)
      abortCommand(
        'failed',
        `Cannot set ${rest.join('/')} because ${key} has no ${childPointer}. To create it, add --parents.`,
      );
    const newParent = rest[0] === '-' || rest[0] === '0' ? [] : {};
    return withValue(child === undefined ? newParent : child, path, value, depth + 1);
  };
  if (isJsonArray(content)) {
    const index = token === '-' ? content.length : /^(?:0|[1-9]\d*)$/.test(token) ? Number(token) : Infinity;
    if (index > content.length)
      abortCommand(
        'failed',
        `${key}#${parentPointer} has no index "${token}". Its length is ${content.length}, and indexes start at 0.`,
      );
    return index === content.length
      ? [...content, updateChild(undefined)]
      : content.with(index, updateChild(content[index]));
  }
  if (!isJsonObject(content))
    return abortCommand('failed', `Cannot set "${token}" because ${key}#${parentPointer} is not an object or array.`);
  const updatedObject: Record<string, JsonValue> = {};
  for (const name of Object.keys(content)) setOwnField(updatedObject, name, content[name] ?? null);
  setOwnField(updatedObject, token, updateChild(Object.hasOwn(content, token) ? content[token] : undefined));
  return updatedObject;
}
