import { cpuStallTimeMs } from '../support/common/cpu-pressure';
import { type RetryingWriter, startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';

const kills = Number(process.env.CLUSTER_KILLS ?? 5);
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
  it(`loses no acknowledged write in ${kills} kills, and resumes writes within ${maxFailoverMs} ms`, () =>
    withCluster({ size: 3 }, async (cluster) => {
      const project = await createProject(cluster.admin, 'failover', ['timed']);
      const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
      const writers = await startWriters(cluster.admin, project, urls, { paceMs: 2, requestMs: 500 });
      const times: Failover[] = [];
      while (times.length < kills) times.push(await failover(cluster, writers[0] as RetryingWriter));
      expect(await stopAndVerify(writers)).toEqual([]);
      const sorted = times.map(({ adjustedMs }) => adjustedMs).sort((a, b) => a - b);
      const median = sorted[sorted.length >> 1] as number;
      const timings = times.map(({ tookMs, adjustedMs }) => `${tookMs} (${adjustedMs})`).join(', ');
      console.log(
        `${kills} leader kills, in ms (excluding CPU stalls): ${timings}; median ${median}, worst ${sorted.at(-1)}`,
      );
      expect(sorted.at(-1)).toBeLessThanOrEqual(maxFailoverMs);
      // Election timeouts are random and a quarter of elections take longer, so the median of a small sample is
      // meaningless.
      if (times.length >= minSamplesForMedian) expect(median).toBeLessThanOrEqual(maxMedianMs);
    }));
});
