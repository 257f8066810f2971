// Computes, applies and rebases inverses, on which undo and the expiry of temporary changes are built.
//
// To rebase an inverse is to carry it across a later write. That splits it into the `remaining` part, which can still
// be applied, and the `overwritten` part, whose values the write has taken over. Three versions of a value take part:
// `original`, which the inverse restores, and `before` and `after` the write. Objects are followed by field, lists by
// entry, and texts by line (line-inverse.ts). List entries are compared by ID, which is the same for equal values.
import { alignItems } from '../diff/item-alignment';
import { StructuralIds } from '../diff/structural-ids';
import { isSameJsonValue } from '../json/json-equality';
import { appendToken, tokensOf } from '../json/json-pointer';
import { getOwnField, isJsonArray, isJsonObject, type JsonValue, setOwnField } from '../json/json-value';
import { textOf } from '../json/templates';
import { applyLineInverse, combineLineInverses, type LineInverse, rangesOf, TextWrite } from './line-inverse';
import { fieldOf, hasFields, type MaybeJson, mergeBaseOf, mergeDocuments } from './merge-documents';
import { areSameKindOfText, mergesByLines } from './text-values';

/**
 * The edits that turn a document back into an earlier one. It is a tree rather than a list of paths, so it is never
 * much larger than the two documents. A leaf holds the earlier value, or none if the value did not exist. `position` is
 * where a removed field was in its object. Only the inverse of a whole content can consist of lines.
 *
 * The state machine stores inverses and rebases them, so released behavior of this file must not change.
 */
export type Inverse =
  | { readonly fields: { readonly [name: string]: Inverse } }
  | { readonly value?: JsonValue; readonly position?: number }
  | LineInverse;

const isLineInverse = (inverse: Inverse | undefined): inverse is LineInverse =>
  inverse !== undefined && 'lines' in inverse;

/** Returns undefined if there are no entries. */
function toFields(entries: readonly (readonly [string, Inverse | undefined])[]): Inverse | undefined {
  const fields: Record<string, Inverse> = {};
  for (const [name, inverse] of entries) if (inverse) setOwnField(fields, name, inverse);
  return Object.keys(fields).length > 0 ? { fields } : undefined;
}

/** Returns the inverse that turns `changed` into `original`, or undefined if they are equal. */
export const inverseOf = (original: MaybeJson, changed: MaybeJson): Inverse | undefined =>
  mergesByLines(original, changed) ? new TextWrite(original, changed).inverse : inverseOfValue(original, changed);

function inverseOfValue(original: MaybeJson, changed: MaybeJson): Inverse | undefined {
  if (!hasFields(original) || !hasFields(changed))
    return isSameJsonValue(original, changed) ? undefined : original === undefined ? {} : { value: original };
  const entries: [string, Inverse][] = [];
  for (const [position, name] of Object.keys(original).entries()) {
    const [value, newValue] = [original[name], getOwnField(changed, name)];
    const inverse = newValue === undefined ? { value, position } : inverseOfValue(value, newValue);
    if (inverse) entries.push([name, inverse]);
  }
  for (const name of Object.keys(changed)) if (!Object.hasOwn(original, name)) entries.push([name, {}]);
  return toFields(entries);
}

/** Returns the earlier document. An undefined inverse changes nothing. */
export function applyInverse(inverse: Inverse | undefined, current: MaybeJson): MaybeJson {
  if (!inverse) return current;
  if ('lines' in inverse) return applyLineInverse(inverse, current);
  if (!('fields' in inverse)) return inverse.value;
  const object = isJsonObject(current) ? current : {};
  const positionOf = (name: string): number => (inverse.fields[name] as { position?: number }).position ?? Infinity;
  // The fields to put back, as a stack with the lowest position on top. `|| 0` covers Infinity minus Infinity.
  const removedNames = Object.keys(inverse.fields)
    .filter((name) => !Object.hasOwn(object, name))
    .sort((a, b) => positionOf(b) - positionOf(a) || 0);
  const restored: Record<string, JsonValue> = {};
  let count = 0;
  const restore = (name: string): void => {
    const fieldInverse = Object.hasOwn(inverse.fields, name) ? inverse.fields[name] : undefined;
    const value = applyInverse(fieldInverse, getOwnField(object, name));
    if (value === undefined) return;
    setOwnField(restored, name, value);
    count += 1;
  };
  for (const name of Object.keys(object)) {
    while (removedNames.length > 0 && positionOf(removedNames.at(-1) ?? '') <= count) restore(removedNames.pop() ?? '');
    restore(name);
  }
  for (const name of removedNames.reverse()) restore(name);
  return restored;
}

