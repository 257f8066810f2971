import { alignItems } from '../diff/item-alignment';
import { StructuralIds } from '../diff/structural-ids';
import { isJsonArray, isJsonObject, type JsonObject } from '../json/json-value';
import type { MaybeJson, MergeSides } from './merge-documents';

/** An entry that both sides changed. */
interface ConflictingEntry extends MergeSides {
  /** The entry's index in the merged list, which holds the `theirs` version. */
  readonly index: number;
}

interface MergedList {
  readonly items: readonly JsonObject[];
  readonly conflicts: readonly ConflictingEntry[];
  /** True if neither side added, removed or moved an entry, so entries certainly correspond by index. */
  readonly isInPlace: boolean;
}

type Entries = readonly JsonObject[];

/** The maximum table size for aligning entries. */
const maxAlignmentCells = 1_000_000;

const isObjectList = (value: MaybeJson): value is Entries =>
  value !== undefined && isJsonArray(value) && value.length > 0 && value.every(isJsonObject);

/**
 * Three-way merge of a list of objects, entry by entry. Returns undefined if that could lose or duplicate an entry; the
 * caller then treats the list as one value. Lists of scalars are never merged, because their positions may be
 * meaningful together.
 */
export function mergeLists({ base, ours, theirs }: MergeSides): MergedList | undefined {
  if (!isObjectList(base) || !isObjectList(theirs) || !isObjectList(ours)) return undefined;
  const ids = new StructuralIds();
  const [theirEdits, ourEdits] = [theirs, ours].map((side) => trackEdits(ids, base, side)) as [ListEdits, ListEdits];
  const added = new Set([...theirEdits.added.values()].flat().map((entry) => ids.idOf(entry)));
  if ([...ourEdits.added.values()].flat().some((entry) => added.has(ids.idOf(entry)))) return undefined;
  const items: JsonObject[] = [];
  const conflicts: ConflictingEntry[] = [];
  for (let index = 0; index <= base.length; index++) {
    items.push(...(theirEdits.added.get(index) ?? []), ...(ourEdits.added.get(index) ?? []));
    const [baseEntry, theirEntry, ourEntry] = [base[index], theirEdits.baseEntries[index], ourEdits.baseEntries[index]];
    if (baseEntry === undefined) break;
    const isUnchangedByThem = ids.isSame(theirEntry, baseEntry);
    const entry = isUnchangedByThem ? ourEntry : theirEntry;
    if (!isUnchangedByThem && !ids.isSame(ourEntry, baseEntry) && !ids.isSame(ourEntry, theirEntry)) {
      if (theirEntry === undefined || ourEntry === undefined) return undefined;
      conflicts.push({ index: items.length, base: baseEntry, theirs: theirEntry, ours: ourEntry });
    }
    if (entry) items.push(entry);
  }
  return { items, conflicts, isInPlace: theirEdits.isInPlace && ourEdits.isInPlace };
}

interface ListEdits {
  /** The new version of each base entry, or undefined if it was removed. */
  readonly baseEntries: readonly (JsonObject | undefined)[];
  /** New entries, keyed by the index of the base entry they precede. */
  readonly added: ReadonlyMap<number, Entries>;
  readonly isInPlace: boolean;
}

function trackEdits(ids: StructuralIds, before: Entries, after: Entries): ListEdits {
  const [beforeIds, afterIds] = [before, after].map((entries) => entries.map((entry) => ids.idOf(entry))) as [
    number[],
    number[],
  ];
  const baseEntries: (JsonObject | undefined)[] = [];
  const added = new Map<number, Entries>();
  let index = 0;
  for (const step of alignItems(beforeIds, afterIds, maxAlignmentCells).steps) {
    const entry = step === 'remove' ? undefined : after[index++];
    if (step !== 'add') baseEntries.push(entry);
    else if (entry) added.set(baseEntries.length, [...(added.get(baseEntries.length) ?? []), entry]);
  }
  return { baseEntries, added, isInPlace: added.size === 0 && !baseEntries.includes(undefined) };
}
