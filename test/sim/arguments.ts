import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import type { Fault } from './faults';
import { FAULTS } from './faults';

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
export function readArguments(given: readonly string[], processors: number): Arguments {
  const option = { type: 'string' } as const;
  const { values } = parseArgs({
    args: [...given],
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
  const nodes = values.nodes === undefined ? undefined : whole('nodes', values.nodes);
  if (nodes !== undefined && nodes !== 3 && nodes !== 5) throw new RangeError('--nodes must be 3 or 5');
  const alone = values.seed !== undefined;
  return {
    firstSeed: whole('seed', values.seed ?? values.first ?? '1'),
    seeds: alone ? 1 : whole('seeds', values.seeds ?? '500'),
    steps: whole('steps', values.steps ?? '20000'),
    nodes,
    faults: values.faults === undefined ? FAULTS : values.faults.split(',').map(asFault),
    trace: values.trace ?? false,
    jobs: whole('jobs', values.jobs ?? String(processors)),
  };
}

/** The cluster size for a seed. Without `--nodes`, it alternates between 3 and 5. */
export function nodesOf(seed: number, nodes: 3 | 5 | undefined): 3 | 5 {
  return nodes ?? (seed % 2 === 1 ? 3 : 5);
}

function whole(name: string, text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new RangeError(`--${name} must be an integer, got ${text}`);
  return Number(text);
}

function asFault(name: string): Fault {
  const fault = FAULTS.find((known) => known === name);
  if (fault === undefined)
    throw new RangeError(`--faults: unknown fault ${name}. Expected one of ${FAULTS.join(', ')}`);
  return fault;
}

/** Parses the command line. On invalid input, prints the error and usage to stderr and returns undefined. */
export function understood<Given>(
  read: (words: readonly string[], cores: number) => Given,
  usage: string,
): Given | undefined {
  try {
    return read(process.argv.slice(2), availableParallelism());
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n${usage}`);
    process.exitCode = 2;
    return undefined;
  }
}
