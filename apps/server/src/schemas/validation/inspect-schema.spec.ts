import type { JsonValue } from '@config-guardian/values';
import { Rejected } from '../../common/problems/rejected';
import { SchemaValidator } from './schema-validator';
import type { SchemaBundle, SchemaSource, ValidationError } from './validation.types';

const none = new Map<string, SchemaSource>();
let serial = 0;

function bundle(schema: JsonValue, references: readonly SchemaSource[] = []): SchemaBundle {
  return { root: { key: `schema-${++serial}@1`, text: JSON.stringify(schema) }, references };
}

function stored(...schemas: { $id: string }[]): Map<string, SchemaSource> {
  return new Map(
    schemas.map((schema) => [schema.$id, { key: `${schema.$id}@1`, uri: schema.$id, text: JSON.stringify(schema) }]),
  );
}

async function refusal(
  promise: Promise<unknown>,
): Promise<{ code: string; detail: string | undefined; errors: readonly Partial<ValidationError>[] }> {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof Rejected)) throw new Error(`not rejected but ${String(error)}`);
  return { code: error.code, detail: error.detail.detail, errors: error.detail.errors ?? [] };
}

describe('SchemaValidator.inspect', () => {
  const validator = new SchemaValidator();
  /** For schemas that take a second, which can be many on a busy machine. */
  const patient = new SchemaValidator({ workers: 1, wallLimitMs: 120_000 });
  afterAll(() => Promise.all([validator.close(), patient.close()]));

  it.each([
    [{}, '2020-12'],
    [true, '2020-12'],
    [{ $schema: 'http://json-schema.org/draft-04/schema#' }, 'draft-04'],
    [{ $schema: 'http://json-schema.org/draft-06/schema' }, 'draft-06'],
    [{ $schema: 'http://json-schema.org/draft-07/schema#' }, 'draft-07'],
    [{ $schema: 'https://json-schema.org/draft/2019-09/schema' }, '2019-09'],
    [{ $schema: 'https://json-schema.org/draft/2020-12/schema#' }, '2020-12'],
  ])('takes %j for %s', async (schema, draft) => {
    expect(await validator.inspect(schema, none)).toEqual({
      draft,
      schemaUri: null,
      references: [],
      closure: [],
      warnings: [],
    });
  });

  const chainOf = (length: number, link: (next: string) => JsonValue): JsonValue => {
    const links = Array.from({ length }, (_, n) => [`link${n}`, link(`#/$defs/link${n + 1}`)] as const);
    return { $ref: '#/$defs/link0', $defs: { ...Object.fromEntries(links), [`link${length}`]: { type: 'integer' } } };
  };

  it('takes a chain of references of any length, and checks by its end', async () => {
    const chain = chainOf(25_000, ($ref) => ({ $ref }));
    expect(await patient.inspect(chain, none)).toMatchObject({ draft: '2020-12' });
    expect((await patient.validate(bundle(chain), 1)).valid).toBe(true);
    expect((await patient.validate(bundle(chain), 'one')).errors).toMatchObject([{ pointer: '', keyword: 'type' }]);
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
    expect((await patient.validate(schema, [80])).valid).toBe(true);
    expect((await patient.validate(schema, ['http'])).errors).toMatchObject([{ pointer: '/0', keyword: 'type' }]);
  });

  it('does not cut a value in an error message inside a character', async () => {
    for (const value of ['😀'.repeat(200), `a${'😀'.repeat(200)}`]) {
      const { errors } = await patient.validate(bundle({ const: 1 }), value);
      expect(errors[0]?.message).toMatch(/😀\.{3}$/u);
    }
  });

  it('tells how many schemas may apply to one value, one within the other', async () => {
    const chain = (length: number) => chainOf(length, ($ref) => ({ minimum: 1, allOf: [{ $ref }] }));
    expect(await patient.inspect(chain(1_400), none)).toMatchObject({ draft: '2020-12' });
    const { detail } = await refusal(patient.inspect(chain(1_600), none));
    expect(detail).toContain('applies more than 1500 schemas to the same value');
  });

  it('compiles a thousand alternatives in time, and says which of them fit', async () => {
    const alternatives = Array.from({ length: 1_000 }, (_, n) => ({ enum: [n, n + 0.5, 'all'] }));
    for (const keyword of ['oneOf', 'anyOf']) {
      const schema = { [keyword]: alternatives };
      await patient.inspect(schema, none);
      const check = async (value: JsonValue) => (await patient.validate(bundle(schema), value)).valid;
      expect([await check(999), await check('none'), await check('all')]).toEqual([true, false, keyword === 'anyOf']);
    }
  });

  it('refuses an unknown $schema and names the accepted ones', async () => {
    const { code, errors } = await refusal(validator.inspect({ $schema: 'https://example.com/mine' }, none));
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
  ])('refuses %j at %s', async (schema, pointer, keyword) => {
    const { code, errors } = await refusal(validator.inspect(schema as JsonValue, none));
    expect(code).toBe('schema-invalid');
    expect(errors).toContainEqual(expect.objectContaining({ pointer, keyword }));
  });

  it('refuses a number, a string, an array or null as a schema', async () => {
    for (const schema of [1, 'object', [], null])
      expect((await refusal(validator.inspect(schema, none))).code).toBe('schema-invalid');
  });

  it('refuses a schema that applies itself to the same value without end', async () => {
    for (const schema of [
      { $ref: '#' },
      { $defs: { a: { anyOf: [{ $ref: '#/$defs/a' }] } }, $ref: '#/$defs/a' },
      { not: { $ref: '#' } },
    ] as JsonValue[]) {
      const { code, errors } = await refusal(validator.inspect(schema, none));
      expect(code).toBe('schema-invalid');
      expect(errors[0]?.message).toContain('without end');
    }
  });

  it('accepts a schema that refers to itself for the values within', async () => {
    const tree = { $id: 'https://x.example/tree', properties: { children: { items: { $ref: '#' } } } };
    expect(await validator.inspect(tree, none)).toMatchObject({
      schemaUri: 'https://x.example/tree',
      references: [],
    });
  });

  it('follows references to stored schemas, absolute and relative, and tells the direct ones from the closure', async () => {
    const schemas = stored(
      { $id: 'https://x.example/s/port', type: 'integer' } as { $id: string },
      { $id: 'https://x.example/s/address', properties: { port: { $ref: 'port' } } } as { $id: string },
      { $id: 'https://x.example/s/unused' },
    );
    const found = await validator.inspect(
      { $id: 'https://x.example/s/service', items: { $ref: './address' } },
      schemas,
    );
    expect(found.references).toEqual(['https://x.example/s/address']);
    expect(found.closure.map(({ uri }) => uri).sort()).toEqual([
      'https://x.example/s/address',
      'https://x.example/s/port',
    ]);
    const content = [{ port: 'x' }];
    const verdict = await validator.validate(
      bundle({ $id: 'https://x.example/s/service', items: { $ref: './address' } }, found.closure),
      content,
    );
    const message = 'must be integer, is string';
    expect(verdict.errors).toEqual([{ pointer: '/0/port', keyword: 'type', message, types: ['integer'] }]);
  });

  it('takes a reference back to the schema under inspection for this version of it', async () => {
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

  it('lets a schema refer to one of another draft', async () => {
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

  it('says why it gives up on references that lead through too many stored schemas', async () => {
    const chain = stored(
      ...Array.from({ length: 60 }, (_, index) => ({
        $id: `https://x.example/${index}`,
        items: { $ref: String(index + 1) },
      })),
    );
    expect((await refusal(validator.inspect({ $ref: 'https://x.example/0' }, chain))).detail).toContain(
      '50 stored schemas',
    );
  });
});
