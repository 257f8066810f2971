import {
  getOwnProperty,
  ignoresRefSiblings,
  isObject,
  type SchemaLocation,
  type SchemaRegistry,
} from './schema-registry';
import {
  type Comment,
  intersection,
  isUnknown,
  type Member,
  never,
  noComment,
  quote,
  text,
  type Type,
  type TypeName,
  union,
  unknown,
} from './type';

type JsonObject = Readonly<Record<string, unknown>>;

/** The kinds of JSON values, as a bit set. */
const kindBits = { null: 1, boolean: 2, number: 4, string: 8, array: 16, object: 32 } as const;
type Kind = keyof typeof kindBits;
const allKinds = 63;
/** The order of kinds in a union, most informative first. */
const kindOrder: readonly Kind[] = ['object', 'array', 'string', 'number', 'boolean', 'null'];
const kindsIn = (kindSet: number): readonly Kind[] => kindOrder.filter((kind) => (kindSet & kindBits[kind]) !== 0);

const openObject: Type = { is: 'object', members: [], others: unknown };
/** The widest type of each kind. */
const widestTypeByKind: Readonly<Record<Kind, Type>> = {
  null: text('null'),
  boolean: text('boolean'),
  number: text('number'),
  string: text('string'),
  array: { is: 'list', items: unknown },
  object: openObject,
};
const widestTypeOf = (kindSet: number): Type =>
  kindSet === allKinds ? unknown : union(kindsIn(kindSet).map((kind) => widestTypeByKind[kind]));

const referenceKeywords = ['$ref', '$dynamicRef', '$recursiveRef'] as const;

/**
 * Converts schemas to types. A type accepts every value that its schema accepts; rules that TypeScript cannot express,
 * such as `minimum`, `not` or a lone `if`, are ignored. Each keyword only constrains one kind of value (`properties`
 * only objects), so a schema without `type` also accepts all other kinds, as it does on the server.
 */
export class TypeReader {
  readonly #typeNamesBySchema = new Map<unknown, Map<number, TypeName>>();
  readonly #kindSetBySchema = new Map<unknown, number>();

  constructor(private readonly registry: SchemaRegistry) {}

  /** Returns a named type for the schema, shared by all references to it. */
  declare(location: SchemaLocation, allowedKinds = allKinds): Type {
    const { schema, name: preferredName } = location;
    if (!isObject(schema)) return this.read(location, allowedKinds);
    const kindSet = allowedKinds & this.#kindsOf(location);
    const typesByKinds = this.#typeNamesBySchema.get(schema) ?? new Map<number, TypeName>();
    this.#typeNamesBySchema.set(schema, typesByKinds);
    const cached = typesByKinds.get(kindSet);
    if (cached) return { is: 'named', name: cached };
    const name: TypeName = {
      preferredName,
      comment: commentOf(schema, kindSet === allKinds && hasKeywordsFor(schema, 'object')),
    };
    typesByKinds.set(kindSet, name);
    name.type = this.read(location, kindSet);
    return { is: 'named', name };
  }

  /** Returns the type of the values that the schema accepts, restricted to the allowed kinds. */
  read(location: SchemaLocation, allowedKinds = allKinds): Type {
    const { schema, draft } = location;
    if (schema === false) return never;
    if (!isObject(schema)) return widestTypeOf(allowedKinds);
    const kindSet = allowedKinds & this.#kindsOf(location);
    if (kindSet === 0) return never;
    const reference = this.#readReference(schema, draft, kindSet);
    if (reference && ignoresRefSiblings(draft)) return reference;
    const literals = literalsOf(schema, draft);
    if (literals)
      return union(literals.filter((value) => (kindBits[kindOf(value)] & kindSet) !== 0).map(typeOfLiteral));
    const conditions = [...(reference ? [reference] : []), ...this.#readApplicators(schema, draft, kindSet)];
    if (conditions.every(isUnknown)) return this.#readOwnKeywords(schema, kindSet, draft);
    const [kind, ...otherKinds] = kindsIn(kindSet);
    // A single condition does not need to be split by kind.
    if (conditions.length === 1 && conditions[0] && !hasStructureKeywords(schema)) return conditions[0];
    // Convert each kind separately, because an intersection of unions would include impossible combinations, such as
    // an object that is also a string.
    if (!kind || otherKinds.length > 0)
      return union(kindsIn(kindSet).map((eachKind) => this.read(location, kindBits[eachKind])));
    const constraints = [this.#readOwnKeywords(schema, kindSet, draft), ...conditions].filter(
      (type) => type !== widestTypeByKind[kind],
    );
    return constraints.length === 0 ? widestTypeByKind[kind] : intersection(constraints);
  }

  #readReference(schema: JsonObject, draft: string, kindSet: number): Type | undefined {
    const keyword = referenceKeywords.find((name) => Object.hasOwn(schema, name));
    if (!keyword) return undefined;
    const target = this.registry.resolveReference(schema, keyword, draft);
    return target ? this.declare(target, kindSet) : widestTypeOf(kindSet);
  }

