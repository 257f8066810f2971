import * as fc from 'fast-check';
import { Redis } from 'ioredis';
import { Circuits } from '../../../../apps/server/src/common/resilience/circuits';
import {
  type MirrorChange,
  MirrorReplaced,
  MirrorStore,
} from '../../../../apps/server/src/delivery/mirror/mirror-store';
import { RedisConnections } from '../../../../apps/server/src/storage/redis/redis-connections';
import { aConfigWithEveryNotation } from '../../../support/content/every-notation';
import { cases } from '../../../support/runner/cases';
import { eventually } from '../../../support/common/eventually';
import { describeUnless } from '../../../support/runner/skip-reasons';
import { RedisServer, withoutRedis } from '../../../support/storage/redis-server';
import { unique } from '../../../support/node/remote-world';
import { aWorld, type TestProject, type TestSchema, type World } from '../../../support/node/world';

const silentLogger = { warn: () => undefined, info: () => undefined } as unknown as ConstructorParameters<
  typeof RedisConnections
>[2];

describeUnless(withoutRedis, 'MirrorStore', () => {
  let redis: RedisServer;
  const writers: RedisConnections[] = [];
  const stores: MirrorStore[] = [];
  beforeAll(async () => {
    redis = await RedisServer.start();
    const settings = { redisUrl: redis.url, redisTlsCa: null, redisMirror: true };
    for (const nodeId of ['node-1', 'node-2', 'node-3'])
      writers.push(new RedisConnections({ ...settings, nodeId }, new Circuits(), silentLogger));
    writers.forEach((writer) => writer.onApplicationBootstrap());
    await eventually(() => writers.every(({ mirror }) => mirror?.isHealthy));
    for (const { mirror } of writers) if (mirror) stores.push(new MirrorStore(mirror));
  });
  afterAll(async () => {
    writers.forEach((writer) => writer.onModuleDestroy());
    await redis.close();
  });

  /** Builds a key's change at an index. Every fourth index is a deletion. */
  const changeAt = (projectId: string, key: string, index: number): MirrorChange => ({
    projectId,
    key,
    index,
    ...(index % 4 !== 0 && { value: { version: index, content: `{"at":${index}}` } }),
  });

  it('ends with the latest value of each key, however three writers interleave', async () => {
    await fc.assert(
      fc.property(
        fc.array(
          fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.integer({ min: 1, max: 40 })), { maxLength: 25 }),
          {
            minLength: 3,
            maxLength: 3,
          },
        ),
        async (histories) => {
          const projectId = unique('project');
          const { generation } = (await stores[0]?.claim('cluster', false)) ?? { generation: '' };
          const run = async (changes: readonly (readonly [string, number])[], writer: number): Promise<void> => {
            for (const [key, index] of changes)
              await stores[writer]?.write(generation, [changeAt(projectId, key, index)]);
          };
          await Promise.all(histories.map(run));
          for (const key of ['a', 'b', 'c']) {
            const last = Math.max(
              0,
              ...histories.flat().flatMap(([changedKey, index]) => (changedKey === key ? [index] : [])),
            );
            const found = await redis.client.hgetall(`cfg:${projectId}:${key}`);
            const { value } = changeAt(projectId, key, last);
            expect(found).toEqual(value ? { version: String(last), index: String(last), content: value.content } : {});
          }
        },
      ),
      { numRuns: cases(10) },
    );
  });

  it('rejects writes from an older generation, and allows a lower index only in a new one', async () => {
    const [store, other] = stores;
    if (!store || !other) throw new Error('expected three stores');
    const old = await store.claim('cluster', false);
    await store.write(old.generation, [changeAt('p', 'k', 9)]);
    const { generation, index } = await other.claim('cluster', true);
    expect(index).toBe(0);
    await expect(store.write(old.generation, [changeAt('p', 'k', 11)])).rejects.toBeInstanceOf(MirrorReplaced);
    await expect(store.advance(old.generation, 11, () => true)).rejects.toBeInstanceOf(MirrorReplaced);
    expect(await other.write(generation, [changeAt('p', 'k', 7)], true)).toBe(1);
    expect(await redis.client.hget('cfg:p:k', 'index')).toBe('7');
    await expect(other.advance(generation, 7, () => false)).rejects.toBeInstanceOf(MirrorReplaced);
  });
});

