import { flagSchema, jsonText, pointerOf } from '@config-guardian/values';
import {
  combineEdits,
  insertItem,
  removeValue,
  renameField,
  setValue,
  swapItems,
  type TextEdit,
} from '../../json/json-edits';
import {
  fieldOf,
  fieldsOf,
  findNearest,
  itemsOf,
  type JsonNode,
  kindOf,
  parseJson,
  type Path,
  textOf,
  valueOf,
} from '../../json/json-tree';
import {
  editableKeywords,
  numberTypeOf,
  requiredFieldNames,
  type Rule,
  type RuleKind,
  validationKeywords,
} from './rule';

/** A minimal edit of a schema's text. */
export type SchemaChange = (text: string) => readonly TextEdit[];

export const nodeAt = (text: string, path: Path): JsonNode | undefined => {
  const { root } = parseJson(text);
  const nearest = root && findNearest(root, pointerOf(path));
  return nearest?.path.length === path.length ? nearest.json : undefined;
};

function requiredNamesAt(text: string, objectPath: Path): readonly string[] {
  const constraints = nodeAt(text, objectPath);
  return constraints ? requiredFieldNames(constraints) : [];
}

const sequence =
  (...steps: readonly SchemaChange[]): SchemaChange =>
  (text) =>
    combineEdits(text, steps);

/** The schema `true` has no keywords, so convert it to `{}` first. */
const ensureObject =
  (path: Path): SchemaChange =>
  (text) => {
    const json = nodeAt(text, path);
    return json && kindOf(json) === 'object' ? [] : setValue(text, path, '{}');
  };

/** Sets a keyword to the given JSON, or removes it if the value is undefined. */
export const setKeyword = (path: Path, keyword: string, value: string | undefined): SchemaChange =>
  value === undefined
    ? (text) => removeValue(text, [...path, keyword])
    : sequence(ensureObject(path), (text) => setValue(text, [...path, keyword], value));

/** Marks a field as required or optional. `objectPath` is the path of the containing object's schema. */
export const setRequired =
  (objectPath: Path, name: string, isRequired: boolean): SchemaChange =>
  (text) => {
    const names = requiredNamesAt(text, objectPath);
    const index = names.indexOf(name);
    const requiredPath = [...objectPath, 'required'];
    if (isRequired === names.includes(name)) return [];
    if (!isRequired) return removeValue(text, names.length > 1 ? [...requiredPath, index] : requiredPath);
    // Draft-04 forbids an empty `required` list, so it may not exist yet.
    if (names.length > 0) return insertItem(text, [...requiredPath, names.length], JSON.stringify(name));
    return setValue(text, requiredPath, JSON.stringify([name]));
  };

export const renameRule = (objectPath: Path, name: string, newName: string): SchemaChange =>
  sequence(
    (text) => renameField(text, [...objectPath, 'properties', name], newName),
    (text) => {
      const index = requiredNamesAt(text, objectPath).indexOf(name);
      return index < 0 ? [] : setValue(text, [...objectPath, 'required', index], JSON.stringify(newName));
    },
  );

export const removeRule = (objectPath: Path, name: string): SchemaChange =>
  sequence(setRequired(objectPath, name, false), (text) => removeValue(text, [...objectPath, 'properties', name]));

/** An unused field name. */
export function unusedName(names: readonly string[]): string {
  let [name, number] = ['value', 1];
  while (names.includes(name)) name = `value${++number}`;
  return name;
}

export const addRule = (objectPath: Path, name: string): SchemaChange =>
  sequence(ensureObject(objectPath), (text) =>
    setValue(text, [...objectPath, 'properties', name], '{"type":"string"}'),
  );

export const moveRule =
  (objectPath: Path, indexes: readonly [number, number]): SchemaChange =>
  (text) =>
    swapItems(text, [...objectPath, 'properties'], indexes);

const initialKeywords: Readonly<Record<RuleKind, readonly (readonly [keyword: string, value: string])[]>> = {
  text: [['type', '"string"']],
  whole: [['type', '"integer"']],
  number: [['type', '"number"']],
  switch: [['type', '"boolean"']],
  flag: Object.entries(flagSchema).map(([keyword, value]) => [keyword, jsonText(value)]),
  choice: [['enum', '[]']],
  group: [
    ['type', '"object"'],
    ['properties', '{}'],
  ],
  list: [
    ['type', '"array"'],
    ['items', '{"type":"string"}'],
  ],
  any: [],
  shared: [],
};

