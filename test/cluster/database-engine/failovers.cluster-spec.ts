import { eventually } from '../../support/common/eventually';
import { cpuStallTimeMs } from '../../support/common/cpu-pressure';
import { queryOnce } from '../../support/postgres/postgres-directory';
import type { OldPrimary, PostgresPair } from '../../support/postgres/postgres-pair';
import { type RetryingWriter, startWriters, stopAndVerify } from '../clients/retrying-writer';
import { createProject } from '../clients/workload';
import { withReplicas } from './with-replicas';

const failovers = Number(process.env.CLUSTER_KILLS ?? 4);
/** The maximum recovery time, measured from when PostgreSQL accepts writes again. */
const maxRecoveryMs = 1_000;
const loadKeys = Array.from({ length: 8 }, (_, n) => `loaded-${n}`);

interface Failover {
  readonly old: OldPrimary;
  /** From the loss of the primary until the new primary accepted a write. */
  readonly postgresMs: number;
  /** From then until the log had a new entry. All processes share the machine's clock. */
  readonly entryMs: number;
  /** From then until a write was acknowledged. */
  readonly writeMs: number;
  /** The same, excluding time lost to other processes on the machine. */
  readonly adjustedMs: number;
}

async function failOver(pair: PostgresPair, old: OldPrimary, writer: RetryingWriter): Promise<Failover> {
  await writer.next();
  const postgresMs = Math.round(await pair.failOver(old));
  const [startedAt, stallTimeBeforeMs, now] = [performance.now(), cpuStallTimeMs(), Date.now()];
  const acknowledged = (): number | undefined =>
    writer.acknowledgedAt > startedAt ? writer.acknowledgedAt : undefined;
  const writeMs = Math.round((await eventually('a write is acknowledged', acknowledged)) - startedAt);
  const adjustedMs = Math.max(0, Math.round(writeMs - (cpuStallTimeMs() - stallTimeBeforeMs)));
  const [first] = await queryOnce(
    pair.urlOf(),
    `SELECT min(at)::float - ${now} AS ms FROM log_entries WHERE at > ${now} AND data IS NOT NULL`,
  );
  await pair.rebuildStandby();
  return { old, postgresMs, entryMs: Number(first?.['ms']), writeMs, adjustedMs };
}

describe('losing the primary under load', () => {
  it(`loses no acknowledged write in ${failovers} failovers, and writes resume within ${maxRecoveryMs} ms of the new primary`, () =>
    withReplicas(async (cluster, pair) => {
      const project = await createProject(cluster.admin, 'failovers', loadKeys);
      const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
      const writers = await startWriters(cluster.admin, project, urls);
      const timed = { ...project, keys: ['timed'] };
      const [writer] = (await startWriters(cluster.admin, timed, urls, { paceMs: 2, requestMs: 250 })) as [
        RetryingWriter,
      ];
      const all = [...writers, writer];
      const results: Failover[] = [];
      // In every other failover the connections hang instead of closing, as if the machine were lost.
      while (results.length < failovers)
        results.push(await failOver(pair, results.length % 2 === 0 ? 'dies' : 'hangs', writer));
      expect(await stopAndVerify(all)).toEqual([]);
      await cluster.waitForConvergence();
      const acknowledged = all.reduce((sum, each) => sum + each.acknowledged, 0);
      for (const old of ['dies', 'hangs']) {
        const each = results.filter((failover) => failover.old === old);
        const timings = each.map(
          ({ postgresMs, entryMs, writeMs, adjustedMs }) => `${postgresMs} + ${entryMs} / ${writeMs} (${adjustedMs})`,
        );
        console.log(
          `the primary ${old}: PostgreSQL + first entry / first response (excluding CPU stalls), in ms: ${timings.join(', ')}`,
        );
      }
      console.log(`${failovers} failovers, ${acknowledged} writes acknowledged, 0 lost, 0 duplicated`);
      expect(acknowledged).toBeGreaterThan(failovers * loadKeys.length);
      expect(Math.max(...results.map(({ adjustedMs }) => adjustedMs))).toBeLessThanOrEqual(maxRecoveryMs);
    }));
});
