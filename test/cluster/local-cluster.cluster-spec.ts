import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import {
  postgresProcessesOf,
  inspectProcess,
} from '../../apps/server/src/storage/database/embedded-postgres/running-process';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { sampleBySeed } from './seed';

const nodeNumbers = [1, 2, 3];
const startTimeoutMs = 90_000;

async function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  return new Promise((resolve) => {
    server.once('error', () => resolve(false));
    server.once('listening', () => server.close(() => resolve(true)));
  });
}

const isReady = (number: number): Promise<boolean> =>
  fetch(`http://127.0.0.1:${8080 + number}/ready`, { signal: AbortSignal.timeout(2_000) }).then(
    (response) => response.ok,
    () => false,
  );

const isAlive = (processId: number): boolean => inspectProcess(processId)?.zombie === false;

/** Runs `npm run cluster` in its own directory and process group, as a shell would. */
class LocalCluster {
  output = '';
  readonly #child: ChildProcess;

  constructor(
    private readonly directory: string,
    args: readonly string[],
  ) {
    this.#child = spawn(process.execPath, [join(directory, 'scripts', 'cluster.mjs'), ...args], {
      cwd: directory,
      detached: true,
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => (this.output += text));
  }

  /** The PIDs of all nodes started so far. */
  get nodePids(): readonly number[] {
    return [...this.output.matchAll(/node-\d \| starting at \S+ \(process (\d+)\)/g)].map(([, id]) => Number(id));
  }

  get postgresPids(): readonly number[] {
    const directories = [...nodeNumbers.map((number) => join('cluster', `node-${number}`)), 'replicas'];
    return directories.flatMap((subdirectory) =>
      postgresProcessesOf(join(this.directory, 'data', subdirectory, 'postgres', 'cluster'), undefined),
    );
  }

  type(line: string): void {
    this.#child.stdin?.write(`${line}\n`);
  }

  waitForOutput(text: string | RegExp): Promise<true> {
    return eventually(`it prints ${String(text)}`, (seen) => seen(this.output).search(text) >= 0, startTimeoutMs);
  }

  /** Signals the whole process group, as a terminal does. */
  async interrupt(): Promise<number | null> {
    const exited = once(this.#child, 'exit') as Promise<[number | null]>;
    process.kill(-(this.#child.pid ?? 0), 'SIGINT');
    return (await exited)[0];
  }

  end(): void {
    for (const id of [this.#child.pid ?? 0, ...this.nodePids, ...this.postgresPids])
      if (isAlive(id)) process.kill(id, 'SIGKILL');
  }
}

describe.each(
  sampleBySeed([
    { command: 'npm run cluster', args: [], passwordFile: /\S*data\/cluster\/node-[123]\/admin-password/ },
    {
      command: 'npm run cluster -- --database',
      args: ['--database'],
      passwordFile: /\S*data\/replicas\/admin-password/,
    },
  ]),
)('$command', ({ args, passwordFile }) => {
  let directory: string;
  let cluster: LocalCluster;

  beforeAll(async () => {
    const ports = nodeNumbers.flatMap((number) => [8080 + number, 7400 + number]);
    for (const port of ports) if (!(await isFree(port))) throw new Error(`port ${port} of the local cluster is in use`);
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-local-cluster-'));
    cpSync(join(process.cwd(), 'scripts'), join(directory, 'scripts'), { recursive: true });
    symlinkSync(join(process.cwd(), 'dist'), join(directory, 'dist'));
    cluster = new LocalCluster(directory, args);
  });
  afterAll(() => {
    cluster.end();
    rmSync(directory, { recursive: true, force: true, maxRetries: 20, retryDelay: 250 });
  });

  it('starts three nodes and prefixes each output line with its source', async () => {
    await cluster.waitForOutput('The cluster is ready');
    expect(await Promise.all(nodeNumbers.map(isReady))).toEqual([true, true, true]);
    expect(cluster.nodePids).toHaveLength(3);
    const [logged = ''] = cluster.output.split('\nThe cluster is ready');
    const lines = logged.split('\n').filter((line) => line !== '');
    for (const number of nodeNumbers) expect(lines.join('\n')).toMatch(new RegExp(`^node-${number} \\| info `, 'm'));
    expect(lines.filter((line) => !/^(node-[123]|postgres) \| \S/.test(line))).toEqual([]);
    expect(cluster.output).toMatch(
      new RegExp(`Log in as +admin@example\\.com with the password in ${passwordFile.source}`),
    );
  });

  it('gives all nodes the same encryption key', async () => {
    for (const number of nodeNumbers)
      await cluster.waitForOutput(
        new RegExp(`^node-${number} \\| info +encryption keys: No stored value is encrypted`, 'm'),
      );
  });

  it('kills and starts a node by number', async () => {
    cluster.type('kill 2');
    await cluster.waitForOutput(/^node-2 \| exited \(SIGKILL\)$/m);
    expect(await isReady(2)).toBe(false);
    cluster.type('start 2');
    const hasStarted = (seen: (output: string) => string): Promise<boolean> => {
      seen(cluster.output);
      return isReady(2);
    };
    await eventually('node-2 is ready again', hasStarted, startTimeoutMs);
    expect(cluster.nodePids).toHaveLength(4);
  });

  it('stops all nodes on Ctrl-C and leaves no process behind', async () => {
    expect(cluster.postgresPids.length).toBeGreaterThan(3);
    expect(await cluster.interrupt()).toBe(0);
    // A node that does not stop in time exits with 1.
    for (const number of nodeNumbers)
      expect(cluster.output).toMatch(new RegExp(`^node-${number} \\| exited \\(exit code 0\\)$`, 'm'));
    expect(cluster.nodePids.filter(isAlive)).toEqual([]);
    expect(cluster.postgresPids).toEqual([]);
  });
});
