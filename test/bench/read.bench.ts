import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { EtcdCluster } from './etcd-cluster';
import { printTable, quantilesOf } from './load-run';
import { openLoop } from './open-loop';
import { closedLoop, generator, type ReadLoad, type ReadStats } from './read-load';
import { loadNames, type ReadServers, serverGroups, type Size, sizes } from './read-servers';

/**
 * Benchmarks HTTP reads with everything enabled, interleaved in one run: this server on one and on three nodes, raw
 * node:http with the same bytes and with only the same body, and etcd with the same documents. Reports closed-loop
 * throughput and latency, then one node at a fixed rate. `npm run bench -- read [--rounds 3 --seconds 3 --connections
 * 16,64,256 --sizes '400 B,16 kB' --json file name filters]`
 */
const { values: options, positionals: filters } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string', default: '3' },
    seconds: { type: 'string', default: '3' },
    connections: { type: 'string', default: '16,64,256' },
    sizes: { type: 'string', default: Object.keys(sizes).join() },
    rate: { type: 'string', default: '10000' },
    json: { type: 'string', default: join(tmpdir(), 'config-guardian-bench-read.json') },
  },
});
const [rounds, seconds, rate] = [Number(options.rounds), Number(options.seconds), Number(options.rate)];
const selectedSizes = options.sizes.split(',') as Size[];
const connectionCounts = options.connections.split(',').map(Number);
const openLoopName = `one node, linearizable, open loop at ${rate}/s`;
const rawOpenLoopName = `raw node:http, same bytes, open loop at ${rate}/s`;

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const isSelected = (name: string): boolean => filters.length === 0 || filters.some((word) => name.includes(word));

interface Row {
  readonly name: string;
  readonly size: Size;
  readonly connections: number;
  readonly run: () => Promise<ReadStats>;
  readonly rounds: ReadStats[];
}

function buildRows(loads: ReadServers['loads']): Row[] {
  const row = (name: string, size: Size, connections: number, run: () => Promise<ReadStats>): Row[] =>
    isSelected(name) ? [{ name, size, connections, run, rounds: [] }] : [];
  const closed = selectedSizes.flatMap((size) =>
    connectionCounts.flatMap((connections) =>
      Object.entries(loads).flatMap(([name, { [size]: load }]) =>
        row(name, size, connections, () => closedLoop(load, connections, seconds)),
      ),
    ),
  );
  const open = (name: string, load: ReadLoad | undefined): Row[] =>
    load ? row(name, '400 B', 64, () => openLoop(load, { perSecond: rate, connections: 64, seconds })) : [];
  return [
    ...closed,
    ...open(openLoopName, loads[loadNames.linearizable]?.['400 B']),
    ...open(rawOpenLoopName, loads[loadNames.raw]?.['400 B']),
  ];
}

const median = (values: readonly number[]): number => quantilesOf(values)(0.5);

const statNames = ['perSecond', 'p50', 'p95', 'p99', 'errors', 'serverCpu', 'loadCpu'] as const;
const medians = (all: readonly ReadStats[]): ReadStats =>
  Object.fromEntries(statNames.map((name) => [name, median(all.map((stats) => stats[name]))])) as never;

function printRows(rows: readonly Row[]): void {
  const head = ['load', 'size', 'connections', 'per second', 'p50 ms', 'p95 ms', 'p99 ms', 'errors'];
  printTable(
    [...head, 'server CPU µs', 'load CPU µs'],
    rows.map(({ name, size, connections, rounds: all }) => {
      const f = medians(all);
      const latencies = [f.p50, f.p95, f.p99].map((value) => value.toFixed(2));
      const errors = String(all.reduce((sum, stats) => sum + stats.errors, 0));
      const cpu = [f.serverCpu, f.loadCpu].map((value) => value.toFixed(0));
      return [name, size, String(connections), f.perSecond.toFixed(0), ...latencies, errors, ...cpu];
    }),
  );
}

/** Targets apply to 400 B documents at 64 connections. */
const targetRounds = (rows: readonly Row[], name: string): readonly ReadStats[] =>
  rows.find((row) => row.name === name && row.size === '400 B' && row.connections === 64)?.rounds ?? [];

/** Takes the median of the per-round ratios, because background load affects both sides of a round equally. */
function reportRatio(rows: readonly Row[], a: string, b: string, target: string) {
  const [first, second] = [targetRounds(rows, a), targetRounds(rows, b)];
  if (first.length === 0 || second.length === 0) return [];
  const medianRatio = (value: (one: ReadStats, other: ReadStats) => number): number =>
    median(first.map((one, round) => value(one, second[round]!)));
  const byRate = medianRatio((one, other) => one.perSecond / other.perSecond);
  const byCpu = medianRatio((one, other) => other.serverCpu / one.serverCpu);
  print(`${a} / ${b}: ${byRate.toFixed(2)} by rate (target ${target}), ${byCpu.toFixed(2)} by server CPU time`);
  return [{ a, b, byRate, byCpu, target }];
}

