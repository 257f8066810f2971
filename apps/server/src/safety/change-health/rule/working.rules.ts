// Decides whether an app works right now, which the console's Home page shows in green. It also builds the app's
// `Gate`, which tells the restart turns whether more instances may restart (../../turns/rule/gate.rules.ts). Both need
// a faster answer than a verdict, and neither blames a change. window.rules.ts defines the terms.
// Times are on the leader's clock.
import { groupBy } from '../../../common/group-by';
import { type Counters, noCounters } from '../../instances/counters.rules';
import { minSampleSize } from '../../judging/baseline.rules';
import { hasMostlyFailed } from '../../judging/failures.rules';
import { replacementMs } from '../../judging/losses.rules';
import { instancesOf, silentAfterMs } from '../../judging/process.rules';
import { addCounters, countSuccesses } from '../../judging/work.rules';
import { findAffectedInstances, type RecentCounts } from './affected-instances.rules';
import type { AppContext } from './app-context.rules';
import { hasLeftCleanly } from './app-view.rules';
import { sumCountedWork } from './counted-work.rules';
import type { AppProcess } from './running-values.rules';
import { countsRequests, type NewWork, sumRequests } from './samples.rules';
import {
  type Gate,
  isOngoing,
  maxPauseMs,
  minProofMs,
  recentWorkMs,
  reportMs,
  type UntestedChange,
} from './window.rules';

/** The last time at which an instance's requests and jobs mostly failed, or its service was down after a failure. */
interface InstanceFailure {
  readonly at: number;
  readonly isDown?: true;
}

/** An app's latest work, kept in the leader's memory. It includes the instances that hold a rollout's candidate. */
export interface LatestWork {
  readonly failingInstances: ReadonlyMap<string, InstanceFailure>;
  /** The successful requests and jobs with the newest running values, since an instance last failed. */
  readonly goodCount: number;
  /** The time of the last of them. Undefined until there are enough. */
  readonly workedAt?: number | undefined;
  /** All work since an instance last failed. */
  readonly total: Counters;
}

export const noLatestWork: LatestWork = { failingInstances: new Map(), goodCount: 0, total: noCounters };

export function stepLatestWork(previous: LatestWork, newWork: readonly NewWork[], context: AppContext): LatestWork {
  const failingInstances = stepFailingInstances(previous.failingInstances, newWork, context);
  if (failingInstances.size > 0) return { ...noLatestWork, failingInstances };
  const total = newWork.map(({ work }) => work).reduce(addCounters, previous.total);
  const good = newWork.filter(({ isBehind, work }) => !isBehind && countSuccesses([work]) > 0);
  if (good.length === 0) return { ...previous, failingInstances, total };
  const goodCount = previous.goodCount + countSuccesses(good.map(({ work }) => work));
  const workedAt = goodCount >= minSampleSize ? Math.max(...good.map(({ at }) => at)) : undefined;
  return { failingInstances, goodCount, workedAt, total };
}

/** Returns the instances that have failed to start, or have crashed. */
function findDownInstances({ app, processes, failedRestarts, awaitedInstances, now }: AppContext): readonly string[] {
  const isFailing = app.failures.some(isOngoing);
  const hasJustCrashed = (process: AppProcess): boolean =>
    !process.isConnected && !hasLeftCleanly(process) && now - process.lastSeenAt < recentWorkMs;
  // Only a process that takes turns is sure to say goodbye when it is stopped.
  const crashed = processes.filter((process) => (isFailing || process.takesTurns) && hasJustCrashed(process));
  // An agent stays connected after a failed start, also if it had no turn.
  const connected = instancesOf(processes.filter(({ isConnected }) => isConnected));
  const heldDown = awaitedInstances.filter(({ instance, hasFailed }) => hasFailed && connected.includes(instance));
  return instancesOf([...failedRestarts, ...crashed, ...heldDown]);
}

/**
 * Returns when an instance that is down was last there. Its failed restart can stay in the log long after that, and a
 * process that has started meanwhile may be its replacement.
 */
function findLastSignOf(instance: string, { processes, failedRestarts }: AppContext): number {
  const seenTimes = processes.filter((process) => process.instance === instance).map(({ lastSeenAt }) => lastSeenAt);
  const failureTimes = failedRestarts.filter((failed) => failed.instance === instance).map(({ at }) => at);
  return Math.max(...seenTimes, ...failureTimes);
}

/** An instance in the list of failing ones, with its processes. */
interface FailingInstance {
  readonly failure: InstanceFailure;
  readonly processes: readonly AppProcess[];
  /** Whether the restart turns expect it to return. */
  readonly isAwaited: boolean;
}

/**
 * Returns whether a failing instance stays in the list. Without good work, it is forgotten once it has been idle, gone
 * or replaced for long enough.
 */
