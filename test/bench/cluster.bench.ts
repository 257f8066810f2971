import { loadavg } from 'node:os';
import { join } from 'node:path';
import { buildRelease, previousRelease as release } from '../cluster/builds/released-build';
import { createBenchDirectory } from './bench-directory';
import { EtcdCluster } from './etcd-cluster';
import { connections, HttpLoads } from './http-loads';
import { prepareTarget } from './http-target';
import { type LoadStats, printStats, quantilesOf } from './load-run';
import { BenchCluster } from './bench-cluster';

/**
 * Compares durable HTTP updates on three fully enabled nodes with a three-member etcd cluster and with the previous
 * release. All use the same documents, number of keep-alive connections and disk, and alternate within one run: once against the leader and once
 * spread over all nodes. Also measures a mixed admin load.
 * `npm run bench -- cluster [rounds seconds [load name filters]]`
 */
const [rounds = '5', seconds = '5', ...filters] = process.argv.slice(2);
const print = (line: string): void => void process.stdout.write(`${line}\n`);

const names = {
  atLeader: 'config update, at the leader',
  spread: 'config update, spread over the nodes',
  releaseAtLeader: `config update in ${release}, at the leader`,
  etcdAtLeader: 'etcd put, at the leader',
  etcdSpread: 'etcd put, spread over the members',
  mixed: 'mixed admin, a quarter PUT, spread',
};
/** V8 keeps optimizing the update path for about 40 s under load, on the same shared cores. */
const warmUpRounds = 4;
type Results = Readonly<Record<string, readonly LoadStats[]>>;

async function measure(loads: Readonly<Record<string, () => Promise<LoadStats>>>): Promise<Results> {
  const selectedLoads = Object.entries(loads).filter(
    ([name]) => filters.length === 0 || filters.some((word) => name.includes(word)),
  );
  const results: Record<string, LoadStats[]> = {};
  for (let round = 0; round < warmUpRounds; round += 1) for (const [, run] of selectedLoads) await run();
  for (let round = 1; round <= Number(rounds); round += 1) {
    const rates: string[] = [];
    for (const [name, run] of selectedLoads) {
      const figures = await run();
      (results[name] ??= []).push(figures);
      rates.push(`${name} ${figures.perSecond.toFixed(0)}/s`);
    }
    print(`round ${round} (load average ${loadavg()[0]!.toFixed(1)}): ${rates.join('; ')}`);
  }
  return results;
}

const medianOf = (all: readonly LoadStats[]): LoadStats =>
  [...all].sort((a, b) => a.perSecond - b.perSecond)[Math.floor(all.length / 2)]!;

/** Compares round by round, because background load affects both workloads of a round alike. */
function printRatio(results: Results, ours: string, other: string): void {
  const [ourRounds, theirRounds] = [results[ours], results[other]];
  if (!ourRounds || !theirRounds) return;
  const ratio = (value: (one: LoadStats, other: LoadStats) => number): string =>
    quantilesOf(ourRounds.map((one, round) => value(one, theirRounds[round]!)))(0.5).toFixed(2);
  const cpu = ({ cpu, databaseCpu }: LoadStats): number => cpu + databaseCpu;
  print(
    `${ours} / ${other}: ${ratio((one, theirs) => one.perSecond / theirs.perSecond)} by rate, ` +
      `${ratio((one, theirs) => one.cpu / theirs.cpu)} by CPU time of the nodes, ` +
      `${ratio((one, theirs) => cpu(one) / cpu(theirs))} with their databases`,
  );
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const etcd = EtcdCluster.isInstalled() ? await EtcdCluster.start(directory) : undefined;
  if (etcd === undefined)
    print('etcd is not installed (Debian: apt-get install etcd-server), so it is left out of the comparison.');
  const cluster = await BenchCluster.start(directory);
  let released: BenchCluster | undefined;
  try {
    released = await BenchCluster.start(join(directory, 'released'), {}, buildRelease(release, directory));
    const releasedTarget = await prepareTarget(released.nodes[0]!, connections);
    const releasedLeader = await released.leader(releasedTarget.authorization);
    const releasedLoads = new HttpLoads(releasedTarget, Number(seconds), [releasedLeader.url], released.pids);
    const target = await prepareTarget(cluster.nodes[0]!, connections);
    const leader = await cluster.leader(target.authorization);
    const { urls, pids } = cluster;
    const loads = new HttpLoads(target, Number(seconds), urls, pids);
    const etcdLeader = await etcd?.leaderUrl();
    const results = await measure({
      [names.atLeader]: () => new HttpLoads(target, Number(seconds), [leader.url], pids).updates(),
      [names.releaseAtLeader]: () => releasedLoads.updates(),
      ...(etcd && { [names.etcdAtLeader]: () => etcd.puts(Number(seconds), [etcdLeader!]) }),
      [names.spread]: () => loads.updates(),
      ...(etcd && { [names.etcdSpread]: () => etcd.puts(Number(seconds), etcd.urls) }),
      [names.mixed]: () => loads.mixed(),
    });
    printStats(Object.fromEntries(Object.entries(results).map(([name, all]) => [name, medianOf(all)])));
    printRatio(results, names.atLeader, names.etcdAtLeader);
    printRatio(results, names.releaseAtLeader, names.etcdAtLeader);
    printRatio(results, names.atLeader, names.releaseAtLeader);
    printRatio(results, names.spread, names.etcdSpread);
    const p95 = results[names.mixed]?.map((figures) => figures.p95);
    if (p95) print(`${names.mixed}: p95 ${quantilesOf(p95)(0.5).toFixed(1)} ms (target below 100)`);
  } finally {
    await Promise.all([cluster.stop(), released?.stop(), etcd?.stop()]);
  }
}

void main();
