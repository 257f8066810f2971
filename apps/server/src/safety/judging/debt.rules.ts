// A debt measures how long and how badly some processes have failed, in seconds of lost work. It is a leaky bucket. In
// each step (one report interval), their good work is compared with the amount that a signal requires. A shortfall adds
// to the debt, by one each second if all work fails, and a surplus repays it.
//
// signals.rules.ts defines the signals, such as responses, and what each requires given the baseline, which is its
// level before the change. Its `Score` has the missing work (`shortfall`) and the shortfall of a total outage
// (`scale`).
// Holders are the processes that have the change, and controls are those that are compared with them. DESIGN.md in this
// folder has the reason for every constant.
import { addCounts, type Count, type Counters, noCount } from '../instances/counters.rules';
import { baselineOf } from './baseline.rules';
import { kindOf, type Score, signalRules } from './signals.rules';
import type { AppBaseline } from './trial.rules';
import { sumWork } from './work.rules';

/** The cap bounds the time that it takes to repay a long incident. */
export const maxDebt = 25;
/** From this debt on, the holders are failing, and the wait before the change is blamed begins. */
export const failingDebt = 20;
/** From this debt on, the change cannot be called harmless. */
export const suspiciousDebt = 5;
/** Idle processes repay about as fast as healthy ones, so that they cannot block a stage permanently. */
const idleDecayPerSecond = 0.05;

/** The contribution of one process to a step. */
export interface Sample {
  readonly instance: string;
  /** A label such as a zone. See groups.rules.ts. */
  readonly group: string;
  readonly isHolder: boolean;
  /** Whether a holder needs a restart to use the whole change. It may already use a part of it. */
  readonly isPending?: boolean;
  /** Whether this is among the first work after a start, which may fail for its own reasons. */
  readonly isWarmingUp?: boolean;
  /** The counts from before the process became a holder or control. */
  readonly before: Counters;
  /** The counts during this step. */
  readonly work: Counters;
}

/** One signal's score for one step, with the summed counts that it is based on. */
export interface Rating extends Score {
  readonly work: Count;
  readonly before: Count;
}

/** The running state of the holders or the controls. */
export interface Balance {
  readonly debt: number;
  /** The sum of all steps. It is kept in the leader's memory, so it starts from zero after a leader change. */
  readonly total: Count;
}

export const emptyBalance: Balance = { debt: 0, total: noCount };

/** Adds up the samples, and scores the sum against the baseline of the same processes. */
export function scoreSamples(
  signal: string,
  samples: readonly Pick<Sample, 'before' | 'work'>[],
  baseline: AppBaseline,
): Rating {
  const countersBefore = samples.map((sample) => sample.before);
  const countersInStep = samples.map((sample) => sample.work);
  const before = sumWork(signal, countersBefore);
  const work = sumWork(signal, countersInStep);
  const rule = signalRules[kindOf(signal)];
  const { shortfall, scale } = rule.score(work, baselineOf(signal, before, baseline));
  return { shortfall, scale, work, before };
}

/**
 * Returns the change of a debt per second, between -1 and 1: the share of the required work that is missing. With 100
 * good responses required, 75 give 0.25, and 105 give -0.05.
 */
export function debtPerSecondOf({ shortfall, scale }: Score): number {
  const isIdle = scale === 0;
  if (isIdle) return -idleDecayPerSecond;
  // With the floor of 1, a step that requires only a fraction of an event adds only that fraction.
  const missingShare = shortfall / Math.max(1, scale);
  // The surplus of very fast responses can be many times the scale. It repays no faster than an outage adds debt.
  return Math.max(-1, missingShare);
}

/** Returns the balance after a step that lasted `seconds`. */
export function stepBalance({ debt, total }: Balance, rating: Rating, seconds: number): Balance {
  const unclampedDebt = debt + seconds * debtPerSecondOf(rating);
  return { debt: Math.min(maxDebt, Math.max(0, unclampedDebt)), total: addCounts(total, rating.work) };
}
