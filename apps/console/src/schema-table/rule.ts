import type { Path, Placed } from '../json/json-tree';
import { itemsOf, kindOf, memberOf, membersOf, textOf, valueOf } from '../json/json-tree';

/** The types that the table offers, with their labels. */
export const kindNames = {
  text: 'Text',
  whole: 'Integer',
  number: 'Number',
  switch: 'Boolean',
  choice: 'Enum',
  group: 'Object',
  list: 'List',
  any: 'Any',
} as const;
/** `shared` means a reference to a definition. */
export type RuleKind = keyof typeof kindNames | 'shared';

/** One row of the table: the schema of one value, as far as the table can show it. */
export interface Rule {
  /** Its path in the schema. */
  readonly path: Path;
  readonly placed: Placed;
  /**
   * The path of its type and constraints. For a Pydantic-style nullable field, that is the non-null branch of `anyOf`.
   */
  readonly core: Path;
  readonly limits: Placed;
  /** Undefined if the schema can only be edited as JSON. */
  readonly kind: RuleKind | undefined;
  readonly mayBeNothing: boolean;
  /** The name of the definition that it references. */
  readonly definition?: string | undefined;
  /** The keywords that the table does not show. */
  readonly hidden: readonly string[];
}

const kindsOfTypes: Readonly<Record<string, RuleKind>> = {
  ...{ string: 'text', integer: 'whole', number: 'number', boolean: 'switch', object: 'group', array: 'list' },
};

/** The keywords that can reject a value. All others are annotations. */
export const refusing: ReadonlySet<string> = new Set([
  ...['$ref', '$dynamicRef', '$recursiveRef', 'allOf', 'anyOf', 'oneOf', 'not', 'if', 'then', 'else', 'enum', 'const'],
  ...['minLength', 'maxLength', 'pattern', 'format', 'contentEncoding', 'contentMediaType', 'contentSchema'],
  ...['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum', 'multipleOf'],
  ...['items', 'prefixItems', 'additionalItems', 'unevaluatedItems', 'contains', 'minContains', 'maxContains'],
  ...['minItems', 'maxItems', 'uniqueItems', 'properties', 'required', 'additionalProperties', 'patternProperties'],
  ...['unevaluatedProperties', 'propertyNames', 'minProperties', 'maxProperties'],
  ...['dependencies', 'dependentRequired', 'dependentSchemas'],
]);

/** The keywords that the table shows for each type, in addition to `type`. */
export const shownLimits: Readonly<Record<RuleKind, readonly string[]>> = {
  text: ['minLength', 'maxLength', 'pattern', 'format'],
  whole: ['minimum', 'maximum', 'format'],
  number: ['minimum', 'maximum', 'format'],
  switch: [],
  choice: ['enum'],
  group: ['properties', 'required', 'additionalProperties'],
  list: ['items', 'minItems', 'maxItems', 'uniqueItems'],
  any: [],
  shared: ['$ref'],
};

export function ruleAt(placed: Placed, path: Path): Rule {
  const { core, limits } = coreOf(placed, path);
  const kind = kindIn(limits);
  const own = { path, placed, core, limits, kind };
  const types = memberOf(limits, 'type');
  const hidden = kind === undefined ? [] : membersOf(limits).filter(({ name }) => isHidden(limits, kind, name));
  const beside =
    core === path ? [] : membersOf(placed).filter(({ name }) => refusing.has(name) && name !== core.at(-2));
  return {
    ...own,
    mayBeNothing: core !== path || (types !== undefined && itemsOf(types).some(({ node }) => node.value === 'null')),
    definition: kind === 'shared' ? definitionIn(limits) : undefined,
    hidden: [...beside, ...hidden].map(({ name }) => name),
  };
}

/** Finds the non-null branch of a nullable schema. */
function coreOf(placed: Placed, path: Path): Pick<Rule, 'core' | 'limits'> {
  for (const keyword of ['anyOf', 'oneOf']) {
    const branches = memberOf(placed, keyword);
    const others = branches ? itemsOf(branches).filter((branch) => !isNull(branch)) : [];
    const [limits] = others;
    const hasKind = ['type', '$ref', 'enum', 'properties'].some((name) => memberOf(placed, name));
    if (branches && limits && !hasKind && others.length === 1 && itemsOf(branches).length === 2)
      return { core: [...path, keyword, itemsOf(branches).findIndex((branch) => !isNull(branch))], limits };
  }
  return { core: path, limits: placed };
}

