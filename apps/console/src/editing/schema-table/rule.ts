import { flagSchema, isSameJsonValue, type JsonValue } from '@config-guardian/values';
import { fieldOf, fieldsOf, itemsOf, type JsonNode, kindOf, type Path, textOf, valueOf } from '../../json/json-tree';

/**
 * The types that the schema table offers, with their labels. `whole` is an integer, `switch` a boolean and `group` an
 * object.
 */
export const kindNames = {
  text: 'Text',
  whole: 'Integer',
  number: 'Number',
  switch: 'Boolean',
  flag: 'Flag',
  choice: 'Enum',
  group: 'Object',
  list: 'List',
  any: 'Any',
} as const;
/** `shared` means a reference to a definition. */
export type RuleKind = keyof typeof kindNames | 'shared';

/** A rule is one row of the schema table: the schema of one value, as far as the table can show it. */
export interface Rule {
  /** The rule's path in the schema document. */
  readonly path: Path;
  readonly json: JsonNode;
  /**
   * The path of the object that holds the rule's type and constraints. It equals `path`, except for a Pydantic-style
   * nullable field, where it is the non-null branch of `anyOf`.
   */
  readonly constraintsPath: Path;
  readonly constraints: JsonNode;
  /** Undefined if the schema can only be edited as JSON. */
  readonly kind: RuleKind | undefined;
  readonly isNullable: boolean;
  /** The name of the shared definition that the rule references. */
  readonly definition?: string | undefined;
  /** The keywords that the table does not show. */
  readonly hiddenKeywords: readonly string[];
}

const kindsByJsonType: Readonly<Record<string, RuleKind>> = {
  string: 'text',
  integer: 'whole',
  number: 'number',
  boolean: 'switch',
  object: 'group',
  array: 'list',
};

/** The keywords that can reject a value. All others are annotations. */
export const validationKeywords: ReadonlySet<string> = new Set([
  '$ref',
  '$dynamicRef',
  '$recursiveRef',
  'allOf',
  'anyOf',
  'oneOf',
  'not',
  'if',
  'then',
  'else',
  'enum',
  'const',
  'minLength',
  'maxLength',
  'pattern',
  'format',
  'contentEncoding',
  'contentMediaType',
  'contentSchema',
  'minimum',
  'maximum',
  'exclusiveMinimum',
  'exclusiveMaximum',
  'multipleOf',
  'items',
  'prefixItems',
  'additionalItems',
  'unevaluatedItems',
  'contains',
  'minContains',
  'maxContains',
  'minItems',
  'maxItems',
  'uniqueItems',
  'properties',
  'required',
  'additionalProperties',
  'patternProperties',
  'unevaluatedProperties',
  'propertyNames',
  'minProperties',
  'maxProperties',
  'dependencies',
  'dependentRequired',
  'dependentSchemas',
]);

/** The keywords that the table shows for each type, in addition to `type`. */
export const editableKeywords: Readonly<Record<RuleKind, readonly string[]>> = {
  text: ['minLength', 'maxLength', 'pattern', 'format'],
  whole: ['minimum', 'maximum', 'format'],
  number: ['minimum', 'maximum', 'format'],
  switch: [],
  flag: ['properties', 'required', 'additionalProperties'],
  choice: ['enum'],
  group: ['properties', 'required', 'additionalProperties'],
  list: ['items', 'minItems', 'maxItems', 'uniqueItems'],
  any: [],
  shared: ['$ref'],
};

export function ruleAt(json: JsonNode, path: Path): Rule {
  const { constraintsPath, constraints } = locateConstraints(json, path);
  const kind = ruleKindOf(constraints);
  const types = fieldOf(constraints, 'type');
  const hiddenKeywords =
    kind === undefined ? [] : fieldsOf(constraints).filter(({ name }) => isHiddenKeyword(constraints, kind, name));
  const siblings =
    constraintsPath === path
      ? []
      : fieldsOf(json).filter(({ name }) => validationKeywords.has(name) && name !== constraintsPath.at(-2));
  return {
    path,
    json,
    constraintsPath,
    constraints,
    kind,
    isNullable:
      constraintsPath !== path || (types !== undefined && itemsOf(types).some(({ node }) => node.value === 'null')),
    definition: kind === 'shared' ? referencedDefinition(constraints) : undefined,
    hiddenKeywords: [...siblings, ...hiddenKeywords].map(({ name }) => name),
  };
}

/** Finds the non-null branch of a nullable schema. */
function locateConstraints(json: JsonNode, path: Path): Pick<Rule, 'constraintsPath' | 'constraints'> {
  for (const keyword of ['anyOf', 'oneOf']) {
    const branches = fieldOf(json, keyword);
    const nonNullBranches = branches ? itemsOf(branches).filter((branch) => !isNull(branch)) : [];
    const [constraints] = nonNullBranches;
    const hasKind = ['type', '$ref', 'enum', 'properties'].some((name) => fieldOf(json, name));
    if (branches && constraints && !hasKind && nonNullBranches.length === 1 && itemsOf(branches).length === 2)
      return {
        constraintsPath: [...path, keyword, itemsOf(branches).findIndex((branch) => !isNull(branch))],
        constraints,
      };
  }
  return { constraintsPath: path, constraints: json };
}

