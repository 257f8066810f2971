import { join } from 'node:path';
import { ApiClient } from '../support/api-client';
import { eventually } from '../support/eventually';
import { NodeProcess } from '../support/node-process';
import { createTestDatabase } from '../support/postgres';
import type { TestDatabase } from '../support/postgres';
import { temporaryDirectory } from '../support/postgres-directory';
import { adminPassword } from '../support/world';

describe('a node whose clock was once an hour ahead', () => {
  const directory = temporaryDirectory();
  let database: TestDatabase;
  let node: NodeProcess;

  beforeAll(async () => {
    database = await createTestDatabase();
    const variables = { DATABASE_URL: database.url, ADMIN_PASSWORD: adminPassword };
    const ahead = await NodeProcess.on(
      join(directory.path, 'data'),
      { ...variables, CLOCK_AHEAD_MS: '3600000' },
      join(__dirname, '..', 'support', 'clock-ahead.cjs'),
    );
    await ahead.start();
    await ahead.stop();
    node = await NodeProcess.on(join(directory.path, 'data'), variables);
    await node.start();
  });
  afterAll(async () => {
    await node.kill();
    await database.drop();
    directory.remove();
  });

  it('expires a rotated API key after its grace period', async () => {
    const client = new ApiClient(node.url);
    await client.logIn();
    const { id, apiKey } = await client.call<{ id: string; apiKey: string }>('POST', '/v1/projects', { name: 'shop' });
    const read = async (): Promise<number> =>
      (await fetch(`${node.url}/v1/read`, { headers: { 'X-API-Key': apiKey } })).status;
    const startedAt = performance.now();
    const { previousKeyExpiresAt } = await client.call<{ previousKeyExpiresAt: string }>(
      'POST',
      `/v1/projects/${id}/api-key/regenerate`,
      { gracePeriodSeconds: 5 },
    );
    // The cluster time is still an hour ahead.
    expect(Date.parse(previousKeyExpiresAt) - Date.now()).toBeGreaterThan(3_000_000);
    // `eventually` gives up after minutes, so the key must not last the full hour.
    await eventually('the old key has expired', async () => (await read()) === 401);
    expect(performance.now() - startedAt).toBeGreaterThan(5_000);
  });
});
