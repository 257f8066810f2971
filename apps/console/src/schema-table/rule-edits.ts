import { pointerOf } from '@config-guardian/values';
import type { TextEdit } from '../json/json-edits';
import { inSteps, insertItem, removeValue, renameMember, setValue, swapItems } from '../json/json-edits';
import type { Path, Placed } from '../json/json-tree';
import { itemsOf, kindOf, memberOf, membersOf, nearest, parseJson } from '../json/json-tree';
import type { Rule, RuleKind } from './rule';
import { refusing, requiredIn, shownLimits } from './rule';

/** A minimal edit of a schema's text. */
export type SchemaChange = (text: string) => readonly TextEdit[];

const at = (text: string, path: Path): Placed | undefined => {
  const { root } = parseJson(text);
  const found = root && nearest(root, pointerOf(path));
  return found?.path.length === path.length ? found.placed : undefined;
};

const inOrder =
  (...steps: readonly SchemaChange[]): SchemaChange =>
  (text) =>
    inSteps(text, steps);

/** The schema `true` has no keywords, so convert it to `{}` first. */
const asObject =
  (path: Path): SchemaChange =>
  (text) => {
    const placed = at(text, path);
    return placed && kindOf(placed) === 'object' ? [] : setValue(text, path, '{}');
  };

/** Sets a keyword to the given JSON, or removes it if the value is undefined. */
export const setKeyword = (path: Path, keyword: string, value: string | undefined): SchemaChange =>
  value === undefined
    ? (text) => removeValue(text, [...path, keyword])
    : inOrder(asObject(path), (text) => setValue(text, [...path, keyword], value));

/** Marks a field as required or optional. `objectPath` is the path of the containing object's schema. */
export const setRequired =
  (group: Path, name: string, isRequired: boolean): SchemaChange =>
  (text) => {
    const limits = at(text, group);
    const names = limits ? requiredIn(limits) : [];
    const place = names.indexOf(name);
    const list = [...group, 'required'];
    if (isRequired === place >= 0) return [];
    if (!isRequired) return removeValue(text, names.length > 1 ? [...list, place] : list);
    // Draft-04 forbids an empty `required` list, so it may not exist yet.
    if (names.length > 0) return insertItem(text, [...list, names.length], JSON.stringify(name));
    return setValue(text, list, JSON.stringify([name]));
  };

export const renameRule = (group: Path, name: string, next: string): SchemaChange =>
  inOrder(
    (text) => renameMember(text, [...group, 'properties', name], next),
    (text) => {
      const limits = at(text, group);
      const place = limits ? requiredIn(limits).indexOf(name) : -1;
      return place < 0 ? [] : setValue(text, [...group, 'required', place], JSON.stringify(next));
    },
  );

export const removeRule = (group: Path, name: string): SchemaChange =>
  inOrder(setRequired(group, name, false), (text) => removeValue(text, [...group, 'properties', name]));

/** An unused field name. */
export function freeName(names: readonly string[]): string {
  let [name, number] = ['value', 1];
  while (names.includes(name)) name = `value${++number}`;
  return name;
}

export const addRule = (group: Path, name: string): SchemaChange =>
  inOrder(asObject(group), (text) => setValue(text, [...group, 'properties', name], '{"type":"string"}'));

export const moveRule =
  (group: Path, places: readonly [number, number]): SchemaChange =>
  (text) =>
    swapItems(text, [...group, 'properties'], places);

const beginnings: Readonly<Record<RuleKind, readonly (readonly [keyword: string, value: string])[]>> = {
  text: [['type', '"string"']],
  whole: [['type', '"integer"']],
  number: [['type', '"number"']],
  switch: [['type', '"boolean"']],
  choice: [['enum', '[""]']],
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

/**
 * Changes a rule's type, removing the constraints, default and examples that do not apply to the new type. `reference`
 * is for shared definitions.
 */
export const changeKind = ({ core, kind: former }: Rule, kind: RuleKind, reference?: string): SchemaChange => {
  const isNumber = (each: RuleKind | undefined): boolean => each === 'whole' || each === 'number';
  const isGone = (name: string): boolean =>
    (refusing.has(name) || name === 'default' || name === 'examples') &&
    !(isNumber(kind) && isNumber(former) && shownLimits[kind].includes(name));
  const cleared: SchemaChange = (text) => {
    const limits = at(text, core);
    const gone = limits ? membersOf(limits).filter(({ name }) => isGone(name)) : [];
    return inSteps(
      text,
      gone.map(
        ({ name }) =>
          (each) =>
            removeValue(each, [...core, name]),
      ),
    );
  };
  const wanted = reference === undefined ? beginnings[kind] : ([['$ref', JSON.stringify(reference)]] as const);
  const hasType = wanted.some(([keyword]) => keyword === 'type');
  return inOrder(
    asObject(core),
    cleared,
    (text) => (hasType ? [] : removeValue(text, [...core, 'type'])),
    ...wanted.map(
      ([keyword, value]): SchemaChange =>
        (text) =>
          setValue(text, [...core, keyword], value),
    ),
  );
};

/** Sets the allowed values, leaving the text of unchanged ones as it is. */
export const setChoices =
  (core: Path, next: readonly string[]): SchemaChange =>
  (text) => {
    const list = [...core, 'enum'];
    const placed = at(text, list);
    const names = placed ? itemsOf(placed).map(({ node }) => String(node.value)) : [];
    const most = Math.min(names.length, next.length);
    let before = 0;
    while (before < most && names[before] === next[before]) before++;
    let behind = 0;
    while (behind < most - before && names.at(-1 - behind) === next.at(-1 - behind)) behind++;
    const steps: SchemaChange[] = [];
    for (let place = names.length - behind - 1; place >= next.length - behind; place--)
      steps.push((each) => removeValue(each, [...list, place]));
    for (let place = before; place < next.length - behind; place++) {
      const value = JSON.stringify(next[place]);
      const isThere = place < names.length - behind;
      steps.push((each) => (isThere ? setValue : insertItem)(each, [...list, place], value));
    }
    return inSteps(text, steps);
  };

/** Allows or forbids `null`. Only for rules that express this through `type`. */
export const setMayBeNothing =
  ({ core, limits }: Rule, isAllowed: boolean): SchemaChange =>
  (text) => {
    const type = memberOf(limits, 'type');
    const names = type
      ? kindOf(type) === 'array'
        ? itemsOf(type).map(({ node }) => node.value)
        : [type.node.value]
      : [];
    const others = names.filter((name) => name !== 'null');
    return setValue(text, [...core, 'type'], JSON.stringify(isAllowed ? [...others, 'null'] : others[0]));
  };
