import { parseOrPrintUsage } from '../arguments';
import { inParallel } from '../pool';
import { type NodeArguments, readArguments, USAGE } from './arguments';
import { formatFailure, NodeTotals, report } from './report';
import { type NodeOutcome, simulate } from './simulation';

/** The entry point of `npm run sim:node`. See `arguments.ts` for the options. */
async function main(): Promise<void> {
  const args = parseOrPrintUsage(readArguments, USAGE);
  if (args === undefined) return;
  const startedAt = performance.now();
  const totals = new NodeTotals();
  const onOutcome = (outcome: NodeOutcome): void => {
    totals.add(outcome);
    if (outcome.failure !== null) console.log(formatFailure(args, outcome));
  };
  if (args.seeds === 1) onOutcome(await runSingleSeed(args));
  else await runAll(args, onOutcome);
  const { lines, passed } = report(args, totals, (performance.now() - startedAt) / 1000);
  console.log(lines.join('\n'));
  if (!passed) process.exitCode = 1;
}

function runSingleSeed({ firstSeed: seed, milliseconds, trace }: NodeArguments): Promise<NodeOutcome> {
  const print = (line: string): void => void process.stdout.write(`${line}\n`);
  return simulate({ seed, milliseconds, ...(trace && { trace: print }) });
}

async function runAll(args: NodeArguments, onOutcome: (outcome: NodeOutcome) => void): Promise<void> {
  const { firstSeed, seeds, milliseconds, jobs } = args;
  const all = Array.from({ length: seeds }, (_, at) => firstSeed + at);
  await inParallel(all, Math.min(jobs, seeds), async (seed, thread) => {
    onOutcome(await thread.run('./node/simulation.ts', { seed, milliseconds }));
  });
}

void main();
