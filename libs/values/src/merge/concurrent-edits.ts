import { applyPatch, type PatchStep } from '../diff/apply-patch';
import { isAtOrBelow, tokensOf, valueAt } from '../json/json-pointer';
import { jsonText } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { parseStored } from '../json/parse-json';
import { type MaybeJson, mergeDocuments, type MergeSides, overridesIn } from './merge-documents';
import { mergeLists } from './merge-lists';

interface ValueConflict extends MergeSides {
  readonly pointer: string;
  /** Which segments of the pointer are array indexes. */
  readonly positions?: readonly number[];
}

interface MergedEdits {
  /** Our changes that do not conflict, to be applied to their content in order. An undefined value is a removal. */
  readonly changes: readonly { readonly pointer: string; readonly value: MaybeJson }[];
  readonly conflicts: readonly ValueConflict[];
}

/** Merges two users' edits as `mergeDocuments` does, and also merges lists of objects entry by entry. */
export function mergeConcurrentEdits(sides: MergeSides): MergedEdits {
  const { content, conflicts } = mergeDocuments(sides);
  const fieldChanges = overridesIn(sides.theirs, content).filter(
    (change) => !conflicts.some(({ pointer }) => isAtOrBelow(change.pointer, pointer)),
  );
  const lists = conflicts.map(({ pointer, value: ours, parentValue: theirs }) =>
    mergeListAt(pointer, { base: valueAt(sides.base, tokensOf(pointer) ?? []), ours, theirs }),
  );
  return {
    changes: [...fieldChanges, ...lists.flatMap((list) => list.changes)],
    conflicts: lists.flatMap((list) => list.conflicts),
  };
}

function mergeListAt(pointer: string, sides: MergeSides): MergedEdits {
  const list = mergeLists(sides);
  if (!list) return conflictAt(pointer, sides);
  const depth = tokensOf(pointer)?.length ?? 0;
  const changes = [{ pointer, value: list.items as MaybeJson }];
  const conflicts: ValueConflict[] = [];
  for (const { index, ...entry } of list.conflicts) {
    const entryPointer = `${pointer}/${index}`;
    const merged = list.isInPlace ? mergeConcurrentEdits(entry) : conflictAt('', entry);
    for (const change of merged.changes) changes.push({ ...change, pointer: entryPointer + change.pointer });
    for (const conflict of merged.conflicts) {
      const innerPositions = (conflict.positions ?? []).map((position) => position + depth + 1);
      conflicts.push({ ...conflict, pointer: entryPointer + conflict.pointer, positions: [depth, ...innerPositions] });
    }
  }
  return { changes, conflicts };
}

const conflictAt = (pointer: string, sides: MergeSides): MergedEdits => ({
  changes: [],
  conflicts: [{ pointer, ...sides }],
});

/** Returns a copy of their content with our changes. */
export function applyMergedEdits(theirs: JsonValue, { changes }: MergedEdits): JsonValue {
  const copy = (value: JsonValue): JsonValue => parseStored(jsonText(value));
  const patch = changes.map(({ pointer: path, value }): PatchStep =>
    value === undefined ? { op: 'remove', path } : { op: 'add', path, value: copy(value) },
  );
  return applyPatch(copy(theirs), patch).document;
}
