// Finds what takes the place of each secret reference and template in a write, also if its list entry or its parent has
// moved. The cost is in proportion to the contents: a pointer is only appended to, and never hashed or parsed.
//
// A leaf is a scalar, a reference or a template. It is plain if it uses no secret. The search has two passes:
// 1. `#compare` walks both contents together. It reports a reference whose counterpart is plain, and records the leaves
//    that have no counterpart as removed or added, by field name.
// 2. `#findReplacedElsewhere` pairs each removed reference with a plain leaf that was added under the same field name:
//    at the same path apart from list indexes, or else anywhere if that leaf looks like a password.
import { StructuralIds } from '../diff/structural-ids';
import { isSameJsonValue } from '../json/json-equality';
import { appendToken, tokensOf } from '../json/json-pointer';
import { getOwnField, isJsonArray, isJsonObject, type JsonValue } from '../json/json-value';
import { findSecretReferences, isSecretOrTemplate } from '../json/secret-references';
import type { MaybeJson } from '../merge/merge-documents';
import { matchEntries } from './list-entries';
import { isPasswordName, looksLikePassword } from './password-patterns';

/** A value that has changed. It is undefined on the side that lacks it. */
export interface ChangedValue {
  readonly pointer: string;
  readonly before?: MaybeJson;
  readonly after?: MaybeJson;
}

export interface ReplacedReference {
  readonly pointer: string;
  readonly secret: string;
  /** The value in its place, which does not use any secret. */
  readonly successor: JsonValue;
  /** Set if the reference was removed, and its successor was added elsewhere under the same field name. */
  readonly successorPointer?: string;
}

interface Leaf {
  readonly pointer: string;
  readonly value: JsonValue;
  readonly place: Place;
}

/** A path without its list indexes. There is one object for each, so places are compared by identity. */
interface Place {
  readonly field: Field;
  children?: Map<string, Place>;
}

/** The values that a write removes and adds under one field name, in any part of the config. */
interface Field {
  readonly name: string;
  readonly removed: Leaf[];
  readonly added: Leaf[];
}

export function findReplacedReferences(changes: readonly ChangedValue[]): readonly ReplacedReference[] {
  if (changes.every(({ before, after }) => keepsReferences(before, after))) return [];
  const comparison = new Comparison();
  for (const change of changes) comparison.add(change);
  return comparison.finish();
}

const secretsIn = (value: JsonValue): readonly string[] =>
  typeof value === 'object' ? Array.from(findSecretReferences(value), ({ name }) => name) : [];

/** Most writes leave every reference and its list entry as they are, and need no comparison. */
function keepsReferences(before: MaybeJson, after: MaybeJson): boolean {
  if (isSecretOrTemplate(before)) return isSameJsonValue(before, after);
  if (isJsonArray(before))
    return before.every(
      (entry, index) =>
        typeof entry !== 'object' ||
        (isJsonArray(after) && isSameJsonValue(entry, after[index])) ||
        findSecretReferences(entry).next().done,
    );
  if (!isJsonObject(before)) return true;
  return Object.entries(before).every(([name, field]) => keepsReferences(field, fieldIn(after, name)));
}

const fieldIn = (value: MaybeJson, name: string): MaybeJson =>
  isJsonObject(value) ? getOwnField(value, name) : undefined;

/** Returns `$secret` or `$template` for an object that would be a reference or a template without its other fields. */
export function unresolvedMarkerOf(value: MaybeJson): string | undefined {
  const marker = ['$secret', '$template'].find((name) => typeof fieldIn(value, name) === 'string');
  return marker !== undefined && isJsonObject(value) && Object.keys(value).length > 1 ? marker : undefined;
}

const isLeaf = (value: JsonValue): boolean =>
  (!isJsonArray(value) && !isJsonObject(value)) || isSecretOrTemplate(value) || unresolvedMarkerOf(value) !== undefined;

/** Whether a leaf uses no secret. A reference with extra fields is not resolved, so it is plain. Null is not. */
const isPlain = (leaf: JsonValue): boolean =>
  leaf !== null && (unresolvedMarkerOf(leaf) !== undefined || secretsIn(leaf).length === 0);

class Comparison {
  readonly #ids = new StructuralIds();
  readonly #fieldsByName = new Map<string, Field>();
  readonly #root: Place = { field: this.#fieldNamed('') };
  readonly #replacedInPlace: ReplacedReference[] = [];

