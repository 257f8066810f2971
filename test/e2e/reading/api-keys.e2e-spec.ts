import { ApiKeyUsageRecorder } from '../../../apps/server/src/delivery/read/api-key-usage-recorder';
import { eventually } from '../../support/common/eventually';
import { limitedKeyCases } from '../../support/access/limited-key-cases';
import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';
import { WatchFixture } from '../../support/delivery/watch-fixture';
import type { World } from '../../support/node/world';

describe('a limited API key', () => limitedKeyCases(sharedWorld));

describe('a named API key', () => {
  let world: World;
  let fixture: WatchFixture;
  let apiKey: string;
  beforeAll(async () => {
    world = await sharedWorld();
    fixture = await WatchFixture.forWorld(world);
    apiKey = await world.anApiKey(fixture.project, 'orders', ['orders-*', 'orders', 'orders']);
  });
  const list = async (path: string): Promise<unknown> => (await world.asAdmin('get', fixture.path(path))).body.items;
  const report = (fields: object = {}) =>
    world
      .http('post', '/v1/watch/applied')
      .set('X-API-Key', apiKey)
      .send({ app: 'a', instance: 'b', index: 1, ...fields });

  it.each([[[]], [null], ['orders'], [['']], [['*']], [['a*b']], [['a,b']], [[['a']]]])(
    'cannot have the configs %j',
    async (configs) => {
      const response = await world.asAdmin('post', fixture.path('api-keys')).send({ name: 'other', configs });
      expect(expectProblem(response, 400, 'validation-failed').errors).toMatchObject([{ pointer: '/configs' }]);
    },
  );

  it('is listed with its unmatched patterns and its instances, which count only for its configs', async () => {
    await fixture.create('orders-live', {});
    await report().expect(204);
    await world.app.get(ApiKeyUsageRecorder, { strict: false }).store();
    const day = expect.stringMatching(/^\d{4}-\d\d-\d\d$/);
    expect(await list('api-keys')).toEqual([
      {
        name: 'default',
        configs: null,
        hint: fixture.project.apiKey.slice(-4),
        instanceCount: 0,
        lastUsedAt: null,
        lastUsedOn: null,
        useRecordedSince: day,
        recentlyUsed: false,
        unmatched: [],
      },
      {
        name: 'orders',
        configs: ['orders', 'orders-*'],
        hint: apiKey.slice(-4),
        instanceCount: 1,
        lastUsedAt: expect.any(String),
        lastUsedOn: day,
        useRecordedSince: day,
        recentlyUsed: true,
        unmatched: ['orders'],
      },
    ]);
    expect(await list('instances?key=orders')).toMatchObject([{ apiKeyName: 'orders' }]);
    expect(await list('instances?key=billing')).toEqual([]);
  });

  it('counts as used while an anonymous stream is open, unlike a later key with its name', async () => {
    const curlKey = await world.anApiKey(fixture.project, 'curl', ['orders']);
    const stream = await fetch(`${world.url}/v1/watch/${curlKey}`);
    const lastUsedAt = async (): Promise<string | null | undefined> => {
      const keys = (await list('api-keys')) as { name: string; lastUsedAt: string | null }[];
      return keys.find(({ name }) => name === 'curl')?.lastUsedAt;
    };
    const first = await lastUsedAt();
    await eventually('a later use', async () => (await lastUsedAt()) !== first);
    await world.asAdmin('delete', fixture.path('api-keys/curl?accept=key-in-use')).expect(204);
    await stream.text();
    await world.anApiKey(fixture.project, 'curl', ['orders']);
    expect(await lastUsedAt()).toBeNull();
    await world.asAdmin('delete', fixture.path('api-keys/curl')).expect(204);
  });

  it("cannot test parts of another config's secret by having them masked", async () => {
    await world.asAdmin('put', fixture.path('secrets/db')).send({ value: 'correct-horse' });
    await fixture.create('billing', { $secret: 'db' });
    await report({ problem: 'correct-h' }).expect(204);
    expect(await list('instances')).toMatchObject([{ problem: 'correct-h' }]);
  });

  it('outlives the default key, and is deleted and restored with its project', async () => {
    const statusOfRead = async (): Promise<number> => (await world.http('get', `/v1/read/${apiKey}`)).status;
    expectProblem(await world.asAdmin('delete', fixture.path('api-keys/default')), 400, 'validation-failed');
    const { body } = await world.asAdmin('post', fixture.path('api-key/regenerate?accept=key-in-use')).expect(200);
    expect([body.remainingKeys, await statusOfRead()]).toEqual([['orders'], 200]);
    await world.asAdmin('delete', `/v1/projects/${fixture.project.id}?accept=deletes-followed-config`).expect(204);
    await report().expect(401);
    await world.asAdmin('post', fixture.path('restore')).expect(200);
    expect(await statusOfRead()).toBe(200);
  });
});
