import type { Response } from 'supertest';
import { ChangeRequestPublisher } from '../../../apps/server/src/changes/change-requests/publishing/change-request-publisher';
import { changesetLimits } from '../../../apps/server/src/changes/changesets/changeset-size';
import { ChangesetWriter } from '../../../apps/server/src/changes/changesets/changeset-writer';
import { Rejected } from '../../../apps/server/src/common/problems/rejected';
import { ChangeValidator } from '../../../apps/server/src/content/configs/change-validator';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Method, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

interface Write {
  readonly method: Method;
  readonly path: string;
  readonly body?: object;
  readonly status: number;
  /** A field that only the first response includes. */
  readonly secret?: 'apiKey';
}

let world: World;
let project: TestProject;
let schema: TestSchema;
beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  schema = await world.aSchema({});
});

const configs = (): string => `/v1/projects/${project.id}/configs`;
const aConfigPath = async (): Promise<string> => `${configs()}/${(await world.aConfig(project, schema)).key}`;
const anEmail = (): string => `${unique('user')}@example.com`;
const password = 'correct horse battery';

const writes: Readonly<Record<string, () => Write | Promise<Write>>> = {
  'creating a user': () => ({ method: 'post', path: '/v1/users', body: { email: anEmail(), password }, status: 201 }),
  'changing a user': async () => {
    const { userId } = await world.aUser();
    return {
      method: 'patch',
      path: `/v1/users/${userId}`,
      body: { name: 'new', password: 'another password' },
      status: 200,
    };
  },
  'deleting a user': async () => ({ method: 'delete', path: `/v1/users/${(await world.aUser()).userId}`, status: 204 }),
  'creating a project': () => ({
    method: 'post',
    path: '/v1/projects',
    body: { name: unique('p') },
    status: 201,
    secret: 'apiKey',
  }),
  'changing a project': () => ({
    method: 'patch',
    path: `/v1/projects/${project.id}`,
    body: { description: 'x' },
    status: 200,
  }),
  'deleting a project': async () => ({
    method: 'delete',
    path: `/v1/projects/${(await world.aProject()).id}`,
    status: 204,
  }),
  'a new API key': () => ({
    method: 'post',
    path: `/v1/projects/${project.id}/api-key/regenerate`,
    // The key's expiry also writes an audit record, which must not happen during these tests.
    body: { gracePeriodSeconds: 3600 },
    status: 200,
    secret: 'apiKey',
  }),
  'granting a role': async () => {
    const { email } = await world.aUser();
    return { method: 'post', path: `/v1/projects/${project.id}/roles`, body: { email, role: 'viewer' }, status: 201 };
  },
  'changing a role': async () => {
    const { userId } = await world.aMember(project, 'viewer');
    return {
      method: 'patch',
      path: `/v1/projects/${project.id}/roles/${userId}`,
      body: { role: 'editor' },
      status: 200,
    };
  },
  'revoking a role': async () => {
    const { userId } = await world.aMember(project, 'viewer');
    return { method: 'delete', path: `/v1/projects/${project.id}/roles/${userId}`, status: 204 };
  },
  'creating a schema': () => ({
    method: 'post',
    path: '/v1/schemas',
    body: { name: unique('s'), content: {} },
    status: 201,
  }),
  'changing a schema': async () => {
    const { id } = await world.aSchema({});
    return { method: 'put', path: `/v1/schemas/${id}`, body: { content: true, expectedVersion: 1 }, status: 200 };
  },
  'deleting a schema': async () => ({
    method: 'delete',
    path: `/v1/schemas/${(await world.aSchema({})).id}`,
    status: 204,
  }),
  'creating a config': () => ({
    method: 'post',
    path: configs(),
    body: { key: unique('config'), schemaId: schema.id, content: { a: [1, null] } },
    status: 201,
  }),
  'changing a config': async () => ({
    method: 'put',
    path: await aConfigPath(),
    body: { content: { b: 2 }, expectedVersion: 1 },
    status: 200,
  }),
  'rolling a config back': async () => ({
    method: 'post',
    path: `${await aConfigPath()}/rollback`,
    body: { targetVersion: 1, expectedVersion: 1 },
    status: 200,
  }),
  'deleting a config': async () => ({ method: 'delete', path: await aConfigPath(), status: 204 }),
};

