import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { type Fault, FAULTS } from './faults';

export interface Arguments {
  readonly firstSeed: number;
  readonly seeds: number;
  readonly steps: number;
  readonly nodes: 3 | 5 | undefined;
  readonly faults: readonly Fault[];
  readonly trace: boolean;
  readonly jobs: number;
}

export const USAGE = `npm run sim -- [--seeds 500] [--steps 20000] [--seed S] [--first 1] [--nodes 3|5] [--faults a,b,...] [--trace] [--jobs N]
  --seed S  run only this seed; add --trace to print every event
  --nodes   initial number of voters (default: 3 for odd seeds, 5 for even seeds)
  --faults  any of ${FAULTS.join(', ')}`;
export function readArguments(args: readonly string[], processors: number): Arguments {
  const option = { type: 'string' } as const;
  const { values } = parseArgs({
    args: [...args],
    options: {
      seeds: option,
      steps: option,
      seed: option,
      first: option,
      nodes: option,
      faults: option,
      jobs: option,
      trace: { type: 'boolean' },
    },
  });
  const nodes = values.nodes === undefined ? undefined : parseInteger('nodes', values.nodes);
  if (nodes !== undefined && nodes !== 3 && nodes !== 5) throw new RangeError('--nodes must be 3 or 5');
  const isSingleSeed = values.seed !== undefined;
  return {
    firstSeed: parseInteger('seed', values.seed ?? values.first ?? '1'),
    seeds: isSingleSeed ? 1 : parseInteger('seeds', values.seeds ?? '500'),
    steps: parseInteger('steps', values.steps ?? '20000'),
    nodes,
    faults: values.faults === undefined ? FAULTS : values.faults.split(',').map(parseFault),
    trace: values.trace ?? false,
    jobs: parseInteger('jobs', values.jobs ?? String(processors)),
  };
}

/** The cluster size for a seed. Without `--nodes`, it alternates between 3 and 5. */
export function clusterSize(seed: number, nodes: 3 | 5 | undefined): 3 | 5 {
  return nodes ?? (seed % 2 === 1 ? 3 : 5);
}

function parseInteger(name: string, text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new RangeError(`--${name} must be an integer, got ${text}`);
  return Number(text);
}

function parseFault(name: string): Fault {
  const fault = FAULTS.find((known) => known === name);
  if (fault === undefined)
    throw new RangeError(`--faults: unknown fault ${name}. Expected one of ${FAULTS.join(', ')}`);
  return fault;
}

/** Parses the command line. On invalid input, prints the error and usage to stderr and returns undefined. */
export function parseOrPrintUsage<Parsed>(
  read: (argv: readonly string[], cores: number) => Parsed,
  usage: string,
): Parsed | undefined {
  try {
    return read(process.argv.slice(2), availableParallelism());
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n${usage}`);
    process.exitCode = 2;
    return undefined;
  }
}
