import { setTimeout as pause } from 'node:timers/promises';
import { SchemaChecks } from '../../../apps/server/src/content/schemas/schema-checks';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Session, type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
});
afterEach(() => jest.restoreAllMocks());

const clients = (count: number): readonly number[] => Array.from({ length: count }, (_, client) => client);
const configUrl = (key: string): string => `/v1/projects/${project.id}/configs/${key}`;
const put = (key: string, content: unknown, expectedVersion: number, session: Session = world.admin) =>
  world.as(session, 'put', configUrl(key)).send({ content, expectedVersion });

describe('8 clients with the same expectedVersion', () => {
  it('let one update succeed and return 409 with the current version to the other 7', async () => {
    const { key } = await world.aConfig(project, await world.aSchema({}), unique('config'), 'before');
    const responses = await Promise.all(clients(8).map((client) => put(key, client, 1).then((response) => response)));
    const winners = responses.filter(({ status }) => status === 200);
    expect(winners).toHaveLength(1);
    for (const response of responses.filter((other) => other !== winners[0]))
      expect(expectProblem(response, 409, 'version-conflict').currentVersion).toBe(2);
    const { body } = await world.asAdmin('get', configUrl(key)).expect(200);
    expect([body.version, body.content]).toEqual([2, winners[0]?.body.content]);
    expect((await world.asAdmin('get', `${configUrl(key)}/revisions`).expect(200)).body.items).toHaveLength(2);
  });

  it('let one create succeed and return 409 to the other 7', async () => {
    const [schema, key] = [await world.aSchema({}), unique('config')];
    const create = (content: number) =>
      world.asAdmin('post', `/v1/projects/${project.id}/configs`).send({ key, schemaId: schema.id, content });
    const responses = await Promise.all(clients(8).map((client) => create(client).then((response) => response)));
    const losers = responses.filter(({ status }) => status !== 201);
    expect(losers).toHaveLength(7);
    for (const response of losers) expectProblem(response, 409, 'key-taken');
  });
});

describe('4 clients that each increment a counter, retrying on conflicts', () => {
  async function addOne(key: string): Promise<void> {
    for (;;) {
      const { body } = await world.asAdmin('get', configUrl(key)).expect(200);
      const response = await put(key, body.content + 1, body.version);
      if (response.status === 200) return;
      expectProblem(response, 409, 'version-conflict');
      await pause(Math.random() * 50);
    }
  }

  it('lose no updates', async () => {
    const { key } = await world.aConfig(project, await world.aSchema({ type: 'integer' }), unique('counter'), 0);
    await Promise.all(clients(4).map(() => addOne(key)));
    const { body } = await world.asAdmin('get', configUrl(key)).expect(200);
    expect(body).toMatchObject({ content: 4, version: 5 });
    const revisions = (await world.asAdmin('get', `${configUrl(key)}/revisions?limit=200`).expect(200)).body.items;
    expect(revisions.map(({ content }: { content: number }) => content)).toEqual([...clients(5)].reverse());
  });
});

describe('a role change between the guard and apply', () => {
  /** Runs `meanwhile` after the guard has allowed a config change, but before it is proposed. */
  function beforePropose(meanwhile: () => Promise<unknown>): void {
    const checks = world.app.get(SchemaChecks);
    const requireValid = checks.requireValid.bind(checks);
    jest.spyOn(checks, 'requireValid').mockImplementationOnce(async (...args) => {
      await meanwhile();
      return requireValid(...args);
    });
  }

  it('rejects the write if the role was revoked', async () => {
    const editor = await world.aMember(project, 'editor');
    const { key } = await world.aConfig(project, await world.aSchema({}));
    const revoke = world.asAdmin('delete', `/v1/projects/${project.id}/roles/${editor.userId}`);
    beforePropose(() => revoke.expect(204));
    expectProblem(await put(key, 'too late', 1, editor), 404, 'project-not-found');
    expect((await world.asAdmin('get', configUrl(key)).expect(200)).body.version).toBe(1);
    const { body } = await world.asAdmin('get', '/v1/audit?command=config.update&limit=1').expect(200);
    expect(body.items[0]).toMatchObject({ outcome: 'rejected', code: 'project-not-found', actorId: editor.userId });
  });

  it('rejects the write if the role was downgraded or the user was deleted', async () => {
    const [editor, leaver] = [await world.aMember(project, 'editor'), await world.aMember(project, 'editor')];
    const { key } = await world.aConfig(project, await world.aSchema({}));
    const downgrade = world
      .asAdmin('patch', `/v1/projects/${project.id}/roles/${editor.userId}`)
      .send({ role: 'viewer' });
    beforePropose(() => downgrade.expect(200));
    expectProblem(await put(key, 'too late', 1, editor), 403, 'forbidden');
    beforePropose(() => world.asAdmin('delete', `/v1/users/${leaver.userId}`).expect(204));
    expectProblem(await put(key, 'too late', 1, leaver), 401, 'unauthenticated');
  });
});

describe('concurrent updates of a schema and its config', () => {
  it('never leave a config that violates its schema', async () => {
    const outcomes = new Set<string>();
    // The later the config update starts, the more likely the schema update wins. The first and last cases force the
    // order.
    for (const start of ['before the schema', 0, 4, 16, 'after the schema'] as const) {
      const schema = await world.aSchema({ type: 'integer' });
      const { key } = await world.aConfig(project, schema, unique('config'), 1);
      const stricter = { content: { type: 'integer', maximum: 10 }, expectedVersion: 1 };
      const changeConfig = () => put(key, 200, 1).then((response) => response);
      const early = start === 'before the schema' ? await changeConfig() : undefined;
      const changed = world
        .asAdmin('put', `/v1/schemas/${schema.id}`)
        .send(stricter)
        .then((response) => response);
      await (typeof start === 'number' ? pause(start) : changed);
      const [schemaResponse, configResponse] = await Promise.all([changed, early ?? changeConfig()]);
      if (schemaResponse.status === 200) expectProblem(configResponse, 422, 'content-invalid');
      else {
        expect(expectProblem(schemaResponse, 409, 'schema-breaks-configs').breaks).toMatchObject([{ key }]);
        expect(configResponse.status).toBe(200);
      }
      outcomes.add(`${schemaResponse.status} ${configResponse.status}`);
    }
    expect([...outcomes].sort()).toEqual(['200 422', '409 200']);
  });

  it('revalidate the config if its schema changes after validation', async () => {
    const schema = await world.aSchema({ type: 'integer' });
    const { key } = await world.aConfig(project, schema, unique('config'), 1);
    const checks = world.app.get(SchemaChecks);
    const requireValid = checks.requireValid.bind(checks);
    const checked = jest.spyOn(checks, 'requireValid').mockImplementationOnce(async (...args) => {
      const closure = await requireValid(...args);
      const wider = { content: { type: ['integer', 'string'] }, expectedVersion: 1 };
      await world.asAdmin('put', `/v1/schemas/${schema.id}`).send(wider).expect(200);
      return closure;
    });
    expect((await put(key, 2, 1).expect(200)).body).toMatchObject({ version: 2, schemaVersion: 2 });
    expect(checked).toHaveBeenCalledTimes(2);
    const { body } = await world.asAdmin('get', '/v1/audit?command=config.update&limit=2').expect(200);
    expect(body.items[0]).toMatchObject({ outcome: 'applied' });
    expect(body.items.some(({ code }: { code: string | null }) => code === 'schema-changed')).toBe(false);
  });
});