const isNull = (branch: JsonNode): boolean => fieldOf(branch, 'type')?.node.value === 'null';

/** A flag's schema that has been edited is shown as an object, so that no constraint is hidden. */
const isFlagSchema = (constraints: JsonNode): boolean =>
  Object.entries(flagSchema).every(([keyword, expected]) => {
    const value = fieldOf(constraints, keyword);
    return value !== undefined && isSameJsonValue(valueOf(value) as JsonValue, expected);
  });

export const numberTypeOf = (constraints: JsonNode) =>
  (['integer', 'number'] as const).find((type) => type === fieldOf(constraints, 'type')?.node.value);

/** Whether a list with one value per line can show this value of an enum. */
function fitsOnLine(choice: JsonNode, constraints: JsonNode): boolean {
  if (numberTypeOf(constraints)) return kindOf(choice) === 'number';
  const { value } = choice.node as { readonly value?: unknown };
  return typeof value === 'string' && value.trim() !== '' && !/[\r\n]/.test(value);
}

function ruleKindOf(constraints: JsonNode): RuleKind | undefined {
  if (kindOf(constraints) === 'boolean') return constraints.node.value === true ? 'any' : undefined;
  if (kindOf(constraints) !== 'object') return undefined;
  if (fieldOf(constraints, '$ref')) return referencedDefinition(constraints) === undefined ? undefined : 'shared';
  if (isFlagSchema(constraints)) return 'flag';
  const [choices, type] = [fieldOf(constraints, 'enum'), fieldOf(constraints, 'type')];
  if (choices) return itemsOf(choices).every((choice) => fitsOnLine(choice, constraints)) ? 'choice' : undefined;
  if (type) {
    const names = kindOf(type) === 'array' ? itemsOf(type).map(({ node }) => String(node.value)) : [type.node.value];
    const [name, ...others] = names.filter((each) => each !== 'null');
    return others.length === 0 ? kindsByJsonType[String(name)] : undefined;
  }
  if (fieldOf(constraints, 'properties')) return 'group';
  return fieldsOf(constraints).some(({ name }) => validationKeywords.has(name)) ? undefined : 'any';
}

/** The definition name in a local `$ref`. */
function referencedDefinition(constraints: JsonNode): string | undefined {
  const [, name] =
    /^#\/(?:\$defs|definitions)\/([^/~%]+)$/.exec(String(fieldOf(constraints, '$ref')?.node.value)) ?? [];
  return name;
}

function isHiddenKeyword(constraints: JsonNode, kind: RuleKind, name: string): boolean {
  if (!validationKeywords.has(name)) return false;
  if (!editableKeywords[kind].includes(name)) return true;
  const value = fieldOf(constraints, name);
  if (!value) return false;
  // Tuple schemas have no row.
  if (name === 'items') return kindOf(value) !== 'object' && value.node.value !== true;
  return name === 'properties' && kindOf(value) !== 'object';
}

/** The rule for an object's field or a list's items. */
export interface ChildRule {
  readonly rule: Rule;
  /** Absent for list items and additional fields. */
  readonly name?: string;
  readonly isRequired: boolean;
}

export function childRulesOf({ kind, constraintsPath, constraints }: Rule): readonly ChildRule[] {
  const childAt = (keyword: string): readonly ChildRule[] => {
    const json = fieldOf(constraints, keyword);
    if (!json || kindOf(json) !== 'object') return [];
    return [{ rule: ruleAt(json, [...constraintsPath, keyword]), isRequired: false }];
  };
  if (kind === 'list') return childAt('items');
  if (kind !== 'group') return [];
  const properties = fieldOf(constraints, 'properties');
  const required = requiredFieldNames(constraints);
  const fields = properties ? fieldsOf(properties) : [];
  return [
    ...fields.map(({ name, ...json }) => ({
      rule: ruleAt(json, [...constraintsPath, 'properties', name]),
      name,
      isRequired: required.includes(name),
    })),
    ...childAt('additionalProperties'),
  ];
}

export const requiredFieldNames = (constraints: JsonNode): readonly string[] => {
  const required = fieldOf(constraints, 'required');
  return required ? itemsOf(required).map(({ node }) => String(node.value)) : [];
};

/** The schema's shared definitions, and the keyword that contains them. */
export function definitionsIn(root: JsonNode): {
  readonly keyword: string;
  readonly definitions: readonly ChildRule[];
} {
  const keyword = ['$defs', 'definitions'].find((name) => fieldOf(root, name));
  const json = keyword === undefined ? undefined : fieldOf(root, keyword);
  const definitions = (json ? fieldsOf(json) : []).map(({ name, ...definition }) => ({
    rule: ruleAt(definition, [keyword ?? '', name]),
    name,
    isRequired: false,
  }));
  return { keyword: keyword ?? '$defs', definitions };
}

/** A keyword's value as input text: strings have no quotation marks. */
export function keywordText(constraints: JsonNode, keyword: string): string {
  const value = fieldOf(constraints, keyword);
  return value === undefined ? '' : kindOf(value) === 'string' ? String(value.node.value) : textOf(value);
}

export const schemaOf = ({ constraints }: Rule): Record<string, unknown> => {
  const value = valueOf(constraints);
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
};
