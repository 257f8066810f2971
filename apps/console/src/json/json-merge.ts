import { jsonText, mergeDocuments, mergeLists, overridesIn, tokensOf, valueAt } from '@config-guardian/values';
import type { JsonValue, MaybeJson } from '@config-guardian/values';
import { exactValueOf } from './json-changes';
import { applyEdits, removeValue, setValue } from './json-edits';
import type { Path, Placed } from './json-tree';
import { nearest, parseJson } from './json-tree';

/** A path that both sides changed differently. An absent side means that the value was removed. */
export interface Conflict {
  readonly pointer: string;
  /** Which segments of the pointer are array indexes. */
  readonly positions?: readonly number[];
  readonly base?: string | undefined;
  readonly mine?: string | undefined;
  readonly theirs?: string | undefined;
}

/** A local change at a path that the other side did not change. */
export interface OwnChange {
  readonly pointer: string;
  readonly value: string | undefined;
}

export interface Merge {
  readonly own: readonly OwnChange[];
  readonly conflicts: readonly Conflict[];
}

/**
 * Merges objects field by field, like a promotion, and arrays of objects entry by entry. Anything else is merged as a
 * single value.
 */
export function merge(versions: { readonly base: Placed; readonly mine: Placed; readonly theirs: Placed }): Merge {
  return mergeValues(exactValueOf(versions.base), exactValueOf(versions.theirs), exactValueOf(versions.mine));
}

function mergeValues(base: JsonValue, theirs: JsonValue, mine: JsonValue): Merge {
  const { content, kept } = mergeDocuments(base, theirs, mine);
  const isIn = (pointer: string): boolean => kept.some((place) => `${pointer}/`.startsWith(`${place.pointer}/`));
  const own = overridesIn(theirs, content)
    .filter(({ pointer }) => !isIn(pointer))
    .map(({ pointer, value }): OwnChange => ({ pointer, value: toText(value) }));
  const conflicts: Conflict[] = [];
  const ask = (place: Pick<Conflict, 'pointer' | 'positions'>, was: MaybeJson, is: MaybeJson, has: MaybeJson): void =>
    void conflicts.push({ ...place, base: toText(was), mine: toText(has), theirs: toText(is) });
  for (const { pointer, value, parentValue } of kept) {
    const parts = tokensOf(pointer) ?? [];
    const before = valueAt(base, parts);
    const list = mergeLists(before, parentValue, value);
    if (!list) {
      ask({ pointer }, before, parentValue, value);
      continue;
    }
    own.push({ pointer, value: jsonText(list.items) });
    for (const entry of list.both) {
      const at = `${pointer}/${entry.place}`;
      if (!list.isInPlace) {
        ask({ pointer: at, positions: [parts.length] }, entry.base, entry.theirs, entry.mine);
        continue;
      }
      const inner = mergeValues(entry.base, entry.theirs, entry.mine);
      own.push(...inner.own.map((each) => ({ ...each, pointer: at + each.pointer })));
      for (const { pointer: within, positions = [], ...sides } of inner.conflicts) {
        const further = positions.map((place) => place + parts.length + 1);
        conflicts.push({ pointer: at + within, positions: [parts.length, ...further], ...sides });
      }
    }
  }
  return { own, conflicts };
}

const toText = (value: MaybeJson): string | undefined => (value === undefined ? undefined : jsonText(value));

/** Applies the local changes to their text, plus the local side of the conflicts in `keepMine`. */
export function applyMerge(theirs: string, { own, conflicts }: Merge, takesMine: ReadonlySet<string>): string {
  const decided = conflicts
    .filter(({ pointer }) => takesMine.has(pointer))
    .map(({ pointer, mine }): OwnChange => ({ pointer, value: mine }));
  return [...own, ...decided].reduce((text, { pointer, value }) => {
    const path = pathIn(text, pointer);
    return applyEdits(text, value === undefined ? removeValue(text, path) : setValue(text, path, value));
  }, theirs);
}

/** Converts a pointer to a path, with array indexes as numbers. */
function pathIn(text: string, pointer: string): Path {
  const { root } = parseJson(text);
  const found = root ? nearest(root, pointer).path : [];
  return [...found, ...(tokensOf(pointer) ?? []).slice(found.length)];
}
