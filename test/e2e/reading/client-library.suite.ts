import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '../../../libs/client/src';
import type { AnyConfigs, ConfigChange, ConnectOptions, LiveConfigs } from '../../../libs/client/src';
import { sharedWorld } from '../../support/one-node';
import { Watching } from '../../support/watching';
import type { World } from '../../support/world';

let world: World;
let at: Watching;
const clients: LiveConfigs[] = [];
const folder = mkdtempSync(join(tmpdir(), 'client-library-'));

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (at = await Watching.in(world)));
afterEach(async () => void (await Promise.all(clients.splice(0).map((client) => client.close()))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function aClient(options: Partial<ConnectOptions> = {}): Promise<LiveConfigs<AnyConfigs>> {
  const own = { urls: world.url, apiKey: at.project.apiKey, app: 'suite', waitMs: 60_000 };
  const client = await connect<AnyConfigs>({ ...own, ...options });
  clients.push(client);
  return client;
}

/** Resolves with the next batch of changes. */
const nextOf = (client: LiveConfigs): Promise<readonly ConfigChange[]> =>
  new Promise((resolve) => {
    const stop = client.on((changes) => {
      stop();
      resolve(changes);
    });
  });

describe('the SDK against a real node', () => {
  it('loads all or selected configs, and receives changes and deletions', async () => {
    await at.create('app', { port: 80 });
    await at.create('other', 1);
    const [whole, some] = [await aClient(), await aClient({ keys: ['app', 'later'] })];
    expect([whole.get('app'), whole.get('other'), some.get('app')]).toEqual([{ port: 80 }, 1, { port: 80 }]);
    expect(() => some.get('other')).toThrow('Known configs include app.');
    const [changed, created] = [nextOf(whole), nextOf(some)];
    const { modIndex } = await at.update('other', 2);
    await at.create('later', 'new');
    expect(await changed).toEqual([{ key: 'other', before: 1, after: 2, version: 2, index: modIndex }]);
    expect(await created).toMatchObject([{ key: 'later', before: undefined, after: 'new', version: 1 }]);
    const removed = nextOf(some);
    await at.remove('app');
    expect(await removed).toMatchObject([{ key: 'app', after: undefined, version: null }]);
    expect(some.status.source).toBe('live');
  });

  it('preserves numbers that JavaScript cannot represent, and confirms a value', async () => {
    const path = at.path('configs');
    const text = '{"id":9223372036854775807,"share":0.69999999999999996}';
    const body = `{"key":"big","schemaId":"${at.schema.id}","content":${text}}`;
    await world.asAdmin('post', path).set('Content-Type', 'application/json').send(body).expect(201);
    const client = await aClient();
    expect([client.text('big'), client.version('big')]).toEqual([text, 1]);
    await at.update('big', 1);
    expect(await client.confirm('big')).toBe(1);
    expect(client.get('big')).toBe(1);
  });

  it('continues with a new API key after a rotation, without missing changes', async () => {
    await at.create('app', 1);
    let apiKey = at.project.apiKey;
    const cacheFile = join(folder, 'cache.json');
    const client = await aClient({ apiKey: () => apiKey, cacheFile });
    const changed = nextOf(client);
    const { body } = await world.asAdmin('post', at.path('api-key/regenerate')).expect(200);
    apiKey = body.apiKey;
    await at.update('app', 2);
    expect(await changed).toMatchObject([{ before: 1, after: 2 }]);
    await client.close();
    await at.update('app', 3);
    const again = await aClient({ apiKey, cacheFile });
    const missed = new Promise((resolve) => again.on('app', resolve));
    expect(await missed).toMatchObject({ before: 2, after: 3, version: 3 });
  });

  it('reports an unknown API key', async () => {
    await expect(aClient({ apiKey: 'cfg_unknown' })).rejects.toThrow(
      /^Could not load the configs from any node, .* returned HTTP 401: /,
    );
  });
});
