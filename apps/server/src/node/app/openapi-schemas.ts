import type { OpenAPIObject } from '@nestjs/swagger';
import { jsonFileSchema } from '../../common/http/api-docs';
import { operationsOf } from './openapi-examples';

/** The keywords of a schema that matter to client generators. */
export interface Schema {
  $ref?: string;
  type?: string;
  format?: string;
  nullable?: boolean;
  description?: string;
  default?: unknown;
  required?: string[];
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  items?: Schema;
  allOf?: Schema[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  [extension: `x-${string}`]: unknown;
}

/** A parameter, a header, or a body in one media type. */
export interface SchemaOwner {
  schema?: Schema;
  description?: string;
  'x-exact-schema'?: Schema;
}

/** A request body or a response. */
export interface Message {
  readonly content?: Readonly<Record<string, SchemaOwner>>;
  readonly headers?: Readonly<Record<string, SchemaOwner>>;
}

export const namedSchemas = (document: OpenAPIObject) => document.components?.schemas as Record<string, Schema>;

export const referencedName = ({ $ref = '' }: Schema): string => $ref.replace('#/components/schemas/', '');

/** Rewrites the constructs from which common generators make clients that fail, or that change the caller's data. */
export function adaptSchemasToGenerators(document: OpenAPIObject): void {
  describeJsonFiles(document);
  for (const parameter of parametersOf(document)) describeDefault(parameter.schema ?? {}, parameter);
  for (const schema of allSchemas(document)) {
    describeDefault(schema, schema);
    // Without a format, generators use 32 bits, which overflow or round log indexes.
    if (schema.type === 'integer') schema.format = 'int64';
    if (schema.type === 'number') schema.format = 'double';
    // Nest adds `type: object` to these. Next to `allOf`, it makes openapi-python-client fail on null.
    if (schema.allOf || schema['x-any-json']) delete schema.type;
  }
  for (const schema of requestSchemas(document)) omitUnsetFields(schema);
}

/**
 * Nest describes all media types of a body with one schema. For a JSON file that is described as bytes, clients would
 * send the JSON encoding of their file object.
 */
function describeJsonFiles(document: OpenAPIObject): void {
  for (const { requestBody = {} } of operationsOf(document)) {
    const body = (requestBody as Message).content?.['application/json'];
    if (body?.schema?.format === 'binary') body.schema = { ...jsonFileSchema };
  }
}

/** Generated clients send a `default` that the caller never set, or require the field. */
function describeDefault(schema: Schema, described: { description?: string }): void {
  if (schema.default === undefined) return;
  const { description = '' } = described;
  const value = typeof schema.default === 'string' ? schema.default : JSON.stringify(schema.default);
  if (!description.includes('(default)')) described.description = `${description} Defaults to \`${value}\`.`.trim();
  delete schema.default;
}

/** Makes clients omit the fields that the caller did not set, because null or an empty list can clear a setting. */
function omitUnsetFields({ properties = {}, required = [] }: Schema): void {
  for (const [name, field] of Object.entries(properties)) {
    if (required.includes(name)) continue;
    // oapi-codegen would send null.
    if (field.nullable) field['x-omitempty'] = true;
    // openapi-generator would send `[]` or `{}`. Unlike `nullable`, its extension does not say that null is valid.
    else if (field.type === 'array' || field.additionalProperties) field['x-nullable'] = true;
  }
}

/** All schemas of a document whose operations do not use shared components, including the nested ones. */
export function allSchemas(document: OpenAPIObject): readonly Schema[] {
  const responses = operationsOf(document).flatMap((operation) => Object.values(operation.responses) as Message[]);
  const owners = [
    ...parametersOf(document),
    ...requestBodiesOf(document),
    ...responses.flatMap(({ content, headers }) => Object.values({ ...content, ...headers })),
  ];
  return withNestedSchemas(document, [...Object.values(namedSchemas(document)), ...schemasOf(owners)]);
}

const requestSchemas = (document: OpenAPIObject): readonly Schema[] =>
  withNestedSchemas(document, schemasOf(requestBodiesOf(document)));

const schemasOf = (owners: readonly SchemaOwner[]): readonly Schema[] => owners.flatMap(({ schema }) => schema ?? []);

const parametersOf = (document: OpenAPIObject): readonly SchemaOwner[] =>
  operationsOf(document).flatMap(({ parameters = [] }) => parameters as SchemaOwner[]);

const requestBodiesOf = (document: OpenAPIObject): readonly SchemaOwner[] =>
  operationsOf(document).flatMap(({ requestBody = {} }) => Object.values((requestBody as Message).content ?? {}));

function withNestedSchemas(document: OpenAPIObject, roots: readonly Schema[]): readonly Schema[] {
  const schemas = new Set(roots);
  // The loop also visits the schemas that it adds.
  for (const schema of schemas) {
    const { properties = {}, additionalProperties, items, allOf = [], anyOf = [], oneOf = [] } = schema;
    const target = namedSchemas(document)[referencedName(schema)];
    for (const child of [
      target,
      ...Object.values(properties),
      additionalProperties,
      items,
      ...allOf,
      ...anyOf,
      ...oneOf,
    ])
      if (typeof child === 'object') schemas.add(child);
  }
  return [...schemas];
}