/** Puts back the exact text that a rule had. */
export const restoreRule =
  ({ constraintsPath, constraints }: Rule): SchemaChange =>
  (text) => {
    const node = nodeAt(text, constraintsPath)?.node;
    return node ? [{ from: node.offset, to: node.offset + node.length, insert: textOf(constraints) }] : [];
  };

/**
 * Changes a rule's type, removing the constraints, default and examples that do not apply to the new type. `reference`
 * is for shared definitions. An enum keeps a numeric type.
 */
export const changeKind = (rule: Rule, kind: RuleKind, reference?: string): SchemaChange => {
  const { constraintsPath, constraints: previous, kind: previousKind } = rule;
  const isNumber = (each: RuleKind | undefined): boolean => each === 'whole' || each === 'number';
  const keptKeywords = isNumber(kind) && isNumber(previousKind) ? editableKeywords[kind] : [];
  const dependsOnType = (name: string): boolean =>
    validationKeywords.has(name) || name === 'default' || name === 'examples';
  const clearKeywords: SchemaChange = (text) => {
    const constraints = nodeAt(text, constraintsPath);
    const names = constraints ? fieldsOf(constraints).map(({ name }) => name) : [];
    const obsolete = names.filter((name) => dependsOnType(name) && !keptKeywords.includes(name));
    const removals = obsolete.map((name) => setKeyword(constraintsPath, name, undefined));
    return combineEdits(text, removals);
  };
  const keywords = reference === undefined ? initialKeywords[kind] : ([['$ref', JSON.stringify(reference)]] as const);
  const hasType = keywords.some(([keyword]) => keyword === 'type') || (kind === 'choice' && numberTypeOf(previous));
  return sequence(
    restoreRule(rule),
    ensureObject(constraintsPath),
    clearKeywords,
    (text) => (hasType ? [] : removeValue(text, [...constraintsPath, 'type'])),
    ...keywords.map(([keyword, value]) => setKeyword(constraintsPath, keyword, value)),
  );
};

function commonPrefixLength(left: readonly string[], right: readonly string[]): number {
  const firstDifference = left.findIndex((item, index) => item !== right[index]);
  return firstDifference === -1 ? left.length : firstDifference;
}

/** Sets the allowed values, each given as JSON, leaving the text of unchanged ones as it is. */
export const setChoices =
  (constraintsPath: Path, next: readonly string[]): SchemaChange =>
  (text) => {
    const enumPath = [...constraintsPath, 'enum'];
    const json = nodeAt(text, enumPath);
    const toJson = (item: JsonNode) => (kindOf(item) === 'string' ? JSON.stringify(item.node.value) : textOf(item));
    const current = json ? itemsOf(json).map(toJson) : [];
    // Skip the common prefix and suffix. In between, remove surplus items, overwrite the others, and insert new ones.
    const start = commonPrefixLength(current, next);
    const suffixLength = commonPrefixLength(current.slice(start).toReversed(), next.slice(start).toReversed());
    const oldEnd = current.length - suffixLength;
    const newEnd = next.length - suffixLength;
    const steps: SchemaChange[] = [];
    for (let index = oldEnd - 1; index >= newEnd; index--)
      steps.push((edited) => removeValue(edited, [...enumPath, index]));
    for (let index = start; index < newEnd; index++) {
      const write = index < oldEnd ? setValue : insertItem;
      steps.push((edited) => write(edited, [...enumPath, index], next[index] ?? ''));
    }
    return combineEdits(text, steps);
  };

/** Allows or forbids `null`. Only for rules that express this through `type`. */
export const setNullable =
  ({ constraintsPath, constraints }: Rule, isAllowed: boolean): SchemaChange =>
  (text) => {
    const type = fieldOf(constraints, 'type');
    const names = type ? [valueOf(type)].flat() : [];
    const others = names.filter((name) => name !== 'null');
    return setValue(text, [...constraintsPath, 'type'], JSON.stringify(isAllowed ? [...others, 'null'] : others[0]));
  };
