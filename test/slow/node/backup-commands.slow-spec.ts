import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { ApiClient } from '../../support/http/api-client';
import { freePort } from '../../support/common/free-port';
import { NodeProcess } from '../../support/node/node-process';
import { OperatorCommand } from '../../support/node/operator-command';
import { createNodeDatabase, createTestDatabase, type TestDatabase } from '../../support/postgres/postgres';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { adminEmail, adminPassword } from '../../support/node/remote-world';

const freshPassword = 'the password of a fresh node';
const credentials = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword };
const configCount = 20;
/** Set `RESTORE_ROUNDS` for a longer run. */
const rounds = Number(process.env['RESTORE_ROUNDS'] ?? 1);

/** Runs the operator commands against real nodes, and kills them with SIGKILL. */
describe('the backup and restore commands', () => {
  const directory = temporaryDirectory();
  const databases: TestDatabase[] = [];
  const nodes: NodeProcess[] = [];
  let source: NodeProcess;
  let file: string;
  let closedUrl: string;
  let projectId: string;
  let restoreMs = 0;

  async function createNode(
    password = freshPassword,
    createDatabase = createTestDatabase,
  ): Promise<{ node: NodeProcess; variables: Record<string, string> }> {
    const database = await createDatabase();
    databases.push(database);
    const dataDir = join(directory.path, `node-${databases.length}`);
    mkdirSync(dataDir, { mode: 0o700 });
    const input = { DATABASE_URL: database.url, ADMIN_PASSWORD: password };
    const node = await NodeProcess.on(dataDir, input);
    nodes.push(node);
    return { node, variables: { ...input, DATA_DIR: dataDir } };
  }

  const backUp = (input: readonly string[], variables: object = credentials) =>
    new OperatorCommand('backup-command', input, variables).ended;
  const restore = (variables: object, from = file) => new OperatorCommand('restore', [from], variables);

  beforeAll(async () => {
    file = join(directory.path, 'backup.gz');
    closedUrl = `http://127.0.0.1:${await freePort()}`;
    ({ node: source } = await createNode(adminPassword, createNodeDatabase));
    await source.start();
    const client = new ApiClient(source.url);
    await client.logIn();
    ({ id: projectId } = await client.call<{ id: string }>('POST', '/v1/projects', { name: 'shop' }));
    const schema = await client.call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} });
    for (let n = 0; n < configCount; n++) {
      const config = { key: `config-${n}`, schemaId: schema.id, content: { n, text: 'x'.repeat(2_000) } };
      await client.call('POST', `/v1/projects/${projectId}/configs`, config);
    }
  });
  afterAll(async () => {
    await Promise.all(nodes.map((node) => node.kill()));
    for (const database of databases) await database.drop();
    directory.remove();
  });

  it('writes a verified backup, and overwrites a file only with --force', async () => {
    const result = await backUp(['--url', source.url, '--out', file]);
    expect(result).toEqual({
      code: 0,
      output: expect.stringMatching(/Saved and verified \S+: \d+ rows[^]*state hash {2}[0-9a-f]{64}/),
    });
    const bytes = readFileSync(file);
    const again = await backUp(['--url', source.url, '--out', file]);
    expect(again).toEqual({ code: 1, output: expect.stringContaining('--force') });
    expect(readFileSync(file)).toEqual(bytes);
    expect((await backUp(['--url', source.url, '--out', file, '--force'])).code).toBe(0);
    expect(existsSync(`${file}.part`)).toBe(false);
  });

  it('falls back to the next node, which exports the time of the backup', async () => {
    const startedAtSeconds = Date.now() / 1_000;
    const result = await backUp(['--url', `${closedUrl},${source.url}`, '--out', file, '--force']);
    expect(result).toEqual({ code: 0, output: expect.stringContaining(`${closedUrl} cannot be reached`) });
    const metrics = await (await fetch(`${source.url}/metrics`)).text();
    const [, seconds] = /^config_guardian_last_backup_timestamp_seconds (\S+)$/m.exec(metrics) ?? [];
    expect(Number(seconds)).toBeGreaterThan(startedAtSeconds);
  });

  it.each([
    [
      'a wrong password',
      () => ['--url', source.url],
      { ...credentials, ADMIN_PASSWORD: 'another one' },
      1,
      /401.* as admin@.* from ADMIN_PASSWORD/,
    ],
    ['a URL without a scheme', () => ['--url', 'localhost:8080'], credentials, 2, /Expected an http:/],
    [
      'HTTPS against a plain HTTP node',
      () => ['--url', source.url.replace('http', 'https')],
      credentials,
      1,
      /Use http:/,
    ],
    ['nothing listening at the URL', () => ['--url', closedUrl], credentials, 1, /cannot be reached/],
    ['no password', () => ['--url', source.url], {}, 2, /ADMIN_PASSWORD/],
    ['an unknown option', () => ['--what'], credentials, 2, /Usage/],
  ])('writes nothing with %s', async (_what, input, variables, code, message) => {
    const other = join(directory.path, 'other.gz');
    const result = await backUp([...input(), '--out', other], variables);
    expect(result).toEqual({ code, output: expect.stringMatching(message) });
    expect([other, `${other}.part`].filter(existsSync)).toEqual([]);
  });

  it('restores into a node that was never started, which then serves the data', async () => {
    const { node, variables } = await createNode();
    const startedAt = performance.now();
    const result = await restore(variables).ended;
    restoreMs = performance.now() - startedAt;
    const stateHash = /state hash {2}(\w+) \(matches the backup\)/.exec(result.output)?.[1];
    expect(result).toEqual({ code: 0, output: expect.stringContaining(`state hash ${stateHash}`) });
    await node.start();
    expect(await servedState(node)).toBe('new');
    const again = await restore(variables).ended;
    expect(again).toEqual({ code: 1, output: expect.stringContaining('Stop the node first') });
    await node.stop();
    const rejected = await restore(variables).ended;
    expect(rejected).toEqual({ code: 1, output: expect.stringMatching(/^cluster-not-empty: .*1 project/m) });
  });

  it('completes a restore when its output is closed', async () => {
    const { variables } = await createNode();
    const { DATA_DIR: dataDir = '' } = variables;
    expect(await restore(variables).closeOutput().ended).toEqual({ code: 0, output: '' });
    expect(readdirSync(dataDir)).toEqual(expect.arrayContaining(['log']));
    expect(['restoring', 'log.next', 'lock'].filter((name) => existsSync(join(dataDir, name)))).toEqual([]);
  });

  it('changes nothing if the file is not a valid backup', async () => {
    const { node, variables } = await createNode();
    const truncated = join(directory.path, 'wrong.gz');
    writeFileSync(truncated, readFileSync(file).subarray(0, -100));
    expect(await restore(variables, truncated).ended).toEqual({
      code: 1,
      output: expect.stringMatching(/Nothing was changed: the backup is damaged or incomplete/),
    });
    expect((await restore(variables, `${truncated}.none`).ended).code).toBe(2);
    await node.start();
    expect(await servedState(node)).toBe('old');
    await node.kill();
  });

  it(
    'leaves either no node or a fully restored one when it is killed',
    async () => {
      const outcomes: string[] = [];
      for (let round = 0; round < rounds; round++) {
        const { node, variables } = await createNode();
        const restoring = restore(variables);
        await wait(restoreMs * (0.4 + (0.6 * (round + Math.random())) / rounds));
        await restoring.kill();
        const startError = await node.start().then(
          () => undefined,
          (error: Error) => error.message,
        );
        if (startError !== undefined) {
          expect(startError).toContain(`config-guardian restore ${file}\n`);
          expect(await restore(variables).ended).toMatchObject({ code: 0 });
          await node.start();
        }
        const state = await servedState(node);
        if (startError !== undefined) expect(state).toBe('new');
        outcomes.push(startError === undefined ? state : 'repeated');
        await node.kill();
      }
      console.info(`restore killed ${rounds} times: ${outcomes.join(' ')}`);
    },
    300_000 * rounds,
  );

  it(
    'leaves either the old or the new state when the node is killed during a restore',
    async () => {
      const outcomes: string[] = [];
      for (let round = 0; round < rounds; round++) {
        const { node } = await createNode(freshPassword, createNodeDatabase);
        await node.start();
        const client = new ApiClient(node.url);
        await client.logIn(adminEmail, freshPassword);
        const headers = { Authorization: client.authorization, 'Content-Type': 'application/gzip' };
        const init = { method: 'POST', headers, body: readFileSync(file) };
        const pendingStatus = fetch(`${node.url}/v1/cluster/restore`, init).then(
          ({ status }) => status,
          () => 'lost' as const,
        );
        await wait((600 * (round + Math.random())) / rounds);
        await node.kill();
        const responseStatus = await pendingStatus;
        await node.start();
        const state = await servedState(node);
        if (responseStatus === 200) expect(state).toBe('new');
        outcomes.push(state);
        await node.kill();
      }
      console.info(`node killed ${rounds} times during a restore: ${outcomes.join(' ')}`);
    },
    300_000 * rounds,
  );

  /** Returns which of the two states the node serves. Fails if the state is partial or mixed. */
  async function servedState(node: NodeProcess): Promise<'old' | 'new'> {
    const client = new ApiClient(node.url);
    const isNew = await client.logIn().then(
      () => true,
      () => false,
    );
    if (!isNew) await client.logIn(adminEmail, freshPassword);
    const cluster = await client.call<{ appliedIndex: number }>('GET', '/v1/cluster');
    const { items } = await client.call<{ items: { id: string }[] }>('GET', '/v1/projects');
    const { valid } = await client.call<{ valid: boolean }>('GET', '/v1/audit/verify');
    expect(valid).toBe(true);
    expect(items.map(({ id }) => id)).toEqual(isNew ? [projectId] : []);
    if (!isNew) return 'old';
    const configs = await client.call<{ items: object[] }>('GET', `/v1/projects/${projectId}/configs?limit=200`);
    expect(configs.items).toHaveLength(configCount);
    expect(cluster.appliedIndex).toBeGreaterThan(1_000_000_000);
    return 'new';
  }
});
