// The accumulator behind every signal. A debt is measured in seconds of lost work: it grows by one each second while all
// work fails. DESIGN.md has the reason for every constant.
import { baselineOf } from './baseline.rules';
import { sumWork } from './work.rules';
import type { AppBaseline } from './baseline.rules';
import { addCounts, noCount } from './counters.rules';
import type { Count, Counters } from './counters.rules';
import { kindOf, signalRules } from './signals.rules';
import type { Score } from './signals.rules';

/** The cap bounds the time that it takes to repay a long incident. */
export const maxDebt = 25;
/** From this debt on, the holders are failing, and the wait before a halt begins. */
export const failingDebt = 20;
/** From this debt on, the stage cannot pass. */
export const suspiciousDebt = 5;
const idleDecayPerSecond = 0.05;

/** The contribution of one process to a step. */
export interface Sample {
  readonly instance: string;
  readonly group: string;
  readonly isHolder: boolean;
  readonly before: Counters;
  readonly work: Counters;
}

/** The work of some processes for one signal in one step. */
export interface Rating extends Score {
  readonly work: Count;
  readonly before: Count;
}

/** The running state of the holders or the controls. */
export interface Balance {
  readonly debt: number;
  /** The counts that this leader has seen. */
  readonly total: Count;
}

export const emptyBalance: Balance = { debt: 0, total: noCount };

export function scoreSamples(signal: string, samples: readonly Sample[], baseline: AppBaseline): Rating {
  const before = sumWork(
    signal,
    samples.map((sample) => sample.before),
  );
  const work = sumWork(
    signal,
    samples.map((sample) => sample.work),
  );
  const { achieved, required } = signalRules[kindOf(signal)].score(work, baselineOf(signal, before, baseline));
  return { achieved, required, work, before };
}

/** Returns the change of a debt per second, between -1 and 1. */
export function shortfallOf({ achieved, required }: Score): number {
  if (required === 0) return -idleDecayPerSecond;
  return Math.max(-1, (required - achieved) / Math.max(1, required));
}

export const stepBalance = ({ debt, total }: Balance, rating: Rating, seconds: number): Balance => ({
  debt: Math.min(maxDebt, Math.max(0, debt + seconds * shortfallOf(rating))),
  total: addCounts(total, rating.work),
});
