import { runHistory } from './history-run';
import { allFaults, singleNodeFaults } from './nemesis/schedule';
import { sampleBySeed, seed as firstSeed } from './seed';

const lengthOf = (size: number): number => Number(process.env.CLUSTER_SECONDS ?? (size === 3 ? 30 : 15));
const runs = Number(process.env.CLUSTER_RUNS ?? 1);
/** `CLUSTER_SIZES=1` tests only single nodes. */
const sizes = process.env.CLUSTER_SIZES?.split(',').map(Number) ?? [3, ...sampleBySeed([1, 5])];

describe.each(sizes)('the client history of %i nodes under faults', (size) => {
  const faults = size === 1 ? singleNodeFaults : allFaults;
  const lengthMs = lengthOf(size) * 1_000;
  const seeds = Array.from({ length: runs }, (_, n) => firstSeed + n);

  it.each(seeds)('is linearizable, and all nodes end up with the same rows (seed %i)', (seed) => {
    // Either the database server crashes and restarts, or it is unreachable for a while.
    const databases = seed % 2 === 0 ? 'own' : 'linked';
    return runHistory({ size, databases, seed, lengthMs, faults });
  });
});
