// Records when an app has worked well, and adds up the part of that work which counts for a change.
import { groupBy } from '../../../common/group-by';
import type { StepWork } from './samples.rules';
import type { AppContext } from './stage.rules';
import { maxPauseMs, reportMs } from './window.rules';
import type { Period, WorkPeriod } from './window.rules';

const maxWorkPeriods = 40;
const maxUnreadKeyLength = 4_000;

const kindOf = ({ unreadKeys = [] }: Pick<WorkPeriod, 'unreadKeys'>): string => unreadKeys.join('\n');

/** Adds a step in which the app worked well. Processes with different pending configs get separate periods. */
export function recordWork({ app, window, watchedSince }: AppContext, { goodWork }: StepWork): readonly WorkPeriod[] {
  // A period spans neither a failure nor the time that a new leader has missed.
  const resumedAt = watchedSince > window.openedAt ? watchedSince : window.startedAt;
  const earliest = Math.max(resumedAt, app.clearedAt ?? -Infinity);
  const recordedUntil = Math.max(earliest, ...app.work.map(({ to }) => to));
  const work = [...app.work];
  for (const [kind, own] of groupBy(goodWork, kindOf)) {
    const count = own.reduce((sum, done) => sum + done.count, 0);
    const to = Math.max(recordedUntil, ...own.map(({ at }) => at));
    const position = work.findLastIndex((period) => kindOf(period) === kind);
    const last = work[position];
    // A pause in which the config was pending is no idle time.
    const wasInterrupted = last && app.work.some((other) => other !== last && other.from >= last.to);
    if (last && last.from >= earliest && to - last.to <= maxPauseMs && !wasInterrupted)
      work[position] = { ...last, to, count: last.count + count };
    else work.push({ from: Math.max(recordedUntil, to - 2 * reportMs), to, count, unreadKeys: own[0].unreadKeys });
  }
  return keepNewest(work);
}

function keepNewest(work: readonly WorkPeriod[]): readonly WorkPeriod[] {
  let keyLength = 0;
  const newestFirst = work.toSorted((a, b) => b.to - a.to).slice(0, maxWorkPeriods);
  return newestFirst
    .filter((period) => {
      keyLength += kindOf(period).length;
      return period.unreadKeys === undefined || keyLength <= maxUnreadKeyLength;
    })
    .reverse();
}

export const overlapOf = (a: Period, b: Period): number => Math.max(0, Math.min(a.to, b.to) - Math.max(a.from, b.from));

/** Adds up the work in a period, without that of processes in which one of the configs was pending. */
export function sumCountedWork(
  work: readonly WorkPeriod[],
  keys: readonly string[],
  within: Period,
): { readonly count: number; readonly healthyMs: number } {
  const counted = work.filter(({ unreadKeys }) => !unreadKeys?.some((key) => keys.includes(key)));
  let count = 0;
  let healthyMs = 0;
  let coveredUntil = within.from;
  for (const period of counted.toSorted((a, b) => a.from - b.from)) {
    count += (period.count * overlapOf(period, within)) / Math.max(1, period.to - period.from);
    // The periods of different processes can overlap.
    healthyMs += overlapOf(period, { from: coveredUntil, to: within.to });
    coveredUntil = Math.max(coveredUntil, period.to);
  }
  return { count, healthyMs: Math.round(healthyMs) };
}