const isNull = (branch: Placed): boolean => memberOf(branch, 'type')?.node.value === 'null';

function kindIn(limits: Placed): RuleKind | undefined {
  if (kindOf(limits) === 'boolean') return limits.node.value === true ? 'any' : undefined;
  if (kindOf(limits) !== 'object') return undefined;
  if (memberOf(limits, '$ref')) return definitionIn(limits) === undefined ? undefined : 'shared';
  const [choices, type] = [memberOf(limits, 'enum'), memberOf(limits, 'type')];
  if (choices) return itemsOf(choices).every((choice) => kindOf(choice) === 'string') ? 'choice' : undefined;
  if (type) {
    const names = kindOf(type) === 'array' ? itemsOf(type).map(({ node }) => String(node.value)) : [type.node.value];
    const [name, ...others] = names.filter((each) => each !== 'null');
    return others.length === 0 ? kindsOfTypes[String(name)] : undefined;
  }
  if (memberOf(limits, 'properties')) return 'group';
  return membersOf(limits).some(({ name }) => refusing.has(name)) ? undefined : 'any';
}

/** The definition name in a local `$ref`. */
function definitionIn(limits: Placed): string | undefined {
  const [, name] = /^#\/(?:\$defs|definitions)\/([^/~%]+)$/.exec(String(memberOf(limits, '$ref')?.node.value)) ?? [];
  return name;
}

function isHidden(limits: Placed, kind: RuleKind, name: string): boolean {
  if (!refusing.has(name)) return false;
  if (!shownLimits[kind].includes(name)) return true;
  const value = memberOf(limits, name);
  if (!value) return false;
  // Tuple schemas have no row.
  if (name === 'items') return kindOf(value) !== 'object' && value.node.value !== true;
  return name === 'properties' && kindOf(value) !== 'object';
}

/** The rule for an object's field or a list's items. */
export interface InnerRule {
  readonly rule: Rule;
  /** Absent for list items and additional fields. */
  readonly name?: string;
  readonly isRequired: boolean;
}

export function innerRulesOf({ kind, core, limits }: Rule): readonly InnerRule[] {
  const inner = (keyword: string): readonly InnerRule[] => {
    const placed = memberOf(limits, keyword);
    if (!placed || kindOf(placed) !== 'object') return [];
    return [{ rule: ruleAt(placed, [...core, keyword]), isRequired: false }];
  };
  if (kind === 'list') return inner('items');
  if (kind !== 'group') return [];
  const properties = memberOf(limits, 'properties');
  const required = requiredIn(limits);
  const members = properties ? membersOf(properties) : [];
  return [
    ...members.map(({ name, ...placed }) => ({
      ...{ rule: ruleAt(placed, [...core, 'properties', name]), name, isRequired: required.includes(name) },
    })),
    ...inner('additionalProperties'),
  ];
}

export const requiredIn = (limits: Placed): readonly string[] => {
  const required = memberOf(limits, 'required');
  return required ? itemsOf(required).map(({ node }) => String(node.value)) : [];
};

/** The schema's shared definitions, and the keyword that contains them. */
export function definitionsIn(root: Placed): { readonly keyword: string; readonly definitions: readonly InnerRule[] } {
  const keyword = ['$defs', 'definitions'].find((name) => memberOf(root, name));
  const placed = keyword === undefined ? undefined : memberOf(root, keyword);
  const definitions = (placed ? membersOf(placed) : []).map(({ name, ...definition }) => ({
    ...{ rule: ruleAt(definition, [keyword ?? '', name]), name, isRequired: false },
  }));
  return { keyword: keyword ?? '$defs', definitions };
}

/** A keyword's value as input text: strings have no quotation marks. */
export function limitIn(limits: Placed, keyword: string): string {
  const value = memberOf(limits, keyword);
  return value === undefined ? '' : kindOf(value) === 'string' ? String(value.node.value) : textOf(value);
}

export const schemaOf = ({ limits }: Rule): Record<string, unknown> => {
  const value = valueOf(limits);
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
};
