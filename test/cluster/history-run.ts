import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { eventually } from '../support/common/eventually';
import { createProject, Workload } from './clients/workload';
import { Nemesis } from './nemesis/nemesis';
import { type Fault, formatScheduledFault, schedule } from './nemesis/schedule';
import { type ClusterOfProcesses, type ClusterOptions, withCluster } from './processes/cluster-of-processes';
import { storedRows } from './processes/stored-rows';
import { countWorkerReads } from './processes/worker-reads';

/** Read workers per node: two in every third run, unless `CLUSTER_READ_WORKERS` is set. */
const readWorkersOf = (seed: number): string => process.env.CLUSTER_READ_WORKERS ?? (seed % 3 === 0 ? '2' : '0');
const clients = Number(process.env.CLUSTER_CLIENTS ?? 10);
const keys = ['alpha', 'beta', 'gamma', 'delta', 'epsilon'];
/** A run at least this long includes every kind of fault. */
const fullRunMs = 60_000;
const minCounts = { writes: 200, reads: 200, changesets: 1, wholeReads: 1 };

export interface Run extends ClusterOptions {
  readonly seed: number;
  readonly lengthMs: number;
  readonly faults: readonly Fault[];
}

/** Runs the workload under faults. Fails unless its history is linearizable and all nodes end up with the same data. */
export async function runHistory({ seed, lengthMs, faults, ...options }: Run): Promise<void> {
  const readWorkers = readWorkersOf(seed);
  const scheduledFaults = schedule(seed, { nodes: options.size, lengthMs, faults });
  const variables = { REQUEST_TIMEOUT: '5s', READ_WORKERS: readWorkers, ...options.variables };
  await withCluster({ ...options, variables }, async (cluster) => {
    const project = await createProject(cluster.admin, `linearizability ${seed}`, keys);
    const workload = new Workload(project, () => cluster.nodes, cluster.admin, new Random(seed).fork(), clients);
    const nemesis = new Nemesis(cluster);
    workload.start();
    const startedAt = performance.now();
    await nemesis.run(scheduledFaults);
    await wait(Math.max(0, lengthMs - (performance.now() - startedAt)));
    await recover(cluster);
    // On a slow machine, faults that need a leader may not have found one in time. Inject them now, while the clients
    // are still running.
    await eventually('all faults have been injected', async (seen) => {
      for (const scheduledFault of nemesis.missed(scheduledFaults)) {
        await nemesis.run([{ ...scheduledFault, atMs: 0 }]);
        await recover(cluster);
      }
      return seen(nemesis.missed(scheduledFaults).map(formatScheduledFault)).length === 0;
    });
    // On a slow machine, the clients need extra time to complete enough operations.
    const required = { ...minCounts, ownWritesRead: options.size > 1 ? 1 : 0 };
    const missingKinds = (): readonly string[] =>
      (Object.keys(required) as (keyof typeof required)[]).filter((kind) => workload.counts[kind] < required[kind]);
    await eventually('there are enough operations of every kind', (seen) => seen(missingKinds()).length === 0);
    if (readWorkers !== '0')
      await eventually('read workers have served requests', async () => (await countWorkerReads(cluster.nodes)) > 0);
    const report = await workload.stop();
    await cluster.waitForConvergence();
    const { failures, ...counts } = report;
    const injected = [...nemesis.injected].map(([fault, count]) => `${count} ${fault}`).join(', ');
    console.log(
      `${options.size} nodes, seed ${seed}, ${lengthMs / 1000} s, ${readWorkers} read workers: ${JSON.stringify(counts)}; ${injected}; ${failures.length} violations`,
    );
    const violations = [...failures, ...nemesis.unexpectedResponses];
    if (violations.length > 0)
      throw new Error(
        `CLUSTER_SEED=${seed}\n${scheduledFaults.map(formatScheduledFault).join('\n')}\n${violations.slice(0, 10).join('\n\n')}`,
      );
    await expectSameData(cluster);
    // Every scheduled fault must have been injected. A short run has no time for every kind.
    const scheduled = new Set(scheduledFaults.map(({ fault }) => fault));
    expect(new Set(nemesis.injected.keys())).toEqual(scheduled);
    if (lengthMs >= fullRunMs) expect(scheduled).toEqual(new Set(faults));
  });
}

/** Ends all faults. A node that lost its database during startup may exit later, and is restarted as a supervisor would. */
async function recover(cluster: ClusterOfProcesses): Promise<void> {
  await cluster.heal();
  await Promise.all(
    cluster.nodes.map((node) =>
      node.untilReady().catch(async (error: unknown) => {
        if (node.isRunning) throw error;
        await cluster.waitForLog(node, /became unavailable during startup.*\n--- process \d+ ended: 1\n$/);
        await node.start();
      }),
    ),
  );
  await cluster.leader();
}

/**
 * Checks that all nodes stored the same data. With a shared database, a restarted node must reach the same state as the
 * others.
 */
async function expectSameData(cluster: ClusterOfProcesses): Promise<void> {
  const [first, ...others] = cluster.nodes;
  if (first === undefined) return;
  if (cluster.pair !== undefined) {
    await first.stop();
    await first.start();
    await cluster.waitForConvergence();
    return;
  }
  const rows = await storedRows(first);
  for (const other of others) expect(await storedRows(other)).toEqual(rows);
}
