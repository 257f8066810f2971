import { eventually } from '../../support/eventually';
import { stalledMs } from '../../support/stalled';
import { queryOnce } from '../../support/postgres-directory';
import type { OldPrimary, PostgresPair } from '../../support/postgres-pair';
import { startedWriters, verifiedWriters } from '../clients/retrying-writer';
import type { RetryingWriter } from '../clients/retrying-writer';
import { aPlace } from '../clients/workload';
import { withReplicas } from './with-replicas';

const failovers = Number(process.env.CLUSTER_KILLS ?? 20);
/** The maximum recovery time, measured from when PostgreSQL accepts writes again. */
const worstMs = 1_000;
const loaded = Array.from({ length: 8 }, (_, n) => `loaded-${n}`);

interface Failover {
  readonly old: OldPrimary;
  /** From the loss of the primary until the new primary accepted a write. */
  readonly postgresMs: number;
  /** From then until the log had a new entry. All processes share the machine's clock. */
  readonly entryMs: number;
  /** From then until a write was acknowledged. */
  readonly oursMs: number;
  /** The same, excluding time lost to other processes on the machine. */
  readonly ownMs: number;
}

async function failOver(pair: PostgresPair, old: OldPrimary, writer: RetryingWriter): Promise<Failover> {
  await writer.next();
  const postgresMs = Math.round(await pair.failOver(old));
  const [began, stalled, now] = [performance.now(), stalledMs(), Date.now()];
  const acknowledged = (): number | undefined => (writer.acknowledgedAt > began ? writer.acknowledgedAt : undefined);
  const oursMs = Math.round((await eventually('a write is acknowledged', acknowledged)) - began);
  const ownMs = Math.max(0, Math.round(oursMs - (stalledMs() - stalled)));
  const [first] = await queryOnce(
    pair.urlOf(),
    `SELECT min(at)::float - ${now} AS ms FROM log_entries WHERE at > ${now} AND data IS NOT NULL`,
  );
  await pair.complete();
  return { old, postgresMs, entryMs: Number(first?.['ms']), oursMs, ownMs };
}

describe('losing the primary under load', () => {
  it(`loses no acknowledged write in ${failovers} failovers, and writes resume within ${worstMs} ms of the new primary`, () =>
    withReplicas(async (cluster, pair) => {
      const place = await aPlace(cluster.admin, 'failovers', loaded);
      const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
      const writers = await startedWriters(cluster.admin, place, urls);
      const timed = { ...place, keys: ['timed'] };
      const [writer] = (await startedWriters(cluster.admin, timed, urls, { paceMs: 2, requestMs: 250 })) as [
        RetryingWriter,
      ];
      const all = [...writers, writer];
      const found: Failover[] = [];
      // In every other failover the connections hang instead of closing, as if the machine were lost.
      while (found.length < failovers)
        found.push(await failOver(pair, found.length % 2 === 0 ? 'dies' : 'hangs', writer));
      expect(await verifiedWriters(all)).toEqual([]);
      await cluster.converged();
      const acknowledged = all.reduce((sum, each) => sum + each.acknowledged, 0);
      for (const old of ['dies', 'hangs']) {
        const each = found.filter((failover) => failover.old === old);
        const told = each.map(
          ({ postgresMs, entryMs, oursMs, ownMs }) => `${postgresMs} + ${entryMs} / ${oursMs} (${ownMs})`,
        );
        console.log(
          `the primary ${old}: PostgreSQL + first entry / first response (excluding CPU stalls), in ms: ${told.join(', ')}`,
        );
      }
      console.log(`${failovers} failovers, ${acknowledged} writes acknowledged, 0 lost, 0 duplicated`);
      expect(acknowledged).toBeGreaterThan(failovers * loaded.length);
      expect(Math.max(...found.map(({ ownMs }) => ownMs))).toBeLessThanOrEqual(worstMs);
    }));
});
