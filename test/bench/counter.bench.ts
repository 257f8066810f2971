import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { installPythonServers } from '../support/cli/python-servers';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { descendantsOf } from './cpu-time';
import { fakeNode } from './fake-node';
import { printTable } from './load-run';

/**
 * Measures the CPU time that `cg agent --count-requests` adds to a start, and to a request with an empty handler. Two
 * real agents run the same server, one of them with the counter. Two Python servers differ by more than the counter
 * adds to a request, so that is measured in one process without a server. It needs Linux.
 *
 * npm run bench -- counter [pairs]
 */
const [pairCount = 20] = process.argv.slice(2).map(Number);
const [roundCount, roundSize] = [8, 400];
const warmUpRequests = 5_000;
const connections = 8;
const apps = resolve('test/support/cli/counted-apps');
const httpAgent = new Agent({ keepAlive: true });

type Command = (port: number) => readonly string[];
/** The figures without and with the counter. */
type Pair = readonly [off: number, on: number];

interface Instance {
  readonly agent: ChildProcess;
  readonly port: number;
  readonly pids: readonly number[];
  readonly startMs: number;
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const meanOf = (values: readonly number[]): number => sumOf(values) / values.length;

/** The scheduler's statistics are in nanoseconds, which short rounds need. */
function cpuMicroseconds(pids: readonly number[]): number {
  const threads = pids.flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`));
  return sumOf(threads.map((thread) => parseInt(readFileSync(`${thread}/schedstat`, 'utf8'), 10))) / 1_000;
}

const request = (port: number): Promise<boolean> =>
  new Promise((done) => {
    const options = { host: '127.0.0.1', port, agent: httpAgent, headers: { 'User-Agent': 'Mozilla/5.0' } };
    get(options, (response) => response.resume().on('end', () => done(true))).on('error', () => done(false));
  });

/** Returns the microseconds per request, in the agent and the service together. */
async function measureRound({ port, pids }: Instance, size: number): Promise<number> {
  const before = cpuMicroseconds(pids);
  let remaining = size;
  const sendRequests = async (): Promise<void> => {
    while (remaining-- > 0) assert(await request(port), 'a request has failed');
  };
  await Promise.all(Array.from({ length: connections }, sendRequests));
  return (cpuMicroseconds(pids) - before) / size;
}

function agentArguments(url: string, folder: string, isCounting: boolean, command: readonly string[]): string[] {
  const flags = ['--url', url, '--api-key-file', join(folder, 'key'), '--app', 'bench'];
  if (isCounting) flags.push('--count-requests');
  return [resolve('dist/apps/cli/cg.js'), 'agent', ...flags, '--', ...command];
}

/** As in a new container, the counter's files have yet to be written and compiled. */
async function start(command: Command, url: string, folder: string, isCounting: boolean): Promise<Instance> {
  const port = await freePort();
  const env = { PORT: String(port), TMPDIR: folder, HOME: folder, PYTHONDONTWRITEBYTECODE: '1' };
  const args = agentArguments(url, folder, isCounting, command(port));
  const agent = spawn(process.execPath, args, { cwd: apps, env, stdio: ['ignore', 'ignore', 'pipe'] });
  let log = '';
  agent.stderr.setEncoding('utf8').on('data', (text: string) => (log += text));
  await eventually('the service is up', async (seen) => {
    seen(log);
    return (await request(port)) && log.includes('Counting the requests') === isCounting;
  }).catch((error: unknown) => {
    agent.kill();
    throw error;
  });
  const pids = [agent.pid ?? 0, ...descendantsOf(agent.pid ?? 0)];
  return { agent, port, pids, startMs: cpuMicroseconds(pids) / 1_000 };
}

function createFolder(): string {
  const folder = mkdtempSync('/tmp/counter-bench-');
  chmodSync(folder, 0o755);
  writeFileSync(join(folder, 'key'), 'cfg_bench');
  return folder;
}

/** Equal processes differ in speed, so each pair of figures comes from new ones. */
async function measureWithNewAgents(
  command: Command,
  url: string,
  measure: (off: Instance, on: Instance) => Pair | Promise<Pair>,
): Promise<Pair> {
  const folder = createFolder();
  const instances: Instance[] = [];
  try {
    const isOnFirst = Math.random() < 0.5;
    for (const isCounting of [isOnFirst, !isOnFirst]) instances.push(await start(command, url, folder, isCounting));
    const [off, on] = (isOnFirst ? instances.toReversed() : instances) as [Instance, Instance];
    return await measure(off, on);
  } finally {
    await Promise.all(instances.map(({ agent }) => (agent.kill() ? once(agent, 'exit') : Promise.resolve())));
    rmSync(folder, { recursive: true });
  }
}

async function measureRequests(off: Instance, on: Instance): Promise<Pair> {
  for (const instance of [off, on]) await measureRound(instance, warmUpRequests);
  const rounds = new Map([off, on].map((instance) => [instance, [] as number[]]));
  // A fixed order could fall into step with garbage collection.
  for (let n = 0; n < roundCount; n++)
    for (const instance of Math.random() < 0.5 ? [off, on] : [on, off])
      rounds.get(instance)?.push(await measureRound(instance, roundSize));
  return [meanOf(rounds.get(off) ?? []), meanOf(rounds.get(on) ?? [])];
}

async function measurePythonRequests(python: string, url: string): Promise<Record<string, readonly Pair[]>> {
  const folder = createFolder();
  const args = agentArguments(url, folder, true, [python, '-B', resolve('test/bench/counter/measure.py')]);
  const { stdout } = await promisify(execFile)(process.execPath, args).finally(() =>
    rmSync(folder, { recursive: true }),
  );
  return JSON.parse(stdout) as Record<string, readonly Pair[]>;
}

async function collectPairs(measure: () => Promise<Pair>): Promise<readonly Pair[]> {
  const pairs: Pair[] = [];
  while (pairs.length < pairCount) pairs.push(await measure());
  return pairs;
}

function quantileOf(values: readonly number[], share: number): string {
  return (values.toSorted((a, b) => a - b)[Math.floor(values.length * share)] ?? NaN).toFixed(1);
}

/** Returns medians, because a busy machine charges a process for long interruptions now and then. */
function describePairs(pairs: readonly Pair[]): readonly string[] {
  const baselines = pairs.map(([off]) => off);
  const costs = pairs.map(([off, on]) => on - off);
  const quartiles = `${quantileOf(costs, 0.25)} to ${quantileOf(costs, 0.75)}`;
  return [quantileOf(baselines, 0.5), `${quantileOf(costs, 0.5)} (${quartiles})`];
}

async function main(): Promise<void> {
  const bin = join(await installPythonServers(), 'venv/bin');
  const nodeCommand: Command = () => [process.execPath, 'server.cjs'];
  const commands: Readonly<Record<string, Command>> = {
    Node: nodeCommand,
    gunicorn: (port) => [join(bin, 'gunicorn'), '--bind', `127.0.0.1:${port}`, 'shop:wsgi'],
    uvicorn: (port) => [join(bin, 'uvicorn'), '--port', String(port), 'shop:asgi'],
  };
  const node = createServer(fakeNode([['env', '{}']])).listen(0, '127.0.0.1');
  await once(node, 'listening');
  const url = `http://127.0.0.1:${(node.address() as AddressInfo).port}`;
  const results = new Map<string, readonly Pair[]>();
  try {
    for (const [name, command] of Object.entries(commands)) {
      const measureStart = () => measureWithNewAgents(command, url, (off, on) => [off.startMs, on.startMs]);
      results.set(`start of ${name} (ms)`, await collectPairs(measureStart));
    }
    results.set('Node request (µs)', await collectPairs(() => measureWithNewAgents(nodeCommand, url, measureRequests)));
    for (const [name, pairs] of Object.entries(await measurePythonRequests(join(bin, 'python'), url)))
      results.set(`${name} request (µs)`, pairs);
  } finally {
    node.close().closeAllConnections();
    httpAgent.destroy();
  }
  const rows = [...results].map(([name, pairs]) => [name, ...describePairs(pairs)]);
  printTable(['CPU time', 'without the counter', 'added (quartiles)'], rows);
}

void main();
