import { mkdirSync, mkdtempSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { eventually } from '../support/eventually';
import { NodeProcess } from '../support/node-process';
import type { CpuProfile } from './cpu-profile';
import { callTree, selfTimes } from './cpu-profile';
import { flameGraph } from './flame-graph';
import { connections, HttpLoads } from './http-loads';
import type { Target } from './http-target';
import { password, prepareTarget } from './http-target';
import { printTable } from './load-run';
import { closedLoop } from './read-load';

/**
 * Profiles a node under load. Writes an HTML flame graph and prints the functions with the most self time. `npm run
 * profile [-- --load read|local|update|mixed --seconds 10 --out directory]`
 */
const { values: options } = parseArgs({
  options: {
    load: { type: 'string', default: 'read' },
    seconds: { type: 'string', default: '10' },
    out: { type: 'string', default: join(tmpdir(), 'config-guardian-profile') },
  },
});
const seconds = Number(options.seconds);
const topCount = 40;
const profileTimeoutMs = 60_000;

const createLoads = (
  target: Target,
): Readonly<Record<string, (seconds: number) => Promise<{ readonly perSecond: number }>>> => {
  const read = (query: string) => (durationSeconds: number) =>
    closedLoop(
      { url: `${target.url}/v1/read/${target.apiKey}/config-1${query}`, pids: [target.pid] },
      connections,
      durationSeconds,
    );
  return {
    read: read(''),
    local: read('?consistency=local'),
    update: (time) => new HttpLoads(target, time).updates(),
    mixed: (time) => new HttpLoads(target, time).mixed(),
  };
};

async function captureProfile(pid: number, file: string, run: () => Promise<unknown>): Promise<CpuProfile> {
  process.kill(pid, 'SIGUSR2');
  await run();
  process.kill(pid, 'SIGUSR2');
  await eventually('the node has written its profile', () => existsSync(file), profileTimeoutMs);
  return JSON.parse(readFileSync(file, 'utf8')) as CpuProfile;
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-profile-'));
  const out = resolve(options.out);
  mkdirSync(out, { recursive: true });
  const file = join(out, `${options.load}.cpuprofile`);
  rmSync(file, { force: true });
  const node = await NodeProcess.on(join(directory, 'node'), {
    ADMIN_PASSWORD: password,
    ACCESS_TOKEN_TTL: '1d',
    LOG_LEVEL: 'info',
    PROFILE_FILE: file,
    NODE_OPTIONS: `--require ${join(process.cwd(), 'test', 'load', 'profile-on-signal.cjs')}`,
  });
  try {
    await node.start();
    const loads = createLoads(await prepareTarget(node, connections));
    const run = loads[options.load];
    if (!run) throw new Error(`--load must be one of ${Object.keys(loads).join()}`);
    await run(3); // JIT warm-up
    let perSecond = 0;
    const profile = await captureProfile(node.pid, file, async () => ({ perSecond } = await run(seconds)));
    const root = callTree(profile);
    const hottest = selfTimes(root).slice(0, topCount);
    const title = `Config Guardian, ${options.load}: ${perSecond.toFixed(0)} requests/s, ${(root.total / 1e6).toFixed(1)} s busy`;
    const page = join(out, `${options.load}.html`);
    writeFileSync(page, flameGraph(title, root, hottest));
    process.stdout.write(`${title}\n`);
    const share = (self: number): string => `${((100 * self) / root.total).toFixed(2)} %`;
    printTable(
      ['function', 'self time'],
      hottest.map(({ name, self }) => [name, share(self)]),
    );
    process.stdout.write(`Flame graph: ${page}\nProfile for Chrome DevTools: ${file}\n`);
  } finally {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
  process.exit(1);
});
