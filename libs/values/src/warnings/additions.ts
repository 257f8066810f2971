// Finds what a write adds to a config. Small contents are checked on the server's main thread, so the cost must stay in
// proportion to their size, however long the paths are.
import { StructuralIds } from '../diff/structural-ids';
import { appendToken } from '../json/json-pointer';
import { getOwnField, isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '../json/json-value';
import { scalarToString } from '../json/scalar-text';
import { isSecretOrTemplate } from '../json/secret-references';
import type { MaybeJson } from '../merge/merge-documents';
import type { ContentWrite } from './content-write';
import { matchEntries } from './list-entries';

/** A string, number or boolean that a write adds or changes. */
export interface NewValue {
  readonly pointer: string;
  /** The name of its field, or of its list. */
  readonly name: string;
  readonly text: string;
  readonly previous: MaybeJson;
}

/** A field that a write adds to an existing object. */
export interface NewField {
  readonly pointer: string;
  readonly name: string;
  readonly oldParent: JsonObject;
  readonly newParent: JsonObject;
}

export function findAdditions(write: ContentWrite): { values: readonly NewValue[]; fields: readonly NewField[] } {
  const ids = new StructuralIds();
  const values: NewValue[] = [];
  const fields: NewField[] = [];
  const visitObject = (previous: MaybeJson, object: JsonObject, parentPointer: string): void => {
    for (const [name, field] of Object.entries(object)) {
      const pointer = appendToken(parentPointer, name);
      const previousField = isJsonObject(previous) ? getOwnField(previous, name) : undefined;
      if (isJsonObject(previous) && previousField === undefined)
        fields.push({ pointer, name, oldParent: previous, newParent: object });
      visit(previousField, field, pointer, name);
    }
  };
  const visitList = (
    previous: readonly JsonValue[],
    list: readonly JsonValue[],
    pointer: string,
    name: string,
  ): void => {
    const matches = matchEntries(previous, list, ids);
    const removedIndexes = new Set(
      matches.filter(({ newIndex }) => newIndex === undefined).map(({ oldIndex }) => oldIndex),
    );
    for (const { oldIndex, newIndex } of matches) {
      if (newIndex === undefined) continue;
      // An entry without distinctive values is compared with the removed entry at its index.
      const previousIndex = oldIndex ?? (removedIndexes.has(newIndex) ? newIndex : undefined);
      const previousEntry = previousIndex === undefined ? undefined : previous[previousIndex];
      visit(previousEntry, list[newIndex] ?? null, appendToken(pointer, newIndex), name);
    }
  };
  const visit = (previous: MaybeJson, value: JsonValue, pointer: string, name: string): void => {
    if (isSecretOrTemplate(value) || ids.isSame(previous, value)) return;
    if (isJsonObject(value)) visitObject(previous, value, pointer);
    else if (isJsonArray(value)) visitList(isJsonArray(previous) ? previous : [], value, pointer, name);
    else values.push({ pointer, name, text: scalarToString(value) ?? '', previous });
  };
  visit(write.before, write.after, '', write.key);
  return { values, fields };
}
