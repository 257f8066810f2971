import { join } from 'node:path';
import { ApiClient } from '../support/http/api-client';
import { setUnusualDefaults } from '../support/postgres/database-defaults';
import { describeUnless } from '../support/runner/skip-reasons';
import { NodeProcess } from '../support/node/node-process';
import { PgBouncer, withoutPgBouncer } from '../support/postgres/pgbouncer';
import { createTestDatabase } from '../support/postgres/postgres';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { adminPassword } from '../support/node/remote-world';

describeUnless(withoutPgBouncer, 'a node behind PgBouncer in transaction mode', () => {
  const directory = temporaryDirectory();
  afterAll(() => directory.remove());

  it("writes, reads history and searches, with both reused sessions and new ones that have the database's defaults", async () => {
    const database = await createTestDatabase();
    // The migrations override the timeouts only after their BEGIN. On a busy machine, a short one can end the session
    // in between, and the node then logs a retry. pgbouncer-settings.slow-spec.ts tests the short timeouts.
    await setUnusualDefaults(database, 60_000);
    const reusingPooler = await PgBouncer.inFrontOf(database.url, 'transaction');
    const reconnectingPooler = await PgBouncer.inFrontOf(database.url, 'transaction', { opensSessionEachTime: true });
    const [first, second] = (await Promise.all(
      [reusingPooler, reconnectingPooler].map(({ url }) =>
        NodeProcess.on(join(directory.path, 'data'), { DATABASE_URL: url, ADMIN_PASSWORD: adminPassword }),
      ),
    )) as [NodeProcess, NodeProcess];
    try {
      await first.start();
      const client = new ApiClient(first.url);
      await client.logIn();
      const { id: projectId } = await client.call<{ id: string }>('POST', '/v1/projects', { name: 'shop' });
      const { id: schemaId } = await client.call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} });
      const configs = `/v1/projects/${projectId}/configs`;
      await client.call('POST', configs, { key: 'port', schemaId, content: 0 });
      const update = async (client: ApiClient, from: number, to: number): Promise<void> => {
        for (let content = from; content < to; content++)
          await client.call('PUT', `${configs}/port`, { content, expectedVersion: content });
      };
      await update(client, 1, 40);
      await first.kill();
      await second.start();
      const next = new ApiClient(second.url);
      await next.logIn();
      await update(next, 40, 60);
      const { items } = await next.call<{ items: object[] }>('GET', `${configs}/port/revisions?limit=100`);
      expect(items).toHaveLength(60);
      expect(items[0]).toMatchObject({ version: 60, content: 59 });
      expect(await next.call('GET', '/v1/audit/verify')).toMatchObject({ valid: true });
      expect(await next.call('GET', `${configs}?q=port`)).toMatchObject({ items: [{ key: 'port' }] });
      expect([first.errors, second.errors]).toEqual(['', '']);
      const logLines = `${first.output}\n${second.output}`.split('\n').filter((line) => line.includes('"level"'));
      // A busy machine can delay a write long enough for a warning. A failed write logs a different message.
      expect(logLines.filter((line) => !line.includes('database has not accepted writes for'))).toEqual([]);
    } finally {
      await Promise.all([first.kill(), second.kill()]);
      await Promise.all([reusingPooler.close(), reconnectingPooler.close()]);
      await database.drop();
    }
  });
});