/** Applies several inverses of the same document. Where they overlap, the first one wins. */
export function applyInverses(inverses: readonly (Inverse | undefined)[], current: MaybeJson): MaybeJson {
  const present = inverses.filter((inverse) => inverse !== undefined);
  if (present.length > 0 && present.every(isLineInverse))
    return applyLineInverse(combineLineInverses(present), current);
  const ids = new StructuralIds();
  return present.reduce<MaybeJson>(
    (restored, inverse) => applyInverse(rebaseInverse(inverse, current, restored, [], { ids }).remaining, restored),
    current,
  );
}

/** Returns an inverse of `current` that also applies to `restored`, in which other inverses have moved its lines. */
export const moveLines = (inverse: Inverse | undefined, current: MaybeJson, restored: MaybeJson): Inverse | undefined =>
  isLineInverse(inverse) ? rebaseInverse(inverse, current, restored).remaining : inverse;

/** Yields the JSON Pointer of each value that the inverse restores, and an inverse that restores only this value. */
export function* leavesOf(inverse: Inverse | undefined, pointer = ''): Generator<readonly [string, Inverse]> {
  if (!inverse) return;
  if (!('fields' in inverse)) return yield [pointer, inverse];
  for (const [name, field] of Object.entries(inverse.fields))
    for (const [leafPointer, leaf] of leavesOf(field, appendToken(pointer, name)))
      yield [leafPointer, { fields: { [name]: leaf } }];
}

/**
 * Updates an environment's inverse after a promotion: an earlier value that came from `oldBase` is replaced by its
 * counterpart in `newBase`. Otherwise restoring it would create an override. `current` is the content that the
 * inverse applies to.
 */
export function followBase(inverse: Inverse, oldBase: MaybeJson, newBase: MaybeJson, current?: MaybeJson): Inverse {
  // A promotion treats a text as one value.
  if ('lines' in inverse) return followBase({ value: applyLineInverse(inverse, current) }, oldBase, newBase);
  if ('fields' in inverse) {
    // The promotion kept this object as a whole, so none of its fields came from the base.
    if (!isJsonObject(oldBase) || !isJsonObject(newBase)) return inverse;
    const entries = Object.entries(inverse.fields).map(([name, field]) => {
      const newField = fieldOf(newBase, name);
      const oldField = mergeBaseOf(
        fieldOf(oldBase, name),
        newField,
        'fields' in field ? {} : applyInverse(field, undefined),
      );
      return [name, followBase(field, oldField, newField)] as const;
    });
    return toFields(entries) ?? inverse;
  }
  const { content } = mergeDocuments({ base: oldBase, ours: inverse.value, theirs: newBase });
  return content === undefined ? {} : { ...inverse, value: content };
}

interface SplitInverse {
  /** The part that still applies after the write. */
  readonly remaining?: Inverse;
  /** The part whose values the write replaced. It applies to the document before the write. */
  readonly overwritten?: Inverse;
}

export interface RebasedInverse extends SplitInverse {
  /** The paths that the write replaced with something other than their earlier value. */
  readonly conflicts: readonly string[];
  /** For a conflict between lines of a text: their offsets in the text after the write. */
  readonly conflictOffsets?: readonly number[];
}

/**
 * Compares the texts of a write once, for all the inverses that are carried across it. `applied` is an inverse that the
 * write may have applied. Returns undefined if the contents do not merge by lines.
 */
