import type { JsonValue } from '@config-guardian/values';
import { equalityKey } from './json-equality';

/*
 * An unknown string stands for a template during validation: it has the type `string`, and its text could be anything.
 * It starts with a lone surrogate, which is rejected in every content and secret, so it cannot be forged.
 */
const marker = '\ud800?';
const jsonPrefix = JSON.stringify(marker).slice(0, -1);
const jsonStringPattern = /("[^"\\]*(?:\\.[^"\\]*)*")/;

/** Returns an unknown string as JSON. Two of them are equal if their IDs are. */
export const unknownStringJson = (id: number): string => `${jsonPrefix}${id}"`;

export const isUnknownString = (value: JsonValue): boolean => typeof value === 'string' && value.startsWith(marker);

export const hasUnknownStrings = (json: string): boolean => json.includes(jsonPrefix);

/** Returns whether some texts for its unknown strings would make the value equal to one of these equality keys. */
export function mayEqualOneOf(keys: readonly string[], value: JsonValue): boolean {
  const key = equalityKey(value);
  if (!hasUnknownStrings(key)) return false;
  const parts = key.split(jsonStringPattern);
  return keys
    .map((other) => other.split(jsonStringPattern))
    .some(
      (others) =>
        others.length === parts.length &&
        parts.every((part, index) => part === others[index] || part.startsWith(jsonPrefix)),
    );
}
