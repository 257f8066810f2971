import type { Response } from 'supertest';
import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';
import { type Session, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

type Caller = Pick<Session, 'accessToken'>;

let world: World;
let anySchema: TestSchema;
beforeAll(async () => {
  world = await sharedWorld();
  anySchema = await world.aSchema({});
});

/** A project with two environments, and shortcuts for changing them. */
class Shop {
  private constructor(
    readonly project: TestProject,
    readonly staging: TestProject,
    readonly live: TestProject,
  ) {}

  static async open(): Promise<Shop> {
    const project = await world.aProject();
    return new Shop(project, await Shop.anEnvironment(project, 'staging'), await Shop.anEnvironment(project, 'live'));
  }

  static async anEnvironment({ id }: TestProject, name: string): Promise<TestProject> {
    return (await world.asAdmin('post', `/v1/projects/${id}/environments`).send({ name }).expect(201)).body;
  }

  async create({ id }: TestProject, key: string, content: unknown, schema = anySchema): Promise<void> {
    const config = { key, schemaId: schema.id, content };
    await world.asAdmin('post', `/v1/projects/${id}/configs`).send(config).expect(201);
  }

  async put(project: TestProject, key: string, content: unknown): Promise<void> {
    const { version: expectedVersion } = (await this.get(project, key)).body;
    const path = `/v1/projects/${project.id}/configs/${key}`;
    await world.asAdmin('put', path).send({ content, expectedVersion }).expect(200);
  }

  async get({ id }: TestProject, key: string): Promise<Response> {
    return world.asAdmin('get', `/v1/projects/${id}/configs/${key}`);
  }

  async remove({ id }: TestProject, key: string): Promise<void> {
    await world.asAdmin('delete', `/v1/projects/${id}/configs/${key}`).expect(204);
  }

  async promote({ id }: TestProject, body: object = {}, session: Caller = world.admin): Promise<Response> {
    return world.as(session, 'post', `/v1/projects/${id}/promotions`).send(body);
  }

  async overrides({ id }: TestProject, key: string, session: Caller = world.admin): Promise<Response> {
    return world.as(session, 'get', `/v1/projects/${id}/configs/${key}/overrides`);
  }
}

const changesIn = ({ status, body }: Response): readonly string[] => {
  expect({ status, body }).toMatchObject({ status: 200 });
  return body.changesets.flatMap(({ items }: { items: { operation: string; key: string }[] }) =>
    items.map(({ operation, key }) => `${operation} ${key}`),
  );
};

describe('an environment', () => {
  it('serves its own values to its API key', async () => {
    const shop = await Shop.open();
    await shop.create(shop.project, 'app', { port: 1 });
    await shop.promote(shop.live);
    await shop.put(shop.live, 'app', { port: 2 });
    const read = async ({ apiKey }: TestProject) =>
      (await world.http('get', '/v1/read/app').set('X-API-Key', apiKey).expect(200)).body;
    expect([await read(shop.project), await read(shop.live)]).toEqual([
      { key: 'app', version: 1, content: { port: 1 } },
      { key: 'app', version: 2, content: { port: 2 } },
    ]);
  });

  it('is a project with a parentId, and is listed only on request', async () => {
    const { project, live } = await Shop.open();
    expect(live).toMatchObject({ name: 'live', environment: 'live', parentId: project.id, apiKey: expect.any(String) });
    const member = await world.aMember(project, 'admin');
    const list = async (path: string) => (await world.as(member, 'get', path).expect(200)).body.items;
    expect(await list('/v1/projects')).toMatchObject([{ id: project.id, parentId: null, environment: null }]);
    const all: { environment: string }[] = await list(`/v1/projects/${project.id}/environments`);
    expect(all.map(({ environment }) => environment).sort()).toEqual(['live', 'staging']);
    const newEnvironment = await Shop.anEnvironment(project, 'own');
    const listed = await list('/v1/projects?include=environments');
    expect(listed.map(({ environment }: { environment: string }) => environment).sort()).toEqual(['own', null].sort());
    const { roles } = (await world.as(member, 'get', '/v1/auth/me').expect(200)).body;
    expect(roles).toContainEqual({
      projectId: newEnvironment.id,
      projectName: 'own',
      parentId: project.id,
      parentName: project.name,
      role: 'admin',
    });
    await world.as(member, 'patch', `/v1/projects/${newEnvironment.id}`).send({ name: 'other' }).expect(200);
    const { permissions } = (await world.as(member, 'get', `/v1/projects/${newEnvironment.id}/permissions`).expect(200))
      .body;
    expect(permissions).toContain('project.delete');
    await world.as(member, 'delete', `/v1/projects/${newEnvironment.id}`).expect(204);
    const records = await list(`/v1/audit?projectId=${project.id}`);
    const summaries = records.map(({ summary }: { summary: string }) => summary);
    expect(summaries).toEqual(expect.arrayContaining(['create environment own', 'delete environment other']));
  });
});

describe('a promotion', () => {
  it('copies new values, keeps and reports overrides, and is a no-op when repeated', async () => {
    const shop = await Shop.open();
    await shop.create(shop.project, 'app', { db: { host: 'test', pool: 5 }, list: [1], log: 'info' });
    await shop.create(shop.project, 'other', 1);
    const dryRun = await shop.promote(shop.live, { dryRun: true });
    expect(changesIn(dryRun)).toEqual(['create app', 'create other']);
    expect(dryRun.body.changesets[0]).toMatchObject({ valid: true });
    expect((await shop.get(shop.live, 'app')).status).toBe(404);
    expect(changesIn(await shop.promote(shop.live, { note: 'First.' }))).toEqual(['create app', 'create other']);
    expect((await shop.get(shop.live, 'app')).body).toMatchObject({ version: 1, baseVersion: 1 });
    await shop.put(shop.live, 'app', { db: { host: 'live', pool: 5 }, list: [1, 2], log: 'warn' });
    await shop.put(shop.project, 'app', { db: { host: 'test2', pool: 9 }, list: [1], log: 'warn', new: true });
    const { body } = await shop.promote(shop.live);
    expect(body).toMatchObject({
      changesets: [{ title: 'Promotion', items: [{ key: 'app', operation: 'update', version: 3 }] }],
      kept: [{ key: 'app', pointer: '/db/host', value: 'live', parentValue: 'test2' }],
      ended: [{ key: 'app', pointer: '/log', value: 'warn', parentValue: 'warn' }],
    });
    const { content } = (await shop.get(shop.live, 'app')).body;
    expect(content).toEqual({ db: { host: 'live', pool: 9 }, list: [1, 2], log: 'warn', new: true });
    expect((await shop.promote(shop.live)).body).toEqual({
      changesets: [],
      kept: [],
      ended: [],
      skipped: [],
      unmerged: [],
      older: [],
      leftBehind: [],
      isSourceEmpty: false,
    });
    expect((await shop.overrides(shop.live, 'app')).body).toEqual([
      { pointer: '/db/host', value: 'live', parentValue: 'test2' },
      { pointer: '/list', value: [1, 2], parentValue: [1] },
    ]);
  });

  it('applies deletions to configs without overrides, and recreates a deleted config only if it is named', async () => {
    const shop = await Shop.open();
    for (const key of ['a', 'b', 'c']) await shop.create(shop.project, key, { on: 1 });
    await shop.create(shop.live, 'own', 1);
    await shop.promote(shop.live);
    await shop.put(shop.live, 'b', { on: 2 });
    await shop.remove(shop.project, 'a');
    await shop.remove(shop.project, 'b');
    await shop.remove(shop.live, 'c');
    const promotion = await shop.promote(shop.live);
    expect(changesIn(promotion)).toEqual(['delete a']);
    expect(promotion.body.kept).toEqual([{ key: 'b', pointer: '', value: { on: 2 } }]);
    expect((await shop.get(shop.live, 'own')).status).toBe(200);
    await shop.create(shop.project, 'a', { on: 3 });
    await shop.put(shop.project, 'c', { on: 3 });
    expect(changesIn(await shop.promote(shop.live))).toEqual(['create a']);
    expect(changesIn(await shop.promote(shop.live, { keys: ['c'] }))).toEqual(['create c']);
    const unknown = expectProblem(await shop.promote(shop.live, { keys: ['a', 'nothing'] }), 404, 'config-not-found');
    expect(unknown.errors).toEqual([{ pointer: '/keys/1', message: 'there is no config nothing to promote' }]);
  });

  it('copies the base versions of a sibling environment without its overrides', async () => {
    const shop = await Shop.open();
    await shop.create(shop.project, 'app', { n: 1 });
    await shop.promote(shop.staging);
    await shop.put(shop.staging, 'app', { n: 1, staging: true });
    await shop.put(shop.project, 'app', { n: 2 });
    await shop.create(shop.project, 'later', 1);
    expect(changesIn(await shop.promote(shop.live, { from: 'staging' }))).toEqual(['create app']);
    expect((await shop.get(shop.live, 'app')).body).toMatchObject({ content: { n: 1 }, baseVersion: 1 });
    await shop.promote(shop.staging);
    expect(changesIn(await shop.promote(shop.live, { from: shop.staging.id }))).toEqual(['update app', 'create later']);
    for (const from of ['nowhere', 'live', shop.live.id, (await world.aProject()).id]) {
      const { errors } = expectProblem(await shop.promote(shop.live, { from }), 404, 'project-not-found');
      expect(errors).toMatchObject([{ pointer: '/from' }]);
    }
  });

  it('restores the base versions when reverted, so it can be repeated', async () => {
    const shop = await Shop.open();
    await shop.create(shop.project, 'app', { n: 1 });
    await shop.promote(shop.live);
    await shop.put(shop.project, 'app', { n: 2 });
    await shop.create(shop.project, 'more', 1);
    const { changesets } = (await shop.promote(shop.live)).body;
    await world.asAdmin('post', `/v1/changesets/${changesets[0].id}/revert`).expect(201);
    expect((await shop.get(shop.live, 'app')).body).toMatchObject({ content: { n: 1 }, baseVersion: 1 });
    expect((await shop.overrides(shop.live, 'app')).body).toEqual([]);
    expect(changesIn(await shop.promote(shop.live))).toEqual(['update app', 'create more']);
    const rollback = { targetVersion: 1, expectedVersion: 4 };
    const path = `/v1/projects/${shop.live.id}/configs/app`;
    await world.asAdmin('post', `${path}/rollback`).send(rollback).expect(200);
    expect((await shop.get(shop.live, 'app')).body).toMatchObject({ content: { n: 1 }, baseVersion: 1 });
    const revisions = (await world.asAdmin('get', `${path}/revisions`).expect(200)).body.items;
    expect(revisions.map(({ baseVersion }: { baseVersion: number }) => baseVersion)).toEqual([1, 2, 1, 2, 1]);
  });

  it('fails entirely if one config violates its schema, and names that config', async () => {
    const shop = await Shop.open();
    const ports = await world.aSchema({ type: 'object', maxProperties: 2 });
    await shop.create(shop.project, 'good', 1);
    await shop.create(shop.project, 'bad', { a: 1 }, ports);
    await shop.promote(shop.live, { keys: ['bad'] });
    await shop.put(shop.live, 'bad', { a: 1, b: 1 });
    await shop.put(shop.project, 'bad', { a: 1, c: 1 });
    const { errors } = expectProblem(await shop.promote(shop.live), 422, 'content-invalid');
    expect(errors).toMatchObject([{ pointer: '/configs/bad/content', keyword: 'maxProperties' }]);
    expect((await shop.get(shop.live, 'good')).status).toBe(404);
    const dryRun = (await shop.promote(shop.live, { dryRun: true })).body.changesets;
    expect(dryRun).toMatchObject([
      {
        valid: false,
        items: [
          { key: 'bad', errors },
          { key: 'good', errors: [] },
        ],
      },
    ]);
  });

  it('preserves the notation of numbers', async () => {
    const shop = await Shop.open();
    const create = (text: string) => `{"key":"n","schemaId":"${anySchema.id}","content":${text}}`;
    const text = '{"id":9007199254740993,"rate":1.0}';
    const path = `/v1/projects/${shop.project.id}/configs`;
    await world.asAdmin('post', path).type('application/json').send(create(text)).expect(201);
    await shop.promote(shop.live);
    expect((await shop.get(shop.live, 'n')).text).toContain(`"content":${text}`);
    const override = { content: '{"id":9007199254740992,"rate":1.0}', path: `/v1/projects/${shop.live.id}/configs/n` };
    const put = `{"expectedVersion":1,"content":${override.content}}`;
    await world.asAdmin('put', override.path).type('application/json').send(put).expect(200);
    expect((await shop.overrides(shop.live, 'n')).text).toBe(
      '[{"pointer":"/id","value":9007199254740992,"parentValue":9007199254740993}]',
    );
  });

  it('is applied only once when retried with the same Idempotency-Key', async () => {
    const shop = await Shop.open();
    await shop.create(shop.project, 'app', { n: 1 });
    const send = () =>
      world
        .asAdmin('post', `/v1/projects/${shop.live.id}/promotions`)
        .set('Idempotency-Key', shop.live.id)
        .send({})
        .expect(200);
    const first = (await send()).body;
    await shop.put(shop.project, 'app', { n: 2 });
    expect((await send()).body.changesets).toEqual(first.changesets);
    expect((await shop.get(shop.live, 'app')).body.version).toBe(1);
  });

  it('merges a large config', async () => {
    const shop = await Shop.open();
    await shop.create(shop.project, 'large', { text: 'x'.repeat(30_000), n: 1 });
    await shop.promote(shop.live);
    await shop.put(shop.live, 'large', { text: 'x'.repeat(30_000), n: 2 });
    await shop.put(shop.project, 'large', { text: 'y'.repeat(30_000), n: 1 });
    expect(changesIn(await shop.promote(shop.live))).toEqual(['update large']);
    expect((await shop.get(shop.live, 'large')).body.content).toEqual({ text: 'y'.repeat(30_000), n: 2 });
  });
});

describe('promotion access', () => {
  it('requires write access to the environment and read access to the source', async () => {
    const shop = await Shop.open();
    await shop.create(shop.project, 'app', { n: 1 });
    await shop.promote(shop.live);
    await shop.put(shop.project, 'app', { n: 2 });
    const editor = await world.aUser();
    const grant = (project: TestProject, role: string) =>
      world.asAdmin('post', `/v1/projects/${project.id}/roles`).send({ userId: editor.userId, role }).expect(201);
    expectProblem(await shop.promote(shop.live, {}, editor), 404, 'project-not-found');
    await grant(shop.live, 'editor');
    const withoutBaseRole = expectProblem(await shop.promote(shop.live, {}, editor), 404, 'project-not-found');
    expect(withoutBaseRole.detail).toContain("the environment's base project");
    expectProblem(await shop.overrides(shop.live, 'app', editor), 404, 'project-not-found');
    await grant(shop.project, 'viewer');
    expect(changesIn(await shop.promote(shop.live, {}, editor))).toEqual(['update app']);
    await shop.create(shop.project, 'new', 1);
    const { errors } = expectProblem(await shop.promote(shop.live, {}, editor), 403, 'forbidden');
    expect(errors).toMatchObject([{ pointer: '/configs/new' }]);
    expectProblem(await shop.promote(shop.live, { from: 'staging' }, editor), 404, 'project-not-found');
  });

  it('is rejected for a project that is not an environment', async () => {
    const shop = await Shop.open();
    await shop.create(shop.project, 'app', 1);
    expectProblem(await shop.promote(shop.project), 409, 'not-an-environment');
    expectProblem(await shop.overrides(shop.project, 'app'), 409, 'not-an-environment');
    const invalid = expectProblem(
      await shop.promote(shop.live, { keys: [], to: unique('x') }),
      400,
      'validation-failed',
    );
    expect(invalid.errors?.map(({ pointer }) => pointer).sort()).toEqual(['/keys', '/to']);
  });
});