export function textWriteOf(
  before: MaybeJson,
  after: MaybeJson,
  inverses: readonly (Inverse | undefined)[],
  applied?: Inverse,
): TextWrite | undefined {
  const owners = inverses.filter(isLineInverse);
  if (!(owners.length > 0 ? areSameKindOfText : mergesByLines)(before, after)) return undefined;
  return new TextWrite(before, after, owners, isLineInverse(applied) ? applied : undefined);
}

interface RebaseOptions {
  readonly takesEqualEntries?: boolean;
  /** `textWrite` and `ids` share work between the inverses that are carried across one write. */
  readonly textWrite?: TextWrite | undefined;
  readonly ids?: StructuralIds;
}

/**
 * Carries an inverse of `before` across a later write. The write overwrites the values that it changes, and also those
 * at `writtenPaths` in `after`, even if they are unchanged. Lists are followed entry by entry where that is unambiguous.
 * With `takesEqualEntries`, adding or writing a list entry also overwrites the entries that are equal to it.
 */
export function rebaseInverse(
  inverse: Inverse | undefined,
  before: MaybeJson,
  after: MaybeJson,
  writtenPaths: readonly string[] = [],
  { takesEqualEntries = false, textWrite, ids = new StructuralIds() }: RebaseOptions = {},
): RebasedInverse {
  if (isLineInverse(inverse)) {
    // `write` is undefined if the write sets the whole text, or the contents are not the same kind of text. The whole
    // inverse is then overwritten, with the one conflict that the default `[0]` stands for.
    const written = rangesOf(writtenPaths);
    const write = written && (textWrite ?? textWriteOf(before, after, [inverse]));
    const { conflicts = [0], ...parts } = write?.split(inverse, after, written) ?? {
      overwritten: inverse,
      conflicts: undefined,
    };
    // A write that restores the earlier text is no conflict. Applying the inverse to find that out is costly, and up
    // to 20 inverses are carried across one write, so cheap tests come first. `growth` is the inverse's added length.
    const growth = inverse.lines.reduce(
      (sum, { start, end, value }) => sum + (textOf(value)?.length ?? 0) - end + start,
      0,
    );
    // Moving lines back may not touch them at all, because the comparison can take their neighbors as the moved ones.
    const [first] = inverse.lines;
    const mayBeMovedBack =
      inverse.lines.some(({ start, end }) => start < end) &&
      inverse.lines.some(({ value }) => textOf(value) !== '') &&
      textOf(after)?.startsWith(textOf(first?.value)?.slice(0, -1) ?? '', first?.start);
    const mayBeRestored =
      (parts.overwritten !== undefined || mayBeMovedBack) &&
      (textOf(before)?.length ?? 0) + growth === textOf(after)?.length;
    if (mayBeRestored && isSameJsonValue(applyInverse(inverse, before), after))
      return { overwritten: inverse, conflicts: [] };
    // The path of any conflict in a text is the empty pointer, which names the whole content.
    return { ...parts, conflicts: conflicts.length > 0 ? [''] : [], ...(write && { conflictOffsets: conflicts }) };
  }
  const rebase = new Rebase(takesEqualEntries, ids);
  const written = writtenPaths.map((path) => tokensOf(path) ?? []);
  return {
    ...(inverse && rebase.split(inverse, { before, after, written, pointer: '' })),
    conflicts: rebase.conflicts,
  };
}

/**
 * The effect of a write on one value. `written` holds the explicitly written paths as tokens, relative to that value.
 * So `[]` means that there are none, and `[[]]` that the whole value was written.
 */
interface Write<Value = MaybeJson> {
  readonly before: Value;
  readonly after: Value;
  readonly written: readonly (readonly string[])[];
  readonly pointer: string;
}

