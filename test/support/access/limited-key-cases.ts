import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '../../../libs/client/src';
import { EventStream } from '../delivery/event-stream';
import { temporaryDirectory } from '../postgres/postgres-directory';
import { expectProblem } from '../http/problem';
import type { RemoteWorld, TestProject } from '../node/remote-world';
import { RolloutHolder } from '../safety/rollout-holder';

/** Every config that the limited key cannot read contains this value. */
const marker = 'marked-value';
const contents = {
  orders: { port: 1 },
  'orders.txt': 'port ${port} ${password}',
  billing: { password: marker },
  'billing.txt': marker,
  'orders-live': { password: marker },
};
const permittedKeys = ['orders', 'orders.txt'];

/** Checks every route that accepts an API key with a key that is limited to some configs. */
export function limitedKeyCases(getWorld: () => RemoteWorld | Promise<RemoteWorld>): void {
  let world: RemoteWorld;
  let project: TestProject;
  let limitedKey: string;
  const streams: EventStream[] = [];

  beforeAll(async () => {
    world = await getWorld();
    project = await world.aProject();
    const schema = await world.aSchema(true);
    for (const [key, content] of Object.entries(contents)) await world.aConfig(project, schema, key, content);
    limitedKey = await world.anApiKey(project, 'orders', ['orders', 'orders.*']);
  });
  afterEach(() => streams.splice(0).forEach((stream) => stream.close()));

  function read(path: string, apiKey = limitedKey) {
    const request = world.http('get', path.replace('KEY', apiKey));
    if (path.startsWith('/spring')) return request.auth('user', apiKey);
    return path.includes('KEY') ? request : request.set('X-API-Key', apiKey);
  }

  async function watch(query: string, lastEventId: string, apiKey = limitedKey): Promise<EventStream> {
    const stream = await EventStream.open(`${world.url}/v1/watch/${apiKey}${query}`, { lastEventId });
    streams.push(stream);
    return stream;
  }

  async function updateOf(key: 'orders' | 'billing') {
    const { version } = (await read(`/v1/read/${key}`, project.apiKey)).body;
    const content = { ...contents[key], version };
    return { projectId: project.id, key, operation: 'update', content, expectedVersion: version };
  }

  it.each([
    '/v1/read/billing',
    '/v1/read/KEY/billing?raw=true&consistency=local',
    '/v1/read/%62illing',
    '/v1/read/billing.txt?format=text',
    '/v1/read?keys=orders,billing',
    '/spring/orders,billing/default',
    '/spring/orders/live/main',
    '/spring/orders/live/main/orders.txt',
    '/spring/orders/default/billing.txt?useDefaultLabel',
  ])('gets 403 for %s, although the response is cached and the ETag matches', async (path) => {
    const { text, headers } = await read(path, project.apiKey).expect(200);
    expect(text).toContain(marker);
    const response = await read(path).set('If-None-Match', String(headers['etag']));
    expect(expectProblem(response, 403, 'config-not-permitted').detail).toContain('API key "orders"');
    expect(response.text).not.toContain(marker);
  });

  it.each([
    '/v1/read/missing',
    '/v1/read/missing?waitIndex=1&wait=5m',
    '/v1/watch?keys=orders,billing',
    '/v1/watch/KEY?keys=missing',
    '/spring/missing/default',
    '/spring/orders/default/main/missing.txt',
  ])(
    'gets 403 for %s',
    async (path) => void expectProblem(await read(path).timeout(120_000), 403, 'config-not-permitted'),
  );

  it.each([
    '/v1/read/orders',
    '/v1/read/orders?waitIndex=1',
    '/v1/read?keys=orders,orders.missing',
    '/spring/orders/missing',
  ])('reads %s as the default key does', async (path) => {
    expect((await read(path).expect(200)).text).toBe((await read(path, project.apiKey)).text);
  });

  it('gets its own snapshot and ETag for the whole project', async () => {
    const widerKey = await world.anApiKey(project, 'wider', ['orders*']);
    for (const otherKey of [project.apiKey, widerKey]) {
      const other = await read('/v1/read', otherKey).expect(200);
      expect(other.text).toContain(marker);
      const { body, headers } = await read('/v1/read/KEY')
        .set('If-None-Match', String(other.headers['etag']))
        .expect(200);
      expect(body.items).toMatchObject(permittedKeys.map((key) => ({ key })));
      await read('/v1/read').set('If-None-Match', String(headers['etag'])).expect(304);
    }
  });

  it('streams only permitted configs, and resyncs when a client switches keys', async () => {
    // The second stream does not take the fast path.
    const limited = [await watch('', '0'), await watch('?consistency=local', '0')];
    const full = await watch('', '0', project.apiKey);
    const { id } = (await full.first(1))[0]!;
    for (const keys of [['billing'], ['billing', 'orders']] as const) {
      const items = await Promise.all(keys.map(updateOf));
      await world.asAdmin('post', '/v1/changesets').send({ title: 'Update', items }).expect(201);
    }
    const change = { event: 'change', data: { key: 'orders' } };
    const resync = { event: 'resync', data: { items: permittedKeys.map((key) => ({ key })) } };
    for (const stream of limited) expect(await stream.first(2)).toMatchObject([resync, change]);
    const positionOf = ({ response }: EventStream): string => `${id}-${String(response.headers['x-config-scope'])}`;
    expect(positionOf(limited[0]!)).toBe(`${id}-${limitedKey.slice(4, 16)}`);
    expect(await (await watch('', positionOf(limited[0]!))).first(1)).toMatchObject([change]);
    expect(await (await watch('', positionOf(full))).first(1)).toMatchObject([resync]);
    expect(await (await watch('', positionOf(limited[0]!), project.apiKey)).first(1)).toMatchObject([
      { event: 'resync' },
    ]);
  });

  it("replaces the default key's values in the SDK's cache file", async () => {
    const directory = temporaryDirectory();
    const cacheFile = join(directory.path, 'cache');
    const isMarked: boolean[] = [];
    for (const apiKey of [project.apiKey, limitedKey]) {
      const config = await connect({
        urls: world.url,
        apiKey,
        app: 'cached',
        cacheFile,
        waitMs: 60_000,
        warn: jest.fn(),
      });
      await config.close();
      isMarked.push(readFileSync(cacheFile, 'utf8').includes(marker));
    }
    directory.remove();
    expect(isMarked).toEqual([true, false]);
  });

  it('gets only permitted candidates, and can halt only rollouts of its configs', async () => {
    const outsiderKey = await world.anApiKey(project, 'mail', ['mail']);
    const orders = await RolloutHolder.connect(world.url, limitedKey, { app: 'orders', instance: 'a' });
    const outsider = await RolloutHolder.connect(world.url, outsiderKey, { app: 'mail', instance: 'a' });
    try {
      const poller = { app: 'mail', instance: 'polling', index: 1 };
      await world.http('post', '/v1/watch/applied').set('X-API-Key', outsiderKey).send(poller).expect(204);
      const items = [await updateOf('orders'), await updateOf('billing')];
      const request = { title: 'Staged', items, stages: [{ percent: 100, seconds: 3_600 }] };
      const { id, hash } = (await world.asAdmin('post', '/v1/requests').send(request).expect(201)).body;
      await world.asAdmin('post', '/v1/rollouts').send({ requestId: id, hash }).expect(201);
      const offer = await orders.stream.until('the candidates', () => orders.held);
      expect(offer.candidates).toMatchObject([{ key: 'orders' }]);
      const getRollout = async (): Promise<unknown> => (await world.asAdmin('get', `/v1/rollouts/${id}`)).body;
      expect(await outsider.reject('Not mine.', offer)).toBe(204);
      expect(await getRollout()).toMatchObject({ state: 'running', apps: [{ app: 'orders' }], bystanders: [] });
      await orders.reject('Mine.');
      expect(await getRollout()).toMatchObject({ state: 'halted' });
      expect(JSON.stringify([orders.stream.events, outsider.stream.events])).not.toContain(marker);
    } finally {
      await Promise.all([orders.leave(), outsider.leave()]);
    }
  });

  it.each(['read', 'watch'])('leaves an instance listed as refused if it is too narrow for its %s', async (route) => {
    const identity = { app: 'narrow', instance: route, client: 'a1' };
    const report = (fields: object) =>
      world
        .http('post', '/v1/watch/applied')
        .set('X-API-Key', project.apiKey)
        .send({ ...identity, index: 1, ...fields })
        .expect(204);
    await report({});
    await read(`/v1/${route}?keys=billing`)
      .set({ 'X-Config-App': 'narrow', 'X-Config-Instance': route, 'X-Config-Client': 'a1' })
      .expect(403);
    const { items } = (await world.asAdmin('get', `/v1/projects/${project.id}/instances`)).body;
    expect(items).toContainEqual(expect.objectContaining({ instance: route, refused: true }));
    await report({ leaving: true });
  });

  it('is rejected as soon as it is revoked, and its streams end', async () => {
    const paths = ['/v1/read', '/v1/read/orders', '/v1/read/KEY/orders?consistency=local', '/spring/orders/default'];
    for (const path of paths) await read(path).expect(200);
    const stream = await watch('', '0');
    await world.asAdmin('delete', `/v1/projects/${project.id}/api-keys/orders?accept=key-in-use`).expect(204);
    await Promise.all(paths.map((path) => read(path).expect(401)));
    await stream.ended();
  });
}
