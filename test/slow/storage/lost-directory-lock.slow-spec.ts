import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { ApiClient } from '../../support/http/api-client';
import { eventually } from '../../support/common/eventually';
import { NodeProcess } from '../../support/node/node-process';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { adminPassword } from '../../support/node/remote-world';

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Longer than a node trusts its lock without rechecking it. */
const pauseMs = 3_000;

describe('a node that was paused', () => {
  const directory = temporaryDirectory();
  let node: NodeProcess;
  let client: ApiClient;

  beforeAll(async () => {
    node = await NodeProcess.onTestServer(join(directory.path, 'data'), { ADMIN_PASSWORD: adminPassword });
    await node.start();
    client = new ApiClient(node.url);
    await client.logIn();
  });
  afterAll(async () => {
    await node.kill();
    directory.remove();
  });

  const lock = (): string => join(directory.path, 'data', 'log', 'lock');
  const tryWrite = (): Promise<unknown> =>
    client.call('POST', '/v1/projects', { name: `asked ${Math.random()}` }).then(
      () => 'answered',
      () => 'not answered',
    );
  const read = (): Promise<unknown> =>
    client.call('GET', '/v1/projects').then(
      () => 'answered',
      () => 'not answered',
    );

  it('continues if it still owns its data directory', async () => {
    // Close the keep-alive connection, which would time out during the pause.
    await fetch(`${node.url}/health`, { headers: { connection: 'close' } });
    process.kill(node.pid, 'SIGSTOP');
    const outcomes = Promise.all([read(), tryWrite()]);
    await wait(pauseMs);
    process.kill(node.pid, 'SIGCONT');
    expect(await outcomes).toEqual(['answered', 'answered']);
  });

  it('exits without writing or responding if another process took its data directory', async () => {
    const { pid } = node;
    process.kill(pid, 'SIGSTOP');
    const outcomes = Promise.all([read(), tryWrite(), read(), tryWrite()]);
    await wait(pauseMs);
    // Take over the lock, as a process in another container does when it finds the lock stale.
    const owner = JSON.parse(readFileSync(lock(), 'utf8')) as Record<string, unknown>;
    writeFileSync(`${lock()}.new`, JSON.stringify({ ...owner, token: 'another', pid: 7, world: 'another container' }));
    renameSync(`${lock()}.new`, lock());
    process.kill(pid, 'SIGCONT');
    expect(await outcomes).toEqual(Array(4).fill('not answered'));
    await eventually('the node has exited', () => !isRunning(pid));
    expect(node.output).toContain('was taken by process 7');
  });
});
