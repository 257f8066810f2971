import { ChangeRequests } from '../support/changes/change-requests';
import { EventStream } from '../support/delivery/event-stream';
import { eventually } from '../support/common/eventually';
import { freezeLogClock, inMinutes, skipMinutes } from '../support/common/frozen-clock';
import { expectProblem } from '../support/http/problem';
import { replace, ValueChanges } from '../support/changes/value-changes';
import { aWorld, type TestSchema, type World } from '../support/node/world';

let world: World;
let anySchema: TestSchema;
let requests: ChangeRequests;
let app: ValueChanges;

freezeLogClock();

beforeAll(async () => {
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h' });
  anySchema = await world.aSchema({});
  requests = new ChangeRequests(world, anySchema);
});
afterAll(() => world.close());
beforeEach(async () => {
  app = await aConfigName();
  await putSecret('db', 'p@ss/1');
});

const template = (text: string) => ({ $template: text });
const url = template('pg://shop:{{secret db | url}}@db');
const resolvedUrl = 'pg://shop:p%40ss%2F1@db';

const aConfigName = async () => new ValueChanges(world, await world.aProject());
const projectPath = ({ project }: ValueChanges = app): string => `/v1/projects/${project.id}`;
const putSecret = (name: string, value: string, config = app, status = 200) =>
  world
    .asAdmin('put', `${projectPath(config)}/secrets/${name}`)
    .send({ value })
    .expect(status);
const deleteSecret = (name: string, config = app) => world.asAdmin('delete', `${projectPath(config)}/secrets/${name}`);
const served = async ({ project, key }: ValueChanges = app): Promise<unknown> =>
  (await world.http('get', `/v1/read/${project.apiKey}/${key}`).expect(200)).body.content;
const promote = (config: ValueChanges) => world.asAdmin('post', `${projectPath(config)}/promotions`).send({});
const rollBack = async (targetVersion: number) =>
  world
    .asAdmin('post', `${app.path}/rollback`)
    .send({ targetVersion, expectedVersion: (await app.read()).version })
    .expect(200);
const put = async (content: unknown) => expect(await app.put(content)).toMatchObject({ status: 200 });

async function anEnvironment(name = 'live'): Promise<ValueChanges> {
  const { body } = await world.asAdmin('post', `${projectPath()}/environments`).send({ name }).expect(201);
  return new ValueChanges(world, body);
}

async function copyByExport(): Promise<ValueChanges> {
  const copy = await aConfigName();
  await putSecret('db', 'copy', copy);
  const { text } = await world.asAdmin('get', `${projectPath()}/export`).buffer().expect(200);
  await world
    .asAdmin('post', `${projectPath(copy)}/import`)
    .type('json')
    .send(text)
    .expect(200);
  return copy;
}

const importInto = (config: ValueChanges, content: unknown, hasTemplates?: true) =>
  world
    .asAdmin('post', `${projectPath(config)}/import?onConflict=replace`)
    .send({ format: 1, configs: { [config.key]: { schema: anySchema.name, content, hasTemplates } } })
    .expect(200);

