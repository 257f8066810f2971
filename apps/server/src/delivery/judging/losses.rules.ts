// Compares the losses of an app's holders with those of its controls. A loss is a process that ended without a goodbye
// or went silent.
import { groupBy } from '../../common/group-by';
import { hasDropped, heardAtOf, isLive, isSilent, reportsHealth, youthMs } from './process.rules';
import type { ObservedProcess, Process } from './process.rules';
import { scaleToStage } from './trial.rules';
import type { AppView } from './trial.rules';

export interface Loss {
  readonly instance: string;
  readonly group: string;
  readonly at: number;
  readonly isHolder: boolean;
  readonly isReplaced: boolean;
  /** False if it looks like a redeployment, a scale-in or a reclaimed machine, or if another rollout explains it. */
  readonly isCounted: boolean;
  readonly mayBeSigterm: boolean;
}

/** The end of a process is evidence for this long. */
export const lossMemoryMs = 1_800_000;
export const replacementMs = 180_000;
/** A loss this soon after taking the candidate counts until it is replaced. */
export const earlyLossMs = 60_000;
/** A loss this soon counts even then: a change can crash running processes and spare new ones. */
const immediateMs = 10_000;
/** A restart can reach one node shortly before another node notices that the old connection has closed. */
const overlapMs = 250;
/** A supervisor replaces a worker immediately, so a busy node can see the successor before the goodbye. */
const goodbyeGraceMs = 5_000;
/** Two report intervals. */
export const overdueMs = 10_000;
/** No SDK installs a signal handler, so a process that SIGTERM kills looks like one that crashed. */
export const goodbyeAdvice =
  'A plain process must turn SIGTERM into an ordinary exit, or stopping it counts as a crash.';

/** The advice does not apply to a process that hangs, or that handles the signal. */
export const mayBeSigterm = ({ isConnected, hasLeft, handlesSigterm }: Process): boolean =>
  !isConnected && !hasLeft && !handlesSigterm;

/** Returns the losses of holders and controls, oldest first. */
export function findLosses({ trial, app, processes, now }: AppView): readonly Loss[] {
  const newcomers = processes.filter(({ startedAt }) => startedAt > trial.startedAt);
  const unusedStarts = newcomers.map(({ startedAt }) => startedAt).sort((a, b) => a - b);
  const lost = findLostProcesses(processes, now);
  const closed = lost.filter(({ isConnected }) => !isConnected);
  const hasHalfSurvived = processes.filter((it) => reportsHealth(it.role) && isLive(it, now)).length >= closed.length;
  return lost.map((process) => {
    const { instance, group, startedAt, roleSince, role, report } = process;
    const at = heardAtOf(process);
    // Any new process replaces one loss, whatever its name. A redeployment may start it before it stops the old one.
    const position = unusedStarts.findIndex((start) => start > Math.max(startedAt, at - replacementMs));
    const isReplaced = position >= 0;
    if (isReplaced) unusedStarts.splice(position, 1);
    const isRepeated = startedAt > trial.startedAt && at - startedAt < youthMs;
    const isSudden = at - roleSince < scaleToStage(isReplaced ? immediateMs : earlyLossMs, trial);
    const isScaleIn = hasHalfSurvived && closed.some((other) => haveOtherCause(process, other));
    const isPermanent = !isReplaced && !isScaleIn && now - at >= scaleToStage(replacementMs, trial);
    // An unread candidate is no excuse by itself, because the first read can crash before it is reported.
    const isExcused = process.triesOtherChange && !app.isRead;
    const wasLostAsControl = report?.role === 'control' && report.status !== 'dropped' && at - report.at > overdueMs;
    const isHolder = role === 'holder' && !wasLostAsControl;
    const isCounted = (isRepeated || isSudden || isPermanent) && !isExcused;
    return { instance, group, at, isHolder, isReplaced, isCounted, mayBeSigterm: mayBeSigterm(process) };
  });
}

/** A change does not explain why processes end together if they have had it for very different times, or not at all. */
const haveOtherCause = (holder: ObservedProcess, other: ObservedProcess): boolean =>
  holder.role === 'holder' &&
  !holder.isConnected &&
  Math.abs(holder.lastSeenAt - other.lastSeenAt) <= overdueMs &&
  (other.role === 'control' || Math.abs(holder.roleSince - other.roleSince) > earlyLossMs);

function findLostProcesses(processes: readonly ObservedProcess[], now: number): readonly ObservedProcess[] {
  const missing = processes.filter(
    (process) =>
      !isLive(process, now) &&
      reportsHealth(process.role) &&
      !process.hasLeft &&
      now - process.lastSeenAt < lossMemoryMs,
  );
  if (missing.length === 0) return [];
  const byInstance = groupBy(processes, ({ instance }) => instance);
  const hasRestarted = ({ instance, isConnected, startedAt, lastSeenAt }: ObservedProcess): boolean =>
    !isConnected &&
    (byInstance.get(instance) ?? []).some((next) => next.startedAt > Math.max(startedAt, lastSeenAt - overlapMs));
  const lastLostAt = new Map<string, number>();
  return missing
    .filter(({ pool, isConnected, lastSeenAt }) => !pool || isConnected || now - lastSeenAt >= goodbyeGraceMs)
    .filter((process) => isSilent(process, now) || hasRestarted(process))
    .filter((process) => process.role === 'holder' || !hasDropped(process))
    .sort((a, b) => heardAtOf(a) - heardAtOf(b))
    .filter((process) => {
      // Processes of one instance that ran side by side count once.
      if (process.startedAt < (lastLostAt.get(process.instance) ?? -Infinity)) return false;
      lastLostAt.set(process.instance, heardAtOf(process));
      return true;
    });
}
