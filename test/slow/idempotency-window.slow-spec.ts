import { join } from 'node:path';
import type { ApiResponse } from '../support/api-client';
import { ApiClient } from '../support/api-client';
import { NodeProcess } from '../support/node-process';
import { temporaryDirectory } from '../support/postgres-directory';
import { adminPassword } from '../support/remote-world';

const windowLength = 40;

/** Uses a single killable node with an idempotency window short enough for a test to exceed. */
describe('an Idempotency-Key across a crash and beyond the window', () => {
  const directory = temporaryDirectory();
  let node: NodeProcess;
  let client: ApiClient;
  let configs: string;
  let schemaId: string;
  let configCount = 0;

  beforeAll(async () => {
    node = await NodeProcess.onTestServer(
      join(directory.path, 'data'),
      { ADMIN_PASSWORD: adminPassword, SMALL_WINDOW: String(windowLength) },
      join(__dirname, '..', 'support', 'small-window-node.cjs'),
    );
    await node.start();
    client = new ApiClient(node.url);
    await client.logIn();
    const project = await client.call('POST', '/v1/projects', { name: 'shop' });
    configs = `/v1/projects/${String(project['id'])}/configs`;
    schemaId = String((await client.call('POST', '/v1/schemas', { name: 'any', content: {} }))['id']);
  });

  afterAll(async () => {
    await node.stop();
    directory.remove();
  });

  async function createConfig(): Promise<string> {
    const key = `config-${++configCount}`;
    await client.call('POST', configs, { key, schemaId, content: 0 });
    return `${configs}/${key}`;
  }

  const crash = async (): Promise<void> => {
    await node.kill();
    await node.start();
  };
  /** An unconditional write, so executing it again would create another version. */
  const put = (path: string, content: number, key: string): Promise<ApiResponse> =>
    client.send('PUT', path, { content }, { 'if-match': '*', 'idempotency-key': key });
  const versionOf = async (path: string): Promise<unknown> => (await client.call('GET', path))['version'];
  const indexOf = ({ headers }: ApiResponse): number => Number(headers.get('x-config-index'));
  const index = async (): Promise<number> => indexOf(await client.send('GET', configs));

  /** Makes other changes until the log reaches this index. */
  async function advanceLogTo(until: number, path: string): Promise<void> {
    for (let n = 0; (await index()) < until; n++)
      await client.call('PUT', path, { content: n, expectedVersion: n + 1 });
    expect(await index()).toBe(until);
  }

  it('returns the original outcome after kill -9, applies an in-flight request once, and rejects a different request', async () => {
    const [accepted, rejected, busy] = [await createConfig(), await createConfig(), await createConfig()];
    const first = await put(accepted, 1, 'crash');
    expect([first.status, first.body['version']]).toEqual([200, 2]);
    const prematurePut = () =>
      client.send('PUT', rejected, { content: 1, expectedVersion: 2 }, { 'idempotency-key': 'rejected' });
    const conflict = { status: 409, body: { code: 'version-conflict', currentVersion: 1 } };
    expect(await prematurePut()).toMatchObject(conflict);
    await client.call('PUT', rejected, { content: 2, expectedVersion: 1 });
    const unanswered = Array.from({ length: 8 }, () => put(busy, 1, 'under-way').catch(() => undefined));
    await new Promise((resolve) => setTimeout(resolve, 5));
    await crash();
    await Promise.all(unanswered);

    const again = await put(accepted, 1, 'crash');
    expect([again.status, again.body]).toEqual([200, first.body]);
    expect(await versionOf(accepted)).toBe(2);
    expect(await put(accepted, 2, 'crash')).toMatchObject({ status: 422, body: { code: 'idempotency-mismatch' } });
    // The expected version exists by now, but the original rejection stands.
    expect(await prematurePut()).toMatchObject(conflict);
    expect(await versionOf(rejected)).toBe(2);
    expect(await put(busy, 1, 'under-way')).toMatchObject({ status: 200, body: { version: 2 } });
    expect(await versionOf(busy)).toBe(2);
  });

  it('is remembered until the end of the window, even across a crash, and no longer', async () => {
    const [path, busy] = [await createConfig(), await createConfig()];
    const first = await put(path, 1, 'window');
    const appliedAt = Number(first.body['modIndex']);
    await crash();
    await advanceLogTo(appliedAt + windowLength - 1, busy);
    const last = await put(path, 1, 'window');
    expect([last.status, last.body]).toEqual([200, first.body]);
    await client.call('PATCH', configs.replace('/configs', ''), { description: 'one more' });
    // Once the key has expired, the request counts as new.
    expect(await put(path, 1, 'window')).toMatchObject({ status: 200, body: { version: 3 } });
    expect(await versionOf(path)).toBe(3);
  });

  it('expires at the same index after a crash, while expectedVersion still prevents a repeat', async () => {
    const [path, busy] = [await createConfig(), await createConfig()];
    const guarded = () =>
      client.send('PUT', path, { content: 1, expectedVersion: 1 }, { 'idempotency-key': 'guarded' });
    expect(await guarded()).toMatchObject({ status: 200, body: { version: 2 } });
    const { body } = await put(path, 2, 'restarted');
    await advanceLogTo(Number(body['modIndex']) + windowLength, busy);
    await crash();
    expect(await put(path, 2, 'restarted')).toMatchObject({ status: 200, body: { version: 4 } });
    expect(await guarded()).toMatchObject({ status: 409, body: { code: 'version-conflict', currentVersion: 4 } });
  });
});
