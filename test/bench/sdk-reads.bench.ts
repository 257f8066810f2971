import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { createBenchDirectory } from './bench-directory';
import { fakeNode } from './fake-node';
import { median, printTable } from './load-run';

/**
 * Compares the CPU time of a read in each SDK with that of an earlier commit: `get` in Node, and a bound value in Python
 * and Go. The two builds take turns, so that both meet the same load on the machine. The speed is the median ratio of
 * such a pair of rounds. It fails below 0.9, or if a read allocates in Go.
 *
 * npm run bench -- sdk-reads [COMMIT]            RUNS=3
 */
const baseCommit = process.argv[2] ?? 'dc0586c1';
/** Each run starts new processes, because a process keeps the memory layout and the compiled code that it got. */
const runs = Number(process.env['RUNS'] ?? 3);
const roundsPerRun = 10;
const minSpeed = 0.9;
const configs = Array.from({ length: 100 }, (_, n) => [`config-${n}`, `{"port":${8_000 + n}}`] as const);
const probes = resolve('test/bench/sdk-reads');
const directory = createBenchDirectory();

interface Round {
  readonly ns: number;
  readonly allocations?: number;
}

interface Pair {
  readonly base: Round;
  readonly current: Round;
}

type Command = readonly [string, ...string[]];

/** Returns the command of a probe that uses the SDK in this checkout. It measures one round for each line of input. */
const probeCommands: Readonly<Record<string, (checkout: string) => Command>> = {
  Node: (checkout) => [
    process.execPath,
    '--require',
    resolve('test/sim/register.cjs'),
    join(probes, 'probe.cjs'),
    join(checkout, 'libs/client/src/index.ts'),
  ],
  Python: (checkout) => ['python3', '-B', join(probes, 'probe.py'), join(checkout, 'libs/python')],
  Go: (checkout) => [buildGoProbe(join(checkout, 'libs/go'))],
};

function buildGoProbe(sdk: string): string {
  const cwd = mkdtempSync(join(directory, 'go-'));
  const name = 'config-guardian.invalid/guardian';
  copyFileSync(join(probes, 'probe.go'), join(cwd, 'probe.go'));
  writeFileSync(join(cwd, 'go.mod'), `module probe\nrequire ${name} v0.0.0\nreplace ${name} => "${sdk}"\n`);
  execFileSync('go', ['build', '-mod=mod', '-o', 'probe'], { cwd, stdio: 'inherit' });
  return join(cwd, 'probe');
}

function checkOutSdks(commit: string): string {
  const checkout = mkdtempSync(join(directory, 'base-'));
  const folders = ['libs/client', 'libs/python', 'libs/go'];
  const archive = execFileSync('git', ['archive', commit, ...folders], { maxBuffer: 2 ** 28 });
  execFileSync('tar', ['-x', '-C', checkout], { input: archive });
  return checkout;
}

function startProbe([program, ...args]: Command, url: string): { measure(): Promise<Round>; stop(): void } {
  const keys = configs.map(([key]) => key);
  const child = spawn(program, [...args, url, ...keys], { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async measure() {
      child.stdin.write('\n');
      const line = await lines.next();
      if (line.done) throw new Error(`The probe ${program} has exited.`);
      return JSON.parse(line.value) as Round;
    },
    stop: () => void child.stdin.end(),
  };
}

async function measureRun(baseCommand: Command, currentCommand: Command, url: string): Promise<readonly Pair[]> {
  const base = startProbe(baseCommand, url);
  const current = startProbe(currentCommand, url);
  try {
    // The first round is the warm-up.
    await Promise.all([base.measure(), current.measure()]);
    const pairs: Pair[] = [];
    while (pairs.length < roundsPerRun) pairs.push({ base: await base.measure(), current: await current.measure() });
    return pairs;
  } finally {
    base.stop();
    current.stop();
  }
}

function toRow(sdk: string, pairs: readonly Pair[]): { readonly cells: readonly string[]; readonly isMet: boolean } {
  const speed = median(pairs.map(({ base, current }) => base.ns / current.ns));
  const allocations = pairs.flatMap(({ current }) => current.allocations ?? []);
  const cells = [
    sdk,
    median(pairs.map(({ base }) => base.ns)).toFixed(1),
    median(pairs.map(({ current }) => current.ns)).toFixed(1),
    speed.toFixed(2),
    allocations.length > 0 ? String(Math.max(...allocations)) : '',
  ];
  return { cells, isMet: speed >= minSpeed && allocations.every((count) => count === 0) };
}

async function main(): Promise<void> {
  const baseCheckout = checkOutSdks(baseCommit);
  const server = createServer(fakeNode(configs)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const rows = [];
    for (const [sdk, toCommand] of Object.entries(probeCommands)) {
      const baseCommand = toCommand(baseCheckout);
      const currentCommand = toCommand(process.cwd());
      const pairs: Pair[] = [];
      for (let run = 0; run < runs; run += 1) pairs.push(...(await measureRun(baseCommand, currentCommand, url)));
      rows.push(toRow(sdk, pairs));
    }
    printTable(
      ['SDK', `${baseCommit}, CPU ns`, 'this build, CPU ns', 'speed', 'allocations'],
      rows.map(({ cells }) => cells),
    );
    if (!rows.every(({ isMet }) => isMet)) process.exitCode = 1;
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

void main();