const send = async ({ method, path, body }: Write, key: string): Promise<Response> =>
  world.asAdmin(method, path).set('Idempotency-Key', key).send(body);
const without = (body: object, name: string | undefined): object =>
  Object.fromEntries(Object.entries(body).filter(([field]) => field !== name));

describe.each(Object.entries(writes))('%s twice with the same Idempotency-Key', (_name, prepare) => {
  it('is applied once and returns the same response without secrets, and a different request is rejected', async () => {
    const [write, key] = [await prepare(), unique('once')];
    const first = await send(write, key);
    expect([first.status, first.text]).toEqual([write.status, expect.any(String)]);
    const repeated = await send(write, key);
    expect(repeated.status).toBe(first.status);
    expect(repeated.body).toEqual(without(first.body, write.secret));
    if (write.secret) expect(first.body[write.secret]).toMatch(/^cfg_/);
    expect(repeated.headers['location']).toBe(first.headers['location']);
    expect(repeated.headers['etag']).toBe(first.headers['etag']);
    const other = await send({ ...write, body: { ...write.body, more: 1 } }, key);
    expectProblem(
      other,
      other.status === 400 ? 400 : 422,
      other.status === 400 ? 'validation-failed' : 'idempotency-mismatch',
    );
    const { body } = await world.asAdmin('get', '/v1/audit?limit=1').expect(200);
    expect(body.items[0].requestId).toBe(first.headers['x-request-id']);
  });
});

describe('an Idempotency-Key', () => {
  it('also replays a rejection', async () => {
    const path = await aConfigPath();
    const early: Write = { method: 'put', path, body: { content: 1, expectedVersion: 2 }, status: 409 };
    const key = unique('once');
    expectProblem(await send(early, key), 409, 'version-conflict');
    await world.asAdmin('put', path).send({ content: 2, expectedVersion: 1 }).expect(200);
    // The request would succeed now, but its first outcome is replayed.
    expectProblem(await send(early, key), 409, 'version-conflict');
    const other: Write = { ...early, body: { content: 3, expectedVersion: 2 }, status: 422 };
    expectProblem(await send(other, key), 422, 'idempotency-mismatch');
  });

  it('is scoped to one user and one request, so it is rejected on another path but free for other users', async () => {
    const [ada, key] = [await world.aMember(project, 'admin'), unique('once')];
    const [adminPath, adaPath] = [await aConfigPath(), await aConfigPath()];
    const change = { content: 7, expectedVersion: 1 };
    await world.asAdmin('put', adminPath).set('Idempotency-Key', key).send(change).expect(200);
    for (const path of [adaPath, `${adminPath}/`, adminPath.replace('/v1/projects', '/v1/Projects')])
      expectProblem(
        await world.asAdmin('put', path).set('Idempotency-Key', key).send(change),
        422,
        'idempotency-mismatch',
      );
    await world.asAdmin('get', adaPath).set('Idempotency-Key', 'not a key').expect(200);
    const asAda = world
      .as(ada, 'put', adminPath)
      .set('Idempotency-Key', key)
      .send({ ...change, expectedVersion: 2 });
    expect((await asAda.expect(200)).body).toMatchObject({ version: 3, updatedBy: ada.userId });
  });

  it("replays the outcome even if the change revoked the caller's permission", async () => {
    const ada = await world.aMember(project, 'admin');
    const leave = () =>
      world.as(ada, 'delete', `/v1/projects/${project.id}/roles/${ada.userId}`).set('Idempotency-Key', 'leave').send();
    await leave().expect(204);
    await leave().expect(204);
    await world.as(ada, 'get', `/v1/projects/${project.id}`).expect(404);
  });

  it('returns the same outcome to concurrent requests', async () => {
    const [path, key] = [await aConfigPath(), unique('once')];
    const change: Write = { method: 'put', path, body: { content: 'once', expectedVersion: 1 }, status: 200 };
    const responses = await Promise.all(Array.from({ length: 16 }, () => send(change, key)));
    expect(new Set(responses.map(({ status, body }) => `${status} ${body.version}`))).toEqual(new Set(['200 2']));
    expect((await world.asAdmin('get', path).expect(200)).body.version).toBe(2);
  });

  it('is ignored on /auth, where outcomes are not stored', async () => {
    const { email, password: secret } = await world.aUser();
    const logIn = async () =>
      world
        .http('post', '/v1/auth/login')
        .set('Idempotency-Key', 'login')
        .send({ email, password: secret })
        .expect(200);
    const [one, two] = [await logIn(), await logIn()];
    expect(two.body.refreshToken).not.toBe(one.body.refreshToken);
  });
});

