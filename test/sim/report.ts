import { type Arguments, clusterSize } from './arguments';
import { ACTIVITIES, type Activity, addCounts, type Counts, emptyCounts, type Fault, FAULTS } from './faults';
import { MIN_ELECTIONS, type Outcome } from './simulation';

/** The minimum number of events per seed in a full-length run with all faults. */
const MIN_EVENTS = 20_000;

/** With this many seeds, every fault and activity is expected to occur. */
const FULL_COVERAGE_SEEDS = 100;

export class Totals {
  readonly counts = emptyCounts();
  readonly failed: Outcome[] = [];
  seeds = 0;
  events = 0;
  milliseconds = 0;
  maxRecoveryMs = 0;
  /** The seeds without a violation. A violation ends its seed early. */
  private readonly passed: Outcome[] = [];

  add(outcome: Outcome): void {
    this.seeds++;
    this.events += outcome.events;
    this.milliseconds += outcome.milliseconds;
    addCounts(this.counts, outcome.counts);
    if (outcome.failure !== null) return void this.failed.push(outcome);
    this.passed.push(outcome);
    this.maxRecoveryMs = Math.max(this.maxRecoveryMs, outcome.recovery);
  }

  /** The outcome for which `valueOf` is lowest. */
  minBy(valueOf: (outcome: Outcome) => number): Outcome | undefined {
    let lowest = this.passed[0];
    for (const outcome of this.passed) if (valueOf(outcome) < valueOf(lowest!)) lowest = outcome;
    return lowest;
  }
}

const eventsOf = ({ events }: Outcome): number => events;
const electionsOf = ({ counts }: Outcome): number => counts.elections;

export interface Report {
  readonly lines: readonly string[];
  readonly passed: boolean;
}

/** Summarizes a run and decides whether its coverage is sufficient. */
export function report(args: Arguments, totals: Totals, seconds: number): Report {
  const { counts, failed } = totals;
  const gaps = [...belowMinimum(args, totals), ...findUncovered(args, totals)];
  const lines = [
    `seeds ${totals.seeds}, events ${totals.events}, simulated time ${formatDuration(totals.milliseconds)}, in ${formatDuration(seconds * 1000)}`,
    ...perSeedSummary(totals),
    `faults: ${formatCounts(counts, args.faults)}`,
    formatCounts(counts, ACTIVITIES),
    `violations ${failed.length}`,
    ...gaps.map((gap) => `${gap}: insufficient coverage`),
    ...skippedChecks(args),
  ];
  if (args.seeds === 1) lines.push(...failed.map((outcome) => formatFailure(args, outcome)));
  return { lines, passed: failed.length === 0 && gaps.length === 0 };
}

export function formatFailure({ steps, nodes, faults }: Arguments, { seed, events, failure }: Outcome): string {
  const faultsFlag = faults.length < FAULTS.length ? ` --faults ${faults.join(',')}` : '';
  return [
    `seed ${seed}, event ${events}: ${failure!.invariant}: ${failure!.detail}`,
    `  npm run sim -- --seed ${seed} --steps ${steps} --nodes ${clusterSize(seed, nodes)}${faultsFlag} --trace`,
  ].join('\n');
}

function perSeedSummary(totals: Totals): string[] {
  const [events, elections] = [totals.minBy(eventsOf)?.events, totals.minBy(electionsOf)?.counts.elections];
  if (events === undefined) return [];
  return [
    `each seed: at least ${events} events and ${elections} elections; recovery took at most ${totals.maxRecoveryMs} ms`,
  ];
}

const isShort = ({ steps }: Arguments): boolean => steps < MIN_EVENTS;
const hasDisabledFaults = ({ faults }: Arguments): boolean => faults.length < FAULTS.length;

function belowMinimum(args: Arguments, totals: Totals): string[] {
  if (isShort(args)) return [];
  const gaps: string[] = [];
  const [events, elections] = [totals.minBy(eventsOf), totals.minBy(electionsOf)];
  if (events !== undefined && events.events < MIN_EVENTS) {
    gaps.push(`seed ${events.seed} had ${events.events} events, not ${MIN_EVENTS}`);
  }
  if (elections !== undefined && elections.counts.elections < MIN_ELECTIONS && !hasDisabledFaults(args)) {
    gaps.push(`seed ${elections.seed} had ${elections.counts.elections} elections, not ${MIN_ELECTIONS}`);
  }
  return gaps;
}

/** With some faults disabled there may be nothing to restart or replace, so only the selected faults must occur. */
function findUncovered(args: Arguments, { counts }: Totals): string[] {
  if (isShort(args) || args.seeds < FULL_COVERAGE_SEEDS) return [];
  const required: readonly (Fault | Activity)[] = hasDisabledFaults(args)
    ? args.faults
    : [...args.faults, ...ACTIVITIES];
  const missing = required.filter((name) => counts[name] === 0);
  return missing.length > 0 ? [`never happened: ${missing.join(', ')}`] : [];
}

/** Lists the coverage checks that were skipped, and why. */
function skippedChecks(args: Arguments): string[] {
  const perSeed = `at least ${MIN_EVENTS} events and ${MIN_ELECTIONS} elections per seed`;
  const every = 'every fault at least once';
  if (isShort(args))
    return [`skipped the checks for ${perSeed}, ${every}: ${args.steps} steps are fewer than ${MIN_EVENTS}`];
  const lines: string[] = [];
  if (hasDisabledFaults(args))
    lines.push(`skipped the check for ${MIN_ELECTIONS} elections per seed: some faults are disabled`);
  if (args.seeds < FULL_COVERAGE_SEEDS) {
    lines.push(`skipped the check for ${every}: ran ${args.seeds} of the required ${FULL_COVERAGE_SEEDS} seeds`);
  }
  return lines;
}

function formatDuration(milliseconds: number): string {
  const seconds = milliseconds / 1000;
  if (seconds < 60) return `${seconds.toFixed(1)} s`;
  return seconds < 3600 ? `${(seconds / 60).toFixed(1)} min` : `${(seconds / 3600).toFixed(1)} h`;
}

function formatCounts(counts: Counts, names: readonly (Fault | Activity)[]): string {
  return names.map((name) => `${name} ${counts[name]}`).join(', ');
}