describe('a template', () => {
  it('is resolved for services, shown to users, and published again by a rotation', async () => {
    await app.create({ url, note: template('no {{placeholder}}'), password: { $secret: 'db' } }, anySchema.id);
    expect(await served()).toEqual({ url: resolvedUrl, note: 'no {{placeholder}}', password: 'p@ss/1' });
    const before = inMinutes(0);
    skipMinutes(1);
    const service = await EventStream.open(`${world.url}/v1/watch`, { headers: { 'X-API-Key': app.project.apiKey } });
    await putSecret('db', '{{secret db}}');
    await service.first(1);
    service.close();
    const content = { url: 'pg://shop:%7B%7Bsecret%20db%7D%7D@db', password: '{{secret db}}' };
    expect(service.events).toMatchObject([{ data: { version: 2, content } }]);
    for (const path of ['', '/revisions/1', '/revisions/2', `?at=${before}`])
      expect((await world.asAdmin('get', app.path + path)).body).toMatchObject({
        hasTemplates: true,
        content: { url },
      });
    const restoration = await world.asAdmin('post', `${projectPath()}/restorations`).send({ at: before });
    expect(restoration.body.changedSecrets).toEqual(['db']);
  });

  it('reports missing secrets and malformed placeholders with pointer and line', async () => {
    await app.create({}, anySchema.id);
    const content = { list: [url, template('a\n{{secret mail}}\n{{secret db | hex}}')] };
    const errors = [
      { pointer: '/content/list/1', keyword: '$secret', missing: 'mail', message: expect.stringContaining('line 2') },
      { pointer: '/content/list/1', keyword: '$template', message: expect.stringContaining('line 3') },
    ];
    expect(expectProblem(await app.put(content), 422, 'content-invalid').errors).toEqual(errors);
    expect((await world.asAdmin('post', `${app.path}/validate`).send({ content })).body).toEqual({
      valid: false,
      errors,
    });
  });

  it.each([[{ $template: { $secret: 'db' } }], [{ $secret: template('db') }]])(
    'cannot be combined with %j, which would become a template or a reference when it is resolved',
    async (nested) => {
      await app.create({}, anySchema.id);
      expect(expectProblem(await app.put({ url, nested }), 422, 'content-invalid').detail).toContain(
        'inside each other',
      );
    },
  );

  it('is not formed from a secret in the content that an expiry would restore', async () => {
    const schema = await world.aSchema({});
    await app.create({ url, nested: 1 }, schema.id);
    await app.open([replace('/url', 'none')], { until: inMinutes(1) });
    await put({ url: 'none', nested: { $template: { $secret: 'db' } } });
    const { body } = await world
      .asAdmin('post', `/v1/schemas/${schema.id}/impact`)
      .send({ content: { properties: { nested: { pattern: '^x' } } } })
      .expect(200);
    expect(body.breaks).toEqual([]);
  });

  it('is never judged by its result in a write, a rotation or a schema change', async () => {
    const schemaWith = (rule: object) => ({ properties: { url: rule, password: { minLength: 4 } } });
    const schema = await world.aSchema(schemaWith({ type: 'string', format: 'regex' }));
    await app.create({ url: template('[z-{{secret db}}]'), password: { $secret: 'db' } }, schema.id);
    await putSecret('db', '((((');
    await putSecret('db', 'abc', app, 422);
    const change = (rule: object) =>
      world.asAdmin('put', `/v1/schemas/${schema.id}`).send({ content: schemaWith(rule), expectedVersion: 1 });
    expect((await change({ type: 'integer' }).expect(409)).text).toContain('is a template');
    await change({ pattern: '^x' }).expect(200);
  });

  it('must fit the size limit after its filters, also after a rotation', async () => {
    await app.create(template('{{secret db | url}}'.repeat(6)), anySchema.id);
    await putSecret('db', '/'.repeat(60_000), app, 413);
    await putSecret('db', 'a'.repeat(60_000));
    expectProblem(await app.put(template('{{secret db}}'.repeat(50_000))), 413, 'payload-too-large');
  });

  it('survives rollback, undo, deletion, export and import', async () => {
    await app.create({ url }, anySchema.id);
    await put({ url: 'none' });
    await rollBack(1);
    expect(await served()).toEqual({ url: resolvedUrl });
    await world.asAdmin('delete', app.path).expect(204);
    await app.undo(await app.lastIndex());
    expect(await served()).toEqual({ url: resolvedUrl });
    expect(await served(await copyByExport())).toEqual({ url: 'pg://shop:copy@db' });
  });

  it('is published by an approved schedule, which uses its secret while it waits', async () => {
    await app.create({ url: 'none' }, anySchema.id);
    await requests.protect(app.project, { secrets: false }).expect(200);
    expectProblem(await app.put({ url }), 403, 'approval-required');
    const item = {
      projectId: app.project.id,
      key: app.key,
      operation: 'update',
      content: { url },
      expectedVersion: 1,
    } as const;
    const { id } = (await requests.open(world.admin, [item], { publishAt: inMinutes(1) }).expect(201)).body;
    expect(expectProblem(await deleteSecret('db'), 409, 'secret-in-use').detail).toContain(id);
    await putSecret('d', 'unused');
    await deleteSecret('d').expect(204);
    await putSecret('db', 'new');
    await requests.decide(id, 'approve', await world.aMember(app.project, 'editor'));
    skipMinutes(1);
    await eventually(async (seen) => seen(await app.read()).version === 2);
    expect(await served()).toEqual({ url: 'pg://shop:new@db' });
  });

  it('keeps its secret while a temporary change replaces it', async () => {
    await app.create({ url }, anySchema.id);
    const id = await app.open([replace('/url', template('other'))], { until: inMinutes(1) });
    expectProblem(await deleteSecret('db'), 409, 'secret-in-use');
    skipMinutes(1);
    await app.waitForState(id, 'ended');
    expect(await served()).toEqual({ url: resolvedUrl });
  });
});