describeUnless(withoutRedis, "a node's Redis mirror", () => {
  let redis: RedisServer;
  let world: World;
  let project: TestProject;
  let schema: TestSchema;
  beforeAll(async () => {
    redis = await RedisServer.start('--appendonly', 'yes');
    world = await aWorld({ REDIS_URL: redis.url, REDIS_MIRROR: 'true' });
    project = await world.aProject();
    schema = await world.aSchema();
  });
  afterAll(async () => {
    await world.close();
    await redis.close();
  });

  const mirrored = (key: string, projectId = project.id) => redis.client.hgetall(`cfg:${projectId}:${key}`);
  const change = async (key: string, expectedVersion: number, port: number): Promise<{ modIndex: number }> =>
    (
      await world
        .asAdmin('put', `/v1/projects/${project.id}/configs/${key}`)
        .send({ expectedVersion, content: { port } })
        .expect(200)
    ).body as { modIndex: number };
  const remove = (key: string) => world.asAdmin('delete', `/v1/projects/${project.id}/configs/${key}`).expect(204);
  const isInSync = async (): Promise<boolean> => {
    const { body } = await world.asAdmin('get', '/v1/cluster/mirror').expect(200);
    return body.index !== null && body.behindMs === 0;
  };

  it('mirrors the copy of a shared config, except while its project is deleted', async () => {
    const { key } = await world.aConfig(project, schema);
    const { id } = await world.aProject();
    await world.asAdmin('put', `/v1/projects/${project.id}/shares/${key}/${id}`).expect(200);
    await world.asAdmin('put', `/v1/projects/${id}/links/${key}`).send({ sourceProjectId: project.id }).expect(200);
    await change(key, 1, 2);
    await eventually(async () => (await mirrored(key, id))['content'] === '{"port":2}');

    await world.asAdmin('delete', `/v1/projects/${id}`).expect(204);
    await eventually(async () => (await mirrored(key, id))['content'] === undefined && (await isInSync()));
    await change(key, 2, 3);
    await eventually(async () => (await mirrored(key))['version'] === '3' && (await isInSync()));
    expect(await mirrored(key, id)).toEqual({});

    await world.asAdmin('post', `/v1/projects/${id}/restore`).send({}).expect(200);
    await eventually(async () => (await mirrored(key, id))['content'] === '{"port":3}');
  });

  it('stores each value exactly as written', async () => {
    const { key, canonical } = await aConfigWithEveryNotation(world, project);
    await eventually(async () => (await mirrored(key))['version'] === '1');
    expect((await mirrored(key))['content']).toBe(canonical);
  });

  it('reflects creates, updates and deletes, and publishes each', async () => {
    const notices: string[] = [];
    const subscriber = new Redis(redis.url);
    subscriber.on('message', (_: string, notice: string) => notices.push(notice));
    await subscriber.subscribe(`cfg:changes:${project.id}`);
    const { key, modIndex: first } = await world.aConfig(project, schema);
    await eventually(async () => (await mirrored(key))['index'] === String(first));
    expect(await mirrored(key)).toEqual({ version: '1', index: String(first), content: '{"port":8080}' });
    const { modIndex: second } = await change(key, 1, 9090);
    await eventually(async () => (await mirrored(key))['version'] === '2');
    expect(await mirrored(key)).toEqual({ version: '2', index: String(second), content: '{"port":9090}' });
    await remove(key);
    await eventually(async () => Object.keys(await mirrored(key)).length === 0);
    await eventually(() => notices.length === 3);
    expect(notices.map((notice) => JSON.parse(notice) as unknown)).toEqual([
      { key, version: 1, index: first },
      { key, version: 2, index: second },
      { key, index: expect.any(Number), deleted: true },
    ]);
    subscriber.disconnect();
  });

  it('includes configs promoted to an environment until the environment is deleted', async () => {
    const { key } = await world.aConfig(project, schema);
    const environments = `/v1/projects/${project.id}/environments`;
    const { id } = (
      await world
        .asAdmin('post', environments)
        .send({ name: unique('staging') })
        .expect(201)
    ).body;
    await eventually(isInSync);
    expect(await mirrored(key, id)).toEqual({});
    const promotion = world.asAdmin('post', `/v1/projects/${id}/promotions`).send({ keys: [key] });
    const [{ index }] = (await promotion.expect(200)).body.changesets;
    await eventually(async () => (await mirrored(key, id))['index'] === String(index));
    await change(key, 1, 9090);
    await eventually(async () => (await mirrored(key))['version'] === '2');
    expect(await mirrored(key, id)).toEqual({ version: '1', index: String(index), content: '{"port":8080}' });
    await world.asAdmin('delete', `/v1/projects/${id}`).expect(204);
    await eventually(isInSync);
    expect(await mirrored(key, id)).toEqual({});
  });

  it('catches up after a Redis outage, including deleted projects', async () => {
    const other = await world.aProject();
    const [kept, deleted, otherConfig] = [
      await world.aConfig(project, schema),
      await world.aConfig(project, schema),
      await world.aConfig(other, schema),
    ];
    await eventually(isInSync);
    expect(await mirrored(otherConfig.key, other.id)).toMatchObject({ version: '1' });
    await redis.kill();
    await change(kept.key, 1, 1);
    await change(kept.key, 2, 2);
    await remove(deleted.key);
    await world.asAdmin('delete', `/v1/projects/${other.id}`).expect(204);
    const { text } = await world.http('get', '/metrics').expect(200);
    expect(Number(/^config_guardian_mirror_lag_seconds (\S+)$/m.exec(text)?.[1])).toBeGreaterThan(0);
    await redis.start();
    await eventually(isInSync);
    expect(await mirrored(kept.key)).toMatchObject({ version: '3', content: '{"port":2}' });
    expect([await mirrored(deleted.key), await mirrored(otherConfig.key, other.id)]).toEqual([{}, {}]);
  });

  it('reports lag until Redis acknowledges a change', async () => {
    const { key } = await world.aConfig(project, schema);
    await eventually(async () => (await mirrored(key))['version'] === '1' && (await isInSync()));
    redis.pause();
    try {
      await change(key, 1, 9090);
      expect(await isInSync()).toBe(false);
    } finally {
      redis.resume();
    }
    await eventually(isInSync);
    expect(await mirrored(key)).toMatchObject({ version: '2' });
  });

  it('is rewritten when Redis is emptied', async () => {
    const { key } = await world.aConfig(project, schema);
    await eventually(isInSync);
    await redis.client.flushall();
    await eventually(async () => (await mirrored(key))['version'] === '1');
  });

  it('is rebuilt on demand, undoing external changes', async () => {
    const [altered, removed] = [await world.aConfig(project, schema), await world.aConfig(project, schema)];
    await eventually(async () => (await mirrored(removed.key))['version'] === '1');
    await redis.client.hset(`cfg:${project.id}:${altered.key}`, 'content', '"wrong"');
    await redis.client.del(`cfg:${project.id}:${removed.key}`);
    await redis.client.hset(`cfg-fences:${project.id}`, 'stray', 1);
    await redis.client.hset(`cfg:${project.id}:stray`, 'content', '1');
    const { body } = await world.asAdmin('post', '/v1/cluster/mirror/rebuild').expect(200);
    expect(body).toMatchObject({ isOn: true, isWriting: true });
    await eventually(async () => (await world.asAdmin('get', '/v1/cluster/mirror')).body.rebuilds > body.rebuilds);
    expect(await mirrored(altered.key)).toMatchObject({ content: '{"port":8080}' });
    expect(await mirrored(removed.key)).toMatchObject({ version: '1' });
    expect(await mirrored('stray')).toEqual({});
  });

  it('is rebuilt even if its keys were replaced with other types', async () => {
    const { key } = await world.aConfig(project, schema);
    await eventually(async () => (await mirrored(key))['version'] === '1');
    const mirror = async () => (await world.asAdmin('get', '/v1/cluster/mirror').expect(200)).body;
    const damages: readonly ((client: typeof redis.client) => Promise<unknown>)[] = [
      (client) => client.del(`cfg:${project.id}:${key}`).then(() => client.rpush(`cfg:${project.id}:${key}`, 'a')),
      (client) => client.set(`cfg-fences:${project.id}`, 'text'),
      (client) => client.set('cfg-projects', 'text'),
      (client) => client.hset('cfg-mirror', 'generation', 'xyz'),
      (client) => client.set('cfg-mirror', 'text'),
    ];
    for (const damage of damages) {
      await damage(redis.client);
      const { rebuilds } = await mirror();
      await world.asAdmin('post', '/v1/cluster/mirror/rebuild').expect(200);
      await eventually(async () => (await mirror()).rebuilds > rebuilds);
      expect(await mirrored(key)).toMatchObject({ version: '1' });
    }
    await eventually(isInSync);
  });

  it("leaves another cluster's mirror alone until a rebuild is requested", async () => {
    await redis.client.hset('cfg-mirror', 'cluster', 'another');
    await redis.kill();
    await redis.start();
    const mirror = async () => (await world.asAdmin('get', '/v1/cluster/mirror').expect(200)).body;
    await eventually(async () => (await mirror()).foreignClusterId === 'another');
    const { key } = await world.aConfig(project, schema);
    expect(await mirrored(key)).toEqual({});
    await world.asAdmin('post', '/v1/cluster/mirror/rebuild').expect(200);
    await eventually(async () => (await mirrored(key))['version'] === '1');
    expect((await mirror()).foreignClusterId).toBeNull();
  });
});
