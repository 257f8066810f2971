import { withoutOlderPostgres } from '../../support/postgres/older-postgres';
import { describeUnless } from '../../support/runner/skip-reasons';
import { runHistory } from '../history-run';
import { replicaFaults } from '../nemesis/schedule';
import { seed as firstSeed } from '../seed';
import { binariesFor, withPair } from './with-replicas';

const lengthMs = Number(process.env.CLUSTER_SECONDS ?? 30) * 1_000;
const runs = Number(process.env.CLUSTER_RUNS ?? 1);

describeUnless(withoutOlderPostgres, 'the history of three replicas on a primary with a synchronous standby', () => {
  const seeds = Array.from({ length: runs }, (_, n) => firstSeed + n);

  it.each(seeds)(
    'is linearizable under replica and database faults, and a restarted replica has the same state (seed %i)',
    (seed) =>
      withPair((pair) => runHistory({ size: 3, pair, seed, lengthMs, faults: replicaFaults }), {
        binaries: binariesFor(seed),
      }),
  );
});