  add({ pointer, before, after }: ChangedValue): void {
    const tokens = tokensOf(pointer) ?? [];
    const place = tokens.reduce((parent, token) => this.#placeOf(token, parent), this.#root);
    this.#compare(before, after, pointer, place);
  }

  finish(): readonly ReplacedReference[] {
    const fields = [...this.#fieldsByName.values()];
    return [...this.#replacedInPlace, ...fields.flatMap((field) => this.#findReplacedElsewhere(field))];
  }

  #compare(before: MaybeJson, after: MaybeJson, pointer: string, place: Place): void {
    if (before === undefined || after === undefined) return this.#recordUnpaired(before, after, pointer, place);
    if (this.#ids.isSame(before, after)) return;
    if (isSecretOrTemplate(before) && isLeaf(after)) {
      // The entries may have been matched wrongly, so the plain successor can still be elsewhere.
      if (!isPlain(after)) return this.#recordUnpaired(before, after, pointer, place);
      for (const secret of secretsIn(before)) this.#replacedInPlace.push({ pointer, secret, successor: after });
    } else if (isJsonArray(before) && isJsonArray(after)) {
      // The lists in two entries of an outer list are different parents.
      const list: Place = { field: place.field };
      for (const { oldIndex, newIndex } of matchEntries(before, after, this.#ids)) {
        const oldEntry = oldIndex === undefined ? undefined : before[oldIndex];
        const newEntry = newIndex === undefined ? undefined : after[newIndex];
        this.#compare(oldEntry, newEntry, appendToken(pointer, newIndex ?? oldIndex ?? 0), list);
      }
    } else if (isJsonObject(before) && isJsonObject(after) && !isSecretOrTemplate(before)) {
      for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
        const [oldValue, newValue] = [getOwnField(before, name), getOwnField(after, name)];
        this.#compare(oldValue, newValue, appendToken(pointer, name), this.#placeOf(name, place));
      }
    } else if (!isLeaf(before) || !isLeaf(after)) this.#recordUnpaired(before, after, pointer, place);
  }

  #recordUnpaired(before: MaybeJson, after: MaybeJson, pointer: string, place: Place): void {
    if (before !== undefined) this.#recordLeaves('removed', before, pointer, place);
    if (after !== undefined) this.#recordLeaves('added', after, pointer, place);
  }

  #recordLeaves(side: 'removed' | 'added', value: JsonValue, pointer: string, place: Place): void {
    if (isLeaf(value)) place.field[side].push({ pointer, value, place });
    else if (isJsonArray(value))
      for (const [index, entry] of value.entries()) this.#recordLeaves(side, entry, appendToken(pointer, index), place);
    else if (isJsonObject(value))
      for (const [name, child] of Object.entries(value))
        this.#recordLeaves(side, child, appendToken(pointer, name), this.#placeOf(name, place));
  }

  /** A secret or a plain value that is both removed and added has only moved. */
  #findReplacedElsewhere({ name, removed, added }: Field): readonly ReplacedReference[] {
    const references = removed.filter(({ value }) => isSecretOrTemplate(value));
    if (references.length === 0) return [];
    const removedIds = new Set(removed.map(({ value }) => this.#ids.idOf(value)));
    const newLeaves = added.filter(({ value }) => isPlain(value) && !removedIds.has(this.#ids.idOf(value)));
    const successorsByPlace = new Map<Place, Leaf>();
    for (const leaf of newLeaves) if (!successorsByPlace.has(leaf.place)) successorsByPlace.set(leaf.place, leaf);
    // Under another parent, a common name such as `value` shows no relation to the reference.
    const password = newLeaves.find(({ value }) =>
      typeof value === 'string' ? looksLikePassword(name, value) : isPasswordName(name),
    );
    // Each use of a secret that the write adds accounts for one removed reference to that secret.
    const movedCounts = new Map<string, number>();
    for (const secret of added.flatMap(({ value }) => secretsIn(value)))
      movedCounts.set(secret, (movedCounts.get(secret) ?? 0) + 1);
    return references.flatMap(({ pointer, value, place }) =>
      secretsIn(value).flatMap((secret) => {
        const movedCount = movedCounts.get(secret) ?? 0;
        movedCounts.set(secret, movedCount - 1);
        const successor = successorsByPlace.get(place) ?? password;
        if (movedCount > 0 || !successor) return [];
        return { pointer, secret, successor: successor.value, successorPointer: successor.pointer };
      }),
    );
  }

  /** Spring and .properties files spell a path as one name, so `db[0].password` is a field named `password` too. */
  #placeOf(token: string, parent: Place): Place {
    const names = token.split(/[.[\]]/).filter((part) => /\D/.test(part));
    return names.reduce((place, name) => this.#childOf(place, name), parent);
  }

  #childOf(parent: Place, name: string): Place {
    const children = (parent.children ??= new Map<string, Place>());
    const child = children.get(name) ?? { field: this.#fieldNamed(name) };
    children.set(name, child);
    return child;
  }

  #fieldNamed(name: string): Field {
    const field = this.#fieldsByName.get(name) ?? { name, removed: [], added: [] };
    this.#fieldsByName.set(name, field);
    return field;
  }
}
