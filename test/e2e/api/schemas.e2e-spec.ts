import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
});

const validate = async (schemaId: string, content: unknown) =>
  (await world.asAdmin('post', `/v1/schemas/${schemaId}/validate`).send({ content }).expect(200)).body;
const update = (schemaId: string, content: unknown, expectedVersion = 1) =>
  world.asAdmin('put', `/v1/schemas/${schemaId}`).send({ content, expectedVersion });
const uniqueBaseUri = () => `https://schemas.example.com/${unique('case')}`;

describe('the draft of a schema', () => {
  const draft4Schema = { properties: { price: { minimum: 0, exclusiveMinimum: true } } };
  const tuple = { items: [{ type: 'string' }], additionalItems: false };
  it.each([
    ['draft-04', 'http://json-schema.org/draft-04/schema#', draft4Schema, { price: 1 }, { price: 0 }],
    ['draft-06', 'http://json-schema.org/draft-06/schema#', { contains: { const: 1 } }, [0, 1], [0]],
    [
      'draft-07',
      'http://json-schema.org/draft-07/schema#',
      { if: { type: 'string' }, then: { minLength: 2 } },
      'ab',
      'a',
    ],
    ['2019-09', 'https://json-schema.org/draft/2019-09/schema', { ...tuple, minContains: 1 }, ['a'], ['a', 1]],
    [
      '2020-12',
      'https://json-schema.org/draft/2020-12/schema',
      { prefixItems: [{ type: 'string' }], items: false },
      ['a'],
      ['a', 1],
    ],
  ])('validates under the rules of %s', async (draft, $schema, rules, good, bad) => {
    const schema = await world.aSchema({ $schema, ...rules });
    expect((await world.asAdmin('get', `/v1/schemas/${schema.id}`).expect(200)).body.draft).toBe(draft);
    await world.aConfig(project, schema, unique(draft), good);
    const wrong = { key: unique(draft), schemaId: schema.id, content: bad };
    expectProblem(
      await world.asAdmin('post', `/v1/projects/${project.id}/configs`).send(wrong),
      422,
      'content-invalid',
    );
  });

  it('defaults to 2020-12, with format validation', async () => {
    const { id } = await world.aSchema({ format: 'date-time', $dynamicAnchor: 'here' });
    expect((await world.asAdmin('get', `/v1/schemas/${id}`)).body.draft).toBe('2020-12');
    expect(await validate(id, '2026-01-31T12:00:00Z')).toEqual({ valid: true, errors: [] });
    expect(await validate(id, 'yesterday')).toMatchObject({
      valid: false,
      errors: [{ pointer: '/content', keyword: 'format' }],
    });
  });
});

describe('fields named like Object.prototype properties', () => {
  it('are treated like any other field', async () => {
    const names = ['toString', 'constructor', 'hasOwnProperty', 'valueOf', '__proto__'];
    const { id } = await world.aSchema({ type: 'object', required: names, additionalProperties: { type: 'integer' } });
    expect((await validate(id, {})).errors).toHaveLength(names.length);
    const content = JSON.parse(`{${names.map((name) => `"${name}":1`).join()}}`);
    expect(await validate(id, content)).toEqual({ valid: true, errors: [] });
    const wrong = JSON.parse(`{${names.map((name) => `"${name}":"x"`).join()}}`);
    expect((await validate(id, wrong)).errors.map(({ pointer }: { pointer: string }) => pointer).sort()).toEqual(
      names.map((name) => `/content/${name}`).sort(),
    );
    const { key } = await world.aConfig(
      project,
      { id, name: 'any', version: 1, modIndex: 0 },
      unique('names'),
      content,
    );
    const read = await world.http('get', `/v1/read/${project.apiKey}/${key}?raw=true`).expect(200);
    expect(read.text).toBe(JSON.stringify(content));
  });
});

