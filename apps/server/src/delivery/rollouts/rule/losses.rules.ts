// Compares the losses of an app's holders with those of its controls. A loss is a process that ended without a goodbye
// or went silent.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { describeScope, excessOf, groupsOf, scaleToStage, youthMs } from './comparison.rules';
import type { Finding } from './comparison.rules';
import { hasDropped, heardAtOf, instancesOf, isLive, isSilent, reports } from './evidence.rules';
import type { ObservedProcess, Process, StageTurns } from './evidence.rules';
import type { AppProgress, Progress } from './progress.rules';

export interface Loss {
  readonly instance: string;
  readonly group: string;
  readonly at: number;
  readonly isHolder: boolean;
  readonly isReplaced: boolean;
  /** False if it looks like a redeployment, a scale-in or a reclaimed machine, or if another rollout explains it. */
  readonly counts: boolean;
  readonly mayBeSigterm: boolean;
}

/** One app at one point in time. */
export interface AppView {
  readonly rollout: Progress;
  readonly app: AppProgress;
  readonly processes: readonly ObservedProcess[];
  readonly turns?: StageTurns | undefined;
  readonly now: number;
}

/** The end of a process is evidence for this long. */
export const lossMemoryMs = 1_800_000;
export const replacementMs = 180_000;
/** A loss this soon after taking the candidate counts until it is replaced. */
export const earlyMs = 60_000;
/** A loss this soon counts even then: a change can crash running processes and spare new ones. */
const immediateMs = 10_000;
/** A restart can reach one node shortly before another node notices that the old connection has closed. */
const overlapMs = 250;
/** A supervisor replaces a worker immediately, so a busy node can see the successor before the goodbye. */
const goodbyeGraceMs = 5_000;
/** Two report intervals. */
const overdueMs = 10_000;
const toleratedFactor = 2;
const toleratedLossesPerHolder = 0.02;
const maxExcess = 2.5;

/** No SDK installs a signal handler, so a process that SIGTERM kills looks like one that crashed. */
export const goodbyeAdvice =
  'A plain process must turn SIGTERM into an ordinary exit, or stopping it counts as a crash.';

/** The advice does not apply to a process that hangs, or that handles the signal. */
export const mayBeSigterm = ({ isConnected, hasLeft, handlesSigterm }: Process): boolean =>
  !isConnected && !hasLeft && !handlesSigterm;

/** Returns the losses of holders and controls, oldest first. */
export function findLosses({ rollout, app, processes, now }: AppView): readonly Loss[] {
  const newcomers = processes.filter(({ startedAt }) => startedAt > rollout.startedAt);
  const unusedStarts = newcomers.map(({ startedAt }) => startedAt).sort((a, b) => a - b);
  const lost = findLostProcesses(processes, now);
  const closed = lost.filter(({ isConnected }) => !isConnected);
  const hasHalfSurvived = processes.filter((it) => reports(it.role) && isLive(it, now)).length >= closed.length;
  return lost.map((process) => {
    const { instance, group, startedAt, roleSince, role, report } = process;
    const at = heardAtOf(process);
    // Any new process replaces one loss, whatever its name. A redeployment may start it before it stops the old one.
    const position = unusedStarts.findIndex((start) => start > Math.max(startedAt, at - replacementMs));
    const isReplaced = position >= 0;
    if (isReplaced) unusedStarts.splice(position, 1);
    const isRepeated = startedAt > rollout.startedAt && at - startedAt < youthMs;
    const isSudden = at - roleSince < scaleToStage(isReplaced ? immediateMs : earlyMs, rollout);
    const isScaleIn = hasHalfSurvived && closed.some((other) => haveOtherCause(process, other));
    const isPermanent = !isReplaced && !isScaleIn && now - at >= scaleToStage(replacementMs, rollout);
    // An unread candidate is no excuse by itself, because the first read can crash before it is reported.
    const isExcused = process.triesOtherChange && !app.isRead;
    const wasLostAsControl = report?.role === 'control' && report.status !== 'dropped' && at - report.at > overdueMs;
    const isHolder = role === 'holder' && !wasLostAsControl;
    const counts = (isRepeated || isSudden || isPermanent) && !isExcused;
    return { instance, group, at, isHolder, isReplaced, counts, mayBeSigterm: mayBeSigterm(process) };
  });
}

/** A change does not explain why processes end together if they have had it for very different times, or not at all. */
const haveOtherCause = (holder: ObservedProcess, other: ObservedProcess): boolean =>
  holder.role === 'holder' &&
  !holder.isConnected &&
  Math.abs(holder.lastSeenAt - other.lastSeenAt) <= overdueMs &&
  (other.role === 'control' || Math.abs(holder.roleSince - other.roleSince) > earlyMs);

