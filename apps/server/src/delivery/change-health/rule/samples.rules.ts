// Turns an app's cumulative reports into the work of one step, and records when the app has worked.
import { noCounters, subtract } from '../../instances/counters.rules';
import type { Counters } from '../../instances/counters.rules';
import type { Sample } from '../../rollouts/rule/debt.rules';
import { isResponsesOrOutcomes } from '../../rollouts/rule/signals.rules';
import type { WindowReport } from './evidence.rules';
import { isInRollout } from './stage.rules';
import type { AppContext } from './stage.rules';
import { reportMs } from './window.rules';
import type { WorkPeriod } from './window.rules';

export type LastReports = ReadonlyMap<string, WindowReport>;

export interface StepWork {
  readonly samples: readonly Sample[];
  /** The time of the newest report. The samples have no later work. */
  readonly until: number;
  /** The time of the newest report that added requests or jobs. */
  readonly busyUntil: number;
  readonly lastReports: LastReports;
}

/** A longer time without work ends a period. */
const maxPauseMs = 60_000;
const maxWorkPeriods = 40;

const countRequestsAndJobs = ({ counts }: Counters): number =>
  Object.keys(counts)
    .filter(isResponsesOrOutcomes)
    .reduce((sum, signal) => sum + (counts[signal]?.all ?? 0), 0);

export function takeSamples({ window, processes, now }: AppContext, previousReports: LastReports): StepWork {
  const maxNewMs = now - window.observedUntil + 2 * reportMs;
  const lastReports = new Map<string, WindowReport>();
  const samples: Sample[] = [];
  let until = window.startedAt;
  let busyUntil = window.startedAt;
  for (const process of processes) {
    const { instance, client, group, report } = process;
    const key = `${window.id} ${client} ${instance}`;
    const previous = previousReports.get(key);
    if (previous) lastReports.set(key, previous);
    if (report?.window !== window.id || !report.counters) continue;
    const { since } = report.counters;
    // If the node with the newest report fails, another node may supply an older one.
    if (since.seconds < (previous?.counters?.since.seconds ?? 0)) continue;
    lastReports.set(key, report);

    // A new leader, or a process that gets its place late, starts from the totals. They would dilute a new failure.
    const hasOldWork = !previous && now - report.at + since.seconds * 1_000 > maxNewMs;
    if (hasOldWork || isInRollout(process, report.at)) continue;
    const work = subtract(since, previous?.counters?.since ?? noCounters);
    // The process's own earlier counts may include an outage, so only the app's baseline applies.
    samples.push({ instance, group, isHolder: true, before: noCounters, work });
    until = Math.max(until, report.at);
    if (countRequestsAndJobs(work) > 0) busyUntil = Math.max(busyUntil, report.at);
  }
  return { samples, until, busyUntil, lastReports };
}

export const samplesIn = (samples: readonly Sample[], group: string | undefined): readonly Sample[] =>
  group ? samples.filter((sample) => sample.group === group) : samples;

/** Adds a step in which the app worked well to its periods. */
export function recordWork(
  { app, window, watchedSince }: AppContext,
  { samples, busyUntil }: StepWork,
): readonly WorkPeriod[] {
  const count = samples.reduce((sum, { work }) => sum + countRequestsAndJobs(work), 0);
  if (count === 0) return app.work;

  // A period spans neither a failure nor the time that a new leader has missed.
  const resumedAt = watchedSince > window.openedAt ? watchedSince : window.startedAt;
  const earliest = Math.max(resumedAt, app.clearedAt ?? -Infinity);
  const last = app.work.at(-1);
  const to = Math.max(busyUntil, earliest, last?.to ?? -Infinity);
  if (last && last.from >= earliest && to - last.to <= maxPauseMs)
    return app.work.with(-1, { from: last.from, to, count: last.count + count });
  return [...app.work, { from: Math.max(earliest, to - 2 * reportMs), to, count }].slice(-maxWorkPeriods);
}
