import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { CommandLine } from '../support/cli/command-line';
import { describeUnless } from '../support/runner/skip-reasons';
import { Supervisor } from '../support/cli/supervision';
import { WatchFixture } from '../support/delivery/watch-fixture';
import { aWorld, type World } from '../support/node/world';
import { foreignKeys, generateData, queries, staleKeys } from './consul-queries-data';
import { type Consul, startConsul, withoutConsul } from './tools/consul';

const seed = Number(process.env['CONSUL_SEED'] ?? Date.now() % 1e9);
let data: Awaited<ReturnType<typeof generateData>>;

/** Sends the target as it is. `fetch` would resolve dot segments and follow redirects. */
async function read(url: string, target: string) {
  const [response] = (await once(get(url, { path: target }), 'response')) as [IncomingMessage];
  const { statusCode: status, headers } = response;
  const body = (await text(response)).replace(/("(?:Create|Modify)Index": ?)\d+/g, '$1');
  return { target, status, body, location: headers.location, hasIndex: Number(headers['x-consul-index']) > 0 };
}

/** A transaction also stores keys that no URL can name, such as those with doubled slashes. */
async function store({ url }: Consul, entries: Iterable<readonly [string, string]>, flags = '0'): Promise<void> {
  for (const [key, value] of entries) {
    const fields = JSON.stringify({
      Verb: 'set',
      Key: key,
      Value: value ? Buffer.from(value).toString('base64') : null,
    });
    const body = `[{"KV":{"Flags":${flags},${fields.slice(1)}}]`;
    const response = await fetch(`${url}/v1/txn`, { method: 'PUT', body });
    expect([response.status, await response.text()]).toEqual([200, expect.any(String)]);
  }
}

describeUnless(withoutConsul, `the agent compared with Consul (CONSUL_SEED=${seed})`, () => {
  let world: World;
  let fixture: WatchFixture;
  let reference: Consul;
  let upstream: Consul;
  const shell = new CommandLine();
  const agents: Supervisor[] = [];

  async function startAgent(...args: readonly string[]): Promise<string> {
    const options = ['--config', 'agent.yaml', '--url', world.url, '--api-key-file', 'key', '--app', 'shop'];
    const agent = Supervisor.start(shell, ['agent', ...options, ...args]);
    agents.push(agent);
    await agent.waitForOutput('Watching');
    return `http://${/Consul KV on (\S+)\./.exec(agent.err)?.[1]}`;
  }

  beforeAll(async () => {
    [world, reference, upstream] = [await aWorld(), await startConsul(), await startConsul()];
    fixture = await WatchFixture.forWorld(world);
    data = await generateData(seed);
    for (const [key, content] of data.configs) await fixture.create(key, content);
    shell.write('key', fixture.project.apiKey);
    shell.write('agent.yaml', JSON.stringify({ consul: '127.0.0.1:0', consulKeys: data.map }));
    await store(reference, data.entries);
  });
  afterAll(async () => {
    await Promise.all([...agents.map((agent) => agent.stop()), reference.stop(), upstream.stop()]);
    await world.close();
    shell.remove();
  });

  async function compare(url: string, keys: readonly string[]): Promise<void> {
    const statuses: Record<string, number> = {};
    for (const target of await fc.sample(queries(keys), { seed, numRuns: 1_000 })) {
      // Consul's development mode always indents, so a query without `pretty` is compared without the indentation.
      const [actual, expected] = [await read(url, target), await read(reference.url, target)];
      const compact = (body: string): string =>
        target.includes('pretty') ? body : body.replace(/\n *|(?<=\w":) /g, '');
      expect({ ...actual, body: compact(actual.body) }).toEqual({ ...expected, body: compact(expected.body) });
      statuses[String(actual.status)] = (statuses[String(actual.status)] ?? 0) + 1;
    }
    expect(Object.keys(statuses)).toEqual(['200', '301', '400', '404']);
    expect(statuses['200']).toBeGreaterThan(300);
  }

  it('gives the same status and body for 1,000 queries', async () => {
    await compare(await startAgent(), [...data.entries.keys()]);
  });

  describe('with an upstream that has other keys and old copies', () => {
    let url: string;
    const put = (path: string, body = '') => fetch(url + path, { method: 'PUT', body });
    beforeAll(async () => {
      for (const consul of [reference, upstream]) await store(consul, foreignKeys, '18446744073709551615');
      await store(
        upstream,
        [...data.entries.keys(), ...staleKeys].map((key) => [key, 'stale']),
      );
      url = await startAgent('--consul-upstream', upstream.url);
    });

    it('gives the same status and body for 1,000 queries', async () => {
      const foreign = foreignKeys.map(([key]) => key);
      await compare(url, [...data.entries.keys(), ...staleKeys, ...foreign, ...foreign]);
    });

    it('releases a blocking query across both sides when either changes', async () => {
      let index = (await fetch(`${url}/v1/kv/config/?keys`)).headers.get('x-consul-index');
      for (const [key, change] of [
        ['config/new', () => put('/v1/kv/config/new')],
        ['config/orders/added', () => fixture.update('orders', { added: 1 })],
      ] as const) {
        const held = fetch(`${url}/v1/kv/config/?keys&index=${index}`);
        await fetch(`${url}/v1/kv/config/?keys&index=${index}&wait=200ms`);
        await change();
        expect(await (await held).json()).toContain(key);
        index = (await held).headers.get('x-consul-index');
      }
    });

    it('passes on sessions, locks and transactions of other keys', async () => {
      const { ID: session } = (await (await put('/v1/session/create')).json()) as { ID: string };
      expect(await (await put(`/v1/kv/config/lock?acquire=${session}`)).json()).toBe(true);
      expect(await (await fetch(`${url}/v1/kv/config/?recurse`)).json()).toContainEqual(
        expect.objectContaining({ Key: 'config/lock', Session: session, LockIndex: 1 }),
      );
      const transact = async (key: string) => (await put('/v1/txn', `[{"kv":{"verb":"get","key":"${key}"}}]`)).status;
      expect([await transact('config/lock'), await transact('config/orders/stale')]).toEqual([200, 403]);
    });
  });
});
