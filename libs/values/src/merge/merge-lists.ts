import { alignItems } from '../diff/item-alignment';
import { StructuralIds } from '../diff/structural-ids';
import { isJsonArray, isJsonObject } from '../json/json-value';
import type { JsonObject, JsonValue } from '../json/json-value';
import type { MaybeJson } from './merge-documents';

/** An entry that both sides changed. */
interface EntryOfBoth {
  /** Its index in the merged list, which holds their version. */
  readonly place: number;
  readonly base: JsonObject;
  readonly theirs: JsonObject;
  readonly mine: JsonObject;
}

interface MergedList {
  readonly items: readonly JsonObject[];
  readonly both: readonly EntryOfBoth[];
  /** True if neither side added, removed or moved an entry, so entries certainly correspond by index. */
  readonly isInPlace: boolean;
}

type Entries = readonly JsonObject[];

/** The maximum table size for aligning entries. */
const budget = 1_000_000;

const isEntries = (value: MaybeJson): value is Entries =>
  value !== undefined && isJsonArray(value) && value.length > 0 && value.every(isJsonObject);

/**
 * Three-way merge of a list of objects, entry by entry. Returns undefined if that could lose or duplicate an entry; the
 * caller then treats the list as one value. Lists of scalars are never merged, because their positions may be
 * meaningful together.
 */
export function mergeLists(base: MaybeJson, theirs: MaybeJson, mine: MaybeJson): MergedList | undefined {
  if (!isEntries(base) || !isEntries(theirs) || !isEntries(mine)) return undefined;
  const ids = new StructuralIds();
  const isSame = (one: JsonValue | undefined, other: JsonValue | undefined): boolean =>
    one === undefined || other === undefined ? one === other : ids.of(one) === ids.of(other);
  const [there, here] = [theirs, mine].map((side) => follow(ids, base, side)) as [Followed, Followed];
  const added = new Set([...there.added.values()].flat().map((entry) => ids.of(entry)));
  if ([...here.added.values()].flat().some((entry) => added.has(ids.of(entry)))) return undefined;
  const items: JsonObject[] = [];
  const both: EntryOfBoth[] = [];
  for (let place = 0; place <= base.length; place++) {
    items.push(...(there.added.get(place) ?? []), ...(here.added.get(place) ?? []));
    const [was, is, has] = [base[place], there.kept[place], here.kept[place]];
    if (was === undefined) break;
    const isMine = isSame(is, was);
    const entry = isMine ? has : is;
    if (!isMine && !isSame(has, was) && !isSame(has, is)) {
      if (is === undefined || has === undefined) return undefined;
      both.push({ place: items.length, base: was, theirs: is, mine: has });
    }
    if (entry) items.push(entry);
  }
  return { items, both, isInPlace: there.isInPlace && here.isInPlace };
}

interface Followed {
  /** The new version of each base entry, or undefined if it was removed. */
  readonly kept: readonly (JsonObject | undefined)[];
  /** New entries, keyed by the index of the base entry they precede. */
  readonly added: ReadonlyMap<number, Entries>;
  readonly isInPlace: boolean;
}

function follow(ids: StructuralIds, before: Entries, after: Entries): Followed {
  const [old, now] = [before, after].map((entries) => entries.map((entry) => ids.of(entry))) as [number[], number[]];
  const kept: (JsonObject | undefined)[] = [];
  const added = new Map<number, Entries>();
  let place = 0;
  for (const step of alignItems(old, now, budget).steps) {
    const entry = step === 'remove' ? undefined : after[place++];
    if (step !== 'add') kept.push(entry);
    else if (entry) added.set(kept.length, [...(added.get(kept.length) ?? []), entry]);
  }
  return { kept, added, isInPlace: added.size === 0 && !kept.includes(undefined) };
}
