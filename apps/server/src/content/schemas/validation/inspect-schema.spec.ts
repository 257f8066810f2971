import type { JsonValue } from '@config-guardian/values';
import { isNightly } from '../../../../../../test/support/runner/cases';
import { Rejected } from '../../../common/problems/rejected';
import { linkSchema } from './schema-compiler';
import type { SchemaSize } from './schema-size';
import { SchemaValidator } from './schema-validator';
import type { SchemaBundle, SchemaSource, ValidationError } from './validation.types';

const noStoredSchemas = new Map<string, SchemaSource>();
let serial = 0;

function bundle(schema: JsonValue, references: readonly SchemaSource[] = []): SchemaBundle {
  return { root: { key: `schema-${++serial}@1`, text: JSON.stringify(schema) }, references };
}

function stored(...schemas: { $id: string }[]): Map<string, SchemaSource> {
  return new Map(
    schemas.map((schema) => [schema.$id, { key: `${schema.$id}@1`, uri: schema.$id, text: JSON.stringify(schema) }]),
  );
}

const measure = (schema: JsonValue): SchemaSize =>
  linkSchema({ text: JSON.stringify(schema), sources: [], isTrusted: true });

async function rejectionOf(
  promise: Promise<unknown>,
): Promise<{ code: string; detail: string | undefined; errors: readonly Partial<ValidationError>[] }> {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof Rejected)) throw new Error(`expected a rejection, got ${String(error)}`);
  return { code: error.code, detail: error.detail.detail, errors: error.detail.errors ?? [] };
}

