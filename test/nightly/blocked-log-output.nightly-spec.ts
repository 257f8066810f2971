import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually, waitTimeoutMs } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { preloadArgs } from '../support/node/node-process';
import { createNodeDatabase, type TestDatabase } from '../support/postgres/postgres';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { adminPassword } from '../support/node/remote-world';
import { itUnless, machineLimit, withoutMounts } from '../support/runner/skip-reasons';

/** Enough log lines to fill a pipe. */
const requestCount = 400;
const withoutDevFull = existsSync('/dev/full') ? undefined : machineLimit('/dev/full is not available');

/** Returns the numbers of the test's requests that have a complete line in the log. */
const numbersIn = (log: string): readonly number[] =>
  [...log.matchAll(/^\{.*"path":"\/v1\/nowhere\/[^"]*\/(\d+)".*\}$/gm)].map(([, number]) => Number(number));

const main = join(__dirname, '..', '..', 'dist', 'apps', 'server', 'src', 'main.js');

describe("a node's log output", () => {
  const directory = temporaryDirectory();
  let database: TestDatabase;
  let child: ChildProcess;
  let url: string;
  let stderr: string;

  beforeAll(async () => {
    database = await createNodeDatabase();
  });

  async function spawnNode(stdout: 'pipe' | number): Promise<void> {
    const port = await freePort();
    url = `http://127.0.0.1:${port}`;
    stderr = '';
    const variables = {
      DATA_DIR: join(directory.path, 'data'),
      PORT: String(port),
      ADMIN_PASSWORD: adminPassword,
      DATABASE_URL: database.url,
    };
    child = spawn(process.execPath, [...preloadArgs(), main], {
      stdio: ['ignore', stdout, 'pipe'],
      env: { ...process.env, ...variables, RAFT_LISTEN: `127.0.0.1:${await freePort()}`, LOG_LEVEL: 'info' },
    });
    child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  }
  const waitUntilReady = () =>
    eventually('the node is ready', async () => (await fetch(`${url}/ready`).catch(() => undefined))?.ok === true);
  afterEach(() => child.kill('SIGKILL'));
  afterAll(async () => {
    await database.drop();
    directory.remove();
  });

  async function sendRequests(): Promise<void> {
    for (let n = 0; n < requestCount; n += 1) {
      const { status } = await fetch(`${url}/v1/nowhere/${'a-path-that-fills-the-pipe'.repeat(8)}/${n}`);
      expect(status).toBe(404);
    }
  }

  async function stopNode(): Promise<readonly [number | null, NodeJS.Signals | null] | 'still running'> {
    const end = once(child, 'exit') as Promise<[number | null, NodeJS.Signals | null]>;
    child.kill('SIGTERM');
    return Promise.race([end, wait(waitTimeoutMs, 'still running' as const, { ref: false })]);
  }

  it('does not block requests or shutdown when nothing reads it', async () => {
    await spawnNode('pipe');
    await waitUntilReady();
    child.stdout?.pause();
    await sendRequests();
    expect(await stopNode()).toEqual([0, null]);
  });

  itUnless(withoutDevFull, 'does not block requests or shutdown on a full disk, which is reported once', async () => {
    const full = openSync('/dev/full', 'w');
    try {
      await spawnNode(full);
      await waitUntilReady();
      await sendRequests();
      expect(await stopNode()).toEqual([0, null]);
      expect(stderr.match(/cannot write to the log.*/g)).toEqual([expect.stringContaining('ENOSPC')]);
    } finally {
      closeSync(full);
    }
  });

  itUnless(withoutMounts(), 'is buffered while the disk is full, and written once there is space', async () => {
    const disk = join(directory.path, 'disk');
    mkdirSync(disk);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', disk]);
    try {
      const file = join(disk, 'log');
      const log = openSync(file, 'a');
      await spawnNode(log).finally(() => closeSync(log));
      await waitUntilReady();
      await sendRequests();
      await eventually('the disk is full', () => stderr.includes('ENOSPC'));
      expect(statSync(file).size).toBe(64 * 1024);
      await sendRequests();
      execFileSync('mount', ['-o', 'remount,size=16m', disk]);
      const written = await eventually('the buffered lines are written', () => {
        const numbers = numbersIn(readFileSync(file, 'utf8'));
        return numbers.length >= 2 * requestCount ? numbers : undefined;
      });
      // No line is truncated, duplicated or lost around the point where the disk filled up.
      const oneRound = Array.from({ length: requestCount }, (_, n) => n);
      expect(written).toEqual([...oneRound, ...oneRound]);
      expect(await stopNode()).toEqual([0, null]);
    } finally {
      child.kill('SIGKILL');
      execFileSync('umount', ['-l', disk]);
      rmSync(disk, { recursive: true });
    }
  });

  it('reports ignored signals without opening an inspector, and survives losing its reader', async () => {
    await spawnNode('pipe');
    let output = '';
    child.stdout?.setEncoding('utf8').on('data', (text: string) => (output += text));
    await waitUntilReady();
    const signals = ['SIGHUP', 'SIGUSR1', 'SIGUSR2'] as const;
    for (const signal of signals) child.kill(signal);
    await eventually('each signal is logged', () => signals.every((signal) => output.includes(`ignoring ${signal}`)));
    await waitUntilReady();
    expect(stderr).not.toContain('Debugger listening');
    child.stdout?.destroy();
    await sendRequests();
    expect(await stopNode()).toEqual([0, null]);
  });
});
