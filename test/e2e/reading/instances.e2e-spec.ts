import { connect } from '../../../libs/client/src';
import type { InstancesDto } from '../../../apps/server/src/safety/instances/instances.dto';
import { EventStream } from '../../support/delivery/event-stream';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { WatchFixture } from '../../support/delivery/watch-fixture';
import type { World } from '../../support/node/world';

let world: World;
let fixture: WatchFixture;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (fixture = await WatchFixture.forWorld(world)));
afterEach(() => fixture.close());

const listInstances = async (): Promise<InstancesDto> =>
  (await world.asAdmin('get', fixture.path('instances')).expect(200)).body as InstancesDto;

describe('GET /v1/projects/{id}/instances', () => {
  it('reports what each instance has applied, and removes instances that shut down cleanly', async () => {
    await fixture.create('app', 1);
    const { modIndex: unwatched } = await fixture.create('other', 1);
    const options = { urls: world.url, apiKey: fixture.project.apiKey, app: 'shop', keys: ['app'], waitMs: 60_000 };
    const clients = await Promise.all(['b', 'a'].map((instance) => connect({ ...options, instance })));
    const connected = await eventually('both are listed', async () => {
      const { items } = await listInstances();
      return items.length === 2 ? items : undefined;
    });
    const sdk = expect.stringMatching(/^config-guardian-client\/\d+\.\d+\.\d+ node\//);
    const common = {
      projectId: fixture.project.id,
      app: 'shop',
      sdk,
      node: expect.any(String),
      connectedSince: expect.any(String),
      lost: false,
    };
    expect(connected).toEqual(
      ['a', 'b'].map((instance) => ({ ...common, instance, apiKeyName: 'default', appliedIndex: expect.any(Number) })),
    );
    expect(Math.min(...connected.map(({ appliedIndex }) => appliedIndex))).toBeGreaterThanOrEqual(unwatched);
    const { modIndex } = await fixture.update('app', 2);
    await eventually('both have applied the change', async () =>
      (await listInstances()).items.every(({ appliedIndex }) => appliedIndex >= modIndex),
    );
    // A change to an unwatched config counts as applied without a report.
    const { modIndex: foreign } = await fixture.update('other', 2);
    await eventually('both are past that index', async () =>
      (await listInstances()).items.every(({ appliedIndex }) => appliedIndex >= foreign),
    );
    await Promise.all(clients.map((client) => client.close()));
    const empty = { items: [], index: expect.any(Number), unreachableNodes: [], startingNodes: expect.any(Array) };
    expect(await listInstances()).toEqual({
      ...empty,
      pendingRestarts: [],
      restarts: [],
      failingApps: [],
      workingApps: [],
    });
  });

  it.each([
    ['an agent', true, { 'User-Agent': 'config-guardian-client/0.9.0 node/24', 'X-Config-Applied': '0' }],
    ['a JVM', true, { 'User-Agent': 'config-guardian-client/0.9.0 java/21' }],
    ['a Node process', undefined, { 'User-Agent': 'config-guardian-client/0.9.0 node/24' }],
    [
      'a Go process that is behind',
      undefined,
      { 'User-Agent': 'config-guardian-client/0.9.0 go/1', 'X-Config-Applied': '0' },
    ],
  ])('reports whether %s handles SIGTERM once it is lost', async (_name, handlesSigterm, traits) => {
    const headers = { 'X-Config-App': 'shop', 'X-Config-Instance': 'one', ...traits };
    const stream = await EventStream.open(`${world.url}/v1/watch/${fixture.project.apiKey}`, { headers });
    await eventually('it is listed', async () => (await listInstances()).items[0]);
    stream.close();
    const instance = await eventually('it is lost', async () => (await listInstances()).items.find(({ lost }) => lost));
    expect(instance.handlesSigterm).toBe(handlesSigterm);
  });

  it.each([
    ['incomplete', 'incomplete'],
    ['any other text', undefined],
  ])('shows the fallback problem "%s" as %s', async (header, fallbackProblem) => {
    const headers = { 'X-Config-App': 'shop', 'X-Config-Instance': 'one', 'X-Config-Fallback': header };
    const stream = await EventStream.open(`${world.url}/v1/watch/${fixture.project.apiKey}`, { headers });
    const instance = await eventually('it is listed', async () => (await listInstances()).items[0]);
    stream.close();
    expect(instance.fallbackProblem).toBe(fallbackProblem);
  });

  it('shows only reported progress, and marks an instance that disconnects abruptly as lost', async () => {
    await fixture.create('app', 1);
    const headers = { 'X-Config-App': 'caf%C3%A9', 'X-Config-Instance': 'one', 'User-Agent': 'curl' };
    const stream = await EventStream.open(`${world.url}/v1/watch/${fixture.project.apiKey}`, {
      headers,
      lastEventId: '0',
    });
    await stream.first(1);
    const onlyInstance = async () => (await listInstances()).items[0];
    expect(await onlyInstance()).toMatchObject({
      app: 'café',
      instance: 'one',
      sdk: 'curl',
      appliedIndex: 0,
      lost: false,
    });
    const report = { app: 'café', instance: 'one', index: fixture.appliedIndex };
    const send = (body: object, apiKey = fixture.project.apiKey) =>
      world.http('post', '/v1/watch/applied').set('X-API-Key', apiKey).send(body);
    await send(report).expect(204);
    expect(await onlyInstance()).toMatchObject({ appliedIndex: fixture.appliedIndex });
    const failure = { key: 'app', kind: 'listener' };
    await send({
      ...report,
      failures: [
        { ...failure, text: 'hunter2' },
        { key: 'hunter2', kind: 'parse' },
      ],
    }).expect(204);
    expect((await onlyInstance())?.failures).toEqual([failure]);
    await send({ ...report, failures: [{ key: 'app', kind: 'hunter2' }] }).expect(400);
    await send(report).expect(204);
    expect(await onlyInstance()).not.toHaveProperty('failures');
    const { modIndex } = await fixture.update('app', 2);
    await stream.first(2);
    expect((await onlyInstance())?.appliedIndex).toBeLessThan(modIndex);
    stream.close();
    await eventually('the instance is marked as lost', async () => (await onlyInstance())?.lost || undefined);
    await send({ ...report, leaving: true }).expect(204);
    expect(await onlyInstance()).toBeUndefined();
    await send(report, 'cfg_unknown').expect(401);
    await send({ ...report, app: '' }).expect(400);
    for (const field of [{ index: -1 }, { serviceUptimeMs: '1' }, { stopAgeMs: 0.5 }, { candidates: [{ key: 'app' }] }])
      await send({ ...report, service: { index: 1, serviceUptimeMs: 1, ...field } }).expect(400);
  });

  it.each([
    ['a NUL', 'nul\0x', false],
    ['a line break', 'a\nb', true],
    ['64 characters of four bytes', '😀'.repeat(64), true],
    ['65 characters', 'é'.repeat(65), false],
  ])('treats a name with %s alike in a stream and in a report', async (_case, app, isValid) => {
    const { apiKey } = fixture.project;
    const headers = { 'X-API-Key': apiKey, 'X-Config-App': encodeURIComponent(app), 'X-Config-Instance': 'one' };
    const stream = await EventStream.open(`${world.url}/v1/watch`, { headers });
    try {
      expect((await listInstances()).items).toMatchObject(isValid ? [{ app }] : []);
      const goodbye = { app, instance: 'one', index: 0, leaving: true };
      await world
        .http('post', '/v1/watch/applied')
        .set('X-API-Key', apiKey)
        .send(goodbye)
        .expect(isValid ? 204 : 400);
      expect((await listInstances()).items).toEqual([]);
    } finally {
      stream.close();
    }
  });

  it('shows which instances wait for a restart, for the configs that exist and that their API key permits', async () => {
    for (const key of ['db', 'mail', 'menu']) await fixture.create(key, 1);
    const limitedKey = await world.anApiKey(fixture.project, 'db', ['db*']);
    const report = (instance: string, apiKey: string, fields: object) =>
      world
        .http('post', '/v1/watch/applied')
        .set('X-API-Key', apiKey)
        .send({ app: 'shop', instance, index: fixture.appliedIndex, ...fields })
        .expect(204);
    await report('a', fixture.project.apiKey, { unreadKeys: ['db', 'hunter2', 'mail'] });
    await report('b', limitedKey, { unreadKeys: ['db', 'menu'] });
    await report('c', fixture.project.apiKey, {});
    expect(await listInstances()).toMatchObject({
      items: [{ unreadKeys: ['db', 'mail'] }, { unreadKeys: ['db'] }, { instance: 'c' }],
      pendingRestarts: [
        { key: 'db', app: 'shop', pendingCount: 2, instanceCount: 3, instances: ['a', 'b'] },
        { key: 'mail', app: 'shop', pendingCount: 1, instanceCount: 2, instances: ['a'] },
      ],
    });
    expect((await world.asAdmin('get', fixture.path('instances?key=mail'))).body).toMatchObject({
      items: [{ unreadKeys: ['mail'] }, { instance: 'c' }],
      pendingRestarts: [{ key: 'mail', pendingCount: 1, instanceCount: 2 }],
    });

    await report('a', fixture.project.apiKey, {});
    const baseline = { seconds: 600, responses: { all: 1, bad: 0 } };
    await report('c', fixture.project.apiKey, { client: 'worker', unreadKeys: ['db'], baseline });
    expect((await listInstances()).pendingRestarts).toMatchObject([{ key: 'db', instances: ['b', 'c'] }]);
  });

  describe('a problem', () => {
    const withheld = /^See the instance's log/;
    const putSecret = (name: string, body: object) =>
      world
        .asAdmin('put', fixture.path(`secrets/${name}`))
        .send(body)
        .expect(200);

    async function shownFor(apiKey: string, problem: string): Promise<string | undefined> {
      const report = { app: 'shop', instance: 'one', index: (await listInstances()).index, problem };
      await world.http('post', '/v1/watch/applied').set('X-API-Key', apiKey).send(report).expect(204);
      return (await listInstances()).items[0]?.problem;
    }

    it('is withheld if the API key can read a config that has ever used a secret', async () => {
      const problem = 'cannot log in with hunter2';
      expect(await shownFor(fixture.project.apiKey, problem)).toBe(problem);
      await putSecret('db', { value: 'hunter2' });
      await putSecret('other', { value: 'still in use' });
      const contents = {
        unchanged: { $secret: 'other' },
        updated: { $secret: 'db' },
        erased: { $secret: 'db' },
        deleted: { $template: 'pg://shop:{{secret db}}@db' },
      };
      for (const [key, content] of Object.entries({ ...contents, plain: 1 })) await fixture.create(key, content);
      for (const key of ['updated', 'erased']) await fixture.update(key, 'none');
      await world
        .asAdmin('post', fixture.path('configs/erased/erasures'))
        .send({ versions: [1] })
        .expect(200);
      await world.asAdmin('delete', fixture.path('configs/deleted?accept=deletes-followed-config')).expect(204);
      await world.asAdmin('delete', fixture.path('secrets/db')).expect(204);

      const shownForReaderOf = async (key: string) =>
        shownFor(await world.anApiKey(fixture.project, key, [`${key}*`]), problem);
      expect(await shownFor(fixture.project.apiKey, problem)).toMatch(withheld);
      for (const key of Object.keys(contents))
        expect([key, await shownForReaderOf(key)]).toEqual([key, expect.stringMatching(withheld)]);
      expect(await shownForReaderOf('plain')).toBe(problem);
    });

    it('is withheld as a whole if it quotes a secret, so an overlapping secret confirms no guess', async () => {
      const apiKey = await world.anApiKey(fixture.project, 'mail', ['mail']);
      for (const value of ['kept-value', 'hunter2']) await putSecret('db', { value, keepPrevious: true });
      const shown = await shownFor(apiKey, 'AUTH kept-value');
      expect(shown).toMatch(withheld);
      for (const guess of ['AUTH h', 'AUTH x']) {
        await putSecret('guess', { value: guess });
        expect(await shownFor(apiKey, 'AUTH hunter2')).toBe(shown);
      }
    });
  });
});