describe('SchemaValidator.inspect', () => {
  const validator = new SchemaValidator({ wallLimitMs: 120_000 });
  afterAll(() => validator.close());

  it.each([
    [{}, '2020-12'],
    [true, '2020-12'],
    [{ $schema: 'http://json-schema.org/draft-04/schema#' }, 'draft-04'],
    [{ $schema: 'http://json-schema.org/draft-06/schema' }, 'draft-06'],
    [{ $schema: 'http://json-schema.org/draft-07/schema#' }, 'draft-07'],
    [{ $schema: 'https://json-schema.org/draft/2019-09/schema' }, '2019-09'],
    [{ $schema: 'https://json-schema.org/draft/2020-12/schema#' }, '2020-12'],
  ])('detects the draft of %j as %s', async (schema, draft) => {
    expect(await validator.inspect(schema, noStoredSchemas)).toEqual({
      draft,
      schemaUri: null,
      references: [],
      closure: [],
      warnings: [],
    });
  });

  describe('the limit on keywords', () => {
    const fields = (count: number, schema: JsonValue): JsonValue => ({
      properties: Object.fromEntries(Array.from({ length: count }, (_, n) => [`field${n}`, schema])),
    });

    it('counts the keywords of referenced schemas, and rejects before compiling', async () => {
      const large = {
        $id: 'https://example.com/large',
        ...(fields(5_000, { type: 'string', minLength: 1 }) as object),
      };
      const { code, detail } = await rejectionOf(validator.inspect({ $ref: large.$id }, stored(large)));
      expect(code).toBe('schema-invalid');
      expect(detail).toContain('has 10002 keywords, including the schemas that it references, but the limit is 10000');
    });

    it('counts neither annotations nor unused definitions', () => {
      const schema = { $defs: { unused: fields(10_001, false) }, items: fields(2, { title: 't', type: 'string' }) };
      expect(measure(schema)).toMatchObject({ keywordCount: 4 });
    });

    it('inlines references only while the generated code stays within the limit', () => {
      const schema = (count: number) => ({
        allOf: [fields(count, { $ref: '#/$defs/a' })],
        $defs: { a: fields(99, false) },
      });
      expect([measure(schema(90)).canInlineReferences, measure(schema(110)).canInlineReferences]).toEqual([
        true,
        false,
      ]);
    });
  });

  const chainOf = (length: number, link: (next: string) => JsonValue): JsonValue => {
    const links = Array.from({ length }, (_, n) => [`link${n}`, link(`#/$defs/link${n + 1}`)] as const);
    return { $ref: '#/$defs/link0', $defs: { ...Object.fromEntries(links), [`link${length}`]: { type: 'integer' } } };
  };

  it('accepts an arbitrarily long chain of references and validates against its target', async () => {
    const chain = chainOf(isNightly ? 25_000 : 2_000, ($ref) => ({ $ref }));
    expect(await validator.inspect(chain, noStoredSchemas)).toMatchObject({ draft: '2020-12' });
    expect((await validator.validate(bundle(chain), 1)).valid).toBe(true);
    expect((await validator.validate(bundle(chain), 'one')).errors).toMatchObject([{ pointer: '', keyword: 'type' }]);
  });

  it('keeps a resource in the dynamic scope when a chain of references only passes through it', async () => {
    const schema = bundle({
      $id: 'https://example.com/ports',
      $ref: 'integers#/$defs/list',
      $defs: {
        integers: {
          $id: 'integers',
          $defs: { list: { $ref: 'list' }, item: { $dynamicAnchor: 'item', type: 'integer' } },
        },
        list: { $id: 'list', items: { $dynamicRef: '#item' }, $defs: { item: { $dynamicAnchor: 'item' } } },
      },
    });
    expect((await validator.validate(schema, [80])).valid).toBe(true);
    expect((await validator.validate(schema, ['http'])).errors).toMatchObject([{ pointer: '/0', keyword: 'type' }]);
  });

  it('does not split a surrogate pair when truncating a value in an error message', async () => {
    for (const value of ['😀'.repeat(200), `a${'😀'.repeat(200)}`]) {
      const { errors } = await validator.validate(bundle({ const: 1 }), value);
      expect(errors[0]?.message).toMatch(/😀\.{3}$/u);
    }
  });

  it('rejects an unknown $schema and lists the supported ones', async () => {
    const { code, errors } = await rejectionOf(
      validator.inspect({ $schema: 'https://example.com/mine' }, noStoredSchemas),
    );
    expect(code).toBe('schema-invalid');
    expect(errors[0]).toMatchObject({ pointer: '/$schema', keyword: '$schema' });
    expect(errors[0]?.message).toContain('http://json-schema.org/draft-07/schema');
  });

  it.each([
    [{ type: 'strin' }, '/type', 'enum'],
    [{ properties: { a: { minimum: 'x' } } }, '/properties/a/minimum', 'type'],
    [{ $schema: 'http://json-schema.org/draft-04/schema#', exclusiveMinimum: 3 }, '/exclusiveMinimum', 'type'],
    [{ properties: { 'a/b': { pattern: '(' } } }, '/properties/a~1b/pattern', 'pattern'],
    [{ patternProperties: { '[': {} } }, '/patternProperties/[', 'patternProperties'],
    [{ $ref: '#/$defs/none' }, '/$ref', '$ref'],
    [{ items: { $ref: '#none' } }, '/items/$ref', '$ref'],
    [{ allOf: [{ $ref: 'https://example.com/none' }] }, '/allOf/0/$ref', '$ref'],
    [{ $ref: 'other.json' }, '/$ref', '$ref'],
    [{ $defs: { a: { $id: 'https://x.example/a' }, b: { $id: 'https://x.example/a' } } }, '/$defs/b/$id', '$id'],
  ])('rejects %j at %s', async (schema, pointer, keyword) => {
    const { code, errors } = await rejectionOf(validator.inspect(schema as JsonValue, noStoredSchemas));
    expect(code).toBe('schema-invalid');
    expect(errors).toContainEqual(expect.objectContaining({ pointer, keyword }));
  });

  it('rejects a number, a string, an array or null as a schema', async () => {
    for (const schema of [1, 'object', [], null])
      expect((await rejectionOf(validator.inspect(schema, noStoredSchemas))).code).toBe('schema-invalid');
  });

  it('rejects a schema that recurses infinitely on the same value', async () => {
    for (const schema of [
      { $ref: '#' },
      { $defs: { a: { anyOf: [{ $ref: '#/$defs/a' }] } }, $ref: '#/$defs/a' },
      { not: { $ref: '#' } },
    ] as JsonValue[]) {
      const { code, errors } = await rejectionOf(validator.inspect(schema, noStoredSchemas));
      expect(code).toBe('schema-invalid');
      expect(errors[0]?.message).toContain('infinitely');
    }
  });

  it('accepts a schema that references itself for nested values', async () => {
    const tree = { $id: 'https://x.example/tree', properties: { children: { items: { $ref: '#' } } } };
    expect(await validator.inspect(tree, noStoredSchemas)).toMatchObject({
      schemaUri: 'https://x.example/tree',
      references: [],
    });
  });

  it('follows absolute and relative references to stored schemas, and distinguishes direct from transitive ones', async () => {
    const schemas = stored(
      { $id: 'https://x.example/s/port', type: 'integer' } as { $id: string },
      { $id: 'https://x.example/s/address', properties: { port: { $ref: 'port' } } } as { $id: string },
      { $id: 'https://x.example/s/unused' },
    );
    const inspection = await validator.inspect(
      { $id: 'https://x.example/s/service', items: { $ref: './address' } },
      schemas,
    );
    expect(inspection.references).toEqual(['https://x.example/s/address']);
    expect(inspection.closure.map(({ uri }) => uri).sort()).toEqual([
      'https://x.example/s/address',
      'https://x.example/s/port',
    ]);
    const content = [{ port: 'x' }];
    const verdict = await validator.validate(
      bundle({ $id: 'https://x.example/s/service', items: { $ref: './address' } }, inspection.closure),
      content,
    );
    const message = 'must be integer, is string';
    expect(verdict.errors).toEqual([{ pointer: '/0/port', keyword: 'type', message, types: ['integer'] }]);
  });

  it('resolves a reference back to the inspected schema to its new version', async () => {
    const old = { $id: 'https://x.example/a', properties: { b: { $ref: 'b' } } };
    const other = { $id: 'https://x.example/b', properties: { a: { $ref: 'a#/$defs/new' } } };
    const next = { ...old, $defs: { new: { type: 'string' } } };
    const { references, closure } = await validator.inspect(next, stored(old, other));
    expect(references).toEqual(['https://x.example/b']);
    expect(closure.map(({ uri }) => uri)).toEqual(['https://x.example/b']);
    expect((await validator.validate(bundle(next, closure), { b: { a: 1 } })).errors[0]).toMatchObject({
      pointer: '/b/a',
      keyword: 'type',
    });
  });

  it('allows a reference to a schema of another draft', async () => {
    const limit = {
      $schema: 'http://json-schema.org/draft-04/schema#',
      id: 'https://x.example/limit',
      maximum: 10,
      exclusiveMaximum: true,
    };
    const source = { key: 'limit@1', uri: limit.id, text: JSON.stringify(limit) };
    const schema = { properties: { n: { $ref: limit.id } } };
    expect((await validator.inspect(schema, new Map([[limit.id, source]]))).closure).toEqual([source]);
    const { errors } = await validator.validate(bundle(schema, [source]), { n: 10 });
    expect(errors).toEqual([{ pointer: '/n', keyword: 'maximum', message: 'must be less than 10, is 10' }]);
  });

  it('reports a reference chain through too many stored schemas', async () => {
    const chain = stored(
      ...Array.from({ length: 60 }, (_, index) => ({
        $id: `https://x.example/${index}`,
        items: { $ref: String(index + 1) },
      })),
    );
    expect((await rejectionOf(validator.inspect({ $ref: 'https://x.example/0' }, chain))).detail).toContain(
      '50 stored schemas',
    );
  });
});
