import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { OperatorShell } from '../cluster/install-guide/operator-shell';
import { findShellBlock } from '../cluster/install-guide/shell-blocks';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { adminPassword } from '../support/node/remote-world';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { describeUnless, withoutTools } from '../support/runner/skip-reasons';
import { RedisServer, withoutRedis } from '../support/storage/redis-server';

const guide = 'docs/security/rotation.md';
const [oldPassword, newPassword] = [randomBytes(12).toString('hex'), randomBytes(12).toString('hex')];

describeUnless(withoutRedis ?? withoutTools('redis-cli'), 'a node whose Redis requires a password', () => {
  const directory = temporaryDirectory();
  const path = (name: string): string => join(directory.path, name);
  let redis: RedisServer;
  let shell: OperatorShell;
  let node: NodeProcess;

  function writeUrlFile(password: string): void {
    writeFileSync(path('redis-url'), `redis://:${password}@127.0.0.1:${redis.port}/0`);
  }

  async function untilConnected(): Promise<void> {
    await eventually('the node reaches Redis', async () => {
      const response = await fetch(`${node.url}/ready`);
      const { checks } = (await response.json()) as { checks: { redis: { status: string } } };
      return checks.redis.status === 'ok';
    });
  }

  async function restart(): Promise<void> {
    await node.stop();
    await node.start();
    await untilConnected();
  }

  beforeAll(async () => {
    mkdirSync(directory.path, { recursive: true });
    redis = await RedisServer.start();
    await redis.client.config('SET', 'requirepass', oldPassword);
    shell = new OperatorShell(directory.path, (commands) =>
      commands.replace('redis-cli', `redis-cli -p ${redis.port}`),
    );
    writeFileSync(path('redis-password'), oldPassword);
    writeFileSync(path('redis-password.new'), newPassword);
    writeUrlFile(oldPassword);
    node = await NodeProcess.onTestServer(path('node'), {
      ADMIN_PASSWORD: adminPassword,
      REDIS_URL_FILE: path('redis-url'),
    });
    await node.start();
  });

  afterAll(async () => {
    shell.close();
    await node.stop();
    await redis.close();
    directory.remove();
  });

  it('can connect after each step of the documented rotation, which disables the old password', async () => {
    await untilConnected();
    expect(await shell.run(findShellBlock(guide, 'SETUSER default >'))).toBe('OK\n');
    await restart();
    writeUrlFile(newPassword);
    await restart();
    expect(await shell.run(findShellBlock(guide, 'SETUSER default <'))).toBe('OK\n');
    await restart();
    await expect(redis.client.auth(oldPassword)).rejects.toThrow('WRONGPASS');
    expect(readFileSync(path('redis-password'), 'utf8')).toBe(newPassword);
  });
});
