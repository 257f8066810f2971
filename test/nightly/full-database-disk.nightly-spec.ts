import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from '../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { ApiClient } from '../support/http/api-client';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { OperatorCommand } from '../support/node/operator-command';
import { queryOnce, temporaryDirectory } from '../support/postgres/postgres-directory';
import { adminEmail, adminPassword, unique } from '../support/node/remote-world';
import { describeUnless, withoutMounts } from '../support/runner/skip-reasons';

const diskFull = "The database's disk is full.";

describeUnless(withoutMounts(), 'a node whose database is on a full volume', () => {
  let directory: ReturnType<typeof temporaryDirectory>;
  let volume: string;
  let postgres: EmbeddedPostgres | undefined;
  let node: NodeProcess;
  let api: ApiClient;
  let configs: string;
  let schemaId: string;
  const pathOf = (name: string): string => join(directory.path, name);

  beforeEach(async () => {
    directory = temporaryDirectory();
    volume = pathOf('volume');
    mkdirSync(volume);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=160m,mode=0755', 'tmpfs', volume]);
    postgres = await startEmbeddedPostgres({ dataDirectory: join(volume, 'postgres'), log: () => undefined });
    // Autovacuum invalidates the catalog cache file. PostgreSQL refuses new connections until it can rewrite that file.
    await queryOnce(postgres.connectionUrl, 'ALTER SYSTEM SET autovacuum = off');
    await queryOnce(postgres.connectionUrl, 'SELECT pg_reload_conf()');
  });
  afterEach(async () => {
    await node.kill();
    await postgres?.stop();
    execFileSync('umount', ['--lazy', volume]);
    directory.remove();
  });

  const postgresUrl = (): string => postgres?.connectionUrl ?? '';

  /** Retries with a new name, because the short REQUEST_TIMEOUT can expire on a busy machine. */
  const post = (path: string, body: object = {}) =>
    eventually(`POST ${path} succeeds`, async (seen) => {
      const response = seen(
        await api.send<{ id: string; token: string }>('POST', path, { name: unique('name'), ...body }),
      );
      return response.status === 201 && response.body;
    });

  /** Starts the node with one config, and saves a backup token. */
  async function start(variables: Readonly<Record<string, string>>): Promise<void> {
    node = await NodeProcess.on(pathOf('node'), {
      DATABASE_URL: postgresUrl(),
      ADMIN_EMAIL: adminEmail,
      ADMIN_PASSWORD: adminPassword,
      REQUEST_TIMEOUT: '3s',
      ...variables,
    });
    await node.start();
    api = new ApiClient(node.url);
    await eventually('the administrator is logged in', () =>
      api.logIn().then(
        () => true,
        () => false,
      ),
    );
    const me = await api.call<{ id: string }>('GET', '/v1/auth/me?consistency=local');
    configs = `/v1/projects/${(await post('/v1/projects')).id}/configs`;
    schemaId = (await post('/v1/schemas', { content: {} })).id;
    const { token } = await post(`/v1/users/${me.id}/tokens`, { scope: 'backup' });
    writeFileSync(pathOf('token'), `${token}\n`);
    await untilCreated('before-full');
    await untilInHistory('before-full');
  }

  /** The content is random, so that PostgreSQL needs new pages for it. */
  const create = (key: string) =>
    api.send('POST', configs, { key, schemaId, content: randomBytes(100_000).toString('hex') });
  const untilCreated = (key: string) =>
    eventually(`${key} is created`, async (seen) => [201, 409].includes(seen(await create(key)).status));
  const historyOf = (key: string) => api.send('GET', `${configs}/${key}/revisions`);
  const untilInHistory = (key: string) =>
    eventually(`${key} is in the history`, async (seen) => seen(await historyOf(key)).status === 200);

  function fillVolume(): void {
    const { stderr } = spawnSync('dd', ['if=/dev/zero', `of=${join(volume, 'filler')}`, 'bs=1M'], {
      env: { PATH: process.env['PATH'] },
    });
    expect(String(stderr)).toContain('No space left on device');
  }
  const freeVolume = (): void => rmSync(join(volume, 'filler'));

  async function metric(name: string): Promise<number | undefined> {
    const text = await (await fetch(`${node.url}/metrics`)).text();
    const value = new RegExp(`^config_guardian_${name}(?:\\{.*\\})? (.+)$`, 'm').exec(text)?.[1];
    return value === undefined ? undefined : Number(value);
  }
  const untilDiskFullIs = (value: number) =>
    eventually(`database_disk_full is ${value}`, async () => (await metric('database_disk_full')) === value);

  async function readiness(): Promise<{ readonly status: number; readonly detail: string }> {
    const { status, body } = await api.send<{ checks: { database: { detail: string } } }>('GET', '/ready');
    return { status, detail: body.checks.database.detail };
  }

  async function backUp(...flags: readonly string[]) {
    const args = ['--url', node.url, '--out', pathOf('backup.gz'), '--force', ...flags];
    const { code, output } = await new OperatorCommand('backup-command', args, { BACKUP_TOKEN_FILE: pathOf('token') })
      .ended;
    return { code, output, rows: code === 0 ? gunzipSync(readFileSync(pathOf('backup.gz'))).toString() : '' };
  }

  it('names the cause, saves a stale backup only on request, and loses no write', async () => {
    await start({});
    expect([await metric('database_disk_full'), await metric('database_volume_free_bytes')]).toEqual([0, undefined]);
    fillVolume();
    await untilCreated('while-full');
    await untilDiskFullIs(1);
    expect(await readiness()).toEqual({ status: 200, detail: expect.stringContaining(diskFull) });
    expect(await historyOf('while-full')).toMatchObject({
      status: 503,
      body: { detail: expect.stringContaining(diskFull) },
    });
    expect(await backUp()).toMatchObject({ code: 1, output: expect.stringContaining(diskFull) });
    const stale = await backUp('--allow-stale');
    expect(stale).toMatchObject({ code: 0, output: expect.stringContaining('may lack the latest writes') });
    expect([stale.rows.includes('before-full'), stale.rows.includes('while-full')]).toEqual([true, false]);

    freeVolume();
    await untilInHistory('while-full');
    await untilDiskFullIs(0);
    const current = await backUp('--allow-stale');
    expect(current.output).not.toContain('Warning');
    expect(current.rows.includes('while-full')).toBe(true);
  });

  it('names the cause while PostgreSQL is down for lack of WAL space, and recovers without a restart', async () => {
    await start({ DATABASE_VOLUME_PATH: volume });
    expect(await metric('database_volume_size_bytes')).toBe(160 * 1024 ** 2);
    expect(await metric('database_volume_free_bytes')).toBeGreaterThan(32 * 1024 ** 2);
    fillVolume();
    // Another client uses up the WAL, so the node itself never receives PostgreSQL's error.
    const writeWal = "SELECT pg_logical_emit_message(true, 'test', repeat('x', 1000000)) FROM generate_series(1, 100)";
    await expect(queryOnce(postgresUrl(), writeWal)).rejects.toThrow(/No space left|terminated/);
    await eventually('the node is unready', async (seen) => {
      const { status, detail } = seen(await readiness());
      return status === 503 && detail.startsWith(diskFull);
    });
    expect(await metric('database_volume_free_bytes')).toBeLessThan(16 * 1024 ** 2);
    await untilCreated('while-down');

    freeVolume();
    await untilInHistory('while-down');
    await untilDiskFullIs(0);
    await node.untilReady();
  });

  it('names the cause of failed writes with CONSENSUS=database, and still takes a backup', async () => {
    await start({ CONSENSUS: 'database', JWT_SECRETS: `tests:${'s'.repeat(32)}` });
    fillVolume();
    const failed = await create('while-full');
    expect(failed).toMatchObject({ status: 504, body: { detail: expect.stringContaining(diskFull) } });
    expect(await metric('database_disk_full')).toBe(1);
    expect((await readiness()).detail).toContain(diskFull);
    expect((await backUp('--allow-stale')).rows.includes('before-full')).toBe(true);

    freeVolume();
    await untilCreated('after-full');
    await untilInHistory('after-full');
    await untilDiskFullIs(0);
  });
});
