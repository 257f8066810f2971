// A streak is the good work that one process has done after a halt, since its last failing report. It proves a recovery
// once the same amount of work would have had several failures with the change. For example, if a fifth of the
// responses failed with the change, it takes 40 good responses.
import { baselineOf } from '../rule/baseline.rules';
import { noCounters, subtract } from '../rule/counters.rules';
import type { Counters } from '../rule/counters.rules';
import type { AppProgress } from '../rule/progress.rules';
import { kindOf, signalRules } from '../rule/signals.rules';
import type { Work } from '../rule/signals.rules';
import { noWork, sumWork } from '../rule/work.rules';
import { baselineOfRow, isAlarming, shareOf } from './findings.rules';
import type { Row } from './findings.rules';

export interface Streak {
  /** The process's totals when the streak began. */
  readonly start: Counters;
  /** The number of failing reports since the halt. */
  readonly failedReports: number;
  /** When the streak first had events in every required signal. This is reported as the time of the recovery. */
  readonly firstGoodAt?: number | undefined;
  readonly isProven: boolean;
}

interface StreakContext {
  readonly app: AppProgress;
  /** The app's counts for each signal at the time of the halt, the most important signal first. */
  readonly rows: readonly Row<Work>[];
  readonly now: number;
}

/** The events that a streak has in one signal, and the number that it needs. */
interface Requirement {
  readonly count: number;
  readonly minCount: number;
}

export const newStreak: Streak = { start: noCounters, failedReports: 0, isProven: false };

/** A streak must be long enough that this many of its events would have failed with the change. */
const minAvoidedFailures = 8;
/** If no signal was harmed, there is no failure share to go by, so the shortest possible streak is enough. */
const minCountWithoutHarm = minAvoidedFailures;
/** A failure that began late has a low share in the totals. This floor keeps the required streak within reach. */
const minAssumedShare = 0.1;
/** The baseline is capped, so that an outage that began before the rollout does not count as recovered. */
const maxBaselineShare = 0.25;

/** `total` is all work of the process since the halt. A failure starts a new streak. */
export function extendStreak(streak: Streak, total: Counters, context: StreakContext): Streak {
  const work = subtract(total, streak.start);
  const isFailing = Object.keys(work.counts).some((signal) => isSignalFailing(signal, work, context));
  if (isFailing) return { start: total, failedReports: streak.failedReports + 1, isProven: false };

  const requirements = listRequirements(work, context.rows);
  const hasGoodWork = requirements.every(({ count }) => count > 0);
  return {
    ...streak,
    firstGoodAt: streak.firstGoodAt ?? (hasGoodWork ? context.now : undefined),
    isProven: requirements.every(({ count, minCount }) => count >= minCount),
  };
}

/** Scores the streak's work as the halting rule does: against the baseline, which is the level before the change. */
function isSignalFailing(signal: string, work: Counters, { app, rows }: StreakContext): boolean {
  const { isFast, score } = signalRules[kindOf(signal)];
  const rowAtHalt = rows.find((row) => row.signal === signal);
  const wasHarmed = rowAtHalt !== undefined && isAlarming(rowAtHalt);
  // A signal is "fast" if it is reliable enough to halt a rollout quickly. The others, such as latency and refusals,
  // often fail by chance, so they can end a streak only if they were already bad at the halt.
  if (!isFast && !wasHarmed) return false;

  // Without a row, the holders have no earlier counts of their own, so only the app's stored baseline applies.
  const baseline = rowAtHalt ? baselineOfRow(rowAtHalt, app) : baselineOf(signal, noWork, app);
  // Only fast signals are capped, because the normal level of the others can be high.
  const share = isFast ? Math.min(baseline.share, maxBaselineShare) : baseline.share;
  const { achieved, required } = score(sumWork(signal, [work]), { ...baseline, share });
  return achieved < required;
}

/** Requires events in each signal that was bad at the halt or, if none was, in the app's most important signal. */
function listRequirements(work: Counters, rows: readonly Row[]): readonly Requirement[] {
  const countOf = (signal: string): number => work.counts[signal]?.all ?? 0;
  const harmed = rows.filter(isAlarming);
  if (harmed.length > 0) return harmed.map((row) => ({ count: countOf(row.signal), minCount: minCountAfterHarm(row) }));
  const [main] = rows;
  if (main) return [{ count: countOf(main.signal), minCount: minCountWithoutHarm }];
  // A rejection can halt a rollout before it has any row. Work in any signal then counts.
  const largestCount = Math.max(0, ...Object.keys(work.counts).map(countOf));
  return [{ count: largestCount, minCount: minCountWithoutHarm }];
}

function minCountAfterHarm(row: Row): number {
  // Latency has a mean time instead of a share, so every response counts as affected.
  const affectedShare = row.signal === 'latency' ? 1 : Math.min(1, shareOf(row.with));
  return minAvoidedFailures / Math.max(minAssumedShare, affectedShare);
}
