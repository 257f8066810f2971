import { dialectOf } from '../../../apps/server/src/content/schemas/validation/dialect';
import type { Draft } from '../../../apps/server/src/content/schemas/validation/validation.types';

/** A stored schema, with documents that are valid against it. */
export interface SampleSchema {
  readonly name: string;
  readonly text: string;
  readonly documents: readonly { readonly name: string; readonly text: string }[];
}

interface PropertySample {
  readonly schema: object | boolean;
  /** Valid values. */
  readonly values: readonly unknown[];
}

const isUntil2019 = (draft: Draft): boolean => draft !== '2020-12';

/** One property for each way in which a schema can describe a value. */
function commonProperties(draft: Draft): Readonly<Record<string, PropertySample>> {
  const definitionsKeyword = draft.startsWith('20') ? '$defs' : 'definitions';
  const port = { $ref: `#/${definitionsKeyword}/port` };
  const stringSchema = { type: 'string' };
  const exclusive =
    draft === 'draft-04'
      ? { minimum: 0, exclusiveMinimum: true, maximum: 1, exclusiveMaximum: true }
      : { exclusiveMinimum: 0, exclusiveMaximum: 1 };
  return {
    text: {
      schema: {
        type: 'string',
        title: 'A text',
        description: 'For people',
        default: 'abc',
        minLength: 2,
        maxLength: 9,
        pattern: '^a',
      },
      values: ['abc'],
    },
    at: { schema: { type: 'string', format: 'date-time' }, values: ['2026-01-01T00:00:00Z'] },
    number: { schema: { type: 'number', minimum: 1, maximum: 9, multipleOf: 0.5 }, values: [1.5] },
    between: { schema: { type: 'number', ...exclusive }, values: [0.5] },
    choice: { schema: { enum: ['a', 1, null, { b: [true] }] }, values: ['a', 1, null, { b: [true] }] },
    several: { schema: { type: ['integer', 'null', 'boolean'] }, values: [1, null, false] },
    list: {
      schema: { type: 'array', items: port, minItems: 1, maxItems: 3, uniqueItems: true },
      values: [[1, 2]],
    },
    tuple: {
      schema: isUntil2019(draft)
        ? { items: [port, { type: 'string' }], additionalItems: { type: 'boolean' } }
        : { prefixItems: [port, { type: 'string' }], items: { type: 'boolean' } },
      values: [[1, 'a', true], []],
    },
    group: {
      schema: {
        type: 'object',
        required: ['a'],
        minProperties: 1,
        maxProperties: 4,
        properties: { a: port },
        patternProperties: { '^x-': { type: 'boolean' } },
        additionalProperties: stringSchema,
        dependencies: { b: ['a'], c: { required: ['b'] } },
      },
      values: [{ a: 1, 'x-a': true, b: 'b', c: 'c' }],
    },
    all: { schema: { allOf: [{ type: 'object' }, { properties: { a: port } }] }, values: [{ a: 1, b: [null] }] },
    any: { schema: { anyOf: [port, { type: 'array', items: port }] }, values: [1, [1]] },
    one: {
      schema: {
        oneOf: [
          { type: 'object', properties: { kind: { enum: ['a'] }, a: port }, required: ['kind'] },
          { type: 'object', properties: { kind: { enum: ['b'] }, b: { type: 'string' } }, required: ['kind'] },
        ],
      },
      values: [
        { kind: 'a', a: 1 },
        { kind: 'b', b: 'b' },
      ],
    },
    not: { schema: { not: { type: 'string' } }, values: [1, { a: 'a' }, [], {}] },
    port: { schema: port, values: [8080] },
    tree: { schema: { type: 'object', properties: { tree: { $ref: '#' } } }, values: [{ tree: { port: 1 } }] },
  };
}

const since06: Readonly<Record<string, PropertySample>> = {
  constant: { schema: { const: 'always' }, values: ['always'] },
  containing: { schema: { type: 'array', contains: { const: 1 } }, values: [[0, 1]] },
  names: { schema: { propertyNames: { pattern: '^[a-z]$' } }, values: [{ a: 1 }] },
  anything: { schema: true, values: [{ a: [1, 'b', null, {}] }] },
};

const since07: Readonly<Record<string, PropertySample>> = {
  conditional: {
    schema: {
      properties: { kind: { enum: ['file', 'mail'] } },
      if: { properties: { kind: { const: 'mail' } } },
      then: { properties: { to: { type: 'string' } } },
      else: { properties: { path: { type: 'string' } } },
    },
    values: [
      { kind: 'mail', to: 'a' },
      { kind: 'file', path: '/' },
    ],
  },
};

const since2019: Readonly<Record<string, PropertySample>> = {
  counted: { schema: { contains: { type: 'integer' }, minContains: 1, maxContains: 2 }, values: [['a', 1]] },
  dependent: {
    schema: {
      dependentRequired: { a: ['b'] },
      dependentSchemas: { b: { properties: { c: { type: 'integer' } } } },
    },
    values: [{ a: 1, b: 2, c: 3 }],
  },
  closed: {
    schema: { allOf: [{ properties: { a: { type: 'string' } } }], unevaluatedProperties: { type: 'integer' } },
    values: [{ a: 'a', b: 1 }],
  },
  closedList: {
    schema: { allOf: [{ contains: { type: 'string' } }], unevaluatedItems: { type: 'integer' } },
    values: [['a']],
  },
};

/** A schema with every keyword of a draft, and documents that together exercise all of it. */
export function everyKeyword(draft: Draft): SampleSchema {
  const all = {
    ...commonProperties(draft),
    ...(draft !== 'draft-04' && since06),
    ...(draft !== 'draft-04' && draft !== 'draft-06' && since07),
    ...(draft.startsWith('20') && since2019),
  };
  const port = { type: 'integer', minimum: 1, maximum: 65535 };
  const schema = {
    $schema: dialectOf(draft).uri,
    type: 'object',
    properties: Object.fromEntries(Object.entries(all).map(([name, part]) => [name, part.schema])),
    definitions: { port },
    ...(draft.startsWith('20') && { $defs: { port } }),
  };
  const text = JSON.stringify(schema);
  const missing = [...dialectOf(draft).keywords.keys()].filter((keyword) => !text.includes(`"${keyword}":`));
  if (missing.length > 0) throw new Error(`the schema for ${draft} does not use ${missing.join(', ')}`);
  const documentCount = Math.max(...Object.values(all).map(({ values }) => values.length));
  const documents = Array.from({ length: documentCount }, (_, n) => ({
    name: `number ${n + 1}`,
    text: JSON.stringify(
      Object.fromEntries(Object.entries(all).map(([name, { values }]) => [name, values[n % values.length]])),
    ),
  }));
  return { name: `every keyword of ${draft}`, text, documents };
}
