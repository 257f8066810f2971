import type { Draft } from './validation.types';

/** Describes which parts of a keyword's value are subschemas. */
export type KeywordShape = 'value' | 'schema' | 'schemas' | 'schemas-by-name' | 'schema-or-schemas' | 'dependencies';

/** The keywords and reference rules of one JSON Schema draft. */
export interface Dialect {
  readonly draft: Draft;
  /** The URI in `$schema`, without an empty fragment. */
  readonly uri: string;
  readonly idKeyword: 'id' | '$id';
  /** Up to draft-07, keywords next to `$ref` are ignored. */
  readonly ignoresRefSiblings: boolean;
  readonly definitionsKeyword: 'definitions' | '$defs';
  /** Every keyword that affects validation or contains schemas. Others, such as annotations, are ignored. */
  readonly keywords: ReadonlyMap<string, KeywordShape>;
}

const valueKeywords = (...names: string[]): [string, KeywordShape][] => names.map((name) => [name, 'value']);

const commonKeywords: [string, KeywordShape][] = [
  ...valueKeywords('type', 'enum', 'multipleOf', 'maximum', 'minimum', 'exclusiveMaximum', 'exclusiveMinimum'),
  ...valueKeywords('maxLength', 'minLength', 'pattern', 'format', 'maxItems', 'minItems', 'uniqueItems'),
  ...valueKeywords('maxProperties', 'minProperties', 'required'),
  ['properties', 'schemas-by-name'],
  ['patternProperties', 'schemas-by-name'],
  ['additionalProperties', 'schema'],
  ['allOf', 'schemas'],
  ['anyOf', 'schemas'],
  ['oneOf', 'schemas'],
  ['not', 'schema'],
  ['definitions', 'schemas-by-name'],
  // Optional since 2019-09, but schemas that still use it expect it to work.
  ['dependencies', 'dependencies'],
];
const itemsUntil2019: [string, KeywordShape][] = [
  ['items', 'schema-or-schemas'],
  ['additionalItems', 'schema'],
];
const since06: [string, KeywordShape][] = [
  ...valueKeywords('const'),
  ['contains', 'schema'],
  ['propertyNames', 'schema'],
];
const since07: [string, KeywordShape][] = [
  ['if', 'schema'],
  ['then', 'schema'],
  ['else', 'schema'],
];
const since2019: [string, KeywordShape][] = [
  ...valueKeywords('dependentRequired', 'minContains', 'maxContains'),
  ['dependentSchemas', 'schemas-by-name'],
  ['unevaluatedItems', 'schema'],
  ['unevaluatedProperties', 'schema'],
  ['$defs', 'schemas-by-name'],
];
const prefixItems: [string, KeywordShape][] = [
  ['prefixItems', 'schemas'],
  ['items', 'schema'],
];

const dialects: readonly Dialect[] = [
  dialectUpToDraft07('draft-04', 'http://json-schema.org/draft-04/schema', 'id', []),
  dialectUpToDraft07('draft-06', 'http://json-schema.org/draft-06/schema', '$id', since06),
  dialectUpToDraft07('draft-07', 'http://json-schema.org/draft-07/schema', '$id', [...since06, ...since07]),
  dialectSince2019('2019-09', 'https://json-schema.org/draft/2019-09/schema', itemsUntil2019),
  dialectSince2019('2020-12', 'https://json-schema.org/draft/2020-12/schema', prefixItems),
];

function dialectUpToDraft07(
  draft: Draft,
  uri: string,
  idKeyword: 'id' | '$id',
  extraKeywords: [string, KeywordShape][],
): Dialect {
  const keywords = new Map([...commonKeywords, ...itemsUntil2019, ...extraKeywords]);
  return { draft, uri, idKeyword, ignoresRefSiblings: true, definitionsKeyword: 'definitions', keywords };
}

function dialectSince2019(draft: Draft, uri: string, items: [string, KeywordShape][]): Dialect {
  const keywords = new Map([...commonKeywords, ...since06, ...since07, ...since2019, ...items]);
  return { draft, uri, idKeyword: '$id', ignoresRefSiblings: false, definitionsKeyword: '$defs', keywords };
}

export const acceptedSchemaUris: readonly string[] = dialects.map(({ uri }) => uri);
export const defaultDialect = dialectOf('2020-12');

export function dialectOf(draft: Draft): Dialect {
  const dialect = dialects.find((candidate) => candidate.draft === draft);
  if (!dialect) throw new Error(`no dialect for ${draft}`);
  return dialect;
}

/** Returns the dialect for a `$schema` URI, with or without an empty fragment, or undefined if it is unknown. */
export function dialectByUri(schemaUri: string): Dialect | undefined {
  const uri = schemaUri.endsWith('#') ? schemaUri.slice(0, -1) : schemaUri;
  return dialects.find((candidate) => candidate.uri === uri);
}