function isRemembered(
  [instance, failure]: readonly [string, InstanceFailure],
  newWork: readonly NewWork[],
  context: AppContext,
): boolean {
  const processes = context.processes.filter((process) => process.instance === instance);
  const failing = { failure, processes, isAwaited: instancesOf(context.awaitedInstances).includes(instance) };
  return processes.some(({ isConnected }) => isConnected)
    ? isRememberedWhileConnected(failing, context)
    : isRememberedWhileAbsent(failing, newWork, context.now);
}

function isRememberedWhileConnected({ failure, processes, isAwaited }: FailingInstance, context: AppContext): boolean {
  const connected = processes.filter(({ isConnected }) => isConnected);
  if (connected.some(({ hasProblem }) => hasProblem)) return true;
  const idleSince = isAwaited ? Math.max(failure.at, ...connected.map(({ startedAt }) => startedAt)) : failure.at;
  const maxIdleMs = countsRequests(context) ? maxPauseMs : reportMs;
  return context.now - idleSince < maxIdleMs;
}

function isRememberedWhileAbsent(
  { failure: { at: failedAt, isDown }, processes, isAwaited }: FailingInstance,
  newWork: readonly NewWork[],
  now: number,
): boolean {
  // If its agent was told to stop, as in a scale-in, the instance will not return.
  const wasRemoved = processes.some(
    ({ isAgent, wasStopped, lastSeenAt }) => isAgent && wasStopped && lastSeenAt > failedAt - recentWorkMs,
  );
  const hasJustFailed = now - failedAt < silentAfterMs;
  if (wasRemoved) return hasJustFailed;
  // A supervisor's back-off can last minutes, in which the good work of the others is no recovery.
  if (isAwaited) return true;
  if (!isDown) return hasJustFailed;
  // A supervisor waits before it starts a failed instance again, or starts another one in its place.
  const isReplaced = newWork.some(
    ({ process, work }) => (process.agent ?? process).startedAt > failedAt - recentWorkMs && countSuccesses([work]) > 0,
  );
  return !isReplaced && now - failedAt < replacementMs;
}

/** An instance keeps failing until it does good work, even while it restarts. */
function stepFailingInstances(
  previous: LatestWork['failingInstances'],
  newWork: readonly NewWork[],
  context: AppContext,
): LatestWork['failingInstances'] {
  const failing = new Map([...previous].filter((entry) => isRemembered(entry, newWork, context)));
  for (const instance of findDownInstances(context))
    failing.set(instance, { at: findLastSignOf(instance, context), isDown: true });
  for (const [instance, reports] of groupBy(newWork, ({ process }) => process.instance)) {
    const count = sumRequests(reports);
    if (hasMostlyFailed(count)) failing.set(instance, { at: Math.max(...reports.map(({ at }) => at)) });
    else if (count.all > 0) failing.delete(instance);
  }
  return failing;
}

/** Returns undefined unless the app takes turns. `context.app` already has the work of this step. */
export function toGate(
  context: AppContext,
  latestWork: LatestWork,
  recentCounts: RecentCounts,
  isSuspected: boolean,
): Gate | undefined {
  const { app, processes, untested } = context;
  if (!processes.some(({ takesTurns }) => takesTurns)) return undefined;
  const previousIndex = app.gate?.provenIndex ?? 0;
  const failing = processes.filter((it) => it.isConnected && latestWork.failingInstances.has(it.instance));
  const failingInstances = instancesOf(failing).toSorted();
  if (isSuspected || app.failures.some(isOngoing)) {
    const affectedInstances = failing.length === 0 ? findAffectedInstances(recentCounts) : undefined;
    return { provenIndex: previousIndex, isSuspected: isSuspected || undefined, failingInstances, affectedInstances };
  }
  const provenIndex = findProvenIndex(previousIndex, context);
  // Each change of the gate is written to the log, so single failures are listed only while a trial can need them.
  const mayHaveTrial = untested.some(({ index }) => index > provenIndex);
  return mayHaveTrial && failing.length > 0 ? { provenIndex, failingInstances } : { provenIndex };
}

/** Returns the log index up to which all changes have done good work. It stops before the first unproven change. */
function findProvenIndex(previousIndex: number, context: AppContext): number {
  const { app, processes, untested } = context;
  // A service that does not load its agent's configs is asked to report only once the app has a gate.
  const haveAllReported = app.gate !== undefined && processes.some(({ report }) => report !== null);
  const needsNoWork = haveAllReported && !countsRequests(context);
  const isProven = (change: UntestedChange): boolean => {
    const { count, healthyMs } = sumCountedWork(app.work, change, { from: change.at, to: Infinity });
    return needsNoWork || (count >= minSampleSize && healthyMs >= minProofMs);
  };
  const firstUnproven = untested.find((change) => change.index > previousIndex && !isProven(change));
  const proven = untested.filter(({ index }) => index < (firstUnproven?.index ?? Infinity));
  return Math.max(previousIndex, ...proven.map(({ index }) => index));
}
