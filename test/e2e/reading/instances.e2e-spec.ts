import { connect } from '../../../libs/client/src';
import type { InstancesDto } from '../../../apps/server/src/delivery/instances/instances.dto';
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
    const common = { app: 'shop', sdk, node: expect.any(String), connectedSince: expect.any(String), lost: false };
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
    expect(await listInstances()).toEqual(empty);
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
    const { modIndex } = await fixture.update('app', 2);
    await stream.first(2);
    expect((await onlyInstance())?.appliedIndex).toBeLessThan(modIndex);
    stream.close();
    await eventually('the instance is marked as lost', async () => (await onlyInstance())?.lost || undefined);
    await send({ ...report, leaving: true }).expect(204);
    expect(await onlyInstance()).toBeUndefined();
    await send(report, 'cfg_unknown').expect(401);
    await send({ ...report, app: '' }).expect(400);
  });

  it('withholds a problem while a config with a secret is not applied, and otherwise masks complete secrets', async () => {
    const putSecret = (body: object) => world.asAdmin('put', fixture.path('secrets/db')).send(body).expect(200);
    await putSecret({ value: 'kept-value' });
    const limitedKey = await world.anApiKey(fixture.project, 'mail', ['mail']);
    const problem = 'pg://a:p%40ss%2Fword-1@db near "ss/wor", not kept-value';
    const shownFor = async (apiKey: string, index: number): Promise<unknown> => {
      const report = { app: 'shop', instance: 'one', index, problem };
      await world.http('post', '/v1/watch/applied').set('X-API-Key', apiKey).send(report).expect(204);
      return (await listInstances()).items;
    };
    const { apiKey } = fixture.project;
    expect(await shownFor(apiKey, 0)).toMatchObject([{ problem: problem.replace('kept-value', '***') }]);

    await putSecret({ value: 'p@ss/word-1', keepPrevious: true });
    const { modIndex: index } = await fixture.create('db', { password: { $secret: 'db' } });
    const masked = [{ problem: 'pg://a:***@db near "ss/wor", not ***' }];
    expect(await shownFor(apiKey, index - 1)).toMatchObject([
      { problem: expect.stringMatching(/^See the instance's log/) },
    ]);
    expect(await shownFor(apiKey, index)).toMatchObject(masked);
    expect(await shownFor(limitedKey, index - 1)).toMatchObject(masked);
  });
});
