// Decides whether a process or an app has recovered from a failure that a change caused.
//
// A streak is the work since the failure, for as long as that work as a whole meets the requirement of every signal
// (signals.rules.ts). For responses, that is about 95% successes, so a single failure need not end a streak.
// A streak proves a recovery once the same amount of work would have had 8 failures with the change. For example, if a
// fifth of the responses failed with the change, it takes 40 responses.
//
// An event is one unit of a signal, such as a response. A `Count` has `all` events, and the `bad` ones among them.
// A baseline is a signal's level before the change.
import { type Count, type Counters, noCounters, subtract } from '../instances/counters.rules';
import { baselineOf } from './baseline.rules';
import { kindOf, type SignalBaseline, signalRules } from './signals.rules';
import type { AppBaseline } from './trial.rules';
import { countSuccesses, noWork, sumWork } from './work.rules';

export interface Streak {
  /** The total counters when the streak began. */
  readonly start: Counters;
  /** How often the work has fallen short, so that the streak began again. */
  readonly failedReports: number;
  /**
   * The caller's `now` when the streak first had events in every signal that `listEventQuotas` requires. This is
   * reported as the time of the recovery.
   */
  readonly firstGoodAt?: number | undefined;
  readonly isProven: boolean;
}

/** The state of one signal when the failure was found. */
export interface SignalAtFailure {
  readonly signal: string;
  /** The counts of the processes that had the change. */
  readonly withChange: Count;
  /** Whether the change harmed this signal, which means that these counts stood out as bad. */
  readonly isHarmed: boolean;
  readonly baseline: SignalBaseline;
}

interface StreakContext {
  /** The baselines that were stored for the whole app before the change. */
  readonly app: AppBaseline;
  readonly signals: readonly SignalAtFailure[];
  readonly now: number;
}

/** The events that a streak has in one signal, and the number that it needs. */
interface EventQuota {
  readonly count: number;
  readonly minCount: number;
}

export const newStreak: Streak = { start: noCounters, failedReports: 0, isProven: false };

/** A streak must be long enough that this many of its events would have failed with the change. */
export const minAvoidedFailures = 8;
/** If no signal was harmed, there is no failure share to go by, so every event is assumed to have failed. */
const minCountWithoutHarm = minAvoidedFailures;
/** A failure that began late has a low share in the totals. This floor keeps the required streak within reach. */
const minAssumedShare = 0.1;
/** The baseline is capped, so that an outage that began before the change does not count as recovered. */
const maxBaselineShare = 0.25;

/** `total` is all work since the failure. If the streak as a whole falls short, a new one starts. */
export function extendStreak(streak: Streak, total: Counters, context: StreakContext): Streak {
  const counters = subtract(total, streak.start);
  const isFailing = Object.keys(counters.counts).some((signal) => isSignalFailing(signal, counters, context));
  if (isFailing) return { start: total, failedReports: streak.failedReports + 1, isProven: false };

  const quotas = listEventQuotas(counters, context.signals);
  const hasGoodWork = quotas.every(({ count }) => count > 0);
  return {
    ...streak,
    firstGoodAt: streak.firstGoodAt ?? (hasGoodWork ? context.now : undefined),
    isProven: quotas.every(({ count, minCount }) => count >= minCount),
  };
}

/** Returns whether the streak's work is worse than the signal allows, given its baseline. */
function isSignalFailing(signal: string, counters: Counters, { app, signals }: StreakContext): boolean {
  const { isNoisy, score } = signalRules[kindOf(signal)];
  const atFailure = signals.find((other) => other.signal === signal);
  // Noisy signals, such as latency and 4xx responses, often fail by chance, so they count only if they were harmed.
  if (isNoisy && !atFailure?.isHarmed) return false;

  // A signal that had no counts at the failure has no baseline of its own (`noWork`), so the app's applies.
  const baseline = atFailure?.baseline ?? baselineOf(signal, noWork, app);
  // Noisy signals are not capped, because their normal level can be high. For latency, it is not a share.
  const badPerEvent = isNoisy ? baseline.badPerEvent : Math.min(baseline.badPerEvent, maxBaselineShare);
  const { shortfall } = score(sumWork(signal, [counters]), { ...baseline, badPerEvent });
  return shortfall > 0;
}

/**
 * Requires events in each harmed signal or, if none was, successful requests or jobs. Other signals prove nothing then,
 * because a process counts its seconds without stalls even while it starts.
 */
function listEventQuotas(counters: Counters, signals: readonly SignalAtFailure[]): readonly EventQuota[] {
  const harmed = signals.filter(({ isHarmed }) => isHarmed);
  if (harmed.length === 0) return [{ count: countSuccesses([counters]), minCount: minCountWithoutHarm }];
  return harmed.map((harm) => ({ count: counters.counts[harm.signal]?.all ?? 0, minCount: minCountAfterHarm(harm) }));
}

/** Returns the number of events of which `minAvoidedFailures` would have failed with the change. */
function minCountAfterHarm({ signal, withChange }: SignalAtFailure): number {
  // Latency has a mean time instead of a share, so every response counts as affected. Other shares exceed 1 only if a
  // client miscounts.
  const failedShare = withChange.all > 0 ? withChange.bad / withChange.all : 0;
  const affectedShare = signal === 'latency' ? 1 : Math.min(1, failedShare);
  return minAvoidedFailures / Math.max(minAssumedShare, affectedShare);
}
