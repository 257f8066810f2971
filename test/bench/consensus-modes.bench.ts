import { readFileSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { PostgresPair } from '../support/postgres/postgres-pair';
import { createBenchDirectory } from './bench-directory';
import { descendantsOf } from './cpu-time';
import { connections, HttpLoads } from './http-loads';
import { prepareTarget } from './http-target';
import { type LoadStats, printStats, printTable, quantilesOf } from './load-run';
import { BenchCluster } from './bench-cluster';
import { memoryMb } from './process-memory';

/**
 * Compares the two consensus modes on three nodes, alternating in one run on the same disk: Raft, where each node has
 * its own log and PostgreSQL, and one shared PostgreSQL with a synchronous standby. Reports updates and reads spread
 * across the nodes, memory, and the CPU time of all processes including the databases. `npm run bench -- consensus-modes [rounds
 * seconds]`
 */
const [rounds = '5', seconds = '5'] = process.argv.slice(2);
const print = (line: string): void => void process.stdout.write(`${line}\n`);
/** V8 keeps optimizing for about 40 s under load. */
const warmUpRounds = 3;

const modes = ['Raft', 'PostgreSQL'] as const;
type Mode = (typeof modes)[number];
const loads = {
  update: (httpLoads: HttpLoads) => httpLoads.updates(),
  'linearizable read': (httpLoads: HttpLoads) => httpLoads.reads(),
  'local read': (httpLoads: HttpLoads) => httpLoads.reads('?consistency=local'),
} as const;
type Load = keyof typeof loads;

interface RunningCluster {
  readonly loads: HttpLoads;
  /** The nodes, plus any database servers that they do not start themselves. */
  readonly pids: readonly number[];
}

const medianRun = (all: readonly LoadStats[]): LoadStats =>
  [...all].sort((a, b) => a.perSecond - b.perSecond)[Math.floor(all.length / 2)]!;

async function prepareCluster(cluster: BenchCluster, servers: readonly number[]): Promise<RunningCluster> {
  const target = await prepareTarget(cluster.nodes[0]!, connections);
  const pids = [...cluster.pids, ...servers];
  return { loads: new HttpLoads(target, Number(seconds), cluster.urls, pids), pids };
}

async function measure(
  running: Readonly<Record<Mode, RunningCluster>>,
): Promise<Readonly<Record<string, readonly LoadStats[]>>> {
  const results: Record<string, LoadStats[]> = {};
  for (let round = 1 - warmUpRounds; round <= Number(rounds); round += 1) {
    const rates: string[] = [];
    sharePriority(modes.flatMap((mode) => running[mode].pids));
    for (const [load, run] of Object.entries(loads))
      for (const mode of modes) {
        const stats = await run(running[mode].loads);
        if (round > 0) (results[`${load}, ${mode}`] ??= []).push(stats);
        rates.push(`${load}, ${mode} ${stats.perSecond.toFixed(0)}/s`);
      }
    print(
      `${round > 0 ? `round ${round}` : 'warming up'} (load average ${loadavg()[0]!.toFixed(1)}): ${rates.join('; ')}`,
    );
  }
  return results;
}

/**
 * Gives these processes and their descendants the priority of this process. Linux divides CPU time between sessions,
 * and every PostgreSQL process starts a new session at the default priority. Without this, a benchmark run at another
 * priority would starve its databases.
 */
function sharePriority(pids: readonly number[]): void {
  const nice = niceOf('self');
  if (nice === undefined) return;
  for (const pid of new Set(pids.flatMap((each) => [each, ...descendantsOf(each)])))
    if ((niceOf(pid) ?? nice) !== nice) writeFileSync(`/proc/${pid}/autogroup`, nice);
}

/** Returns undefined if autogroups are unavailable or the process has exited. */
function niceOf(pid: number | 'self'): string | undefined {
  try {
    return /nice (-?\d+)/.exec(readFileSync(`/proc/${pid}/autogroup`, 'utf8'))?.[1];
  } catch {
    return undefined;
  }
}

/** Computes ratios per round, because background load affects both modes equally. */
function ratiosOf(results: Readonly<Record<string, readonly LoadStats[]>>, load: Load): readonly string[] {
  const [raft, shared] = modes.map((mode) => results[`${load}, ${mode}`]!) as [
    readonly LoadStats[],
    readonly LoadStats[],
  ];
  const ratio = (metric: (stats: LoadStats) => number): string =>
    quantilesOf(shared.map((stats, round) => metric(stats) / metric(raft[round]!)))(0.5).toFixed(2);
  return [load, ratio(({ perSecond }) => perSecond), ratio(({ cpu, databaseCpu }) => cpu + databaseCpu)];
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const pair = await PostgresPair.start({ directory, isSynced: true });
  const clusters: BenchCluster[] = [];
  try {
    const raft = await BenchCluster.start(join(directory, 'raft'));
    clusters.push(raft);
    const shared = await BenchCluster.startShared(pair.urlOf(), join(directory, 'shared'));
    clusters.push(shared);
    const running = { Raft: await prepareCluster(raft, []), PostgreSQL: await prepareCluster(shared, pair.processIds) };
    const memory = (): readonly number[] => modes.map((mode) => memoryMb(running[mode].pids));
    const idle = memory();
    const results = await measure(running);
    const afterwards = memory();
    printStats(Object.fromEntries(Object.entries(results).map(([name, all]) => [name, medianRun(all)])));
    print('');
    printTable(
      ['PostgreSQL / Raft', 'rate', 'CPU time of all processes'],
      (Object.keys(loads) as Load[]).map((load) => ratiosOf(results, load)),
    );
    print('');
    printTable(
      ['memory of all processes, MB', 'idle', 'after the load'],
      modes.map((mode, index) => [mode, ...[idle, afterwards].map((each) => each[index]!.toFixed(0))]),
    );
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
    await pair.close();
  }
}

void main();
