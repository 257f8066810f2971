import type { ApiDocument, Schema } from './compare-documents';
import { findApiBreaks } from './compare-documents';

const parameters = [
  { name: 'id', in: 'path', required: true, schema: { type: 'string' } },
  { name: 'limit', in: 'query', schema: { type: 'integer', minimum: 1, maximum: 200 } },
];
const config: Schema = {
  type: 'object',
  properties: {
    key: { type: 'string', pattern: '^a', maxLength: 255 },
    role: { allOf: [{ $ref: '#/components/schemas/Role' }] },
    note: { type: 'string', nullable: true },
    content: { anyOf: [{ type: 'string' }, { type: 'number' }] },
    parts: { type: 'array', items: { $ref: '#/components/schemas/Config' } },
  },
  required: ['key'],
};

interface Changes {
  readonly config?: Partial<Schema>;
  /** Overrides for the properties of `config`. */
  readonly members?: Readonly<Record<string, Schema | undefined>>;
  readonly role?: Schema;
  readonly operation?: object;
}

function aDocument({ config: changed, members: fields = {}, role, operation }: Changes = {}): ApiDocument {
  const properties = JSON.parse(JSON.stringify({ ...config.properties, ...fields })) as Record<string, Schema>;
  const content = { 'application/json': { schema: { $ref: '#/components/schemas/Config' } } };
  const put = {
    parameters,
    requestBody: { content },
    responses: { 200: { content, headers: { ETag: {} } }, 404: {} },
    security: [{ bearer: [] }],
    ...operation,
  };
  return {
    paths: { '/configs/{id}': { put } },
    components: {
      schemas: {
        Config: { ...config, ...changed, properties },
        Role: role ?? { type: 'string', enum: ['admin', 'viewer'] },
      },
    },
  };
}

const breaksOf = (changes: Changes): readonly string[] => findApiBreaks(aDocument(), aDocument(changes));
const body = (schema: Schema) => ({ 'application/json': { schema } });

describe('comparing the current OpenAPI document with a released one', () => {
  it.each<[string, Changes]>([
    ['an identical document', {}],
    [
      'a new field, enum value, parameter, credential and response',
      {
        members: { owner: { type: 'string' } },
        role: { type: 'string', enum: ['admin', 'owner', 'viewer'] },
        operation: {
          parameters: [...parameters, { name: 'q', in: 'query', schema: { type: 'string' } }],
          security: [{ bearer: [] }, { apiKey: [] }],
          responses: { ...aDocument().paths['/configs/{id}']?.['put']?.responses, 409: {} },
        },
      },
    ],
    [
      'a field that is omitted only on request',
      { config: { required: [] }, members: { key: { ...config.properties?.['key'], 'x-left-out-by': 'brief' } } },
    ],
    ['wider bounds', { members: { key: { type: 'string', maxLength: 300 } } }],
  ])('allows %s', (_label, changes) => {
    expect(breaksOf(changes)).toEqual([]);
  });

  it.each<[string, Changes, string]>([
    ['a removed parameter', { operation: { parameters: [parameters[0]] } }, 'query parameter limit was removed'],
    [
      'a parameter that is newly required',
      { operation: { parameters: [parameters[0], { ...parameters[1], required: true }] } },
      'query parameter limit is newly required',
    ],
    [
      'a narrower bound of a parameter',
      {
        operation: {
          parameters: [parameters[0], { ...parameters[1], schema: { type: 'integer', minimum: 1, maximum: 100 } }],
        },
      },
      'query parameter limit is more restrictive: maximum 100',
    ],
    ['a removed field', { members: { note: undefined } }, 'body.note was removed'],
    ['a field that is newly required', { config: { required: ['key', 'note'] } }, 'body.note is newly required'],
    ['a field that may now be missing', { config: { required: [] } }, 'response 200.key may now be missing'],
    [
      'a field that an existing parameter now omits',
      { config: { required: [] }, members: { key: { ...config.properties?.['key'], 'x-left-out-by': 'limit' } } },
      'response 200.key may now be missing',
    ],
    ['another type', { members: { key: { type: 'integer' } } }, 'body.key was string and is integer'],
    [
      'another pattern',
      { members: { key: { type: 'string', pattern: '^b' } } },
      'body.key is more restrictive: pattern "^b"',
    ],
    [
      'another format',
      { members: { key: { type: 'string', format: 'uri' } } },
      'response 200.key had the format undefined and has uri',
    ],
    ['null that is no longer accepted', { members: { note: { type: 'string' } } }, 'body.note was null and is string'],
    [
      'null that can now be returned',
      { members: { key: { type: 'string', nullable: true } } },
      'response 200.key was string and is null',
    ],
    ['a removed enum value', { role: { type: 'string', enum: ['admin'] } }, 'body.role: "viewer" was removed'],
    ['a removed alternative', { members: { content: { type: 'string' } } }, 'body.content was number and is string'],
    [
      'a new alternative in a response',
      { members: { content: {} } },
      'response 200.content was string and is anything',
    ],
    [
      'additionalProperties: false',
      { config: { additionalProperties: false } },
      'body no longer accepts additional fields',
    ],
    [
      'a removed response',
      { operation: { responses: { 200: { content: body({}), headers: { ETag: {} } } } } },
      'response 404 was removed',
    ],
    [
      'a removed header',
      { operation: { responses: { 200: { content: body({}) }, 404: {} } } },
      'response 200: header ETag was removed',
    ],
    ['a removed media type', { operation: { requestBody: { content: {} } } }, 'body: application/json was removed'],
    [
      'a body that is newly required',
      { operation: { requestBody: { required: true, content: body({}) } } },
      'a body is newly required',
    ],
    [
      'other credentials',
      { operation: { security: [{ apiKey: [] }] } },
      'credentials {"bearer":[]} are no longer accepted',
    ],
  ])('reports %s', (_label, changes, expected) => {
    expect(breaksOf(changes)).toContain(`PUT /configs/{id}: ${expected}`);
  });

  it('reports a removed operation', () => {
    expect(findApiBreaks(aDocument(), { ...aDocument(), paths: {} })).toEqual(['PUT /configs/{id} was removed']);
  });
});