  /** Returns the types of `allOf`, `anyOf`, `oneOf` and `if`, which apply to the same value. */
  #readApplicators(schema: JsonObject, draft: string, kindSet: number): readonly Type[] {
    const read = (part: unknown): Type => this.read({ schema: part, draft, name: '' }, kindSet);
    const listIn = (keyword: string): readonly unknown[] => {
      const list = getOwnProperty(schema, keyword);
      return Array.isArray(list) ? list : [];
    };
    const alternatives = [listIn('anyOf'), listIn('oneOf'), branchesOf(schema, draft)].filter(
      (list) => list.length > 0,
    );
    return [...listIn('allOf').map(read), ...alternatives.map((list) => union(list.map(read)))];
  }

  /** Returns the type from the schema's own object and array keywords. */
  #readOwnKeywords(schema: JsonObject, kindSet: number, draft: string): Type {
    if (!hasStructureKeywords(schema)) return widestTypeOf(kindSet);
    return union(
      kindsIn(kindSet).map((kind) => {
        if (!hasKeywordsFor(schema, kind)) return widestTypeByKind[kind];
        return kind === 'object' ? this.#readObject(schema, draft) : this.#readArray(schema, draft);
      }),
    );
  }

  #readObject(schema: JsonObject, draft: string): Type {
    const read = (part: unknown): Type => this.read({ schema: part, draft, name: '' });
    const properties = getOwnProperty(schema, 'properties');
    const patterns = getOwnProperty(schema, 'patternProperties');
    const patternTypes = isObject(patterns) ? Object.values(patterns).map(read) : [];
    const additional = remainderSchema(schema, draft, 'additionalProperties', 'unevaluatedProperties');
    const others = additional === false ? patternTypes : [...patternTypes, read(additional)];
    const required = getOwnProperty(schema, 'required');
    const requiredNames = new Set<unknown>(Array.isArray(required) ? required : []);
    const declaredProperties = isObject(properties) ? Object.entries(properties) : [];
    const members: Member[] = declaredProperties.map(([name, part]) => ({
      name,
      type: read(part),
      isRequired: requiredNames.has(name),
      comment: isObject(part) ? commentOf(part) : noComment,
    }));
    for (const name of requiredNames) {
      if (typeof name !== 'string' || declaredProperties.some(([declaredName]) => declaredName === name)) continue;
      members.push({ name, type: union(others), isRequired: true, comment: noComment });
    }
    return { is: 'object', members, others: others.length === 0 ? null : union(others) };
  }

  #readArray(schema: JsonObject, draft: string): Type {
    const read = (part: unknown): Type => this.read({ schema: part, draft, name: 'item' });
    const items = getOwnProperty(schema, 'items');
    const prefixItems = draft === '2020-12' ? getOwnProperty(schema, 'prefixItems') : items;
    const restKeyword = Array.isArray(items) ? 'additionalItems' : 'items';
    if (!Array.isArray(prefixItems))
      return { is: 'list', items: read(remainderSchema(schema, draft, 'items', 'unevaluatedItems')) };
    const rest = remainderSchema(schema, draft, restKeyword, 'unevaluatedItems');
    const [minItems, maxItems] = [getOwnProperty(schema, 'minItems'), getOwnProperty(schema, 'maxItems')];
    const isClosed = rest === false || (typeof maxItems === 'number' && maxItems <= prefixItems.length);
    return {
      is: 'tuple',
      items: prefixItems.map(read),
      required: typeof minItems === 'number' ? minItems : 0,
      rest: isClosed ? null : read(rest),
    };
  }

  /** Returns the kinds of values that the schema may accept. May overestimate for a recursive schema. */
  #kindsOf(location: SchemaLocation): number {
    const { schema } = location;
    if (schema === false) return 0;
    if (!isObject(schema)) return allKinds;
    const cached = this.#kindSetBySchema.get(schema);
    if (cached !== undefined) return cached;
    // A recursive reference finds this provisional entry, which ends the recursion.
    this.#kindSetBySchema.set(schema, allKinds);
    const foundKinds = this.#findKinds(schema, location.draft);
    this.#kindSetBySchema.set(schema, foundKinds);
    return foundKinds;
  }

  #findKinds(schema: JsonObject, draft: string): number {
    const kindsOf = (part: unknown): number => this.#kindsOf({ schema: part, draft, name: '' });
    const keyword = referenceKeywords.find((name) => Object.hasOwn(schema, name));
    const target = keyword && this.registry.resolveReference(schema, keyword, draft);
    const referencedKinds = target ? this.#kindsOf(target) : allKinds;
    if (keyword && ignoresRefSiblings(draft)) return referencedKinds;
    let kindSet = referencedKinds & typesOf(schema);
    for (const list of [getOwnProperty(schema, 'anyOf'), getOwnProperty(schema, 'oneOf')])
      if (Array.isArray(list)) kindSet &= list.reduce((foundKinds: number, part) => foundKinds | kindsOf(part), 0);
    const allOfSchemas = getOwnProperty(schema, 'allOf');
    if (Array.isArray(allOfSchemas)) for (const part of allOfSchemas) kindSet &= kindsOf(part);
    return kindSet;
  }
}

