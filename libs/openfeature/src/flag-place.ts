/** A parsed flag name: a config key and a JSON Pointer (RFC 6901) into it. An empty pointer means the whole config. */
export interface FlagPlace {
  readonly key: string;
  readonly members: readonly string[];
}

/**
 * `checkout` or `checkout#/port`, followed by `checkout/port`, the form that providers for other languages send to the
 * agent.
 */
const forms = [/^([^#]+)(?:#((?:\/(?:[^~/]|~[01])*)*))?$/s, /^([^#/]+)((?:\/(?:[^~/]|~[01])*)+)$/s];

/** Returns the possible readings of a flag name, most likely first. Empty if the name is invalid. */
export const flagPlaces = (flag: string): readonly FlagPlace[] =>
  forms.flatMap((form) => {
    const [, key, pointer = ''] = form.exec(flag) ?? [];
    if (key === undefined) return [];
    const members = pointer.split('/').slice(1);
    return [{ key, members: members.map((member) => member.replaceAll('~1', '/').replaceAll('~0', '~')) }];
  });

/** Escapes a field name for use in a JSON Pointer. */
export const tokenOf = (member: string): string => member.replaceAll('~', '~0').replaceAll('/', '~1');

/** Returns undefined if there is no value at this path. */
export function valueAt(content: unknown, members: readonly string[]): unknown {
  let value = content;
  for (const member of members) {
    // An array's `length` is an own property, but not part of the JSON value.
    if (!isContainer(value) || !Object.prototype.propertyIsEnumerable.call(value, member)) return undefined;
    value = value[member];
  }
  return value;
}

/** Whether the value is an object or an array. */
export const isContainer = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
