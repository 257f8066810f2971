import { join } from 'node:path';
import { ApiClient } from '../support/http/api-client';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { createNodeDatabase, type TestDatabase } from '../support/postgres/postgres';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { adminPassword } from '../support/node/remote-world';

const dayMs = 24 * 3_600_000;
/** More rows than one purge step removes. */
const configCount = 600;

describe('a deleted project whose node is killed', () => {
  const directory = temporaryDirectory();
  let database: TestDatabase;
  beforeAll(async () => (database = await createNodeDatabase()));
  afterAll(async () => {
    await database.drop();
    directory.remove();
  });

  /** Starts a node on the same data directory each time, with its clock ahead by `aheadMs`. */
  async function aNode(aheadMs: number): Promise<{ readonly node: NodeProcess; readonly client: ApiClient }> {
    const variables = { DATABASE_URL: database.url, ADMIN_PASSWORD: adminPassword, CLOCK_AHEAD_MS: String(aheadMs) };
    const clockAhead = join(__dirname, '..', 'support', 'preloads', 'clock-ahead.cjs');
    const node = await NodeProcess.on(join(directory.path, 'data'), variables, clockAhead);
    await node.start();
    const client = new ApiClient(node.url);
    await client.logIn();
    return { node, client };
  }

  it('can be restored for a day and is then purged, even if the node is killed in between', async () => {
    const first = await aNode(0);
    const { id, apiKey } = await first.client.call<{ id: string; apiKey: string }>('POST', '/v1/projects', {
      name: 'shop',
    });
    const contents = Array.from(
      { length: configCount },
      (_, n) => [`key-${n}`, { schema: 'any', content: n }] as const,
    );
    const file = { format: 1, schemas: { any: true }, configs: Object.fromEntries(contents) };
    await first.client.call('POST', `/v1/projects/${id}/import`, file);
    await first.client.call('DELETE', `/v1/projects/${id}`);
    await first.node.kill();

    const second = await aNode(dayMs - 60_000);
    const read = async (): Promise<number> => (await fetch(`${second.node.url}/v1/read/${apiKey}/key-7`)).status;
    expect(await read()).toBe(401);
    await second.client.call('POST', `/v1/projects/${id}/restore`, {});
    expect(await read()).toBe(200);
    await second.client.call('DELETE', `/v1/projects/${id}?accept=deletes-followed-config`);
    await second.node.kill();

    const { node, client } = await aNode(2 * dayMs);
    const isRemoved = async (): Promise<true | undefined> => {
      const path = '/v1/audit?command=project.remove';
      return (await client.call<{ items: readonly object[] }>('GET', path)).items.length > 0 || undefined;
    };
    await eventually('the project is removed', isRemoved);
    expect((await client.send('POST', `/v1/projects/${id}/restore`, {})).status).toBe(404);
    const { items } = await client.call<{ items: readonly { id: string }[] }>('GET', '/v1/schemas');
    expect((await client.send('DELETE', `/v1/schemas/${items[0]?.id}`)).status).toBe(204);
    await node.kill();
  });
});
