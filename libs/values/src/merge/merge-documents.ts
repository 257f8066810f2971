import { appendToken } from '../json/json-pointer';
import type { JsonObject, JsonValue } from '../json/json-value';
import { isJsonObject, getOwnField, setOwnField } from '../json/json-value';
import { templateText } from '../json/templates';
import { StructuralIds } from '../diff/structural-ids';

/** Undefined for a missing value. */
export type MaybeJson = JsonValue | undefined;

/** A value in an environment that differs from its parent's. */
export interface Override {
  /** A JSON Pointer into the content. */
  readonly pointer: string;
  /** Undefined if only the parent has a value here. */
  readonly value: MaybeJson;
  /** Undefined if only the environment has a value here. */
  readonly parentValue: MaybeJson;
}

export interface Merged {
  /** Undefined when the config is to be deleted. */
  readonly content: MaybeJson;
  /** Overrides that remain although the parent changed the same path: the conflicts. */
  readonly kept: readonly Override[];
  /** Overrides that no longer exist because the parent now has the same value. */
  readonly ended: readonly Override[];
}

/**
 * Three-way merge that keeps an environment's overrides on top of the parent's current value. `base` is the parent
 * value that the environment's value (`derived`) was derived from. Concurrent edits of one config merge the same way,
 * with `parent` as the version that the other user published.
 *
 * Objects are merged field by field. Arrays, scalars and values that are not objects on all three sides are replaced
 * as a whole. The result has the parent's fields in the parent's order, then the fields that only the environment has.
 */
export function mergeDocuments(base: MaybeJson, parent: MaybeJson, derived: MaybeJson): Merged {
  const ids = new StructuralIds();
  const kept: Override[] = [];
  const ended: Override[] = [];
  const merge = (before: MaybeJson, parentValue: MaybeJson, value: MaybeJson, pointer: string): MaybeJson => {
    if (isSame(ids, value, before)) return parentValue;
    if (
      isJsonObject(before) &&
      isJsonObject(parentValue) &&
      isJsonObject(value) &&
      !mixesTemplates(before, parentValue, value)
    ) {
      const merged: Record<string, JsonValue> = {};
      for (const name of namesOf(parentValue, value, before)) {
        const [baseField, parentField, derivedField] = [
          getOwnField(before, name),
          getOwnField(parentValue, name),
          getOwnField(value, name),
        ];
        const result = merge(baseField, parentField, derivedField, appendToken(pointer, name));
        if (result !== undefined) setOwnField(merged, name, result);
      }
      return merged;
    }
    const matchesParent = isSame(ids, value, parentValue);
    if (matchesParent || !isSame(ids, parentValue, before))
      (matchesParent ? ended : kept).push({ pointer, value, parentValue });
    return matchesParent ? parentValue : value;
  };
  const content = merge(base, parent, derived, '');
  return { content, kept, ended };
}

/**
 * Lists an environment's overrides: the differences between its content (`derived`) and the parent value that it was
 * derived from (`base`). Values are compared as in `mergeDocuments`.
 */
export function overridesIn(base: MaybeJson, derived: MaybeJson): readonly Override[] {
  const ids = new StructuralIds();
  const overrides: Override[] = [];
  const compare = (parentValue: MaybeJson, value: MaybeJson, pointer: string): void => {
    if (isSame(ids, value, parentValue)) return;
    if (isJsonObject(parentValue) && isJsonObject(value) && !mixesTemplates(parentValue, value))
      for (const name of namesOf(parentValue, value))
        compare(getOwnField(parentValue, name), getOwnField(value, name), appendToken(pointer, name));
    else overrides.push({ pointer, value, parentValue });
  };
  compare(base, derived, '');
  return overrides;
}

/** A template must not gain the fields of an ordinary object, or an object become a template by losing them. */
const mixesTemplates = (...objects: readonly JsonObject[]): boolean =>
  new Set(objects.map((object) => Object.hasOwn(object, '$template') && templateText(object) !== undefined)).size > 1;

/** Ignores field order. Numbers are compared as written. */
const isSame = (ids: StructuralIds, a: MaybeJson, b: MaybeJson): boolean =>
  a === undefined || b === undefined ? a === b : ids.idOf(a) === ids.idOf(b);

const namesOf = (...objects: readonly JsonObject[]): Iterable<string> =>
  new Set(objects.flatMap((object) => Object.keys(object)));