/** Returns a lookup of the paths below each field or entry, which does not scan all paths for each of them. */
function groupWritten({ written }: Write): (token: string | number) => Write['written'] {
  if (written.length === 0) return () => written;
  const byToken = new Map<string, string[][]>();
  for (const [token, ...rest] of written) {
    if (token === undefined) return () => [[]];
    if (!byToken.get(token)?.push(rest)) byToken.set(token, [rest]);
  }
  return (token) => byToken.get(String(token)) ?? [];
}

/** The entries `start` to `end` of one list correspond to `otherStart` to `otherEnd` of another. Ends are exclusive. */
interface Hunk {
  start: number;
  end: number;
  otherStart: number;
  otherEnd: number;
}

type List = readonly JsonValue[];

/** Carries one inverse of objects and lists across one write, and collects the conflicts. */
class Rebase {
  readonly conflicts: string[] = [];
  /** The number of table cells left for aligning lists, which bounds the time of the whole rebase. */
  #alignmentBudget = 250_000;

  constructor(
    private readonly takesEqualEntries: boolean,
    private readonly ids: StructuralIds,
  ) {}

  split(inverse: Inverse, write: Write): SplitInverse {
    const { before, after, written, pointer } = write;
    if ('fields' in inverse && hasFields(after)) {
      const writtenBelow = groupWritten(write);
      const parts = Object.entries(inverse.fields).map(([name, field]) => ({
        name,
        ...this.split(field, {
          before: fieldOf(before, name),
          after: fieldOf(after, name),
          written: writtenBelow(name),
          pointer: appendToken(pointer, name),
        }),
      }));
      return {
        remaining: toFields(parts.map(({ name, remaining }) => [name, remaining])),
        overwritten: toFields(parts.map(({ name, overwritten }) => [name, overwritten])),
      };
    }
    if (written.length === 0 && isSameJsonValue(before, after)) return { remaining: inverse };
    const original = applyInverse(inverse, before);
    // The write has restored the earlier value itself, which is no conflict.
    if (isSameJsonValue(original, after)) return { overwritten: inverse };
    const isList = isJsonArray(original) && isJsonArray(before) && isJsonArray(after);
    // A list is followed by entry unless the write names the list as a whole.
    const list = isList && written.every(({ length }) => length > 0) && this.#splitList(original, write as Write<List>);
    if (list) return list;
    this.conflicts.push(pointer);
    return { overwritten: inverse };
  }

  /**
   * Splits the inverse of a list entry by entry. Returns undefined if the inverse moves entries or replaces duplicates,
   * which cannot be told apart.
   */
  #splitList(original: List, write: Write<List>): SplitInverse | undefined {
    const { before, after, pointer } = write;
    const [originalIds, beforeIds, afterIds] = [
      this.ids.idsOf(original),
      this.ids.idsOf(before),
      this.ids.idsOf(after),
    ];
    // 1. Express the inverse as edits. Each replaces entries of `before` by entries of `original` (the "other" list).
    const hunks = this.#hunksOf(beforeIds, originalIds);
    const edits = hunks.flatMap(toSingleEntries);
    const editedIds = new Set<number>();
    for (const { start, end, otherStart, otherEnd } of hunks)
      for (const id of beforeIds.slice(start, end).concat(originalIds.slice(otherStart, otherEnd))) editedIds.add(id);
    const inOriginal = indexesById(originalIds, editedIds);
    const [inBefore, inAfter] = [indexesById(beforeIds, editedIds), indexesById(afterIds, editedIds)];
    const isUnique = (id: number): boolean => countOf(inBefore, id) === 1 && !inOriginal.has(id);
    // Any copy of an added entry can be removed, unless the write may have removed one that was there originally.
    const isSpareCopy = (id: number): boolean =>
      countOf(inBefore, id) > countOf(inOriginal, id) &&
      (!inOriginal.has(id) || countOf(inAfter, id) >= countOf(inBefore, id));
    const isAmbiguous = (edit: Hunk): boolean =>
      !beforeIds.slice(edit.start, edit.end).every(edit.otherStart === edit.otherEnd ? isSpareCopy : isUnique) ||
      (!isOneToOne(edit) && originalIds.slice(edit.otherStart, edit.otherEnd).some((id) => inBefore.has(id)));
    if (edits.some(isAmbiguous)) return undefined;

