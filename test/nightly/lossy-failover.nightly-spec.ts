import { connect } from '@config-guardian/client';
import { Redis } from 'ioredis';
import { EventStream } from '../support/delivery/event-stream';
import { eventually } from '../support/common/eventually';
import { PostgresPair } from '../support/postgres/postgres-pair';
import { RedisServer, withoutRedis } from '../support/storage/redis-server';
import { SharedReplicas } from '../support/node/shared-replicas';
import { describeUnless } from '../support/runner/skip-reasons';

describeUnless(withoutRedis, 'a failover of the shared PostgreSQL', () => {
  let pair: PostgresPair;
  let redis: RedisServer;
  let replicas: SharedReplicas;
  let project: { readonly id: string; readonly apiKey: string };
  let schemaId: string;

  const api = () => replicas.clients[0]!;
  const create = (key: string) =>
    api().call('POST', `/v1/projects/${project.id}/configs`, { key, schemaId, content: 'kept' });
  const update = (key: string, content: string) =>
    api().call('PUT', `/v1/projects/${project.id}/configs/${key}`, { expectedVersion: 1, content });
  const read = (path: string) => fetch(`${api().url}/v1/read/${path}`, { headers: { 'X-API-Key': project.apiKey } });
  const currentIndex = async (key: string) => String((await read(key)).headers.get('X-Config-Index'));
  const failOver = async (key: string) => {
    await pair.failOver();
    await eventually('the replica serves again', async () => (await read(key)).ok);
  };

  beforeAll(async () => {
    [pair, redis] = await Promise.all([PostgresPair.start(), RedisServer.start()]);
    const database = { url: pair.urlOf(await pair.link()), drop: () => pair.close() };
    replicas = await SharedReplicas.start(1, { REDIS_URL: redis.url, REDIS_MIRROR: 'true' }, database);
    project = await api().call('POST', '/v1/projects', { name: 'shop' });
    ({ id: schemaId } = await api().call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} }));
  });
  afterAll(() => Promise.all([replicas.close(), redis.close()]));

  it('lets streams and long polls resume if the standby has every write', async () => {
    await create('mail');
    const before = await currentIndex('mail');
    await failOver('mail');
    const after = await currentIndex('mail');
    await create('other');
    for (const index of [before, after]) {
      expect((await read(`mail?waitIndex=${index}&wait=10ms`)).status).toBe(304);
      const headers = { 'X-API-Key': project.apiKey };
      const stream = await EventStream.open(`${api().url}/v1/watch`, { headers, lastEventId: index });
      expect(await eventually('an event arrives', () => stream.events[0])).toMatchObject({ event: 'change' });
      stream.close();
    }
    await pair.rebuildStandby();
  });

  it('returns the SDK, long polls and the Redis mirror to the surviving values, and halts rollouts, if writes were lost', async () => {
    await create('web');
    await create('staged');
    const configs = await connect({ urls: api().url, apiKey: project.apiKey, app: 'shop' });
    await eventually('the service is connected', async () => {
      const { items } = await api().call<{ items: readonly unknown[] }>('GET', `/v1/projects/${project.id}/instances`);
      return items.length > 0;
    });
    const { id, hash } = await api().call<{ id: string; hash: string }>('POST', '/v1/requests', {
      title: 'Staged',
      items: [{ projectId: project.id, key: 'staged', operation: 'update', expectedVersion: 1, content: 'bad' }],
      stages: [{ percent: 100, seconds: 3_600 }],
    });
    await api().call('POST', '/v1/rollouts', { requestId: id, hash });
    const rollout = async () => (await api().send('GET', `/v1/rollouts/${id}`)).body;
    await eventually('the service has the candidate', () => configs.get('staged') === 'bad');
    await pair.primary.setSynchronousReplication(false);
    await pair.standby.kill();
    await api().call('POST', `/v1/rollouts/${id}/halt`, {});
    await update('web', 'lost');
    await create('new');
    const lostIndex = await currentIndex('web');
    const mirror = new Redis(redis.url);
    const mirrored = (key: string) => mirror.hget(`cfg:${project.id}:${key}`, 'content');
    try {
      await eventually('the mirror has the writes', async () => (await mirrored('new')) !== null);
      await eventually('the SDK has them', () => configs.has('new'));
      expect(configs.get('web')).toBe('lost');
      await pair.primary.kill();
      await pair.standby.start();
      await failOver('web');
      expect(await (await read('web')).json()).toMatchObject({ content: 'kept' });

      const polled = await read(`web?waitIndex=${lostIndex}&wait=10ms`);
      expect(polled.status).toBe(200);
      expect(await polled.json()).toMatchObject({ version: 1, content: 'kept' });
      expect((await read(`web?waitIndex=${polled.headers.get('X-Config-Index')}&wait=10ms`)).status).toBe(304);
      await eventually('the SDK has the surviving value', () => configs.get('web') === 'kept');
      expect(configs.has('new')).toBe(false);
      await eventually('the mirror is rebuilt', async () => (await mirrored('new')) === null);
      expect(await mirrored('web')).toBe('"kept"');
      await eventually('the rollout halts again', async () => (await rollout())['state'] === 'halted');
      expect((await rollout())['reason']).toMatch(/lost writes/);
      await eventually('the candidate is withdrawn', () => configs.get('staged') === 'kept');
    } finally {
      mirror.disconnect();
      await configs.close();
    }
  });
});