function findLostProcesses(processes: readonly ObservedProcess[], now: number): readonly ObservedProcess[] {
  const missing = processes.filter(
    (process) =>
      !isLive(process, now) && reports(process.role) && !process.hasLeft && now - process.lastSeenAt < lossMemoryMs,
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

/** Judges the whole app, and each of its groups. */
export function judgeLosses(view: AppView, losses: readonly Loss[]): readonly Finding[] {
  const { rollout, app, processes, now } = view;
  if (!losses.some(({ isHolder }) => isHolder)) return [];
  const controlLosses = losses.filter(({ isHolder, counts }) => !isHolder && counts);
  const groups = groupsOf(processes);
  // The first finding is reported, so a group that has all the losses goes before its app.
  const only = groups.filter(([group]) => losses.every((loss) => !loss.isHolder || loss.group === group));
  return [...new Set([...only, ['', processes] as const, ...groups])].flatMap(([group, members]) => {
    const isInScope = (loss: Loss): boolean => group === '' || loss.group === group;
    const lost = losses.filter((loss) => loss.isHolder && isInScope(loss));
    const counted = lost.filter(({ counts }) => counts);
    // The successor of a recent loss has not had the time to fail in the same way.
    const recent = lost.filter(({ at }) => now - at < scaleToStage(youthMs, rollout));
    const possibleCount = new Set([...counted, ...recent]).size;
    if (possibleCount === 0) return [];

    const holders = members.filter(({ role }) => role === 'holder');
    const live = holders.filter((holder) => isLive(holder, now));
    const unreplaced = lost.filter(({ isReplaced }) => !isReplaced);
    const holderCount = Math.max(1, instancesOf([...live, ...unreplaced]).length);
    const usual = Math.max(
      ((app.earlierLossRate ?? 0) * totalMs(holders.map(holderPeriodOf), view)) / 3_600_000,
      expectFromControls(view, holders, processes, controlLosses),
      group === '' ? 0 : expectFromControls(view, holders, members, controlLosses.filter(isInScope)),
    );
    const expected = toleratedFactor * usual + toleratedLossesPerHolder * holderCount;
    // One restart can be a coincidence, and the successor is about to show whether it was.
    const isOneRestart = lost.length === 1 && unreplaced.length === 0;
    const isConclusive = !isOneRestart && excessOf(counted.length, expected) >= maxExcess;
    const isUndecided = recent.length > 0 && excessOf(possibleCount, expected) >= maxExcess;
    if (!isConclusive && !isUndecided) return [];

    const others = losses.filter((loss) => !loss.isHolder && isInScope(loss)).length;
    const controlCount = members.filter(({ role }) => role === 'control').length;
    const comparison = controlCount > 0 ? `, ${others} of ${Math.max(others, controlCount)} without` : '';
    const evidence = `${lost.length} of ${holders.length} processes crashed or went silent with the change${comparison}`;
    return {
      isConclusive,
      text: `${describeScope(app.app, group)}: ${evidence}: ${listNames(instancesOf(lost))}.`,
      advice: lost.some((loss) => loss.mayBeSigterm) ? goodbyeAdvice : undefined,
    };
  });
}

type Period = readonly [from: number, to: number];

/** A hung process is no longer at risk. */
const endOf = (process: ObservedProcess): number => Math.min(process.lastSeenAt, heardAtOf(process) + overdueMs / 2);
const holderPeriodOf = (holder: ObservedProcess): Period => [holder.roleSince, endOf(holder)];

/** Adds up the parts of the periods from which losses are still known. */
function totalMs(periods: readonly Period[], { rollout, now }: AppView): number {
  const earliest = Math.max(rollout.startedAt, now - lossMemoryMs);
  return periods.reduce((sum, [from, to]) => sum + Math.max(0, to - Math.max(from, earliest)), 0);
}

/** Returns the losses that the holders would have if they fared as the controls among `peers` did. */
function expectFromControls(
  view: AppView,
  holders: readonly ObservedProcess[],
  peers: readonly ObservedProcess[],
  controlLosses: readonly Loss[],
): number {
  if (controlLosses.length === 0) return 0;
  const withChange = holders.map(holderPeriodOf);
  const without = peers
    .filter(({ role }) => reports(role))
    .map((peer): Period => [peer.startedAt, peer.role === 'holder' ? peer.roleSince : endOf(peer)]);
  const countAt = (periods: readonly Period[], at: number): number =>
    periods.reduce((count, [from, to]) => count + Number(from <= at && at <= to + overdueMs), 0);
  // A burst hits both sides in proportion to their sizes at that time. A steady rate outlasts the last control.
  const inBursts = controlLosses.reduce(
    (sum, { at }) => sum + countAt(withChange, at) / (countAt(without, at) || 1),
    0,
  );
  const atSteadyRate = (controlLosses.length * totalMs(withChange, view)) / Math.max(overdueMs, totalMs(without, view));
  return Math.max(inBursts, atSteadyRate);
}
