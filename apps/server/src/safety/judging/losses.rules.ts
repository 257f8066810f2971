// Finds the losses of an app, and decides which of them count as evidence. loss-comparison.rules.ts then weighs them.
// Holders are the processes that have the change, and controls are those that are compared with them.
//
// A loss is a holder or control that crashed or hung: it stopped reporting without the goodbye of a clean shutdown,
// and without an order from its agent.
// Redeployments, scale-ins and reclaimed machines cause losses too, so a loss counts only if it is:
// - sudden: it came right after the process received the change (`roleSince`);
// - repeated: the process had only started during the trial, as in a crash loop; or
// - permanent: no new process has replaced it, and it was not part of a scale-in.
//
// An `AppView` is one app in a trial, which is the period in which a change is judged. See trial.rules.ts.
// `scaleToStage` shortens a period if the stage lasts under ten minutes.
// Times are epoch milliseconds on the leader's clock. process.rules.ts defines the states of a process:
// - It was last heard at its last report, and last seen when it was last connected. `hasLeft` means it said goodbye.
// - It is silent after 30 s without a report, and young for its first ten minutes (`youthMs`).
// - It has dropped the change if it reached no node for a minute, and so returned to the published values.
// - It is live if it is connected and reports, and has not dropped the change.
import { groupBy } from '../../common/group-by';
import { isLongRunning } from '../instances/process-kinds.rules';
import {
  hasDropped,
  hasEndedCleanly,
  heardAtOf,
  isLive,
  isSilent,
  type ObservedProcess,
  type Process,
  reportsHealth,
  youthMs,
} from './process.rules';
import { type AppView, scaleToStage } from './trial.rules';

export interface Loss {
  readonly instance: string;
  /** The instance's label, such as its zone. See groups.rules.ts. */
  readonly group: string;
  /** When the process last reported. */
  readonly at: number;
  /** False for the loss of a control. */
  readonly isHolder: boolean;
  readonly isReplaced: boolean;
  /** Whether it is evidence: sudden, repeated or permanent, and not explained by another change. */
  readonly isCounted: boolean;
  /** Whether it may have been an ordinary stop by SIGTERM. See `goodbyeAdvice`. */
  readonly mayBeSigterm: boolean;
}

/** The end of a process is evidence for this long. */
export const lossMemoryMs = 1_800_000;
/** An orchestrator replaces a lost process within this time. */
export const replacementMs = 180_000;
/** A loss this soon after receiving the change is sudden, unless the process has been replaced. */
export const earlyLossMs = 60_000;
/** A loss this soon is sudden even if it is replaced: a change can crash running processes and spare new ones. */
const immediateMs = 10_000;
/** A restart can reach one node shortly before another node notices that the old connection has closed. */
const overlapMs = 250;
/** A supervisor replaces a worker immediately, so a busy node can see the successor before the goodbye. */
const goodbyeGraceMs = 5_000;
/** A report is overdue after two report intervals. */
export const overdueMs = 10_000;

/** No SDK installs a signal handler, so a process that SIGTERM kills looks like one that crashed. */
export const goodbyeAdvice =
  'A plain process must turn SIGTERM into an ordinary exit, or stopping it counts as a crash.';

/**
 * Returns whether `goodbyeAdvice` applies. It does not if the process is still connected (it hangs), said goodbye, or
 * handles the signal.
 */
export const mayBeSigterm = ({ isConnected, hasLeft, handlesSigterm }: Process): boolean =>
  !isConnected && !hasLeft && !handlesSigterm;

/** Returns the losses of holders and controls, oldest first. */
export function findLosses(view: AppView): readonly Loss[] {
  const { trial, app, now } = view;
  const lost = findLostProcesses(view);
  if (lost.length === 0) return [];
  const replaced = findReplaced(lost, view);
  const scaledIn = findScaledIn(lost, view);
  return lost.map((process) => {
    const { instance, group, startedAt, roleSince, role } = process;
    const at = heardAtOf(process);
    const isReplaced = replaced.has(process);

    const isSudden = at - roleSince < scaleToStage(isReplaced ? immediateMs : earlyLossMs, trial);
    const isRepeated = startedAt > trial.startedAt && at - startedAt < youthMs;
    const isReplacementOverdue = !isReplaced && now - at >= scaleToStage(replacementMs, trial);
    const isPermanent = isReplacementOverdue && !scaledIn.has(process);
    // Another rollout's change explains the loss only if no holder in the app has read this one. Both conditions are
    // needed, because the first read of this change can crash a process before the process reports that read.
    const isExcused = process.triesOtherChange && !app.isRead;
    const isCounted = (isRepeated || isSudden || isPermanent) && !isExcused;

    const isHolder = role === 'holder' && !wasLostAsControl(process);
    return { instance, group, at, isHolder, isReplaced, isCounted, mayBeSigterm: mayBeSigterm(process) };
  });
}

/**
 * Returns whether a holder had already hung when it was a control. A control that hangs stays connected, and so can
 * still be made a holder. Its report was overdue by then.
 */
function wasLostAsControl({ report, roleSince }: ObservedProcess): boolean {
  // A control that reported `dropped` did not hang. It was cut off from the nodes.
  if (report?.role !== 'control' || report.status === 'dropped') return false;
  return roleSince - report.at > overdueMs;
}

