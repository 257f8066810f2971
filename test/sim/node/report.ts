import { DEFAULT_DURATION_MS, type NodeArguments } from './arguments';
import { NODE_COUNTS, emptyNodeCounts } from './counts';
import type { NodeOutcome } from './simulation';
import { emptyCrashCounts, SIDES, STEPS } from './steps';

/** With this many seeds of the default length, every fault and activity is expected to occur. */
const FULL_COVERAGE_SEEDS = 300;

export class NodeTotals {
  readonly counts = emptyNodeCounts();
  readonly crashes = emptyCrashCounts();
  readonly failed: NodeOutcome[] = [];
  seeds = 0;
  events = 0;
  milliseconds = 0;

  add(outcome: NodeOutcome): void {
    this.seeds += 1;
    this.events += outcome.events;
    this.milliseconds += outcome.milliseconds;
    for (const name of NODE_COUNTS) this.counts[name] += outcome.counts[name];
    for (const step of STEPS) for (const side of SIDES) this.crashes[step][side] += outcome.crashes[step][side];
    if (outcome.failure !== null) this.failed.push(outcome);
  }

  /** The faults, activities and crash points that never occurred. */
  get missing(): string[] {
    const points = STEPS.flatMap((step) =>
      SIDES.filter((side) => this.crashes[step][side] === 0).map((side) => `a crash ${side} ${step}`),
    );
    return [...NODE_COUNTS.filter((name) => this.counts[name] === 0), ...points];
  }
}

export interface NodeReport {
  readonly lines: readonly string[];
  readonly passed: boolean;
}

/** Summarizes a run and decides whether its coverage is sufficient. */
export function report(args: NodeArguments, totals: NodeTotals, seconds: number): NodeReport {
  const { counts, crashes, failed, missing } = totals;
  const checksCoverage = args.milliseconds >= DEFAULT_DURATION_MS && args.seeds >= FULL_COVERAGE_SEEDS;
  const hours = (totals.milliseconds / 3_600_000).toFixed(1);
  const points = STEPS.map((step) => `${step} ${crashes[step].before}/${crashes[step].after}`);
  const lines = [
    `one node: seeds ${totals.seeds}, events ${totals.events}, simulated time ${hours} h, in ${seconds.toFixed(1)} s`,
    NODE_COUNTS.map((name) => `${name} ${counts[name]}`).join(', '),
    `crashes before/after: ${points.join(', ')}`,
    `violations ${failed.length}`,
  ];
  if (!checksCoverage)
    lines.push(`coverage not checked: it needs ${FULL_COVERAGE_SEEDS} seeds of ${DEFAULT_DURATION_MS} ms`);
  else if (missing.length > 0) lines.push(`never happened: ${missing.join(', ')}: insufficient coverage`);
  return { lines, passed: failed.length === 0 && !(checksCoverage && missing.length > 0) };
}

export function formatFailure({ milliseconds }: NodeArguments, { seed, events, failure }: NodeOutcome): string {
  return [
    `seed ${seed}, event ${events}: ${failure!.invariant}: ${failure!.detail}`,
    `  npm run sim:node -- --seed ${seed} --milliseconds ${milliseconds} --trace`,
  ].join('\n');
}
