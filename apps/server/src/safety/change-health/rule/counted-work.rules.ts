// Records the periods in which an app has worked well, and adds up the part of that work which counts for a change.
// Enough of it shows that a published change is harmless.
//
// - A window is the time in which a project's apps are watched after changes, and a step is one evaluation of it.
// - A period names the changes that its processes lacked (`MissingChanges`). Their work does not count for those.
// ./window.rules.ts describes the stored fields. Times are epoch milliseconds on the leader's clock.
import { groupBy } from '../../../common/group-by';
import type { AppContext } from './app-context.rules';
import type { StepWork } from './samples.rules';
import {
  maxPauseMs,
  type MissingChanges,
  type NotedChange,
  type Period,
  reportMs,
  type WorkPeriod,
} from './window.rules';

const maxWorkPeriods = 40;
/** Limits the characters of all `unreadKeys` in an app's periods, because the periods are stored in the log. */
const maxPendingKeyLength = 4_000;

const labelOf = ({ unreadKeys, index }: MissingChanges): string =>
  unreadKeys ? [index, ...unreadKeys].join('\n') : '';

/** Adds a step in which the app worked well. Processes with different values get separate periods. */
export function recordWork({ app, window, watchedSince }: AppContext, { goodWork }: StepWork): readonly WorkPeriod[] {
  // A period spans neither the time that a new leader has missed, nor a failure, which is over at `clearedAt`. This
  // leader has watched since `watchedSince`. The leader that opened the window has also seen the work between the first
  // change (`startedAt`) and the opening, because reports include it.
  const hasLeaderChanged = watchedSince > window.openedAt;
  const observedSince = hasLeaderChanged ? watchedSince : window.startedAt;
  const earliestStart = Math.max(observedSince, app.clearedAt ?? observedSince);
  const recordedUntil = Math.max(earliestStart, ...app.work.map(({ to }) => to));

  const work = [...app.work];
  for (const [label, reports] of groupBy(goodWork, labelOf)) {
    const count = reports.reduce((sum, report) => sum + report.count, 0);
    const to = Math.max(recordedUntil, ...reports.map(({ at }) => at));
    const position = work.findLastIndex((period) => labelOf(period) === label);
    const last = work[position];
    if (last && last.from >= earliestStart && canExtend(last, to, app.work)) {
      work[position] = { ...last, to, count: last.count + count };
    } else {
      // A new period reaches back at most two report intervals, so that earlier idle time does not count as work.
      const from = Math.max(recordedUntil, to - 2 * reportMs, Math.min(...reports.map((report) => report.from)));
      const [{ unreadKeys, index }] = reports;
      work.push({ from, to, count, unreadKeys, index });
    }
  }
  return keepNewest(work);
}

/**
 * Returns whether the period can be extended until `to`. It can bridge a short idle time, but not a time in which the
 * app worked with other values.
 */
function canExtend(period: WorkPeriod, to: number, allPeriods: readonly WorkPeriod[]): boolean {
  const wasInterrupted = allPeriods.some((other) => other !== period && other.from >= period.to);
  return to - period.to <= maxPauseMs && !wasInterrupted;
}

/** Drops the oldest periods that exceed the limits. Returns the others, oldest first. */
function keepNewest(work: readonly WorkPeriod[]): readonly WorkPeriod[] {
  const newestFirst = work.toSorted((a, b) => b.to - a.to).slice(0, maxWorkPeriods);
  const kept: WorkPeriod[] = [];
  let keyLength = 0;
  for (const period of newestFirst) {
    keyLength += labelOf(period).length;
    if (period.unreadKeys === undefined || keyLength <= maxPendingKeyLength) kept.unshift(period);
  }
  return kept;
}

/** Returns the milliseconds that two periods have in common. */
export const overlapOf = (a: Period, b: Period): number => Math.max(0, Math.min(a.to, b.to) - Math.max(a.from, b.from));

/**
 * Returns the number of requests and jobs `within` a period, and the time that they cover. It omits the work of
 * processes that lacked a part of the change.
 */
export function sumCountedWork(
  work: readonly WorkPeriod[],
  change: Pick<NotedChange, 'index' | 'keys'>,
  within: Period,
): { readonly count: number; readonly healthyMs: number } {
  const lacksChange = ({ unreadKeys = [], index = 0 }: MissingChanges): boolean =>
    index < change.index && unreadKeys.some((key) => change.keys.includes(key));
  const counted = work.filter((period) => !lacksChange(period));
  let count = 0;
  let healthyMs = 0;
  let coveredUntil = within.from;
  for (const period of counted.toSorted((a, b) => a.from - b.from)) {
    // A period's work is assumed to be spread evenly over it. The 1 avoids a division by zero.
    count += (period.count * overlapOf(period, within)) / Math.max(1, period.to - period.from);
    // The periods of different processes can overlap.
    healthyMs += overlapOf(period, { from: coveredUntil, to: within.to });
    coveredUntil = Math.max(coveredUntil, period.to);
  }
  return { count, healthyMs: Math.round(healthyMs) };
}
