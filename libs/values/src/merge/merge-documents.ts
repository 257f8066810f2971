import { appendToken } from '../json/json-pointer';
import { getOwnField, isJsonObject, type JsonObject, type JsonValue, setOwnField } from '../json/json-value';
import { referencedSecretName } from '../json/secret-references';
import { templateText } from '../json/templates';
import { StructuralIds } from '../diff/structural-ids';

/** Undefined for a missing value. */
export type MaybeJson = JsonValue | undefined;

/** The input of a three-way merge: `ours` and `theirs` both derive from `base`. */
export type MergeSides<Value = MaybeJson> = Readonly<Record<'base' | 'ours' | 'theirs', Value>>;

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
  /** Overrides that remain although the parent changed the same path. */
  readonly conflicts: readonly Override[];
  /** Overrides that no longer exist because the parent now has the same value. */
  readonly agreed: readonly Override[];
}

/**
 * Three-way merge in which `ours` wins conflicts. In a promotion, `ours` is the environment's value and `theirs` the
 * parent's. For concurrent edits, `theirs` is the version that the other user published.
 *
 * Objects are merged field by field, also those that both sides added. Any other value is replaced as a whole, and so
 * is a document that both sides created. The result has the parent's fields in the parent's order, then the fields that
 * only the environment has.
 *
 * `permanent` is the side that is stored in the config, without its temporary values. An object that was added
 * temporarily stays whole, because merging fields into it would end its expiry.
 *
 * The state machine calls this function, `mergeBaseOf`, `hasFields` and `fieldOf` through `inverse.ts`. Once format 4
 * is released, their results must not change.
 */
export function mergeDocuments({ base, ours, theirs }: MergeSides, permanent = ours): Merged {
  const ids = new StructuralIds();
  const conflicts: Override[] = [];
  const agreed: Override[] = [];
  // Merges one path: `before` is the value in `base`, `parentValue` in `theirs`, and `value` in `ours`. Their fields
  // are `baseField`, `parentField` and `derivedField`.
  const merge = (
    before: MaybeJson,
    parentValue: MaybeJson,
    value: MaybeJson,
    permanentValue: MaybeJson,
    pointer: string,
  ): MaybeJson => {
    if (ids.isSame(value, before)) return parentValue;
    if (
      isJsonObject(before) &&
      isJsonObject(parentValue) &&
      isJsonObject(value) &&
      isSameKind(before, parentValue, value)
    ) {
      const merged: Record<string, JsonValue> = {};
      for (const name of namesOf(parentValue, value, before)) {
        const [baseField, parentField, derivedField, permanentField] = [before, parentValue, value, permanentValue].map(
          (object) => fieldOf(object, name),
        );
        const mergesFields = hasFields(permanentField) && !ids.isSame(parentField, derivedField);
        const mergeBase = mergesFields ? mergeBaseOf(baseField, parentField, derivedField) : baseField;
        const result = merge(mergeBase, parentField, derivedField, permanentField, appendToken(pointer, name));
        if (result !== undefined) setOwnField(merged, name, result);
      }
      return merged;
    }
    // Our side has changed this value as a whole. If the parent has changed it too, the two agree or conflict.
    const matchesParent = ids.isSame(value, parentValue);
    if (matchesParent || !ids.isSame(parentValue, before))
      (matchesParent ? agreed : conflicts).push({ pointer, value, parentValue });
    return matchesParent ? parentValue : value;
  };
  const content = merge(base, theirs, ours, permanent, '');
  return { content, conflicts, agreed };
}

/** Returns the value that a field is merged against. An object that both sides added counts as having been empty. */
export const mergeBaseOf = (base: MaybeJson, parent: MaybeJson, derived: MaybeJson): MaybeJson =>
  base === undefined && hasFields(parent) && hasFields(derived) ? {} : base;

/** A secret reference or a template is one value, although it is written as an object. */
export const hasFields = (value: MaybeJson): value is JsonObject => isJsonObject(value) && kindOf(value) === 'object';

export const fieldOf = (value: MaybeJson, name: string): MaybeJson =>
  isJsonObject(value) ? getOwnField(value, name) : undefined;

/**
 * Lists an environment's overrides: the differences between its content (`derived`) and the parent value that it was
 * derived from (`base`). Values are compared as in `mergeDocuments`.
 */
export function overridesIn(base: MaybeJson, derived: MaybeJson): readonly Override[] {
  const ids = new StructuralIds();
  const overrides: Override[] = [];
  const compare = (parentValue: MaybeJson, value: MaybeJson, pointer: string): void => {
    if (ids.isSame(value, parentValue)) return;
    if (isJsonObject(parentValue) && isJsonObject(value) && isSameKind(parentValue, value))
      for (const name of namesOf(parentValue, value))
        compare(getOwnField(parentValue, name), getOwnField(value, name), appendToken(pointer, name));
    else overrides.push({ pointer, value, parentValue });
  };
  compare(base, derived, '');
  return overrides;
}

function kindOf(object: JsonObject): 'object' | 'secret' | 'template' {
  if (referencedSecretName(object) !== undefined) return 'secret';
  return templateText(object) !== undefined ? 'template' : 'object';
}

/** A secret reference or a template must not gain the fields of an object, or an object become one by losing them. */
const isSameKind = (...objects: readonly JsonObject[]): boolean => new Set(objects.map(kindOf)).size === 1;

const namesOf = (...objects: readonly JsonObject[]): Iterable<string> =>
  new Set(objects.flatMap((object) => Object.keys(object)));
