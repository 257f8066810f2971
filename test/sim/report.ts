import type { Arguments } from './arguments';
import { nodesOf } from './arguments';
import type { Counts, Deed, Fault } from './faults';
import { addCounts, DEEDS, FAULTS, noCounts } from './faults';
import type { Outcome } from './simulation';
import { FEWEST_ELECTIONS } from './simulation';

/** The minimum number of events per seed in a full-length run with all faults. */
const FEWEST_EVENTS = 20_000;

/** With this many seeds, every fault and activity is expected to occur. */
const SEEDS_FOR_ALL = 100;

export class Totals {
  readonly counts = noCounts();
  readonly failed: Outcome[] = [];
  seeds = 0;
  events = 0;
  milliseconds = 0;
  longestRecovery = 0;
  /** The seeds without a violation. A violation ends its seed early. */
  private readonly sound: Outcome[] = [];

  add(outcome: Outcome): void {
    this.seeds++;
    this.events += outcome.events;
    this.milliseconds += outcome.milliseconds;
    addCounts(this.counts, outcome.counts);
    if (outcome.failure !== null) return void this.failed.push(outcome);
    this.sound.push(outcome);
    this.longestRecovery = Math.max(this.longestRecovery, outcome.recovery);
  }

  /** The outcome with the lowest value of `of`. */
  fewest(of: (outcome: Outcome) => number): Outcome | undefined {
    let found = this.sound[0];
    for (const outcome of this.sound) if (of(outcome) < of(found!)) found = outcome;
    return found;
  }
}

const eventsOf = ({ events }: Outcome): number => events;
const electionsOf = ({ counts }: Outcome): number => counts.elections;

export interface Report {
  readonly lines: readonly string[];
  readonly passed: boolean;
}

/** Summarizes a run and decides whether its coverage is sufficient. */
export function report(given: Arguments, totals: Totals, seconds: number): Report {
  const { counts, failed } = totals;
  const shortcomings = [...belowMinimum(given, totals), ...neverHappened(given, totals)];
  const lines = [
    `seeds ${totals.seeds}, events ${totals.events}, simulated time ${duration(totals.milliseconds)}, in ${duration(seconds * 1000)}`,
    ...eachSeed(totals),
    `faults: ${list(counts, given.faults)}`,
    list(counts, DEEDS),
    `violations ${failed.length}`,
    ...shortcomings.map((what) => `${what}: insufficient coverage`),
    ...notJudged(given),
  ];
  if (given.seeds === 1) lines.push(...failed.map((outcome) => failureText(given, outcome)));
  return { lines, passed: failed.length === 0 && shortcomings.length === 0 };
}

export function failureText({ steps, nodes, faults }: Arguments, { seed, events, failure }: Outcome): string {
  const chosen = faults.length < FAULTS.length ? ` --faults ${faults.join(',')}` : '';
  return [
    `seed ${seed}, event ${events}: ${failure!.invariant}: ${failure!.detail}`,
    `  npm run sim -- --seed ${seed} --steps ${steps} --nodes ${nodesOf(seed, nodes)}${chosen} --trace`,
  ].join('\n');
}

function eachSeed(totals: Totals): string[] {
  const [events, elections] = [totals.fewest(eventsOf)?.events, totals.fewest(electionsOf)?.counts.elections];
  if (events === undefined) return [];
  return [
    `each seed: at least ${events} events and ${elections} elections; recovery took at most ${totals.longestRecovery} ms`,
  ];
}

const isShort = ({ steps }: Arguments): boolean => steps < FEWEST_EVENTS;
const isTame = ({ faults }: Arguments): boolean => faults.length < FAULTS.length;

function belowMinimum(given: Arguments, totals: Totals): string[] {
  if (isShort(given)) return [];
  const found: string[] = [];
  const [events, elections] = [totals.fewest(eventsOf), totals.fewest(electionsOf)];
  if (events !== undefined && events.events < FEWEST_EVENTS) {
    found.push(`seed ${events.seed} had ${events.events} events, not ${FEWEST_EVENTS}`);
  }
  if (elections !== undefined && elections.counts.elections < FEWEST_ELECTIONS && !isTame(given)) {
    found.push(`seed ${elections.seed} had ${elections.counts.elections} elections, not ${FEWEST_ELECTIONS}`);
  }
  return found;
}

/** With some faults disabled there may be nothing to restart or replace, so only the selected faults must occur. */
function neverHappened(given: Arguments, { counts }: Totals): string[] {
  if (isShort(given) || given.seeds < SEEDS_FOR_ALL) return [];
  const wanted: readonly (Fault | Deed)[] = isTame(given) ? given.faults : [...given.faults, ...DEEDS];
  const missing = wanted.filter((name) => counts[name] === 0);
  return missing.length > 0 ? [`never happened: ${missing.join(', ')}`] : [];
}

/** Lists the coverage checks that were skipped, and why. */
function notJudged(given: Arguments): string[] {
  const perSeed = `at least ${FEWEST_EVENTS} events and ${FEWEST_ELECTIONS} elections per seed`;
  const every = 'every fault at least once';
  if (isShort(given))
    return [`skipped the checks for ${perSeed}, ${every}: ${given.steps} steps are fewer than ${FEWEST_EVENTS}`];
  const lines: string[] = [];
  if (isTame(given))
    lines.push(`skipped the check for ${FEWEST_ELECTIONS} elections per seed: some faults are disabled`);
  if (given.seeds < SEEDS_FOR_ALL) {
    lines.push(`skipped the check for ${every}: ran ${given.seeds} of the required ${SEEDS_FOR_ALL} seeds`);
  }
  return lines;
}

function duration(milliseconds: number): string {
  const seconds = milliseconds / 1000;
  if (seconds < 60) return `${seconds.toFixed(1)} s`;
  return seconds < 3600 ? `${(seconds / 60).toFixed(1)} min` : `${(seconds / 3600).toFixed(1)} h`;
}

function list(counts: Counts, names: readonly (Fault | Deed)[]): string {
  return names.map((name) => `${name} ${counts[name]}`).join(', ');
}
