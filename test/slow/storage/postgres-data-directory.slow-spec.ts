import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../support/common/eventually';
import { itUnless, machineLimit, withoutMounts, withoutProc, withoutRoot } from '../../support/runner/skip-reasons';
import { isRoot, queryOnce, temporaryDirectory } from '../../support/postgres/postgres-directory';
import { HostProcess } from '../../support/postgres/postgres-host-process';
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from '../../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';

const directory = temporaryDirectory();
const log = (): void => undefined;

afterAll(() => directory.remove());

const start = (name: string): Promise<EmbeddedPostgres> =>
  startEmbeddedPostgres({ dataDirectory: join(directory.path, name), log });

/** Kills initdb midway, and returns the directory that it was writing to. */
async function killInitdb(dataDirectory: string): Promise<string> {
  const node = new HostProcess([dataDirectory]);
  const staging = await eventually('initdb writes', () => {
    const names = existsSync(dataDirectory) ? readdirSync(dataDirectory) : [];
    // global/ appears early; pg_control and template1 come later.
    return names.find((name) => existsSync(join(dataDirectory, name, 'global')));
  });
  node.killGroup('SIGKILL'); // Also kills initdb, which runs in the node's process group.
  await node.ended;
  return staging;
}

describe('a data directory', () => {
  it('is initialized again after initdb was killed halfway', async () => {
    let tries = 0;
    const [name, staging] = await eventually('initdb is killed before it has finished', async () => {
      const half = `half-${(tries += 1)}`;
      const staging = await killInitdb(join(directory.path, half));
      return existsSync(join(directory.path, half, 'cluster')) ? undefined : [half, staging];
    });
    const database = await start(name);
    expect(await queryOnce(database.connectionUrl, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    await database.stop();
    expect(existsSync(join(directory.path, name, staging))).toBe(false);
  });

  it('rejects a second start, names the owning process, and leaves it running', async () => {
    const first = await start('shared');
    await expect(start('shared')).rejects.toMatchObject({
      failure: 'in-use',
      message: expect.stringContaining(`by process ${process.pid}`),
    });
    const second = new HostProcess([join(directory.path, 'shared')]);
    const failure = await second.until('refused');
    expect(failure.failure).toBe('in-use');
    expect(failure.message).toContain(`process ${process.pid}`);
    expect(await second.ended).toBe(1);
    expect(await queryOnce(first.connectionUrl, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    await first.stop();
    await (await start('shared')).stop();
  });

  it('is acquired by exactly one of several concurrent starts after its owner died', async () => {
    const dataDirectory = join(directory.path, 'shared');
    const dead = new HostProcess([dataDirectory]);
    await dead.until('started');
    dead.kill('SIGKILL');
    await dead.ended;
    const nodes = [1, 2, 3].map(() => new HostProcess([dataDirectory]));
    const outcomes = await Promise.all(
      nodes.map((node) =>
        node.until('started').then(
          ({ url }) => ({ url, node }),
          () => undefined,
        ),
      ),
    );
    const winners = outcomes.filter((outcome) => outcome !== undefined);
    expect(winners).toHaveLength(1);
    for (const { url, node } of winners) {
      expect(await queryOnce(url, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
      node.kill('SIGTERM');
      await node.until('stopped');
    }
  });

  it.each([
    ['spaces, quotes, commas and non-ASCII letters', `with spaces, "quotes" and 'ü-д'`],
    ['a path too long for a socket', `${'long-'.repeat(30)}/${'longer-'.repeat(20)}`],
  ])('may have %s in its path', async (_what, name) => {
    const database = await start(name);
    expect(await queryOnce(database.connectionUrl, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    await database.stop();
    const again = await start(name);
    expect(again.connectionUrl).toBe(database.connectionUrl);
    await again.stop();
  });

  it('from another PostgreSQL version is rejected with that version in the message', async () => {
    const cluster = join(directory.path, 'old', 'cluster');
    mkdirSync(cluster, { recursive: true });
    writeFileSync(join(cluster, 'PG_VERSION'), '13\n');
    await expect(start('old')).rejects.toMatchObject({
      failure: 'wrong-cluster',
      message: expect.stringContaining('PostgreSQL 13'),
    });
  });

  it('with unrelated contents is rejected and left unchanged', async () => {
    const cluster = join(directory.path, 'foreign', 'cluster');
    mkdirSync(cluster, { recursive: true });
    writeFileSync(join(cluster, 'diary.txt'), 'mine');
    await expect(start('foreign')).rejects.toMatchObject({ failure: 'wrong-cluster' });
    expect(readdirSync(cluster)).toEqual(['diary.txt']);
  });

  it('that cannot be created is rejected with advice', async () => {
    writeFileSync(join(directory.path, 'a-file'), '');
    await expect(start('a-file/below')).rejects.toMatchObject({
      failure: 'not-writable',
      message: expect.stringContaining('DATABASE_URL'),
    });
  });

  itUnless(
    isRoot ? machineLimit('root can write anywhere') : undefined,
    'without write permission is rejected with the reason',
    async () => {
      mkdirSync(join(directory.path, 'closed'), { mode: 0o555 });
      await expect(start('closed/below')).rejects.toMatchObject({
        failure: 'not-writable',
        message: expect.stringContaining('permission denied'),
      });
    },
  );

  itUnless(
    withoutMounts(),
    'on a full disk is rejected with the usual message, leaving nothing partial behind',
    async () => {
      const full = join(directory.path, 'full');
      mkdirSync(full);
      execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=8m,mode=0755', 'tmpfs', full]);
      try {
        await expect(start('full/node')).rejects.toThrow(/^The disk that holds .* is full: free up space/);
        expect(readdirSync(join(full, 'node')).filter((name) => name.startsWith('initialising-'))).toEqual([]);
      } finally {
        execFileSync('umount', [full]);
      }
    },
  );

  itUnless(withoutRoot ?? withoutProc, 'keeps its owner when it is started as root', async () => {
    const [uid, gid] = [54_321, 54_321];
    await (await start('shared')).stop();
    const dataDirectory = join(directory.path, 'owned');
    execFileSync('cp', ['-a', join(directory.path, 'shared'), dataDirectory]);
    execFileSync('chown', ['-R', `${uid}:${gid}`, dataDirectory]);
    const database = await start('owned');
    expect(statSync(`/proc/${database.processId}`).uid).toBe(uid);
    await database.stop();
  });

  it('that was copied while its server was running recovers as after a crash', async () => {
    const database = await start('shared');
    await queryOnce(database.connectionUrl, 'CREATE TABLE kept AS SELECT 1 AS row; CHECKPOINT');
    cpSync(join(directory.path, 'shared', 'cluster'), join(directory.path, 'copy', 'cluster'), { recursive: true });
    if (isRoot)
      execFileSync('chown', [
        '-R',
        '--reference',
        join(directory.path, 'shared', 'cluster'),
        join(directory.path, 'copy', 'cluster'),
      ]);
    chmodSync(join(directory.path, 'copy'), 0o711);
    const copy = await start('copy');
    expect(await queryOnce(copy.connectionUrl, 'SELECT row FROM kept')).toEqual([{ row: 1 }]);
    expect(await queryOnce(database.connectionUrl, 'SELECT row FROM kept')).toEqual([{ row: 1 }]);
    await Promise.all([database.stop(), copy.stop()]);
  });
});
