import { connect } from '../../../libs/client/src';
import type { InstancesDto } from '../../../apps/server/src/instances/instances.dto';
import { EventStream } from '../../support/event-stream';
import { eventually } from '../../support/eventually';
import { sharedWorld } from '../../support/one-node';
import { Watching } from '../../support/watching';
import type { World } from '../../support/world';

let world: World;
let at: Watching;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (at = await Watching.in(world)));
afterEach(() => at.close());

const instances = async (): Promise<InstancesDto> =>
  (await world.asAdmin('get', at.path('instances')).expect(200)).body as InstancesDto;

describe('GET /v1/projects/{id}/instances', () => {
  it('reports what each instance has applied within two seconds of a change, and removes instances that shut down cleanly', async () => {
    await at.create('app', 1);
    const { modIndex: unwatched } = await at.create('other', 1);
    const options = { urls: world.url, apiKey: at.project.apiKey, app: 'shop', keys: ['app'], waitMs: 60_000 };
    const clients = await Promise.all(['b', 'a'].map((instance) => connect({ ...options, instance })));
    const connected = await eventually('both are listed', async () => {
      const { items } = await instances();
      return items.length === 2 ? items : undefined;
    });
    const sdk = expect.stringMatching(/^config-guardian-client\/\d+\.\d+\.\d+ node\//);
    const common = { app: 'shop', sdk, node: expect.any(String), connectedSince: expect.any(String), lost: false };
    expect(connected).toEqual(
      ['a', 'b'].map((instance) => ({ ...common, instance, appliedIndex: expect.any(Number) })),
    );
    expect(Math.min(...connected.map(({ appliedIndex }) => appliedIndex))).toBeGreaterThanOrEqual(unwatched);
    const { modIndex } = await at.update('app', 2);
    await eventually('both have applied the change', async () =>
      (await instances()).items.every(({ appliedIndex }) => appliedIndex >= modIndex),
    );
    // A change to an unwatched config counts as applied without a report.
    const { modIndex: foreign } = await at.update('other', 2);
    await eventually('both are past that index', async () =>
      (await instances()).items.every(({ appliedIndex }) => appliedIndex >= foreign),
    );
    await Promise.all(clients.map((client) => client.close()));
    const nobody = { items: [], index: expect.any(Number), unreachableNodes: [], startingNodes: expect.any(Array) };
    expect(await instances()).toEqual(nobody);
  });

  it('shows only reported progress, and marks an instance that disconnects abruptly as lost', async () => {
    await at.create('app', 1);
    const headers = { 'X-Config-App': 'caf%C3%A9', 'X-Config-Instance': 'one', 'User-Agent': 'curl' };
    const stream = await EventStream.open(`${world.url}/v1/watch/${at.project.apiKey}`, { headers, lastEventId: '0' });
    await stream.first(1);
    const only = async () => (await instances()).items[0];
    expect(await only()).toMatchObject({ app: 'café', instance: 'one', sdk: 'curl', appliedIndex: 0, lost: false });
    const report = { app: 'café', instance: 'one', index: at.applied };
    const send = (body: object, apiKey = at.project.apiKey) =>
      world.http('post', '/v1/watch/applied').set('X-API-Key', apiKey).send(body);
    await send(report).expect(204);
    expect(await only()).toMatchObject({ appliedIndex: at.applied });
    const { modIndex } = await at.update('app', 2);
    await stream.first(2);
    expect((await only())?.appliedIndex).toBeLessThan(modIndex);
    stream.close();
    await eventually('it is lost', async () => (await only())?.lost || undefined);
    await send({ ...report, leaving: true }).expect(204);
    expect(await only()).toBeUndefined();
    await send(report, 'cfg_unknown').expect(401);
    await send({ ...report, app: '' }).expect(400);
  });
});
