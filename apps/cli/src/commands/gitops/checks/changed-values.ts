// Splits a change of a config into the values that it changes, so that each can be looked up in other versions.
import {
  type MaybeJson,
  appendToken,
  hasFields,
  isJsonArray,
  lineEdits,
  overridesIn,
  sortedJsonText,
  splitLines,
  textOf,
  tokensOf,
  valueAt,
} from '@config-guardian/values';

/** A field, the existence of a field or config, a list item or a line. */
export interface ChangedValue {
  readonly pointer: string;
  /** Returns the value's state in a version of the config, for comparison with `===`. */
  readonly stateIn: (content: MaybeJson) => string | number | boolean;
  /** Set for a removed item or line if another takes its position, so that it may just have been edited. */
  readonly isReplaced?: boolean;
  /** Set for the value of a removed field or config, which is listed after its existence. */
  readonly isRemoved?: boolean;
}

export const listChangedValues = (before: MaybeJson, after: MaybeJson): readonly ChangedValue[] =>
  overridesIn(before, after).flatMap(({ pointer, parentValue, value }): readonly ChangedValue[] => {
    const read = (content: MaybeJson): MaybeJson => readAt(content, pointer);
    if (parentValue === undefined || value === undefined)
      return [{ pointer, stateIn: (content) => read(content) !== undefined }, ...listRemoved(parentValue, pointer)];
    const countsByContent = new Map<MaybeJson, ReadonlyMap<string, number>>();
    const countOf = (item: string) => (content: MaybeJson) => {
      if (!countsByContent.has(content)) countsByContent.set(content, countItems(read(content)));
      return countsByContent.get(content)?.get(item) ?? 0;
    };
    const [oldItems, newItems] = [itemsOf(parentValue), itemsOf(value)];
    const items = lineEdits(oldItems, newItems).flatMap(({ start, end, newStart, newEnd }) => {
      const isReplaced = newEnd - newStart >= end - start;
      return [
        ...oldItems.slice(start, end).map((item) => ({ pointer, stateIn: countOf(item), isReplaced })),
        ...newItems.slice(newStart, newEnd).map((item) => ({ pointer, stateIn: countOf(item) })),
      ];
    });
    return [{ pointer, stateIn: (content) => serialize(read(content)) }, ...items];
  });

function listRemoved(value: MaybeJson, pointer: string): readonly ChangedValue[] {
  if (value === undefined) return [];
  if (!hasFields(value)) return [{ pointer, stateIn: (other) => serialize(readAt(other, pointer)), isRemoved: true }];
  return Object.entries(value).flatMap(([name, field]) => listRemoved(field, appendToken(pointer, name)));
}

const readAt = (content: MaybeJson, pointer: string): MaybeJson => valueAt(content, tokensOf(pointer) ?? []);

const serialize = (value: MaybeJson): string => (value === undefined ? '' : sortedJsonText(value));

/** Blank lines and lone brackets are omitted, because unrelated edits add and remove them. */
function itemsOf(value: MaybeJson): readonly string[] {
  if (value !== undefined && isJsonArray(value)) return value.map(serialize);
  const text = textOf(value);
  return text?.includes('\n') ? splitLines(text).filter((line) => /[\p{L}\d]/u.test(line)) : [];
}

function countItems(value: MaybeJson): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const item of itemsOf(value)) counts.set(item, (counts.get(item) ?? 0) + 1);
  return counts;
}
