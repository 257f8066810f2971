// Turns an app's cumulative reports into the work of one step, and records when the app has worked.
import { noCounters, subtract } from '../../rollouts/rule/counters.rules';
import type { Sample } from '../../rollouts/rule/debt.rules';
import { isResponsesOrOutcomes } from '../../rollouts/rule/signals.rules';
import { signalsIn, sumWork } from '../../rollouts/rule/work.rules';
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
  readonly lastReports: LastReports;
}

/** A longer time without work ends a period. */
export const maxPauseMs = 60_000;
const maxWorkPeriods = 40;

export function takeSamples({ window, processes, now }: AppContext, previousReports: LastReports): StepWork {
  const maxNewMs = now - window.observedUntil + 2 * reportMs;
  const lastReports = new Map<string, WindowReport>();
  const samples: Sample[] = [];
  let until = window.startedAt;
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
  }
  return { samples, until, lastReports };
}

export const samplesIn = (samples: readonly Sample[], group: string | undefined): readonly Sample[] =>
  group ? samples.filter((sample) => sample.group === group) : samples;

/** Adds a step in which the app worked well to its periods. */
export function recordWork({ app, window }: AppContext, { samples, until }: StepWork): readonly WorkPeriod[] {
  const counters = samples.map(({ work }) => work);
  const signals = signalsIn(counters).filter(isResponsesOrOutcomes);
  const count = signals.reduce((sum, signal) => sum + sumWork(signal, counters).all, 0);
  if (count === 0) return app.work;

  const last = app.work.at(-1);
  const hasFailedSince = last !== undefined && last.to < (app.clearedAt ?? -Infinity) - reportMs;
  if (last && !hasFailedSince && until - last.to <= maxPauseMs)
    return app.work.with(-1, { from: last.from, to: Math.max(last.to, until), count: last.count + count });
  const from = Math.max(last?.to ?? window.startedAt, until - 2 * reportMs);
  return [...app.work, { from, to: until, count }].slice(-maxWorkPeriods);
}
