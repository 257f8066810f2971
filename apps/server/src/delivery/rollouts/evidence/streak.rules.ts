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

const minAvoidedFailures = 8;
/** A failure that began late has a low share in the totals. This floor keeps the required streak within reach. */
const minAssumedShare = 0.1;
/** The baseline is capped, so that an outage that began before the rollout does not count as recovered. */
const maxBaselineShare = 0.25;

/** `total` is all work of the process since the halt. A failure starts a new streak. */
export function extendStreak(streak: Streak, total: Counters, context: StreakContext): Streak {
  const work = subtract(total, streak.start);
  const isFailing = Object.keys(work.counts).some((signal) => failsIn(signal, work, context));
  if (isFailing) return { start: total, failedReports: streak.failedReports + 1, isProven: false };

  const requirements = listRequirements(work, context.rows);
  const hasGoodWork = requirements.every(({ count }) => count > 0);
  return {
    ...streak,
    firstGoodAt: streak.firstGoodAt ?? (hasGoodWork ? context.now : undefined),
    isProven: requirements.every(({ count, minCount }) => count >= minCount),
  };
}

function failsIn(signal: string, work: Counters, { app, rows }: StreakContext): boolean {
  const { isFast, score } = signalRules[kindOf(signal)];
  // Signals such as latency and refusals vary by chance, and their normal level can be high.
  const isNoisy = !isFast;
  const rowAtHalt = rows.find((row) => row.signal === signal);
  const wasHarmed = rowAtHalt !== undefined && isAlarming(rowAtHalt);
  if (isNoisy && !wasHarmed) return false;

  const baseline = rowAtHalt ? baselineOfRow(rowAtHalt, app) : baselineOf(signal, noWork, app);
  const share = isNoisy ? baseline.share : Math.min(baseline.share, maxBaselineShare);
  const { achieved, required } = score(sumWork(signal, [work]), { ...baseline, share });
  return achieved < required;
}

/** Each harmed signal has to show good work. Without one, the app's main signal has to. */
function listRequirements(work: Counters, rows: readonly Row[]): readonly Requirement[] {
  const countOf = (signal: string): number => work.counts[signal]?.all ?? 0;
  const harmed = rows.filter(isAlarming);
  if (harmed.length > 0) return harmed.map((row) => ({ count: countOf(row.signal), minCount: minCountAfterHarm(row) }));
  const [main] = rows;
  if (main) return [{ count: countOf(main.signal), minCount: minAvoidedFailures }];
  // A rejection can halt a rollout before it has any row. Work in any signal then counts.
  const largestCount = Math.max(0, ...Object.keys(work.counts).map(countOf));
  return [{ count: largestCount, minCount: minAvoidedFailures }];
}

function minCountAfterHarm(row: Row): number {
  // Latency has a mean time instead of a share, so every response counts as affected.
  const affectedShare = row.signal === 'latency' ? 1 : Math.min(1, shareOf(row.with));
  return minAvoidedFailures / Math.max(minAssumedShare, affectedShare);
}
