import { parseArgs } from 'node:util';

export interface NodeArguments {
  readonly firstSeed: number;
  readonly seeds: number;
  readonly milliseconds: number;
  readonly trace: boolean;
  readonly jobs: number;
}

export const USAGE = `npm run sim:node -- [--seeds 500] [--milliseconds 10000] [--seed S] [--first 1] [--trace] [--jobs N]
  --seed S        run only this seed; add --trace to print every event
  --milliseconds  how long to inject faults, in simulated time`;

export const DEFAULT_DURATION_MS = 10_000;

export function readArguments(args: readonly string[], processors: number): NodeArguments {
  const option = { type: 'string' } as const;
  const { values } = parseArgs({
    args: [...args],
    options: {
      seeds: option,
      milliseconds: option,
      seed: option,
      first: option,
      jobs: option,
      trace: { type: 'boolean' },
    },
  });
  return {
    firstSeed: parsePositiveInteger('seed', values.seed ?? values.first ?? '1'),
    seeds: values.seed === undefined ? parsePositiveInteger('seeds', values.seeds ?? '500') : 1,
    milliseconds: parsePositiveInteger('milliseconds', values.milliseconds ?? String(DEFAULT_DURATION_MS)),
    trace: values.trace ?? false,
    jobs: parsePositiveInteger('jobs', values.jobs ?? String(processors)),
  };
}

function parsePositiveInteger(name: string, text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new RangeError(`--${name} must be a positive integer, got ${text}`);
  return Number(text);
}