it('a secret is in use if an expiry will return to a promoted template', async () => {
  await app.create({ url: 'first' }, anySchema.id);
  const live = await anEnvironment();
  await putSecret('db', 'live', live);
  await promote(live).expect(200);
  const id = await live.open([replace('/url', 'temporary')], { until: inMinutes(1) });
  await put({ url: template('{{secret db}}') });
  await promote(live).expect(200);
  await put({ url: 'not promoted' });
  expect(expectProblem(await deleteSecret('db', live), 409, 'secret-in-use').detail).toContain(id);
  skipMinutes(1);
  await live.waitForState(id, 'ended');
  expect(await served(live)).toEqual({ url: 'live' });
});

describe('plain data that looks like a template', () => {
  const data = template('hello {{secret db}}');
  /** The export of an earlier release has no flag. Importing it stores the same rows as that release did. */
  const importData = (query = '') =>
    world
      .asAdmin('post', `${projectPath()}/import${query}`)
      .send({
        format: 1,
        configs: { [app.key]: { schema: anySchema.name, content: { data, password: { $secret: 'db' } } } },
      })
      .expect(200);
  const expectPlain = async (config = app) => {
    expect(await served(config)).toMatchObject({ data });
    expect(await config.read()).not.toHaveProperty('hasTemplates');
  };

  it('stays data through rotation, edits, undo, rollback, expiry, deletion, promotion and export', async () => {
    await importData();
    await putSecret('db', 'second');
    await expectPlain();
    await put({ data, other: 1 });
    await expectPlain();
    await put({ data: url.$template });
    await app.undo(await app.lastIndex());
    await expectPlain();
    await put({});
    await put({ url });
    await rollBack(1);
    await expectPlain();
    const id = await app.open([replace('/data', 1)], { until: inMinutes(1) });
    skipMinutes(1);
    await app.waitForState(id, 'ended');
    await expectPlain();
    await world.asAdmin('delete', app.path).expect(204);
    await app.undo(await app.lastIndex());
    await expectPlain();
    const live = await anEnvironment();
    await putSecret('db', 'live', live);
    await promote(live).expect(200);
    await expectPlain(live);
    await expectPlain(await copyByExport());
  });

  it('stays data in a change request', async () => {
    const { body } = await importData('?request=true');
    expect((await app.request(body.requests[0])).items).toMatchObject([{ isPlainData: true }]);
    await requests.decide(body.requests[0], 'publish', world.admin);
    await expectPlain();
  });

  it('is marked in patches and emergency changes, unlike a template', async () => {
    await importData();
    await requests.protect(app.project).expect(200);
    const editor = await world.aMember(app.project, 'editor');
    const isMarked = async (id: string) => (await app.request(id)).items[0].isPlainData === true;
    const inEmergency = async (content: object): Promise<string> => {
      expect((await app.put(content, { emergency: 'Down.' })).status).toBe(200);
      return (await app.activity())[0].changeRequestId;
    };
    const patch = await app.open([{ op: 'add', path: '/n', value: 1 }], {}, editor);
    expect(await isMarked(patch)).toBe(true);
    expect(await isMarked(await inEmergency({}))).toBe(true);
    expect(await isMarked(await inEmergency({ url }))).toBe(false);
    expect(await isMarked(patch)).toBe(false);
    for (const action of ['approve', 'publish'] as const) await requests.decide(patch, action, world.admin);
    expect(await app.content()).toEqual({ url, n: 1 });
    expect(await isMarked(patch)).toBe(false);
  });

  it('cannot be mixed with a template', async () => {
    await importData();
    expect(expectProblem(await app.put({ data, url }), 422, 'content-invalid').detail).toContain('plain data');
  });

  it('fails the dry run of an import that mixes it with a template and creates the schema', async () => {
    await importData();
    await importInto(app, { url }, true);
    const { body } = await world
      .asAdmin('post', `${projectPath()}/import?onConflict=replace&dryRun=true`)
      .send({ format: 1, schemas: { fresh: {} }, configs: { [app.key]: { schema: 'fresh', content: { data, url } } } })
      .expect(200);
    expect(body).toMatchObject({ valid: false, changesets: [{ items: [{ errors: [{ keyword: '$template' }] }] }] });
  });
});

