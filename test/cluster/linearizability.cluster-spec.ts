import { firstSeed, runHistory } from './history-run';
import { allFaults, singleNodeFaults } from './nemesis/schedule';

/** By default, five-node runs are shorter and there are more three-node runs. */
const lengthOf = (size: number): number => Number(process.env.CLUSTER_SECONDS ?? (size === 5 ? 15 : 30));
const runsOf = (size: number): number => Number(process.env.CLUSTER_RUNS ?? (size === 3 ? 3 : 1));

/** `CLUSTER_SIZES=1` tests only single nodes. */
const sizes = (process.env.CLUSTER_SIZES ?? '1,3,5').split(',').map(Number);

describe.each(sizes)('the client history of %i nodes under faults', (size) => {
  const faults = size === 1 ? singleNodeFaults : allFaults;
  const lengthMs = lengthOf(size) * 1_000;
  const seeds = Array.from({ length: runsOf(size) }, (_, n) => firstSeed + n);

  it.each(seeds)('is linearizable, and all nodes end up with the same rows (seed %i)', (seed) => {
    // Either the database server crashes and restarts, or it is unreachable for a while.
    const databases = seed % 2 === 0 ? 'own' : 'linked';
    return runHistory({ size, databases, seed, lengthMs, faults });
  });
});