/** A process is lost once it is silent, or as soon as its instance has restarted. Returns the oldest first. */
function findLostProcesses({ processes, now }: AppView): readonly ObservedProcess[] {
  const missing = processes.filter((process) => isMissing(process, now));
  if (missing.length === 0) return [];
  const byInstance = groupBy(processes, ({ instance }) => instance);
  const lost = missing
    .filter((process) => isSilent(process, now) || hasRestarted(process, byInstance.get(process.instance) ?? []))
    // A control that reported `dropped` was only cut off from the nodes. A holder counts as lost even then.
    .filter((process) => process.role === 'holder' || !hasDropped(process))
    .sort((a, b) => heardAtOf(a) - heardAtOf(b));
  return withoutConcurrentProcesses(lost);
}

/** Returns whether a process should be reporting, but is not. */
function isMissing(process: ObservedProcess, now: number): boolean {
  const { role, pool, isConnected, lastSeenAt } = process;
  if (!reportsHealth(role) || hasEndedCleanly(process) || isLive(process, now)) return false;
  const absentMs = now - lastSeenAt;
  // A supervisor such as gunicorn routinely replaces the workers of its `pool`, so the goodbye of one that has just
  // disconnected may still be on the way.
  const mayStillSayGoodbye = Boolean(pool) && !isConnected && absentMs < goodbyeGraceMs;
  return !mayStillSayGoodbye && absentMs < lossMemoryMs;
}

/** Returns whether another process of the same instance started after this one had disconnected. */
function hasRestarted(process: ObservedProcess, processesOfInstance: readonly ObservedProcess[]): boolean {
  if (process.isConnected) return false;
  // The end is never before the process's own start, so that the process does not count as its own successor.
  const endedAt = Math.max(process.startedAt, process.lastSeenAt - overlapMs);
  return processesOfInstance.some(({ startedAt }) => startedAt > endedAt);
}

/** The processes of one instance that ran side by side are one loss, so this keeps only the first of them. */
function withoutConcurrentProcesses(lost: readonly ObservedProcess[]): readonly ObservedProcess[] {
  const kept: ObservedProcess[] = [];
  const lastLossTimes = new Map<string, number>();
  for (const process of lost) {
    const lastLossAt = lastLossTimes.get(process.instance);
    if (lastLossAt !== undefined && process.startedAt < lastLossAt) continue;
    lastLossTimes.set(process.instance, heardAtOf(process));
    kept.push(process);
  }
  return kept;
}

/**
 * Each process that started during the trial replaces one lost process, whatever its instance name. A cron job must not
 * count, so a process replaces nothing if it soon exited, and no other instance if it joined a running one.
 */
function findReplaced(lost: readonly ObservedProcess[], { trial, processes }: AppView): ReadonlySet<ObservedProcess> {
  const byInstance = groupBy(processes, ({ instance }) => instance);
  const hasJoinedRunningInstance = ({ instance, startedAt }: ObservedProcess): boolean =>
    byInstance
      .get(instance)
      ?.some((other) => other.startedAt < startedAt && other.lastSeenAt > startedAt + overlapMs) ?? false;
  const unusedStarts = processes
    .filter((process) => process.startedAt > trial.startedAt && (!process.hasLeft || isLongRunning(process)))
    .sort((a, b) => a.startedAt - b.startedAt);
  const replaced = new Set<ObservedProcess>();
  for (const process of lost) {
    // A redeployment may start the new process up to `replacementMs` before it stops the old one. In any case, a
    // successor is younger than the process that it replaces.
    const earliestStart = Math.max(process.startedAt, heardAtOf(process) - replacementMs);
    const position = unusedStarts.findIndex(
      (start) =>
        start.startedAt > earliestStart && (start.instance === process.instance || !hasJoinedRunningInstance(start)),
    );
    if (position === -1) continue;
    unusedStarts.splice(position, 1);
    replaced.add(process);
  }
  return replaced;
}

/** Returns the holders that seem to have been stopped in a scale-in. */
function findScaledIn(lost: readonly ObservedProcess[], { processes, now }: AppView): ReadonlySet<ObservedProcess> {
  // A process that is still connected hangs, which a scale-in does not explain.
  const ended = lost.filter(({ isConnected }) => !isConnected);
  const survivors = processes.filter((process) => reportsHealth(process.role) && isLive(process, now));
  // The losses count as a scale-in only if at least half of the app survives.
  if (survivors.length < ended.length) return new Set();
  const endedHolders = ended.filter(({ role }) => role === 'holder');
  return new Set(endedHolders.filter((holder) => ended.some((other) => haveOtherCause(holder, other))));
}

/** A change does not explain why two processes end together if one lacks it, or got it at a very different time. */
function haveOtherCause(holder: ObservedProcess, other: ObservedProcess): boolean {
  const haveEndedTogether = Math.abs(holder.lastSeenAt - other.lastSeenAt) <= overdueMs;
  const haveSameExposure = other.role === 'holder' && Math.abs(holder.roleSince - other.roleSince) <= earlyLossMs;
  return haveEndedTogether && !haveSameExposure;
}