describe('a $ref to a stored schema', () => {
  /** Creates the chain a -> b (relative $ref) -> c (absolute $ref), and a config that uses a. */
  async function aChain() {
    const uri = uniqueBaseUri();
    const c = await world.aSchema({ $id: `${uri}/c`, $defs: { port: { type: 'integer', maximum: 100 } } });
    const b = await world.aSchema({ $id: `${uri}/b`, properties: { port: { $ref: `${uri}/c#/$defs/port` } } });
    const a = await world.aSchema({ $id: `${uri}/a`, $ref: 'b', required: ['port'] });
    const { key } = await world.aConfig(project, a, unique('config'), { port: 50 });
    return { uri, a, b, c, key };
  }

  it('is resolved whether absolute or relative, and listed in references', async () => {
    const { a, b, c } = await aChain();
    expect(await validate(a.id, { port: 100 })).toEqual({ valid: true, errors: [] });
    expect(await validate(a.id, { port: 101 })).toMatchObject({
      errors: [{ pointer: '/content/port', keyword: 'maximum' }],
    });
    expect((await world.asAdmin('get', `/v1/schemas/${a.id}`)).body.references).toEqual([
      { schemaId: b.id, version: 1 },
    ]);
    expect((await world.asAdmin('get', `/v1/schemas/${b.id}`)).body.references).toEqual([
      { schemaId: c.id, version: 1 },
    ]);
  });

  it('is followed transitively by impact checks, updates and deletions', async () => {
    const { uri, a, b, c, key } = await aChain();
    const stricter = { $id: `${uri}/c`, $defs: { port: { type: 'integer', maximum: 10 } } };
    const impact = await world.asAdmin('post', `/v1/schemas/${c.id}/impact`).send({ content: stricter }).expect(200);
    const broken = { projectId: project.id, key, errors: [expect.objectContaining({ pointer: '/content/port' })] };
    expect(impact.body).toEqual({ breaks: [broken], checked: 1, hidden: 0, warnings: [] });
    expect(expectProblem(await update(c.id, stricter), 409, 'schema-breaks-configs').breaks).toEqual([broken]);
    for (const { id } of [a, b, c])
      expectProblem(await world.asAdmin('delete', `/v1/schemas/${id}`), 409, 'schema-in-use');
    expectProblem(await update(b.id, { $id: `${uri}/elsewhere` }), 409, 'schema-in-use');

    const wider = { $id: `${uri}/c`, $defs: { port: { type: 'integer', maximum: 1000 } } };
    await update(c.id, wider).expect(200);
    expect(await validate(a.id, { port: 500 })).toEqual({ valid: true, errors: [] });
    expect((await world.asAdmin('get', `/v1/schemas/${b.id}`)).body.references).toEqual([
      { schemaId: c.id, version: 2 },
    ]);
    expectProblem(await update(c.id, { $id: `${uri}/c` }, 2), 409, 'schema-in-use');

    await world.asAdmin('delete', `/v1/projects/${project.id}/configs/${key}`).expect(204);
    await update(c.id, stricter, 2).expect(200);
    for (const { id } of [a, b, c]) await world.asAdmin('delete', `/v1/schemas/${id}`).expect(204);
  });

  it('may point to another draft and may form a cycle', async () => {
    const uri = uniqueBaseUri();
    await world.aSchema({
      $schema: 'http://json-schema.org/draft-07/schema#',
      $id: `${uri}/list`,
      type: ['null', 'object'],
    });
    const { id } = await world.aSchema({
      $id: `${uri}/node`,
      properties: { next: { $ref: 'list' }, self: { $ref: '#' } },
    });
    expect(await validate(id, { next: null, self: { self: { next: {} } } })).toEqual({ valid: true, errors: [] });
    expect(await validate(id, { self: { next: 1 } })).toMatchObject({ errors: [{ pointer: '/content/self/next' }] });
  });
});

describe('schema versions', () => {
  it('are kept, and each config records the one it was validated against', async () => {
    const schema = await world.aSchema({ type: 'integer' });
    const { key } = await world.aConfig(project, schema, unique('config'), 1);
    const renamed = await world.asAdmin('put', `/v1/schemas/${schema.id}`).set('If-Match', `"${schema.modIndex}"`);
    expect(renamed.status).toBe(400);
    await update(schema.id, { type: 'number' }).expect(200);
    expectProblem(await update(schema.id, { type: 'number' }), 409, 'version-conflict');
    const versions = (await world.asAdmin('get', `/v1/schemas/${schema.id}/versions`).expect(200)).body.items;
    expect(versions).toMatchObject([
      { version: 2, content: { type: 'number' } },
      { version: 1, content: { type: 'integer' } },
    ]);
    const path = `/v1/projects/${project.id}/configs/${key}`;
    expect((await world.asAdmin('get', path).expect(200)).body.schemaVersion).toBe(1);
    const change = world.asAdmin('put', path).send({ content: 1.5, expectedVersion: 1 });
    expect((await change.expect(200)).body.schemaVersion).toBe(2);
  });
});

describe('an unknown keyword', () => {
  const misspelled = { requred: ['port'] };
  const warnings = [{ pointer: '/content/requred', message: expect.stringContaining('Did you mean required?') }];

  it('produces a warning on create', async () => {
    const created = world.asAdmin('post', '/v1/schemas').send({ name: unique('misspelt'), content: misspelled });
    expect((await created.expect(201)).body.warnings).toMatchObject(warnings);
  });

  it('produces a warning on update', async () => {
    const { id } = await world.aSchema(true);
    expect((await update(id, misspelled).expect(200)).body.warnings).toMatchObject(warnings);
  });

  it('produces a warning in an impact check', async () => {
    const { id } = await world.aSchema(true);
    const impact = world.asAdmin('post', `/v1/schemas/${id}/impact`).send({ content: misspelled });
    expect((await impact.expect(200)).body.warnings).toMatchObject(warnings);
  });
});

describe('a hostile schema', () => {
  it('is rejected on creation if it recurses infinitely', async () => {
    const content = { $id: `${uniqueBaseUri()}/loop`, allOf: [{ $ref: '#' }] };
    const created = await world.asAdmin('post', '/v1/schemas').send({ name: unique('s'), content });
    const { errors } = expectProblem(created, 422, 'schema-invalid');
    expect(errors).toMatchObject([
      { pointer: '/content', keyword: '$ref', message: expect.stringContaining('infinitely') },
    ]);
  });
});
