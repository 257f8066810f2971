// Turns an app's cumulative reports into the work of one step.
import { noCounters, subtract } from '../../instances/counters.rules';
import type { Counters } from '../../instances/counters.rules';
import type { Sample } from '../../judging/debt.rules';
import { isResponsesOrOutcomes } from '../../judging/signals.rules';
import type { WatchedProcess, WindowReport } from './evidence.rules';
import { pendingByInstance } from './pending.rules';
import { isInRollout } from './stage.rules';
import type { AppContext } from './stage.rules';
import { reportMs } from './window.rules';
import type { HealthWindow, WorkPeriod } from './window.rules';

export type LastReports = ReadonlyMap<string, WindowReport>;

/** The requests and jobs that one process has handled in a step, without refusals. */
interface GoodWork extends Pick<WorkPeriod, 'count' | 'unreadKeys'> {
  readonly at: number;
}

export interface StepWork {
  readonly samples: readonly Sample[];
  /** The time of the newest report. The samples have no later work. */
  readonly until: number;
  readonly goodWork: readonly GoodWork[];
  readonly lastReports: LastReports;
}

const countRequestsAndJobs = ({ counts }: Counters): number =>
  Object.keys(counts)
    .filter(isResponsesOrOutcomes)
    .reduce((sum, signal) => sum + (counts[signal]?.all ?? 0), 0);

export function takeSamples({ window, processes, now }: AppContext, previousReports: LastReports): StepWork {
  const maxNewMs = now - window.observedUntil + 2 * reportMs;
  const lastReports = new Map<string, WindowReport>();
  const samples: Sample[] = [];
  const goodWork: GoodWork[] = [];
  const connected = processes.filter(({ isConnected }) => isConnected);
  const pending = pendingByInstance(connected);
  const supervised = new Set(connected.flatMap(({ instance, takesTurns }) => (takesTurns ? instance : [])));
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
    const count = countRequestsAndJobs(work) - (work.counts.refusals?.bad ?? 0);
    // A job that runs beside a pending process does not vouch for their instance. A new worker does, unless it has
    // inherited its values from an agent.
    const ofInstance = process.pool && !supervised.has(instance) ? [] : (pending.get(instance) ?? []);
    if (count > 0) goodWork.push({ at: report.at, count, unreadKeys: unreadKeysOf(process, ofInstance, window) });
  }
  return { samples, until, goodWork, lastReports };
}

function unreadKeysOf(
  { report, unreadKeys = [] }: WatchedProcess,
  ofInstance: readonly string[],
  window: HealthWindow,
): readonly string[] | undefined {
  const unread = new Set([...(report?.unreadKeys ?? []), ...unreadKeys, ...ofInstance]);
  if (unread.size === 0) return undefined;
  const changed = window.keys.flatMap(({ key }) => (unread.has(key) ? key : []));
  return changed.length > 0 ? changed.sort() : undefined;
}

export const samplesIn = (samples: readonly Sample[], group: string | undefined): readonly Sample[] =>
  group ? samples.filter((sample) => sample.group === group) : samples;