/** Workers are limited to the cores that the load generator leaves free. */
function reportCoreUsage(rows: readonly Row[], name: string): void {
  const stats = targetRounds(rows, name);
  if (stats.length === 0) return;
  const busy = (cpu: 'serverCpu' | 'loadCpu'): string =>
    median(stats.map((one) => (one[cpu] * one.perSecond) / 1e6)).toFixed(1);
  print(
    `${name}: the servers used ${busy('serverCpu')} of ${cpus().length} cores, the load generator ${busy('loadCpu')}`,
  );
}

function reportTargets(rows: readonly Row[]) {
  const ratios = [
    ...reportRatio(rows, loadNames.linearizable, loadNames.raw, '0.90 and above'),
    ...reportRatio(rows, loadNames.linearizable, loadNames.bare, '0.75 and above'),
    ...reportRatio(rows, loadNames.linearizable, loadNames.etcd, 'above 3'),
    ...reportRatio(rows, loadNames.secret, loadNames.linearizable, '0.95 and above'),
    ...reportRatio(rows, loadNames.patterns, loadNames.linearizable, 'none'),
    ...reportRatio(rows, loadNames.limited, loadNames.linearizable, 'none'),
    ...reportRatio(rows, loadNames.page, loadNames.linearizable, '0.90 and above'),
    ...reportRatio(rows, loadNames.workers, loadNames.linearizable, '1.20 and above on four cores'),
    ...reportRatio(rows, loadNames.workersLocal, loadNames.local, 'none'),
    ...reportRatio(rows, loadNames.follower, loadNames.linearizable, '0.50 and above'),
  ];
  for (const name of [loadNames.linearizable, loadNames.workers]) reportCoreUsage(rows, name);
  const open = rows.find(({ name }) => name === openLoopName);
  if (open) print(`${openLoopName}: p95 ${medians(open.rounds).p95.toFixed(2)} ms (target below 20)`);
  return ratios;
}

async function measure(rows: readonly Row[]): Promise<void> {
  for (const { run } of rows) await run(); // warm-up
  for (let round = 1; round <= rounds; round++) {
    for (const row of rows) row.rounds.push(await row.run());
    print(`round ${round} of ${rounds} (load average ${loadavg()[0]!.toFixed(1)})`);
  }
}

/** Writes one line per load, with all of its rounds. */
function saveResults(rows: readonly Row[], ratios: readonly object[]): void {
  const { json, ...settings } = options;
  const machine = { cpus: cpus().map(({ model }) => model), node: process.version, loadAverage: loadavg() };
  const run = JSON.stringify({ at: new Date().toISOString(), ...settings, generator, machine, ratios });
  const roundNumbers = (_name: string, value: unknown): unknown =>
    typeof value === 'number' ? Number(value.toFixed(3)) : value;
  const results = rows.map((row) => JSON.stringify(row, roundNumbers));
  writeFileSync(json, `${run.slice(0, -1)},"results":[\n${results.join(',\n')}\n]}\n`);
  print(`Per-round results (JSON): ${options.json}`);
}

async function startServers(directory: string): Promise<ReadServers[]> {
  const missing = [...(EtcdCluster.isInstalled() ? [] : ['etcd-server']), ...(generator === 'wrk' ? [] : ['wrk'])];
  if (missing.length > 0)
    print(`Skipping ${missing.join(' and ')}: not installed (Debian: apt-get install ${missing.join(' ')}).`);
  const servers: ReadServers[] = [];
  for (const { names: groupNames, start } of serverGroups)
    if (groupNames.some(isSelected)) servers.push(await start(directory));
  return servers;
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(process.env.BENCH_DIR ?? tmpdir(), 'config-guardian-bench-'));
  const servers = await startServers(directory);
  try {
    const rows = buildRows(Object.assign({}, ...servers.map(({ loads }) => loads)) as ReadServers['loads']);
    const minutes = (rows.length * (rounds + 1) * (seconds + 0.3)) / 60;
    print(`Running ${rows.length} loads with ${generator}, about ${Math.ceil(minutes)} minutes`);
    await measure(rows);
    printRows(rows);
    saveResults(rows, reportTargets(rows));
  } finally {
    await Promise.all(servers.map((server) => server.close()));
    rmSync(directory, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
  process.exit(1);
});
