import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { constants, loadavg, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { forceGc, forcedGcOptions, residentKb } from '../support/forced-gc';
import { NodeProcess } from '../support/node-process';
import type { Target } from './http-target';
import { sampleConfig, json, password, prepareTarget } from './http-target';
import { printTable, quantilesOf } from './load-run';
import { BenchCluster } from './bench-cluster';

/**
 * Measures the cost and latency of watch streams. Memory: the resident memory per idle stream on one node. Propagation:
 * the time from sending a write to the event at each client, on one node and on three. With three nodes, only clients
 * of the two nodes that did not receive the write are counted. `npm run bench -- watchers [idle watchers writes
 * readWorkers]`
 */
const [idle = '5000', watcherCount = '1000', writes = '100', readWorkers = '0'] = process.argv.slice(2);

const warmUps = 500;
/** Two heartbeat intervals. */
const settleMs = 25_000;
const writeIntervalMs = 100;

/**
 * The read buffer shared by all watchers. With a buffer and a stream each, the clients would use as many resources as
 * the nodes.
 */
const readBuffer = Buffer.alloc(64 * 1024);

/** A client that records only when its latest event arrived. */
class Watcher {
  receivedAt = 0;
  /** The config version in the latest event. */
  version = 0;
  #rest = '';

  private constructor(
    readonly socket: Socket,
    readonly nodeUrl: string,
  ) {}

  static open(url: string, apiKey: string, keys: string): Promise<Watcher> {
    const { hostname, port } = new URL(url);
    return new Promise((resolve, reject) => {
      const callback = (length: number): boolean => {
        const text = readBuffer.toString('latin1', 0, length);
        watcher.#read(text);
        if (watcher.version === 0 && text.includes('watching')) resolve(watcher);
        return true;
      };
      const socket = connect({ host: hostname, port: Number(port), onread: { buffer: readBuffer, callback } });
      const watcher = new Watcher(socket, url);
      socket.once('error', reject);
      socket.write(`GET /v1/watch/${apiKey}?keys=${keys} HTTP/1.1\r\nHost: node\r\nUser-Agent: bench\r\n\r\n`);
    });
  }

  #read(text: string): void {
    const match = /"version":(\d+)/.exec(this.#rest + text);
    this.#rest = match || text.endsWith('\n\n') ? '' : (this.#rest + text).slice(-4_096);
    if (!match) return;
    this.version = Number(match[1]);
    this.receivedAt = performance.now();
  }
}

async function open(urls: readonly string[], apiKey: string, count: number, keys: string): Promise<Watcher[]> {
  const watchers: Watcher[] = [];
  while (watchers.length < count) {
    const batch = Array.from({ length: Math.min(100, count - watchers.length) }, (_, n) =>
      Watcher.open(urls[(watchers.length + n) % urls.length] ?? '', apiKey, keys),
    );
    watchers.push(...(await Promise.all(batch)));
  }
  return watchers;
}

function close(watchers: readonly Watcher[]): void {
  for (const { socket } of watchers) socket.destroy();
}

/** Returns the PIDs of the node and its read workers. */
function processesOf(pid: number): readonly number[] {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')
    .trim()
    .split(' ')
    .filter(Boolean)
    .map(Number);
  return [pid, ...children.filter((child) => readFileSync(`/proc/${child}/cmdline`, 'utf8').includes('read-worker'))];
}

function totalResidentKb(pid: number): number {
  return processesOf(pid)
    .map(residentKb)
    .reduce((sum, kb) => sum + kb, 0);
}

/** Returns resident memory after garbage collection, because uncollected garbage varies with the load. */
async function collectedKb(pid: number): Promise<number> {
  for (let round = 0; round < 2; round += 1) await forceGc(processesOf(pid));
  return totalResidentKb(pid);
}

async function measureMemory({ url, pid, apiKey }: Target): Promise<void> {
  // Warm up, so that one-time costs are not attributed to each connection.
  close(await open([url], apiKey, warmUps, 'config-1'));
  await wait(settleMs);
  const before = await collectedKb(pid);
  const watchers = await open([url], apiKey, Number(idle), 'config-1');
  await wait(settleMs);
  const beforeGc = totalResidentKb(pid);
  const after = await collectedKb(pid);
  const each = (kb: number): string => ((kb - before) / watchers.length).toFixed(1);
  process.stdout.write(
    `${watchers.length} idle streams, ${readWorkers} read workers: ${each(after)} kB of resident memory each (${each(beforeGc)} ` +
      `kB before garbage collection; total ${Math.round(before / 1024)} MiB before, ${Math.round(after / 1024)} ` +
      'MiB after)\n',
  );
  close(watchers);
  await wait(2_000);
}

const { PRIORITY_HIGH, PRIORITY_NORMAL } = constants.priority;
/** Whether this process was allowed to raise its priority. */
let hasPriority = false;

/**
 * Real clients run on their own machines. Here they share one process, which must not wait for the nodes to yield the
 * CPU.
 */
async function withHighPriority<T>(clients: () => Promise<T>): Promise<T> {
  try {
    setPriority(PRIORITY_HIGH);
    hasPriority = true;
  } catch {
    // Unprivileged user: clients and nodes compete for the CPU, and the report says so.
  }
  try {
    return await clients();
  } finally {
    // Reset the priority, or nodes started later would inherit it.
    if (hasPriority) setPriority(PRIORITY_NORMAL);
  }
}

async function measurePropagation(
  name: string,
  urls: readonly string[],
  target: Target,
  isCounted: (nodeUrl: string) => boolean = () => true,
): Promise<readonly string[]> {
  const watchers = await open(urls, target.apiKey, Number(watcherCount), 'config-0');
  const counted = watchers.filter(({ nodeUrl }) => isCounted(nodeUrl));
  const { url, authorization, configs } = target;
  const [all, slowest]: [number[], number[]] = [[], []];
  for (let n = 1; n <= Number(writes); n += 1) {
    const body = JSON.stringify({ content: sampleConfig(n) });
    const sentAt = performance.now();
    const headers = { ...json, authorization, 'if-match': '*' };
    const response = await fetch(`${url}${configs}/config-0`, { method: 'PUT', headers, body });
    const { version } = (await response.json()) as { version: number };
    for (const deadline = sentAt + 10_000; watchers.some((watcher) => watcher.version < version); await wait(5))
      if (performance.now() > deadline) throw new Error('a watcher received no event within 10 s');
    const times = counted.map(({ receivedAt }) => receivedAt - sentAt);
    all.push(...times);
    slowest.push(Math.max(...times));
    await wait(writeIntervalMs);
  }
  close(watchers);
  const [each, last] = [quantilesOf(all), quantilesOf(slowest)];
  return [name, ...[each(0.5), each(0.99), last(0.5), last(0.99)].map((ms) => ms.toFixed(1))];
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-bench-'));
  const variables = {
    ADMIN_PASSWORD: password,
    ACCESS_TOKEN_TTL: '1d',
    LOG_LEVEL: process.env.LOG_LEVEL ?? 'info',
    READ_WORKERS: readWorkers,
  };
  const node = await NodeProcess.on(join(directory, 'node'), { ...variables, NODE_OPTIONS: forcedGcOptions });
  const rows: (readonly string[])[] = [];
  try {
    await node.start();
    const target = await prepareTarget(node, 2);
    await measureMemory(target);
    rows.push(
      await withHighPriority(() => measurePropagation(`${watcherCount} watchers on one node`, [node.url], target)),
    );
    await node.stop();
    const cluster = await BenchCluster.start(directory, { READ_WORKERS: readWorkers });
    try {
      const [first] = cluster.nodes as [NodeProcess];
      const prepared = await prepareTarget(first, 1);
      const name = `${watcherCount} watchers on three nodes (the two that did not get the write)`;
      const isOther = (nodeUrl: string): boolean => nodeUrl !== prepared.url;
      rows.push(await withHighPriority(() => measurePropagation(name, cluster.urls, prepared, isOther)));
    } finally {
      await cluster.stop();
    }
  } finally {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  }
  const header = ['write to event, ms', 'p50', 'p99', 'p50, last watcher', 'p99, last watcher'];
  printTable(header, rows);
  const priority = hasPriority
    ? 'Clients ran at a higher priority than the nodes'
    : 'Clients and nodes ran at the same priority';
  process.stdout.write(`${priority}; load average ${loadavg()[0]?.toFixed(1)}.\n`);
}

void main();
