import { jsonText, mergeDocuments, mergeLists, overridesIn, tokensOf, valueAt } from '@config-guardian/values';
import type { JsonValue, MaybeJson } from '@config-guardian/values';
import { exactValueOf } from './json-changes';
import { applyEdits, removeValue, setValue } from './json-edits';
import type { Path, JsonNode } from './json-tree';
import { findNearest, parseJson } from './json-tree';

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
export interface LocalChange {
  readonly pointer: string;
  readonly value: string | undefined;
}

export interface Merge {
  readonly local: readonly LocalChange[];
  readonly conflicts: readonly Conflict[];
}

/**
 * Three-way merge. Objects are merged field by field, as when promoting to an environment, and arrays of objects entry
 * by entry. Anything else is merged as a single value.
 */
export function merge(versions: {
  readonly base: JsonNode;
  readonly mine: JsonNode;
  readonly theirs: JsonNode;
}): Merge {
  return mergeValues(exactValueOf(versions.base), exactValueOf(versions.theirs), exactValueOf(versions.mine));
}

function mergeValues(base: JsonValue, theirs: JsonValue, mine: JsonValue): Merge {
  const { content, kept: conflictingPaths } = mergeDocuments(base, theirs, mine);
  const isInConflict = (pointer: string): boolean =>
    conflictingPaths.some((location) => `${pointer}/`.startsWith(`${location.pointer}/`));
  const local = overridesIn(theirs, content)
    .filter(({ pointer }) => !isInConflict(pointer))
    .map(({ pointer, value }): LocalChange => ({ pointer, value: toText(value) }));
  const conflicts: Conflict[] = [];
  const addConflict = (
    location: Pick<Conflict, 'pointer' | 'positions'>,
    baseValue: MaybeJson,
    theirValue: MaybeJson,
    myValue: MaybeJson,
  ): void =>
    void conflicts.push({ ...location, base: toText(baseValue), mine: toText(myValue), theirs: toText(theirValue) });
  for (const { pointer, value, parentValue } of conflictingPaths) {
    const tokens = tokensOf(pointer) ?? [];
    const before = valueAt(base, tokens);
    const list = mergeLists(before, parentValue, value);
    if (!list) {
      addConflict({ pointer }, before, parentValue, value);
      continue;
    }
    local.push({ pointer, value: jsonText(list.items) });
    for (const entry of list.conflicts) {
      const entryPointer = `${pointer}/${entry.index}`;
      if (!list.isInPlace) {
        addConflict({ pointer: entryPointer, positions: [tokens.length] }, entry.base, entry.theirs, entry.mine);
        continue;
      }
      const inner = mergeValues(entry.base, entry.theirs, entry.mine);
      local.push(...inner.local.map((each) => ({ ...each, pointer: entryPointer + each.pointer })));
      for (const { pointer: innerPointer, positions = [], ...sides } of inner.conflicts) {
        const innerPositions = positions.map((position) => position + tokens.length + 1);
        conflicts.push({
          pointer: entryPointer + innerPointer,
          positions: [tokens.length, ...innerPositions],
          ...sides,
        });
      }
    }
  }
  return { local, conflicts };
}

const toText = (value: MaybeJson): string | undefined => (value === undefined ? undefined : jsonText(value));

/** Applies the local changes to the other side's text, plus the local side of each conflict listed in `keepMine`. */
export function applyMerge(theirs: string, { local, conflicts }: Merge, keepMine: ReadonlySet<string>): string {
  const resolved = conflicts
    .filter(({ pointer }) => keepMine.has(pointer))
    .map(({ pointer, mine }): LocalChange => ({ pointer, value: mine }));
  return [...local, ...resolved].reduce((text, { pointer, value }) => {
    const path = pathIn(text, pointer);
    return applyEdits(text, value === undefined ? removeValue(text, path) : setValue(text, path, value));
  }, theirs);
}

/** Converts a pointer to a path, with array indexes as numbers. */
function pathIn(text: string, pointer: string): Path {
  const { root } = parseJson(text);
  const existingPath = root ? findNearest(root, pointer).path : [];
  return [...existingPath, ...(tokensOf(pointer) ?? []).slice(existingPath.length)];
}
