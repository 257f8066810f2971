import { type Arguments, clusterSize, parseOrPrintUsage, readArguments, USAGE } from './arguments';
import { inParallel } from './pool';
import { formatFailure, report, Totals } from './report';
import { type Outcome, simulate } from './simulation';

/** The entry point of `npm run sim`. See `arguments.ts` for the options. */
async function main(): Promise<void> {
  const args = parseOrPrintUsage(readArguments, USAGE);
  if (args === undefined) return;
  const startedAt = performance.now();
  const totals = new Totals();
  if (args.seeds === 1) totals.add(runSingleSeed(args));
  else await runAll(args, totals);
  const { lines, passed } = report(args, totals, (performance.now() - startedAt) / 1000);
  console.log(lines.join('\n'));
  if (!passed) process.exitCode = 1;
}

function runSingleSeed({ firstSeed: seed, steps, nodes, faults, trace }: Arguments): Outcome {
  const print = trace ? (line: string) => void process.stdout.write(`${line}\n`) : undefined;
  return simulate({ seed, steps, faults, nodes: clusterSize(seed, nodes), trace: print });
}

async function runAll(args: Arguments, totals: Totals): Promise<void> {
  const { firstSeed, seeds, steps, nodes, faults, jobs } = args;
  const all = Array.from({ length: seeds }, (_, at) => firstSeed + at);
  await inParallel(all, Math.min(jobs, seeds), async (seed, thread) => {
    const outcome = await thread.run('./simulation.ts', { seed, steps, faults, nodes: clusterSize(seed, nodes) });
    totals.add(outcome);
    if (outcome.failure !== null) console.log(formatFailure(args, outcome));
    if (totals.seeds % 1000 === 0) console.log(`... ${totals.seeds} seeds, ${totals.failed.length} violations`);
  });
}

void main();
