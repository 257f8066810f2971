import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type AnyConfigs,
  type ConfigChange,
  connect,
  type ConnectOptions,
  type LiveConfigs,
} from '../../../libs/client/src';
import { sharedWorld } from '../../support/runner/shared-node';
import { WatchFixture } from '../../support/delivery/watch-fixture';
import type { World } from '../../support/node/world';

let world: World;
let fixture: WatchFixture;
const clients: LiveConfigs[] = [];
const folder = mkdtempSync(join(tmpdir(), 'client-library-'));

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (fixture = await WatchFixture.forWorld(world)));
afterEach(async () => void (await Promise.all(clients.splice(0).map((client) => client.close()))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function aClient(options: Partial<ConnectOptions> = {}): Promise<LiveConfigs<AnyConfigs>> {
  const defaults = { urls: world.url, apiKey: fixture.project.apiKey, app: 'suite', waitMs: 60_000 };
  const client = await connect<AnyConfigs>({ ...defaults, ...options });
  clients.push(client);
  return client;
}

/** Resolves with the next batch of changes. */
const nextChanges = (client: LiveConfigs): Promise<readonly ConfigChange[]> =>
  new Promise((resolve) => {
    const stop = client.on((changes) => {
      stop();
      resolve(changes);
    });
  });

describe('the SDK against a real node', () => {
  it('loads all or selected configs, and receives changes and deletions', async () => {
    await fixture.create('app', { port: 80 });
    await fixture.create('other', 1);
    const [all, selected] = [await aClient(), await aClient({ keys: ['app', 'later'] })];
    expect([all.get('app'), all.get('other'), selected.get('app')]).toEqual([{ port: 80 }, 1, { port: 80 }]);
    expect(() => selected.get('other')).toThrow('Known configs include app.');
    const [changed, created] = [nextChanges(all), nextChanges(selected)];
    const { modIndex } = await fixture.update('other', 2);
    await fixture.create('later', 'new');
    expect(await changed).toEqual([{ key: 'other', before: 1, after: 2, version: 2, index: modIndex }]);
    expect(await created).toMatchObject([{ key: 'later', before: undefined, after: 'new', version: 1 }]);
    const removed = nextChanges(selected);
    await fixture.remove('app');
    expect(await removed).toMatchObject([{ key: 'app', after: undefined, version: null }]);
    expect(selected.status.source).toBe('live');
  });

  it('preserves numbers that JavaScript cannot represent, and confirms a value', async () => {
    const path = fixture.path('configs');
    const text = '{"id":9223372036854775807,"share":0.69999999999999996}';
    const body = `{"key":"big","schemaId":"${fixture.schema.id}","content":${text}}`;
    await world.asAdmin('post', path).set('Content-Type', 'application/json').send(body).expect(201);
    const client = await aClient();
    expect([client.text('big'), client.version('big')]).toEqual([text, 1]);
    await fixture.update('big', 1);
    expect(await client.confirm('big')).toBe(1);
    expect(client.get('big')).toBe(1);
  });

  it('continues with a new API key after a rotation, without missing changes', async () => {
    await fixture.create('app', 1);
    let apiKey = fixture.project.apiKey;
    const cacheFile = join(folder, 'cache.json');
    const client = await aClient({ apiKey: () => apiKey, cacheFile });
    const changed = nextChanges(client);
    const { body } = await world.asAdmin('post', fixture.path('api-key/regenerate?accept=key-in-use')).expect(200);
    apiKey = body.apiKey;
    await fixture.update('app', 2);
    expect(await changed).toMatchObject([{ before: 1, after: 2 }]);
    await client.close();
    await fixture.update('app', 3);
    const restarted = await aClient({ apiKey, cacheFile });
    const missed = new Promise((resolve) => restarted.on('app', resolve));
    expect(await missed).toMatchObject({ before: 2, after: 3, version: 3 });
  });

  it('reports an unknown API key', async () => {
    await expect(aClient({ apiKey: 'cfg_unknown' })).rejects.toThrow(
      /^Could not load the configs from any node, .* returned HTTP 401: /,
    );
  });
});