function typesOf(schema: JsonObject): number {
  const type = getOwnProperty(schema, 'type');
  if (type === undefined) return allKinds;
  const names = [type].flat().map((name) => (name === 'integer' ? 'number' : name));
  return kindOrder.filter((kind) => names.includes(kind)).reduce((kindSet, kind) => kindSet | kindBits[kind], 0);
}

const unsupportedIn: Readonly<Record<string, readonly string[]>> = {
  const: ['draft-04'],
  if: ['draft-04', 'draft-06'],
  unevaluated: ['draft-04', 'draft-06', 'draft-07'],
};
const supports = (draft: string, keyword: string): boolean => unsupportedIn[keyword]?.includes(draft) !== true;

/**
 * Returns `then` and `else` as alternatives, because one of them always applies. Returns no branches unless the schema
 * has `if` and both.
 */
function branchesOf(schema: JsonObject, draft: string): readonly unknown[] {
  const isComplete = ['if', 'then', 'else'].every((keyword) => Object.hasOwn(schema, keyword));
  return isComplete && supports(draft, 'if') ? [schema['then'], schema['else']] : [];
}

const inPlaceApplicators = ['allOf', 'anyOf', 'oneOf', 'if', 'dependentSchemas', 'dependencies', ...referenceKeywords];

/**
 * Returns the schema for properties or items that no other keyword covers. `unevaluated*` depends on sibling
 * applicators such as `allOf`, so it is ignored if the schema has any.
 */
function remainderSchema(schema: JsonObject, draft: string, keyword: string, unevaluated: string): unknown {
  const others = getOwnProperty(schema, keyword);
  if (others !== undefined && !Array.isArray(others)) return others;
  const hasNoApplicators =
    supports(draft, 'unevaluated') && !inPlaceApplicators.some((name) => Object.hasOwn(schema, name));
  const dependsOnContains = unevaluated === 'unevaluatedItems' && Object.hasOwn(schema, 'contains');
  return (hasNoApplicators && !dependsOnContains ? getOwnProperty(schema, unevaluated) : undefined) ?? true;
}

const objectKeywords = ['properties', 'patternProperties', 'additionalProperties', 'required', 'unevaluatedProperties'];
const arrayKeywords = ['items', 'prefixItems', 'unevaluatedItems'];
const keywordsByKind: Partial<Record<Kind, readonly string[]>> = { object: objectKeywords, array: arrayKeywords };

function hasKeywordsFor(schema: JsonObject, kind: Kind): boolean {
  const keywords = keywordsByKind[kind] ?? [];
  return keywords.some((keyword) => Object.hasOwn(schema, keyword));
}
const hasStructureKeywords = (schema: JsonObject): boolean =>
  hasKeywordsFor(schema, 'object') || hasKeywordsFor(schema, 'array');

function literalsOf(schema: JsonObject, draft: string): readonly unknown[] | undefined {
  const enumValues = getOwnProperty(schema, 'enum');
  if (Object.hasOwn(schema, 'const') && supports(draft, 'const')) return [schema['const']];
  return Array.isArray(enumValues) ? enumValues : undefined;
}

function kindOf(value: unknown): Kind {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return typeof value as 'boolean' | 'number' | 'string' | 'object';
}

/** A literal's type is its JSON, except for numbers that JavaScript cannot represent. */
const typeOfLiteral = (value: unknown): Type => {
  const json = quote(value);
  return json === 'null' && value !== null ? text('number') : text(json);
};

/**
 * This text is written to the generated file, so rewording it would make `cg types --check` fail for existing files.
 * It means that the schema also accepts values that are not objects.
 */
const missingTypeNote = 'The schema also takes what is no object, because it has no "type": "object".';

function commentOf(schema: JsonObject, isTypeMissing = false): Comment {
  const [description, title] = [getOwnProperty(schema, 'description'), getOwnProperty(schema, 'title')];
  const summary = [description, title].find((candidate) => typeof candidate === 'string' && candidate.trim() !== '');
  const texts = [...(typeof summary === 'string' ? [summary.trim()] : []), ...(isTypeMissing ? [missingTypeNote] : [])];
  return {
    text: texts.length === 0 ? null : texts.join('\n\n'),
    isDeprecated: getOwnProperty(schema, 'deprecated') === true,
  };
}
