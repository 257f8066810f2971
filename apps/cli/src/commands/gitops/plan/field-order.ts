// A merge appends a new field to its object. Its position matters to services that bind an object to an
// ordered map, such as routes where the first match wins.
import { type JsonValue, type MaybeJson, getOwnField, isJsonObject } from '@config-guardian/values';

/**
 * Moves the fields that the file added back to their positions in the file, recursively. For example, if the file has
 * `a, new, b` and the merge gave `a, b, new`, the result is `a, new, b`. All other fields keep the server's order.
 */
export function placeNewFields(merged: JsonValue, local: MaybeJson, remote: MaybeJson): JsonValue {
  if (!isJsonObject(merged) || !isJsonObject(local) || !isJsonObject(remote)) return merged;
  // For each field on the server, collect the new fields that directly precede it in the file.
  const newNamesBefore = new Map<string, readonly string[]>();
  let newNames: string[] = [];
  for (const name of Object.keys(local).filter((localName) => Object.hasOwn(merged, localName))) {
    if (Object.hasOwn(remote, name)) {
      newNamesBefore.set(name, newNames);
      newNames = [];
    } else newNames.push(name);
  }
  // A set keeps only the first occurrence of a name, which drops the appended one.
  const names = new Set(Object.keys(merged).flatMap((name) => [...(newNamesBefore.get(name) ?? []), name]));
  return Object.fromEntries(
    Array.from(names, (name) => [
      name,
      placeNewFields(getOwnField(merged, name) ?? null, getOwnField(local, name), getOwnField(remote, name)),
    ]),
  );
}
