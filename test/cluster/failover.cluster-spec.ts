import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { cpuStallTimeMs } from '../support/cpu-pressure';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import type { RetryingWriter } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withCluster } from './processes/cluster-of-processes';
import { storedRows } from './processes/stored-rows';

const seed = Number(process.env.CLUSTER_SEED ?? Date.now() % 1_000_000);
/** Set `CLUSTER_KILLS` to shorten the run. */
const kills = { timed: Number(process.env.CLUSTER_KILLS ?? 20), loaded: Number(process.env.CLUSTER_KILLS ?? 30) };
const maxFailoverMs = 2_500;
const maxMedianMs = 1_500;
const minSamplesForMedian = 20;

interface Failover {
  /** From the kill until a write that started after it was acknowledged. */
  readonly tookMs: number;
  /** The same, excluding time lost to other processes on the machine. */
  readonly adjustedMs: number;
}

/** Kills the leader, measures the failover, and restarts the node. */
async function failover(cluster: ClusterOfProcesses, writer: RetryingWriter): Promise<Failover> {
  const leader = await cluster.leader();
  await writer.next();
  const [startedAt, stallTimeBeforeMs] = [performance.now(), cpuStallTimeMs()];
  await leader.kill();
  await writer.next();
  const tookMs = Math.round(writer.acknowledgedAt - startedAt);
  const adjustedMs = Math.max(0, Math.round(tookMs - (cpuStallTimeMs() - stallTimeBeforeMs)));
  await leader.start();
  await cluster.caughtUp([leader]);
  return { tookMs, adjustedMs };
}

describe('killing the leader of three nodes', () => {
  it(`resumes writes within ${maxFailoverMs} ms, and within a median of ${maxMedianMs} ms over ${kills.timed} kills`, () =>
    withCluster({ size: 3 }, async (cluster) => {
      const project = await createProject(cluster.admin, 'failover', ['timed']);
      const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
      const writers = await startWriters(cluster.admin, project, urls, { paceMs: 2, requestMs: 500 });
      const times: Failover[] = [];
      while (times.length < kills.timed) times.push(await failover(cluster, writers[0] as RetryingWriter));
      expect(await stopAndVerify(writers)).toEqual([]);
      const sorted = times.map(({ adjustedMs }) => adjustedMs).sort((a, b) => a - b);
      const median = sorted[sorted.length >> 1] as number;
      const timings = times.map(({ tookMs, adjustedMs }) => `${tookMs} (${adjustedMs})`).join(', ');
      console.log(
        `${kills.timed} leader kills, in ms (excluding CPU stalls): ${timings}; median ${median}, worst ${sorted.at(-1)}`,
      );
      expect(sorted.at(-1)).toBeLessThanOrEqual(maxFailoverMs);
      // Election timeouts are random and a quarter of elections take longer, so the median of a small sample is
      // meaningless.
      if (times.length >= minSamplesForMedian) expect(median).toBeLessThanOrEqual(maxMedianMs);
    }));

  it(`loses no acknowledged write in ${kills.loaded} kills under load`, () =>
    withCluster({ size: 3 }, async (cluster) => {
      const random = new Random(seed);
      const keys = Array.from({ length: 8 }, (_, n) => `loaded-${n}`);
      const project = await createProject(cluster.admin, 'loaded', keys);
      const urls = (): readonly string[] => random.shuffle(cluster.nodes.map(({ url }) => url));
      const writers = await startWriters(cluster.admin, project, urls);
      for (let kill = 0; kill < kills.loaded; kill += 1) {
        await wait(random.below(500));
        const leader = await cluster.leader();
        await leader.kill();
        await Promise.all(writers.map((writer) => writer.next()));
        await leader.start();
      }
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence();
      const [first, ...others] = await Promise.all(cluster.nodes.map((node) => storedRows(node)));
      for (const other of others) expect(other).toEqual(first);
      const acknowledged = writers.reduce((sum, writer) => sum + writer.acknowledged, 0);
      console.log(
        `seed ${seed}: ${kills.loaded} leader kills, ${acknowledged} writes acknowledged, 0 lost, 0 duplicated`,
      );
      expect(acknowledged).toBeGreaterThan(kills.loaded * 8);
    }));
});