describe('a write with an Idempotency-Key that finds its config deleted', () => {
  afterEach(() => jest.restoreAllMocks());

  const update = (key: string): Write => ({
    method: 'put',
    path: `${configs()}/${key}`,
    body: { content: 1 },
    status: 200,
  });
  const item = (key: string) => ({
    projectId: project.id,
    key,
    operation: 'patch',
    patch: [{ op: 'replace', path: '', value: 1 }],
  });
  const changeset = (...items: readonly object[]): Write => ({
    method: 'post',
    path: '/v1/changesets',
    body: { title: 'Edit', items },
    status: 201,
  });
  const rollback = (key: string): Write => ({
    method: 'post',
    path: `${configs()}/${key}/rollback`,
    body: { targetVersion: 1 },
    status: 200,
  });
  const sendUnconditionally = async ({ method, path, body }: Write, key: string): Promise<Response> =>
    world.asAdmin(method, path).set({ 'Idempotency-Key': key, 'If-Match': '*' }).send(body);
  const create = (key: string) =>
    world.asAdmin('post', configs()).send({ key, schemaId: schema.id, content: 'new' }).expect(201);

  /** Resolves once the next call has begun, with a function that lets it continue. */
  const stall = (method: 'prepareUpdate' | 'prepareRollback'): Promise<() => void> =>
    new Promise((onStalled) => {
      const validator = world.app.get(ChangeValidator);
      const original = validator[method];
      jest.spyOn(validator, method).mockImplementationOnce(async (...args: unknown[]) => {
        await new Promise<void>((resume) => onStalled(resume));
        return Reflect.apply(original, validator, args);
      });
    });

  describe.each([
    ['an update', update, 'prepareUpdate'],
    ['a rollback', rollback, 'prepareRollback'],
  ] as const)('%s', (_name, writeOf, method) => {
    it('is not applied by a stalled attempt after the config is created again', async () => {
      const [{ key }, once] = [await world.aConfig(project, schema), unique('once')];
      const stalled = stall(method);
      const first = sendUnconditionally(writeOf(key), once);
      const resume = await stalled;
      await world.asAdmin('delete', `${configs()}/${key}`).expect(204);
      expect((await sendUnconditionally(writeOf(key), once)).body.code).toBe('config-not-found');
      await create(key);
      resume();
      expect((await first).status).toBe(404);
      expect((await world.asAdmin('get', `${configs()}/${key}`)).body).toMatchObject({ version: 3, content: 'new' });
    });

    it('reports success if another attempt was applied before the deletion', async () => {
      const [{ key }, once] = [await world.aConfig(project, schema), unique('once')];
      const stalled = stall(method);
      const first = sendUnconditionally(writeOf(key), once);
      const resume = await stalled;
      const applied = await sendUnconditionally(writeOf(key), once);
      await world.asAdmin('delete', `${configs()}/${key}`).expect(204);
      resume();
      expect(await first).toMatchObject({ status: 200, body: applied.body });
    });
  });

  it("replays a changeset's errors", async () => {
    const [key, once] = [unique('missing'), unique('once')];
    const rejection = { code: 'config-not-found', errors: [{ pointer: '/items/0' }] };
    expect((await send(changeset(item(key)), once)).body).toMatchObject(rejection);
    await create(key);
    expect((await send(changeset(item(key)), once)).body).toMatchObject(rejection);
  });

  it('does not store errors about content', async () => {
    const { key } = await world.aConfig(project, schema);
    const invalid = { ...item(key), patch: [{ op: 'remove', path: '/private' }] };
    const once = unique('once');
    expect((await send(changeset(item(unique('missing')), invalid), once)).body).toMatchObject({
      code: 'config-not-found',
      errors: { length: 2 },
    });
    expect((await send(changeset(item(key)), once)).status).toBe(201);
  });
});