    // 2. Find where the write has left each entry, and which entries it has written. An entry whose ID is in
    // `takenIds` counts as written as a whole. In the lookups below, -1 is an index or ID that matches nothing.
    const { indexesAfter, removed } = this.#trackEntries(beforeIds, afterIds);
    const writtenBelow = groupWritten(write);
    const takenIds = new Set<number>();
    if (this.takesEqualEntries) {
      // The write may have replaced an edited entry with a copy of any other one.
      for (const { start } of edits) editedIds.add(afterIds[indexesAfter[start] ?? -1] ?? -1);
      const copiesBefore = indexesById(beforeIds, editedIds);
      for (const [id, copies] of indexesById(afterIds, editedIds)) {
        if (copies.length === 1 || !copiesBefore.has(id)) continue;
        const isAdded = copies.length > countOf(copiesBefore, id);
        if (isAdded || copies.some((index) => writtenBelow(index).length > 0)) takenIds.add(id);
      }
    }
    const writtenAt = (index: number): Write['written'] =>
      takenIds.has(afterIds[index] ?? -1) ? [[]] : writtenBelow(index);

    // A moved entry is found by its value.
    const locate = (index: number): number | undefined => {
      const copies = inAfter.get(beforeIds[index] ?? -1);
      return copies?.length === 1 ? copies[0] : indexesAfter[index];
    };
    // 3. Apply each edit to `after` if it remains, and to `before` if it is overwritten. The two results give the two
    // inverses. `anchor` is the index in `after` of the last surviving entry ahead of the edit, or -1 if there is none.
    const [remaining, overwritten] = [new ListEditor(after), new ListEditor(before)];
    let [anchor, scanned, hasConflict] = [-1, 0, false];
    for (const edit of edits) {
      const { start, end } = edit;
      for (; scanned < start; scanned++) anchor = indexesAfter[scanned] ?? anchor;
      const entries = original.slice(edit.otherStart, edit.otherEnd);
      const indexAfter = locate(start);
      // An entry that was edited in place is split recursively, because the write may have changed only a part of it.
      if (isOneToOne(edit) && indexAfter !== undefined) {
        const parts = this.split(inverseOfValue(entries[0], before[start]) ?? {}, {
          before: before[start],
          after: after[indexAfter],
          written: writtenAt(indexAfter),
          pointer: appendToken(pointer, indexAfter),
        });
        remaining.set(indexAfter, applyInverse(parts.remaining, after[indexAfter]));
        overwritten.set(start, applyInverse(parts.overwritten, before[start]));
        continue;
      }
      const indexes = beforeIds.slice(start, end).map((_, offset) => start + offset);
      const isUntouched = (index: number): boolean => {
        const found = locate(index) ?? -1;
        return afterIds[found] === beforeIds[index] && writtenAt(found).length === 0;
      };
      const isPresent = entries.map((entry) => inAfter.has(this.ids.idOf(entry)));
      // Any other edit remains only if the write has neither touched its entries nor added one that it would restore.
      if (indexes.every(isUntouched) && !isPresent.includes(true)) {
        for (const index of indexes) remaining.set(locate(index) ?? -1, undefined);
        remaining.insertAfter(anchor, entries);
      } else {
        for (const index of indexes) overwritten.set(index, undefined);
        overwritten.insertAfter(start - 1, entries);
        // There is no conflict if the write has done everything that the edit would do.
        const isGone = (index: number): boolean => removed.has(index) && locate(index) === undefined;
        hasConflict ||= !indexes.every(isGone) || isPresent.includes(false);
      }
    }
    if (hasConflict) this.conflicts.push(pointer);
    return { remaining: inverseOf(remaining.result, after), overwritten: inverseOf(overwritten.result, before) };
  }

  /** Finds each entry's index after the write. An entry has none if it was removed, or edited next to an insertion. */
  #trackEntries(beforeIds: readonly number[], afterIds: readonly number[]) {
    const indexesAfter: (number | undefined)[] = [];
    const removed = new Set<number>();
    let shift = 0;
    const keepUntil = (end: number): void => {
      while (indexesAfter.length < end) indexesAfter.push(indexesAfter.length + shift);
    };
    for (const { start, end, otherStart, otherEnd } of this.#hunksOf(beforeIds, afterIds)) {
      keepUntil(end - start === otherEnd - otherStart ? end : start);
      while (indexesAfter.length < end) {
        if (otherStart === otherEnd) removed.add(indexesAfter.length);
        indexesAfter.push(undefined);
      }
      shift = otherEnd - end;
    }
    keepUntil(beforeIds.length);
    return { indexesAfter, removed };
  }

  #hunksOf(ids: readonly number[], otherIds: readonly number[]): readonly Hunk[] {
    const { steps, work } = alignItems(ids, otherIds, Math.max(0, this.#alignmentBudget));
    this.#alignmentBudget -= work;
    const hunks: Hunk[] = [];
    let [index, otherIndex] = [0, 0];
    let hunk: Hunk | undefined;
    for (const step of steps) {
      const isKept = step === 'keep' || (step === 'change' && ids[index] === otherIds[otherIndex]);
      if (isKept) hunk = undefined;
      else if (!hunk) hunks.push((hunk = { start: index, end: index, otherStart: otherIndex, otherEnd: otherIndex }));
      if (step !== 'add') index += 1;
      if (step !== 'remove') otherIndex += 1;
      if (hunk) [hunk.end, hunk.otherEnd] = [index, otherIndex];
    }
    return hunks;
  }
}

