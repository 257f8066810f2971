// Patches and merges append a new field to its object. Its position matters to services that bind an object to an
// ordered map, such as routes where the first match wins.
import { getOwnField, isJsonObject, pointerOf, tokensOf, valueAt } from '@config-guardian/values';
import type { JsonValue, MaybeJson } from '@config-guardian/values';
import type { ChangesetItem } from '../change-requests/open-request';

type Patch = NonNullable<ChangesetItem['patch']>;

/** Moves each field that only the file has in front of the field that follows it there. The others keep their order. */
export function placeNewFields(merged: JsonValue, local: MaybeJson, stored: MaybeJson): JsonValue {
  if (!isJsonObject(merged) || !isJsonObject(local) || !isJsonObject(stored)) return merged;
  const newNamesBefore = new Map<string, readonly string[]>();
  let newNames: string[] = [];
  for (const name of Object.keys(local).filter((localName) => Object.hasOwn(merged, localName))) {
    if (Object.hasOwn(stored, name)) {
      newNamesBefore.set(name, newNames);
      newNames = [];
    } else newNames.push(name);
  }
  const names = new Set(Object.keys(merged).flatMap((name) => [...(newNamesBefore.get(name) ?? []), name]));
  return Object.fromEntries(
    Array.from(names, (name) => [
      name,
      placeNewFields(getOwnField(merged, name) ?? null, getOwnField(local, name), getOwnField(stored, name)),
    ]),
  );
}

/** Returns the paths of the outermost objects in which the patch to `content` would put a new field in the wrong place. */
export function findInsertions(patch: Patch, content: JsonValue): readonly string[] {
  const addedNames = new Map<string, Set<string>>();
  for (const { op, path } of patch) {
    const tokens = tokensOf(path) ?? [];
    const parent = pointerOf(tokens.slice(0, -1));
    if (op === 'add') addedNames.set(parent, (addedNames.get(parent) ?? new Set<string>()).add(tokens.at(-1) ?? ''));
  }
  const paths = [...addedNames].flatMap(([path, added]) => {
    const object = valueAt(content, tokensOf(path) ?? []);
    if (!isJsonObject(object)) return [];
    const names = Object.keys(object);
    const appended = [...names.filter((name) => !added.has(name)), ...added];
    // An object sorts integer names first, here as on the server.
    const patched = Object.keys(Object.fromEntries(appended.map((name) => [name, null])));
    return patched.every((name, index) => name === names[index]) ? [] : [path];
  });
  return paths.filter((path) => !paths.some((other) => isBelow(path, other)));
}

/** Replaces the operations below each path with one that sets the whole object. */
export function replaceObjects(patch: Patch, paths: readonly string[], content: JsonValue): Patch {
  const remaining = new Set(paths);
  return patch.flatMap((operation): Patch => {
    const path = paths.find((parent) => isBelow(operation.path, parent));
    if (path === undefined) return [operation];
    return remaining.delete(path) ? [{ op: 'replace', path, value: valueAt(content, tokensOf(path) ?? []) }] : [];
  });
}

const isBelow = (path: string, parent: string): boolean => path.startsWith(`${parent}/`);
