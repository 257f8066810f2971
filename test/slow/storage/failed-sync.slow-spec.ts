import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ApiClient } from '../../support/http/api-client';
import { ConfigWriter } from '../../support/content/config-writer';
import { eventually } from '../../support/common/eventually';
import { NodeProcess } from '../../support/node/node-process';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { adminPassword } from '../../support/node/remote-world';

const preload = join(__dirname, '..', '..', 'support', 'preloads', 'failing-sync.cjs');

describe('a failed fsync of the log', () => {
  const directory = temporaryDirectory();
  const triggerFile = () => join(directory.path, 'fail-next-sync');
  let node: NodeProcess;
  let client: ApiClient;
  let writers: readonly ConfigWriter[];

  beforeAll(async () => {
    node = await NodeProcess.onTestServer(join(directory.path, 'data'), {
      ADMIN_PASSWORD: adminPassword,
      NODE_OPTIONS: `--require=${preload}`,
    });
    await node.start();
    client = new ApiClient(node.url);
    await client.logIn();
    const project = await client.call('POST', '/v1/projects', { name: 'shop' });
    const { id: schemaId } = await client.call('POST', '/v1/schemas', { name: 'any', content: {} });
    const configs = `/v1/projects/${String(project['id'])}/configs`;
    writers = [1, 2, 3].map((n) => new ConfigWriter(client, configs, `writer-${n}`, { expectsVersion: n === 1 }));
    for (const writer of writers) await writer.create(String(schemaId));
  });

  afterAll(async () => {
    await Promise.all(writers.map((writer) => writer.abandon()));
    await node.stop();
    directory.remove();
  });

  it('exits with code 1 and the reason on stderr, and loses no acknowledged write', async () => {
    const acknowledged = () => writers.map((writer) => writer.acknowledged);
    for (const writer of writers) writer.start();
    await eventually('every writer has written', () => acknowledged().every((count) => count > 5));
    const ended = node.ended();
    writeFileSync(triggerFile(), '');
    expect(await ended).toEqual({ code: 1, signal: null });
    const [reason, ...otherLines] = node.errors.trim().split('\n');
    expect(JSON.parse(reason ?? '')).toMatchObject({ level: 60, msg: 'the node must stop' });
    expect(reason).toContain('EIO: i/o error, fdatasync');
    expect(otherLines).toEqual([]);
    expect(existsSync(triggerFile())).toBe(false);

    const before = acknowledged();
    await node.start();
    await Promise.all(writers.map((writer) => writer.pause()));
    expect((await Promise.all(writers.map((writer) => writer.verify()))).flat()).toEqual([]);
    expect(acknowledged().every((count, index) => count > (before[index] ?? 0))).toBe(true);
    expect(await client.call('GET', '/v1/audit/verify')).toMatchObject({ valid: true });
  });
});
