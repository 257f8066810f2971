/** A parsed flag name: a config key and a JSON Pointer (RFC 6901) into it. An empty pointer means the whole config. */
export interface FlagPath {
  readonly key: string;
  readonly tokens: readonly string[];
}

/**
 * The accepted forms of a flag name, in order of precedence: `checkout` or `checkout#/port`, then `checkout/port`,
 * which providers for other languages send to the agent.
 */
const flagNamePatterns = [/^([^#]+)(?:#((?:\/(?:[^~/]|~[01])*)*))?$/s, /^([^#/]+)((?:\/(?:[^~/]|~[01])*)+)$/s];

/** Returns the possible interpretations of a flag name, most likely first. Empty if the name is invalid. */
export const parseFlag = (flag: string): readonly FlagPath[] =>
  flagNamePatterns.flatMap((form) => {
    const [, key, pointer = ''] = form.exec(flag) ?? [];
    if (key === undefined) return [];
    const tokens = pointer.split('/').slice(1);
    return [{ key, tokens: tokens.map((token) => token.replaceAll('~1', '/').replaceAll('~0', '~')) }];
  });

/** Escapes a field name for use in a JSON Pointer. */
export const escapeToken = (token: string): string => token.replaceAll('~', '~0').replaceAll('/', '~1');

/** Returns undefined if there is no value at this path. */
export function valueAt(content: unknown, tokens: readonly string[]): unknown {
  let value = content;
  for (const token of tokens) {
    // An array's `length` is an own property, but not part of the JSON value.
    if (!isContainer(value) || !Object.prototype.propertyIsEnumerable.call(value, token)) return undefined;
    value = value[token];
  }
  return value;
}

/** Whether the value is an object or an array. */
export const isContainer = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
