import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { ApiClient } from '../../support/http/api-client';
import { eventually } from '../../support/common/eventually';
import { itUnless, withoutTraversal, withoutRoot } from '../../support/runner/skip-reasons';
import { NodeProcess } from '../../support/node/node-process';
import { type CommandExit, OperatorCommand } from '../../support/node/operator-command';
import { createNodeDatabase, type TestDatabase } from '../../support/postgres/postgres';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { adminEmail } from '../../support/node/remote-world';

describe("operator commands on a node's machine", () => {
  const directory = temporaryDirectory();
  let database: TestDatabase;
  let dataDir: string;
  let node: NodeProcess;
  let client: ApiClient;

  beforeAll(async () => {
    database = await createNodeDatabase();
    // Deliberately longer than the 107 bytes that a socket path allows.
    dataDir = join(directory.path, 'a-long-name-'.repeat(10), 'data');
    node = await NodeProcess.on(dataDir, { DATABASE_URL: database.url });
    await node.start();
    client = new ApiClient(node.url);
  });
  afterAll(async () => {
    await node.kill();
    await database.drop();
    directory.remove();
  });

  const reset = (
    args: readonly string[],
    input = '',
    variables: object = { DATA_DIR: dataDir },
  ): Promise<CommandExit> => new OperatorCommand('reset-password', args, variables, input).ended;
  const logIn = (password: string) =>
    client.send<{ code?: string; refreshToken: string }>('POST', '/v1/auth/login', { email: adminEmail, password });
  const initialPassword = (): string => readFileSync(join(dataDir, 'admin-password'), 'utf8').trim();

  describe('reset-password', () => {
    it('unlocks the only administrator after too many failed logins, and ends their sessions', async () => {
      const { body: before } = await logIn(initialPassword());
      for (let n = 0; n < 10; n++) expect((await logIn('forgotten')).status).toBe(401);
      expect((await logIn(initialPassword())).body.code).toBe('rate-limited');
      const { code, output } = await reset([]);
      const [, password = ''] = /^New password for admin@example.com, an administrator: (\S{24})$/m.exec(output) ?? [];
      expect({ code, output }).toEqual({
        code: 0,
        output: expect.stringContaining(`have been ended.\n${join(dataDir, 'admin-password')} was not updated.`),
      });
      expect((await logIn(initialPassword())).status).toBe(401);
      await client.logIn(adminEmail, password);
      const { refreshToken } = before;
      expect((await client.send('POST', '/v1/auth/refresh', { refreshToken })).status).toBe(401);
    });

    it('reads the password from stdin, validates it, and records the node in the audit log', async () => {
      expect(await reset([adminEmail, '--password-stdin'], 'short\n')).toEqual({
        code: 1,
        output: 'Nothing was changed. /password: must have 8 to 128 characters\n',
      });
      const isRaised = async () =>
        (await client.call<{ clusterVersion: number }>('GET', '/v1/cluster')).clusterVersion > 1 || undefined;
      await eventually('the cluster version is raised', isRaised);
      const result = await reset([adminEmail.toUpperCase(), '--password-stdin'], 'chosen by the operator\n');
      expect(result).toEqual({ code: 0, output: expect.not.stringContaining('chosen by') });
      await client.logIn(adminEmail, 'chosen by the operator');
      const { items } = await client.call<{ items: object[] }>(
        'GET',
        '/v1/audit?command=user.reset-password@1&limit=1',
      );
      const requestId = expect.stringMatching(/^reset-password-on-node-1-/) as string;
      expect(items).toMatchObject([
        { actorId: null, requestId, summary: 'reset the password of user on the machine of node-1' },
      ]);
    });

    it('names the API tokens that it leaves, and revokes them with --revoke-tokens', async () => {
      const { id } = await client.call<{ id: string }>('GET', '/v1/auth/me');
      const { token } = await client.call<{ token: string }>('POST', `/v1/users/${id}/tokens`, { name: 'deploy' });
      const tokenStatus = async () =>
        (await fetch(`${client.url}/v1/auth/me`, { headers: { authorization: `Bearer ${token}` } })).status;
      const password = 'chosen by the operator';
      expect((await reset(['--password-stdin'], password)).output).toMatch(/not revoked: deploy\. .* --revoke-tokens/);
      expect(await tokenStatus()).toBe(200);
      expect((await reset(['--password-stdin', '--revoke-tokens'], password)).output).toMatch(
        /tokens have been revoked/,
      );
      expect(await tokenStatus()).toBe(401);
      await client.logIn(adminEmail, password);
    });

    it('lists the administrators when the user is unknown', async () => {
      const output =
        'Nothing was changed. No user has the email address ada@nowhere. The administrators are admin@example.com.\n';
      expect(await reset(['ada@nowhere'])).toEqual({ code: 1, output });
      const root = { email: 'root@example.com', password: 'nine purple lanterns', isAdmin: true };
      await client.call('POST', '/v1/users', root);
      expect(await reset([])).toEqual({
        code: 1,
        output: expect.stringMatching(/Specify an email address\. The administrators are .*root@example.com/),
      });
    });

    it('rejects a password passed as an argument', async () => {
      const result = await reset([adminEmail, 'seen by everybody']);
      expect(result).toEqual({ code: 2, output: expect.stringMatching(/^Usage: /) });
    });

    itUnless(withoutRoot ?? withoutTraversal(), "can only be run by the node's user or root", () => {
      const { status, stderr } = spawnSync(process.execPath, ['dist/apps/server/src/reset-password.js'], {
        env: { DATA_DIR: dataDir },
        encoding: 'utf8',
        uid: 65_534,
        gid: 65_534,
      });
      expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining('this user cannot read') });
    });
  });

  it('a second node in the same data directory exits with a single "in use" error', async () => {
    const second = await NodeProcess.on(dataDir, { DATABASE_URL: database.url });
    second.launch();
    expect(await second.ended()).toEqual({ code: 1, signal: null });
    expect(second.output).toMatch(/^The node could not start: .* in use by process \d+.*\n$/);
    expect((await reset([adminEmail])).code).toBe(0);
    const twice = await NodeProcess.on(dataDir, { DATABASE_URL: database.url, PORT: new URL(node.url).port });
    twice.launch();
    expect(await twice.ended()).toEqual({ code: 1, signal: null });
    expect(twice.output).toBe(
      `The node could not start: this node is already running (process ${node.pid}), with its data in ${dataDir}.\n`,
    );
  });

  it('reset-password works on a node that started while its predecessor was still shutting down', async () => {
    await node.stop();
    const predecessor = createServer((connection) => connection.destroy()).listen(join(directory.path, 'socket'));
    await once(predecessor, 'listening');
    renameSync(join(directory.path, 'socket'), join(dataDir, 'operator', 'socket'));
    const contacted = once(predecessor, 'connection');
    // The next test reads this start's banner.
    node = await NodeProcess.on(dataDir, { DATABASE_URL: database.url, ADMIN_PASSWORD: 'of another node' });
    node.launch();
    await contacted;
    predecessor.close();
    await node.untilReady();
    await eventually('reset-password succeeds', async () => (await reset([adminEmail])).code === 0);
  });

  it('the startup banner says when the configured password is outdated, and how to reset it', async () => {
    const hint = await eventually('the login hint is printed', () => /Log in as +(.*)\n/.exec(node.output)?.[1]);
    expect(hint).toBe(
      `${adminEmail} (the password in ADMIN_PASSWORD or ${join(dataDir, 'admin-password')} is incorrect; ` +
        'run config-guardian reset-password to set a new password)',
    );
  });

  describe('a command with wrong settings creates nothing and says what is missing', () => {
    it.each([
      ['reset-password', [], /missing does not exist/],
      ['restore', [__filename], /Nothing was changed/],
      ['restore', [__dirname], /node is a directory\. Specify a backup file\./],
    ] as const)('%s', async (entry, args, reason) => {
      const missing = join(directory.path, 'missing');
      const { code, output } = await new OperatorCommand(entry, args, { DATA_DIR: missing }).ended;
      expect(output).toMatch(reason);
      expect(code).toBeGreaterThan(0);
      expect(existsSync(missing)).toBe(false);
    });

    it("recover without the node's DATABASE_URL, or while the node is running", async () => {
      const before = readdirSync(dataDir);
      const recover = (variables: object) =>
        new OperatorCommand('recover', [], { DATA_DIR: dataDir, ...variables }).ended;
      expect(await recover({})).toEqual({ code: 2, output: expect.stringMatching(/^DATABASE_URL: got no value/) });
      expect(await recover({ DATABASE_URL: database.url })).toEqual({
        code: 1,
        output: expect.stringContaining('Stop the node first'),
      });
      await node.stop();
      expect(await reset([])).toEqual({
        code: 1,
        output: expect.stringMatching(/^No node is listening in .*start the node/),
      });
      expect(readdirSync(dataDir)).toEqual(before);
    });
  });
});
