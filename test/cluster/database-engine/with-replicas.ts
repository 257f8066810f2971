import { setDatabaseClock } from '../../support/postgres/database-clock';
import { olderPostgres } from '../../support/postgres/older-postgres';
import { type PairOptions, PostgresPair } from '../../support/postgres/postgres-pair';
import { type ClusterOfProcesses, type ClusterOptions, withCluster } from '../processes/cluster-of-processes';

/** Runs `work` with a PostgreSQL primary and standby. */
export async function withPair(work: (pair: PostgresPair) => Promise<void>, options: PairOptions = {}): Promise<void> {
  const pair = await PostgresPair.start(options);
  try {
    await work(pair);
  } finally {
    await pair.close();
  }
}

/** Runs `work` with running replicas that share a primary and standby. */
export const withReplicas = (
  work: (cluster: ClusterOfProcesses, pair: PostgresPair) => Promise<void>,
  options: Partial<ClusterOptions> = {},
): Promise<void> =>
  withPair(async (pair) => {
    const startsAt = options.variables?.['CLOCK_STARTS_AT'];
    if (startsAt !== undefined) await setDatabaseClock(pair.urlOf(), startsAt);
    await withCluster({ size: 3, ...options, pair }, (cluster) => work(cluster, pair));
  });

/** Every other run uses the system's PostgreSQL, because it is older than the embedded one. */
export function binariesFor(seed: number): string | undefined {
  return seed % 2 === 0 ? olderPostgres()?.directory : undefined;
}
