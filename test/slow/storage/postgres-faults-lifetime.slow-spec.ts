import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { once } from 'node:events';
import { join } from 'node:path';
import { sampleUnlessNightly } from '../../support/runner/cases';
import { eventually } from '../../support/common/eventually';
import { itUnless, withoutProc } from '../../support/runner/skip-reasons';
import { isRoot, queryOnce, temporaryDirectory } from '../../support/postgres/postgres-directory';
import { HostProcess } from '../../support/postgres/postgres-host-process';
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from '../../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import {
  postgresProcessesOf,
  inspectProcess,
} from '../../../apps/server/src/storage/database/embedded-postgres/running-process';

const directory = temporaryDirectory();
const log = (): void => undefined;
/** All tests use one data directory, because initializing one takes longer than most of them. */
let dataDirectory: string;

beforeAll(() => {
  dataDirectory = join(directory.path, 'node');
});
afterAll(() => directory.remove());

async function withDatabase(check: (database: EmbeddedPostgres) => Promise<void>): Promise<void> {
  const database = await startEmbeddedPostgres({ dataDirectory, log });
  try {
    await check(database);
  } finally {
    await database.stop();
  }
}

describe('when the node is killed', () => {
  it('shuts postgres down automatically', async () => {
    const node = new HostProcess([dataDirectory]);
    const { postgres } = await node.until('started');
    expect(inspectProcess(postgres)?.zombie).toBe(false);
    node.kill('SIGKILL');
    await eventually('postgres has exited', () => !isAlive(postgres));
    expect(readFileSync(join(dataDirectory, 'postgres.log'), 'utf8')).toMatch(/database system is shut down\s*$/);
  });

  it('restarts immediately with every committed row', async () => {
    for (let round = 1; round <= 2; round++) {
      const node = new HostProcess([dataDirectory]);
      const { url } = await node.until('started');
      if (round === 1) await queryOnce(url, 'CREATE TABLE round (number int)');
      await queryOnce(url, `INSERT INTO round VALUES (${round})`);
      node.kill('SIGKILL');
    }
    await withDatabase(async ({ connectionUrl }) => {
      const rows = await queryOnce(connectionUrl, 'SELECT number FROM round ORDER BY number');
      expect(rows).toEqual([1, 2].map((number) => ({ number })));
    });
  });

  itUnless(withoutProc, 'starts after node, watchdog and postgres were all killed', async () => {
    await simulateCrash();
    await withDatabase(async ({ connectionUrl }) => {
      expect(await queryOnce(connectionUrl, 'SELECT count(*)::int AS rows FROM kept')).toEqual([{ rows: 1 }]);
    });
  });

  itUnless(withoutProc, 'takes over from a postgres whose watchdog was killed before the node', async () => {
    const node = new HostProcess([dataDirectory]);
    const { postgres } = await node.until('started');
    const watchdogs = processesOf(postgres).filter((processId) => processId !== postgres && isShell(processId));
    expect(watchdogs).not.toEqual([]);
    for (const watchdog of watchdogs) process.kill(watchdog, 'SIGKILL');
    node.kill('SIGKILL');
    await node.ended;
    expect(isAlive(postgres)).toBe(true);
    await withDatabase(async ({ connectionUrl }) => {
      expect(await queryOnce(connectionUrl, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
      expect(isAlive(postgres)).toBe(false);
    });
  });

  itUnless(withoutProc, 'starts while the dead postmaster is still a zombie', async () => {
    await simulateCrash();
    const { processId, parent } = await createZombie(serverUser());
    try {
      expect(() => process.kill(processId, 0)).not.toThrow(); // This is the check that PostgreSQL itself makes.
      setPostmasterPid(processId);
      await withDatabase(async ({ connectionUrl }) => {
        expect(await queryOnce(connectionUrl, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
      });
    } finally {
      parent.kill('SIGKILL');
    }
  });

  itUnless(
    withoutProc,
    "starts when another program has reused the dead postmaster's PID, and leaves that program alone",
    async () => {
      await simulateCrash();
      const bystander = spawn('sleep', ['100'], serverUser());
      await once(bystander, 'spawn');
      try {
        setPostmasterPid(bystander.pid ?? 0);
        await withDatabase(async ({ connectionUrl }) => {
          expect(await queryOnce(connectionUrl, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
        });
        expect(isAlive(bystander.pid ?? 0)).toBe(true);
      } finally {
        bystander.kill('SIGKILL');
      }
    },
  );

  /** Leaves a data directory with one row, as after a power failure. */
  async function simulateCrash(): Promise<void> {
    const node = new HostProcess([dataDirectory]);
    const { url, postgres } = await node.until('started');
    await queryOnce(url, 'DROP TABLE IF EXISTS kept; CREATE TABLE kept AS SELECT 1 AS row');
    const all = processesOf(postgres);
    node.kill('SIGSTOP'); // Stop the node so that it cannot restart postgres in between.
    for (const processId of all) {
      try {
        process.kill(processId, 'SIGKILL');
      } catch {
        // It already exited with the others.
      }
    }
    node.kill('SIGKILL');
    await node.ended;
    expect(readFileSync(postmasterFile(), 'utf8')).toMatch(new RegExp(`^${postgres}\n`));
  }

  function setPostmasterPid(processId: number): void {
    const file = postmasterFile();
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^\d+/, String(processId)));
  }

  function postmasterFile(): string {
    return join(dataDirectory, 'cluster', 'postmaster.pid');
  }
});

describe('when the node receives a stop signal', () => {
  it.each(sampleUnlessNightly(['SIGINT', 'SIGTERM', 'SIGHUP'] as const, (signal) => signal === 'SIGINT'))(
    'keeps serving until stop() when %s is sent to the whole process group',
    async (signal) => {
      const node = new HostProcess([dataDirectory]);
      const { postgres } = await node.until('started');
      node.killGroup(signal);
      expect((await node.until('worked-after-signal')).rows).toBe(1);
      await node.until('stopped');
      expect(await node.ended).toBe(0);
      expect(node.reports.filter(({ event }) => event === 'failed')).toEqual([]);
      expect(isAlive(postgres)).toBe(false);
    },
  );

  it('adds no listener to the process', async () => {
    const events = ['exit', 'beforeExit', 'SIGINT', 'SIGTERM', 'SIGHUP', 'uncaughtException'];
    const listeners = (): number[] => events.map((event) => process.listenerCount(event));
    const before = listeners();
    await withDatabase(async () => expect(listeners()).toEqual(before));
  });
});

function isAlive(processId: number): boolean {
  return inspectProcess(processId)?.zombie === false;
}

/** Returns all of the server's processes: postgres, its backends and the watchdog. */
function processesOf(postgres: number): number[] {
  const all = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  // Backends create their own process groups, so find them by their cluster.
  const group = all.map(Number).filter((processId) => groupOf(processId) === postgres);
  const args = readFileSync(`/proc/${postgres}/cmdline`, 'utf8').split('\0');
  const cluster = args[args.indexOf('-D') + 1] ?? '';
  return [...new Set([...group, ...postgresProcessesOf(cluster, postgres)])];
}

/** Returns undefined if the process has exited. */
function groupOf(processId: number): number | undefined {
  try {
    const stat = readFileSync(`/proc/${processId}/stat`, 'latin1');
    return Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[2]);
  } catch {
    return undefined;
  }
}

function isShell(processId: number): boolean {
  return ['sh', 'dash', 'bash'].includes(readFileSync(`/proc/${processId}/comm`, 'utf8').trim());
}

type ServerUser = { uid: number; gid: number } | Record<string, never>;

/** PostgreSQL treats a PID as alive only if it can signal it, so run the process as the server's user. */
function serverUser(): ServerUser {
  const { uid, gid } = statSync(join(dataDirectory, 'cluster'));
  return isRoot ? { uid, gid } : {};
}

/** Creates a zombie: the child is killed after its parent shell has exec'd a program that does not reap it. */
async function createZombie(user: ServerUser): Promise<{ processId: number; parent: ChildProcess }> {
  const parent = spawn('sh', ['-c', 'sleep 100 & echo $!; exec sleep 100'], {
    stdio: ['ignore', 'pipe', 'ignore'],
    ...user,
  });
  const [line] = (await once(createInterface(parent.stdout), 'line')) as [string];
  const processId = Number(line);
  await eventually("the shell has exec'd", () => !isShell(parent.pid ?? 0));
  process.kill(processId, 'SIGKILL');
  await eventually('the child is a zombie', () => inspectProcess(processId)?.zombie === true);
  return { processId, parent };
}