describe('a change that needs several change requests', () => {
  let baseId: string;
  let projectId: string;
  beforeEach(async () => {
    const [base, schema] = [await world.aProject(), await world.aSchema({})];
    for (const key of ['a', 'b']) await world.aConfig(base, schema, key, {});
    baseId = base.id;
    projectId = (await world.asAdmin('post', `/v1/projects/${baseId}/environments`).send({ name: 'live' })).body.id;
    jest.replaceProperty<{ items: number }, 'items'>(changesetLimits, 'items', 1);
  });
  afterEach(() => jest.restoreAllMocks());

  const post = (path: string, body: object) => world.asAdmin('post', path).set('Idempotency-Key', projectId).send(body);
  const promote = () =>
    post('/v1/requests', { title: 'Promote', source: 'ci', promotion: { projectId }, publishOnApproval: true });
  const readAll = (ids: readonly string[]) =>
    Promise.all(ids.map(async (id) => (await world.asAdmin('get', `/v1/requests/${id}`)).body));
  const bothIn = (state: string) => ['a', 'b'].map((key) => ({ state, items: [{ key }] }));
  function failSecondOpening(): void {
    const writer = world.app.get(ChangesetWriter);
    const prepare = writer.prepare.bind(writer);
    jest
      .spyOn(writer, 'prepare')
      .mockImplementation((items, ...rest) =>
        items[0]?.key === 'b' ? Promise.reject(new Rejected('not-ready')) : prepare(items, ...rest),
      );
  }
  const recover = (): void => jest.spyOn(world.app.get(ChangesetWriter), 'prepare').mockRestore();

  it('opens the rest of a promotion on a retry, and returns all of them on the next', async () => {
    await world.asAdmin('put', `/v1/projects/${projectId}/protection`).send({ approvals: 1 }).expect(200);
    failSecondOpening();
    await promote().expect(504);
    recover();
    const { id, others = [] } = (await promote().expect(201)).body;
    expect(await readAll([id, ...others])).toMatchObject(bothIn('open'));
    expect((await promote().expect(201)).body).toMatchObject({ id, others });
  });

  it('opens the rest of an import on a retry, and publishes nothing', async () => {
    const file = (await world.asAdmin('get', `/v1/projects/${baseId}/export`)).body;
    const importFile = () => post(`/v1/projects/${projectId}/import?request=true`, file);
    failSecondOpening();
    await importFile().expect(504);
    recover();
    const { requests } = (await importFile().expect(200)).body;
    expect(await readAll(requests)).toMatchObject(bothIn('approved'));
    expect((await importFile().expect(200)).body).toMatchObject({ requests });
  });

  it('fails again if one of them could not be published and was withdrawn', async () => {
    const publisher = world.app.get(ChangeRequestPublisher);
    jest.spyOn(publisher, 'publishOrStart').mockRejectedValueOnce(new Rejected('version-conflict'));
    await promote().expect(409);
    expectProblem(await promote(), 409, 'request-not-ready');
  });
});
