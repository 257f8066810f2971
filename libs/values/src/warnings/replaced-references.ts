// Finds what takes the place of each secret reference and template in a write, also if its list entry or its parent has
// moved. The cost is in proportion to the contents: a pointer is only appended to, and never hashed or parsed.
import { StructuralIds } from '../diff/structural-ids';
import { isSameJsonValue } from '../json/json-equality';
import { appendToken, tokensOf } from '../json/json-pointer';
import { getOwnField, isJsonArray, isJsonObject } from '../json/json-value';
import type { JsonValue } from '../json/json-value';
import { findSecretReferences, isSecretOrTemplate } from '../json/secret-references';
import type { MaybeJson } from '../merge/merge-documents';
import { matchEntries } from './list-entries';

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
}

/** The values that a write removes and adds under one field name, in any part of the config. */
interface Field {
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

const isPlain = (leaf: JsonValue): boolean =>
  leaf !== null && (unresolvedMarkerOf(leaf) !== undefined || secretsIn(leaf).length === 0);

class Comparison {
  readonly #ids = new StructuralIds();
  readonly #fieldsByName = new Map<string, Field>();
  readonly #replacedInPlace: ReplacedReference[] = [];

  add({ pointer, before, after }: ChangedValue): void {
    const tokens = tokensOf(pointer) ?? [];
    const field = tokens.reduce((parent, token) => this.#fieldOf(token, parent), this.#fieldNamed(''));
    this.#compare(before, after, pointer, field);
  }

  finish(): readonly ReplacedReference[] {
    const fields = [...this.#fieldsByName.values()];
    return [...this.#replacedInPlace, ...fields.flatMap((field) => this.#findReplacedElsewhere(field))];
  }

  #compare(before: MaybeJson, after: MaybeJson, pointer: string, field: Field): void {
    if (before === undefined || after === undefined) return this.#recordUnpaired(before, after, pointer, field);
    if (this.#ids.isSame(before, after)) return;
    if (isSecretOrTemplate(before) && isLeaf(after)) {
      if (!isPlain(after)) return;
      for (const secret of secretsIn(before)) this.#replacedInPlace.push({ pointer, secret, successor: after });
    } else if (isJsonArray(before) && isJsonArray(after)) {
      for (const { oldIndex, newIndex } of matchEntries(before, after, this.#ids)) {
        const oldEntry = oldIndex === undefined ? undefined : before[oldIndex];
        const newEntry = newIndex === undefined ? undefined : after[newIndex];
        this.#compare(oldEntry, newEntry, appendToken(pointer, newIndex ?? oldIndex ?? 0), field);
      }
    } else if (isJsonObject(before) && isJsonObject(after) && !isSecretOrTemplate(before)) {
      for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
        const [oldValue, newValue] = [getOwnField(before, name), getOwnField(after, name)];
        this.#compare(oldValue, newValue, appendToken(pointer, name), this.#fieldOf(name, field));
      }
    } else if (!isLeaf(before) || !isLeaf(after)) this.#recordUnpaired(before, after, pointer, field);
  }

  #recordUnpaired(before: MaybeJson, after: MaybeJson, pointer: string, field: Field): void {
    if (before !== undefined) this.#recordLeaves('removed', before, pointer, field);
    if (after !== undefined) this.#recordLeaves('added', after, pointer, field);
  }

  #recordLeaves(side: keyof Field, value: JsonValue, pointer: string, field: Field): void {
    if (isLeaf(value)) field[side].push({ pointer, value });
    else if (isJsonArray(value))
      for (const [index, entry] of value.entries()) this.#recordLeaves(side, entry, appendToken(pointer, index), field);
    else if (isJsonObject(value))
      for (const [name, child] of Object.entries(value))
        this.#recordLeaves(side, child, appendToken(pointer, name), this.#fieldOf(name, field));
  }

  /** A secret or a plain value that is both removed and added has only moved. */
  #findReplacedElsewhere({ removed, added }: Field): readonly ReplacedReference[] {
    const references = removed.filter(({ value }) => isSecretOrTemplate(value));
    if (references.length === 0) return [];
    const removedIds = new Set(removed.map(({ value }) => this.#ids.idOf(value)));
    const successor = added.find(({ value }) => isPlain(value) && !removedIds.has(this.#ids.idOf(value)));
    if (!successor) return [];
    const movedCounts = new Map<string, number>();
    for (const secret of added.flatMap(({ value }) => secretsIn(value)))
      movedCounts.set(secret, (movedCounts.get(secret) ?? 0) + 1);
    return references.flatMap(({ pointer, value }) =>
      secretsIn(value).flatMap((secret) => {
        const movedCount = movedCounts.get(secret) ?? 0;
        movedCounts.set(secret, movedCount - 1);
        if (movedCount > 0) return [];
        return { pointer, secret, successor: successor.value, successorPointer: successor.pointer };
      }),
    );
  }

  /** Spring and .properties files spell a path as one name, so `db[0].password` is a field named `password` too. */
  #fieldOf(token: string, parent: Field): Field {
    const name = token.split(/[.[\]]/).findLast((part) => /\D/.test(part));
    return name === undefined ? parent : this.#fieldNamed(name);
  }

  #fieldNamed(name: string): Field {
    const field = this.#fieldsByName.get(name) ?? { removed: [], added: [] };
    this.#fieldsByName.set(name, field);
    return field;
  }
}
