// Computes the work that each process of an app has done since the previous step, which is the leader's evaluation
// every five seconds. Reports have running totals, so that work is the difference between two of them. It has two
// forms:
// - samples, one for each process, which ../../judging/debt.rules.ts scores to find failures;
// - good work, which can earn a change the health status `no-harm-seen`.
// window.rules.ts defines window, roll-over and pending, and evidence.rules.ts the fields of a process and its report.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { noCounters, subtract } from '../../instances/counters.rules';
import type { Counters } from '../../instances/counters.rules';
import type { Sample } from '../../judging/debt.rules';
import { isResponsesOrOutcomes } from '../../judging/signals.rules';
import type { AppContext } from './app-context.rules';
import type { WatchedProcess, WindowReport } from './evidence.rules';
import { pendingByInstance } from './pending.rules';
import { isInRollout } from './rollout-holders.rules';
import { reportMs } from './window.rules';
import type { HealthWindow, WorkPeriod } from './window.rules';

/** The last report that was counted for each process. Its totals are subtracted from those of the next one. */
export type LastReports = ReadonlyMap<string, WindowReport>;

/** The requests and jobs that one process has handled in a step, without refusals. `at` is the time of its report. */
interface GoodWork extends Pick<WorkPeriod, 'count' | 'unreadKeys'> {
  readonly at: number;
}

export interface StepWork {
  /** One for each process, with its counts for every signal. */
  readonly samples: readonly Sample[];
  /** The time of the newest report. The samples have no later work. */
  readonly until: number;
  readonly goodWork: readonly GoodWork[];
  readonly lastReports: LastReports;
}

/** Refusals (3xx and 4xx) are among the responses. They are subtracted, because they do not show that the app works. */
function countRequestsAndJobs({ counts }: Counters): number {
  const signals = Object.keys(counts).filter(isResponsesOrOutcomes);
  const total = signals.reduce((sum, signal) => sum + (counts[signal]?.all ?? 0), 0);
  return total - (counts.refusals?.bad ?? 0);
}

/** The work that one process has reported since the previous step. */
interface NewWork {
  readonly process: WatchedProcess;
  readonly at: number;
  readonly work: Counters;
}

export function takeSamples(context: AppContext, previousReports: LastReports): StepWork {
  const { newWork, lastReports } = findNewWork(context, previousReports);
  // Every process has the published change, and so is a holder. Its own counts from before the window may include an
  // outage, which must not look normal. So `before` is empty, and the work is compared only with the app's baseline.
  const samples = newWork.map(({ process: { instance, group }, work }): Sample => ({
    instance,
    group,
    isHolder: true,
    before: noCounters,
    work,
  }));
  const until = Math.max(context.window.startedAt, ...newWork.map(({ at }) => at));
  return { samples, until, goodWork: toGoodWork(newWork, context), lastReports };
}

function findNewWork(
  { window, processes, now }: AppContext,
  previousReports: LastReports,
): { newWork: readonly NewWork[]; lastReports: LastReports } {
  // New work can predate the previous step (`observedUntil`) by two report intervals: one that the report covers, and
  // one for its age.
  const maxWorkAgeMs = now - window.observedUntil + 2 * reportMs;
  const lastReports = new Map<string, WindowReport>();
  const newWork: NewWork[] = [];
  for (const process of processes) {
    const { instance, client, report } = process;
    // The totals start again with each window. `client` identifies a process within its instance.
    const key = `${window.id} ${client} ${instance}`;
    const previous = previousReports.get(key);
    // The previous report stays in effect if this one is skipped below.
    if (previous) lastReports.set(key, previous);
    // Right after a roll-over, a report can still have the totals of the previous window.
    if (report?.window !== window.id || !report.counters) continue;

    const totals = report.counters.since;
    const previousTotals = previous?.counters?.since ?? noCounters;
    // If the node with the newest report fails, another node may supply an older one.
    if (totals.seconds < previousTotals.seconds) continue;
    lastReports.set(key, report);

    // The first report that a leader gets from a process can cover many minutes, which would dilute a new failure. The
    // age of its oldest work is the age of the report plus the time that the report covers.
    const hasOldWork = !previous && now - report.at + totals.seconds * 1_000 > maxWorkAgeMs;
    // Work with a rollout's candidate is no evidence about the published values. The rollout judges it.
    if (hasOldWork || isInRollout(process, report.at)) continue;
    newWork.push({ process, at: report.at, work: subtract(totals, previousTotals) });
  }
  return { newWork, lastReports };
}

/** Labels the work of each process with its pending configs (`unreadKeys`), for whose changes it does not count. */
function toGoodWork(newWork: readonly NewWork[], { window, processes }: AppContext): readonly GoodWork[] {
  const connected = processes.filter(({ isConnected }) => isConnected);
  const pending = pendingByInstance(connected);
  // A process that takes restart turns is treated as the agent that starts the other processes of its instance.
  const instancesWithAgent = new Set(connected.filter(({ takesTurns }) => takesTurns).map(({ instance }) => instance));
  return newWork.flatMap(({ process, at, work }) => {
    const count = countRequestsAndJobs(work);
    if (count <= 0) return [];
    // A process also takes on the pending configs of its instance: a cron job with the new value does not prove that
    // the service works with it. A worker in a pool, such as gunicorn's, is the service itself. So only its own pending
    // configs apply, unless it has inherited its values from an agent.
    const isIndependentWorker = Boolean(process.pool) && !instancesWithAgent.has(process.instance);
    const pendingInInstance = isIndependentWorker ? [] : (pending.get(process.instance) ?? []);
    return [{ at, count, unreadKeys: pendingWindowKeysOf(process, pendingInInstance, window) }];
  });
}

/** Returns the window's changed configs that are pending in the process or its instance, or undefined if none is. */
function pendingWindowKeysOf(
  { report, unreadKeys = [] }: WatchedProcess,
  pendingInInstance: readonly string[],
  window: HealthWindow,
): readonly string[] | undefined {
  const unread = new Set([...(report?.unreadKeys ?? []), ...unreadKeys, ...pendingInInstance]);
  if (unread.size === 0) return undefined;
  const changed = window.keys.map(({ key }) => key).filter((key) => unread.has(key));
  // The keys are sorted because `recordWork` groups the work by this list.
  return changed.length > 0 ? changed.sort() : undefined;
}

/** Returns the samples of a group of instances, such as a zone, or all samples if no group is named. */
export const samplesIn = (samples: readonly Sample[], group: string | undefined): readonly Sample[] =>
  group ? samples.filter((sample) => sample.group === group) : samples;
