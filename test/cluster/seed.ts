import { Random } from '../sim/random';

/** `CLUSTER_SEED` reproduces a run's schedule and random choices, but not the machine's timing. */
export const seed = Number(process.env.CLUSTER_SEED ?? Date.now() % 1_000_000);

/**
 * Picks some variants of a test, so that successive runs cover them all. `CLUSTER_VARIANTS=all` picks every one. Do not
 * sample mutants: a mutant that survives would then pass on most nights.
 */
export const sampleBySeed = <Variant>(variants: readonly Variant[], count = 1): readonly Variant[] =>
  process.env.CLUSTER_VARIANTS === 'all' ? variants : new Random(seed).shuffle(variants).slice(0, count);
