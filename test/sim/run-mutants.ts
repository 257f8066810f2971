import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { clusterSize } from './arguments';
import { type KnownSeeds, readKnownSeeds, writeKnownSeeds } from './seed-records';
import { type Mutant, MUTANTS } from './mutants';
import { DEFAULT_DURATION_MS } from './node/arguments';
import { NODE_MUTANTS } from './node/mutants';
import { inParallel, type SimulationThread } from './pool';

/**
 * Usage: `npm run sim:mutants [-- --only TEXT] [--every 1] [--seeds 500] [--steps 20000]`. Every mutant must violate an
 * invariant. `--every 7` runs every seventh mutant. `--record` saves the seeds that caught the mutants.
 */
interface MutantResult {
  readonly mutant: Mutant;
  /** The seed that violated an invariant. */
  readonly caughtBy: number | undefined;
  readonly line: string;
}

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    every: { type: 'string' },
    seeds: { type: 'string' },
    steps: { type: 'string' },
    record: { type: 'boolean' },
  },
});
const seeds = Number(values.seeds ?? 500);
const steps = Number(values.steps ?? 20_000);

/** The result of one seed, from either simulation. */
interface Run {
  readonly events: number;
  readonly exceptions: number;
  readonly failure: { readonly invariant: string; readonly detail: string } | null;
}

type Runner = (thread: SimulationThread, seed: number, mutant: Mutant) => Promise<Run>;

const runGroup: Runner = (thread, seed, mutant) =>
  thread.run('./simulation.ts', { seed, steps, nodes: clusterSize(seed, undefined), survivesExceptions: true }, mutant);

const runNode: Runner = async (thread, seed, mutant) => ({
  exceptions: 0,
  ...(await thread.run('./node/simulation.ts', { seed, milliseconds: DEFAULT_DURATION_MS }, mutant)),
});

/** Tries the recorded seed first. It catches the mutant again unless a code change has altered the run. */
function* seedsFor({ name }: Mutant, caughtBy: KnownSeeds): Iterable<number> {
  const knownSeed = caughtBy[name];
  if (knownSeed !== undefined) yield knownSeed;
  for (let seed = 1; seed <= seeds; seed++) if (seed !== knownSeed) yield seed;
}

async function testMutant(
  mutant: Mutant,
  candidateSeeds: Iterable<number>,
  run: (seed: number) => Promise<Run>,
): Promise<MutantResult> {
  let events = 0;
  let exceptions = 0;
  try {
    for (const seed of candidateSeeds) {
      const outcome = await run(seed);
      events += outcome.events;
      exceptions += outcome.exceptions;
      const { failure } = outcome;
      // An exception does not count: an invariant has to catch the mutant.
      const wasException =
        failure?.invariant === 'exception' || (failure?.invariant === 'Progress' && outcome.exceptions > 0);
      if (failure === null || wasException) continue;
      const where = `seed ${String(seed).padStart(3)}, event ${String(outcome.events).padStart(5)}`;
      return { mutant, caughtBy: seed, line: `${where}  ${failure.invariant.padEnd(27)} ${mutant.name}` };
    }
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return { mutant, caughtBy: undefined, line: `${mutant.name}: ${message}` };
  }
  const line = `NOT CAUGHT in ${events} events, ${exceptions} exceptions: ${mutant.name}`;
  return { mutant, caughtBy: undefined, line };
}

async function main(): Promise<void> {
  const all = [
    ...MUTANTS.map((mutant) => ({ mutant, runner: runGroup })),
    ...NODE_MUTANTS.map((mutant) => ({ mutant, runner: runNode })),
  ];
  const every = Number(values.every ?? 1);
  const selected = all.filter(({ mutant: { name } }, at) => name.includes(values.only ?? '') && at % every === 0);
  const results: MutantResult[] = [];
  const startedAt = performance.now();
  const recorded = readKnownSeeds();
  await inParallel(selected, availableParallelism(), async ({ mutant, runner }, thread) => {
    const result = await testMutant(mutant, seedsFor(mutant, recorded), (seed) => runner(thread, seed, mutant));
    results.push(result);
    console.log(result.line);
  });
  const caught = results.filter(({ caughtBy }) => caughtBy !== undefined);
  const seconds = ((performance.now() - startedAt) / 1000).toFixed(0);
  console.log(`${caught.length} of ${results.length} mutants caught by an invariant in ${seconds} s`);
  if (caught.length < results.length || results.length === 0) process.exitCode = 1;
  else if (values.record && results.length === all.length)
    writeKnownSeeds(Object.fromEntries(caught.map(({ mutant, caughtBy }) => [mutant.name, caughtBy!])));
}

void main();