const isOneToOne = ({ start, end, otherStart, otherEnd }: Hunk): boolean =>
  end - start === 1 && otherEnd - otherStart === 1;

/** Splits a hunk into one per entry, unless it replaces some entries by a different number of others. */
function toSingleEntries(hunk: Hunk): readonly Hunk[] {
  const [length, otherLength] = [hunk.end - hunk.start, hunk.otherEnd - hunk.otherStart];
  if (length !== otherLength && length > 0 && otherLength > 0) return [hunk];
  const [step, otherStep] = [Math.sign(length), Math.sign(otherLength)];
  return Array.from({ length: Math.max(length, otherLength) }, (_, offset) => {
    const [start, otherStart] = [hunk.start + offset * step, hunk.otherStart + offset * otherStep];
    return { start, end: start + step, otherStart, otherEnd: otherStart + otherStep };
  });
}

type IndexesById = ReadonlyMap<number, readonly number[]>;

/** Indexes only the `selected` IDs, because an inverse usually edits few entries of a long list. */
function indexesById(ids: readonly number[], selected: ReadonlySet<number>): IndexesById {
  const indexes = new Map<number, number[]>();
  ids.forEach((id, index) => {
    if (selected.has(id) && !indexes.get(id)?.push(index)) indexes.set(id, [index]);
  });
  return indexes;
}

const countOf = (indexes: IndexesById, id: number): number => indexes.get(id)?.length ?? 0;

/** Edits a list by the indexes that its entries had at the start. */
class ListEditor {
  readonly #entries: MaybeJson[];
  readonly #insertions = new Map<number, JsonValue[]>();

  constructor(list: List) {
    this.#entries = [...list];
  }

  /** Undefined removes the entry. */
  set(index: number, entry: MaybeJson): void {
    this.#entries[index] = entry;
  }

  /** The index -1 inserts at the start. */
  insertAfter(index: number, entries: List): void {
    const insertions = this.#insertions.get(index) ?? [];
    for (const entry of entries) insertions.push(entry);
    this.#insertions.set(index, insertions);
  }

  get result(): List {
    const edited = [...(this.#insertions.get(-1) ?? [])];
    this.#entries.forEach((entry, index) => {
      if (entry !== undefined) edited.push(entry);
      this.#insertions.get(index)?.forEach((inserted) => edited.push(inserted));
    });
    return edited;
  }
}
