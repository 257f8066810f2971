// Recognizes the entries of a list after an edit, wherever they have moved. A diff aligns entries by their order instead.
import type { StructuralIds } from '../diff/structural-ids';
import { isJsonArray, isJsonObject, type JsonValue } from '../json/json-value';
import { isSecretOrTemplate } from '../json/secret-references';

/** An added entry has no `oldIndex`, and a removed one no `newIndex`. */
export interface EntryMatch {
  readonly oldIndex?: number;
  readonly newIndex?: number;
}

type Entries = Map<number, JsonValue>;

/**
 * Returns the entries that are edited, removed or added. An edited entry is recognized by the values that no other
 * changed entry has, such as its `name`.
 */
export function matchEntries(
  before: readonly JsonValue[],
  after: readonly JsonValue[],
  ids: StructuralIds,
): readonly EntryMatch[] {
  const oldEntries = withoutEqualEntries(before, after, ids);
  const newEntries = withoutEqualEntries(after, before, ids);
  const matches: EntryMatch[] = [];
  for (const { oldIndex, newIndex } of findSimilarEntries(oldEntries, newEntries, ids)) {
    if (!oldEntries.has(oldIndex) || !newEntries.has(newIndex)) continue;
    oldEntries.delete(oldIndex);
    newEntries.delete(newIndex);
    matches.push({ oldIndex, newIndex });
  }
  for (const oldIndex of oldEntries.keys()) matches.push({ oldIndex });
  for (const newIndex of newEntries.keys()) matches.push({ newIndex });
  return matches;
}

function withoutEqualEntries(entries: readonly JsonValue[], others: readonly JsonValue[], ids: StructuralIds): Entries {
  const countsById = new Map<number, number>();
  for (const id of ids.idsOf(others)) countsById.set(id, (countsById.get(id) ?? 0) + 1);
  const remaining: Entries = new Map();
  for (const [index, entry] of entries.entries()) {
    const id = ids.idOf(entry);
    const count = countsById.get(id) ?? 0;
    if (count > 0) countsById.set(id, count - 1);
    else remaining.set(index, entry);
  }
  return remaining;
}

interface SimilarEntries extends Required<EntryMatch> {
  readonly sharedCount: number;
}

/** Returns the pairs that share distinctive values, the most similar first. */
function findSimilarEntries(oldEntries: Entries, newEntries: Entries, ids: StructuralIds): readonly SimilarEntries[] {
  const newIndexes = indexDistinctiveValues(newEntries, ids);
  const pairs = new Map<string, SimilarEntries>();
  for (const [value, oldIndex] of indexDistinctiveValues(oldEntries, ids)) {
    const newIndex = newIndexes.get(value);
    if (newIndex === undefined) continue;
    const key = `${oldIndex} ${newIndex}`;
    pairs.set(key, { oldIndex, newIndex, sharedCount: (pairs.get(key)?.sharedCount ?? 0) + 1 });
  }
  return [...pairs.values()].sort((a, b) => b.sharedCount - a.sharedCount);
}

/** Maps each field and plain value that only one entry has to the index of that entry. */
function indexDistinctiveValues(entries: Entries, ids: StructuralIds): ReadonlyMap<string, number> {
  const indexes = new Map<string, number>();
  const repeatedKeys = new Set<string>();
  const visit = (value: JsonValue, index: number): void => {
    if (!isJsonObject(value) || isSecretOrTemplate(value)) return;
    for (const [name, field] of Object.entries(value)) {
      if (isJsonObject(field)) visit(field, index);
      else if (!isJsonArray(field)) {
        const key = `${ids.idOf(name)} ${ids.idOf(field)}`;
        if (indexes.has(key)) repeatedKeys.add(key);
        indexes.set(key, index);
      }
    }
  };
  for (const [index, entry] of entries) visit(entry, index);
  for (const key of repeatedKeys) indexes.delete(key);
  return indexes;
}