describe('the templates of an environment', () => {
  let live: ValueChanges;
  beforeEach(async () => {
    await app.create({ url }, anySchema.id);
    live = await anEnvironment();
    await putSecret('db', 'p@ss/1', live);
    await promote(live).expect(200);
  });

  it('survive an expiry and an undo, although a sibling and the base project hold their text as plain data', async () => {
    const id = await live.open([replace('/url', 'temporary')], { until: inMinutes(1) });
    await importInto(await anEnvironment('staging'), { url });
    await put({});
    await importInto(app, { url });
    skipMinutes(1);
    await live.waitForState(id, 'ended');
    expect(await served(live)).toEqual({ url: resolvedUrl });
    await live.put({});
    await live.undo(await live.lastIndex());
    expect(await served(live)).toEqual({ url: resolvedUrl });
  });

  it('follow the promoted version, and otherwise their own newest version', async () => {
    await put({});
    await importInto(app, { url });
    await promote(live).expect(200);
    expect(await served(live)).toEqual({ url });
    await live.undo(await live.lastIndex());
    expect(await served(live)).toEqual({ url: resolvedUrl });
    await promote(live).expect(200);
    await importInto(live, { url }, true);
    await live.put({});
    await live.put({ url });
    await put({ url, n: 1 });
    await promote(live).expect(200);
    expect(await served(live)).toEqual({ url: resolvedUrl, n: 1 });
  });

  it('cannot be mixed with promoted plain data', async () => {
    await live.put({ url, own: template('text') });
    await put({});
    await importInto(app, { url });
    expect((await promote(live).expect(422)).text).toContain('plain data');
  });

  it.each([
    [url, undefined, url],
    [template('text'), true, 'text'],
  ] as const)('take the flag of the included override %j', async (value, hasTemplates, expected) => {
    const [staging, base, target] = [await anEnvironment('staging'), app, live].map(
      ({ project }) => new ValueChanges(world, project, 'other'),
    ) as [ValueChanges, ValueChanges, ValueChanges];
    await importInto(staging, { value }, hasTemplates);
    await promote(live)
      .send({ from: 'staging', include: [{ key: 'other', pointer: '' }] })
      .expect(200);
    for (const config of [staging, base, target]) expect(await served(config)).toEqual({ value: expected });
  });

  it("do not activate a sibling's plain data", async () => {
    const staging = await anEnvironment('staging');
    await staging.create(template('hello {{name}}'), anySchema.id);
    expect(await served(staging)).toEqual(template('hello {{name}}'));
  });
});

describe('a program that stores "$template" as its own data', () => {
  it('gets it back until it contains a placeholder', async () => {
    app = await aConfigName();
    await putSecret('mail', 'one');
    await app.create(template('hello {{name}}'), anySchema.id);
    expect(await served()).toEqual(template('hello {{name}}'));
    expectProblem(await app.put(template('{{secret db}}')), 422, 'content-invalid');
    await putSecret('db', 'one');
    await put(template('bye {{name}}'));
    expect(await served()).toEqual(template('bye {{name}}'));
    await put(template('{{secret db}}'));
    expect(await served()).toBe('one');
  });
});

it('keeps a plain "$secret" in an environment without secrets when a sibling gets its first one', async () => {
  const data = { $secret: 'db' };
  app = await aConfigName();
  await app.create({ data }, anySchema.id);
  const live = await anEnvironment();
  await promote(live).query({ accept: 'reference-unresolved' }).expect(200);
  const id = await live.open([replace('/data', 'temporary')], { until: inMinutes(1) });
  await putSecret('db', 'hidden', await anEnvironment('staging'));
  expect(await app.put({ data, n: 1 })).toMatchObject({ status: 200 });
  skipMinutes(1);
  await live.waitForState(id, 'ended');
  await promote(live).expect(200);
  expect(await served(live)).toEqual({ data, n: 1 });
  const validation = await world.asAdmin('post', `${live.path}/validate`).send({ content: { data } });
  expect(validation.body).toMatchObject({ valid: true });
  expectProblem(await live.put({ data, added: { $secret: 'new' } }), 422, 'content-invalid');
});
