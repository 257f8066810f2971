// Judges one app after a published change, in one of the leader's steps, which are five seconds apart. window.rules.ts
// defines the terms. `judgeApp` does the following, in this order:
// 1. It measures the work since the previous step.
// 2. It ends the failures from which the app has recovered.
// 3. It turns conclusive symptoms into new failures, with their suspects. Other symptoms are only suspicions.
// 4. It records the work as good, if the app shows no sign of a failure, and advances the last good values.
//
// A symptom is evidence of a failure: an error that a process reports, processes that have ended, or failed work. A
// failure's suspects are the changes that may have caused it. Times are in milliseconds since the epoch.
import { isSuspicious } from '../../judging/failures.rules';
import { findOutlier } from '../../judging/outlier.rules';
import type { AppView } from '../../judging/trial.rules';
import { type RecentCounts, stepRecentCounts } from './affected-instances.rules';
import type { AppContext, Symptom } from './app-context.rules';
import { toAppView } from './app-view.rules';
import { withBaseline } from './baseline.rules';
import { recordWork } from './counted-work.rules';
import { findEndedProcesses } from './ended-processes.rules';
import { earliestOf } from './evidence.rules';
import {
  findFailedWork,
  findPriorFailures,
  hasWarmFailure,
  inheritedSuspicionOf,
  isDeteriorating,
  isSuspectedNow,
  ongoingOnsetOf,
  stepTracks,
  type Track,
  type TrackStep,
} from './failed-work.rules';
import { affectsWholeApp, hasEndedProcesses } from './failure-kinds.rules';
import { advanceLastGood } from './last-good.rules';
import type { PoolStarts } from './pool-starts.rules';
import { stepStreaks, type Streaks, withRecoveries } from './recovery.rules';
import { findReportedFailures } from './reported-failures.rules';
import { hasChange } from './running-values.rules';
import { countsRequests, type LastReports, type StepWork, sumRequests, takeSamples } from './samples.rules';
import { covers, findSuspects, indexesOf, isSameKind, toFailure, withLaterSuspects } from './suspects.rules';
import {
  type Failure,
  isFailingNow,
  isOngoing,
  type LastGood,
  type UntestedChange,
  type WatchedApp,
  watchMs,
} from './window.rules';
import { type LatestWork, noLatestWork, stepLatestWork, toGate } from './working.rules';

/** The leader's state of an app from one step to the next. It is not stored in the log. */
export interface AppLedger {
  /** The previous report of each process, from which its new work is derived. */
  readonly lastReports: LastReports;
  /**
   * The failed work of each signal (failed-work.rules.ts). A track has a `scorecard` of how much work was lost, and the
   * current `run` of failures.
   */
  readonly tracks: readonly Track[];
  /** The good work of each signal that has an ongoing failure. Enough of it proves a recovery (recovery.rules.ts). */
  readonly streaks: Streaks;
  /** When the first worker of each supervisor, such as gunicorn, started. */
  readonly poolStarts: PoolStarts;
  /** The log indexes of the untested changes that some process runs. */
  readonly runningIndexes: readonly number[];
  readonly latestWork: LatestWork;
  readonly recentCounts: RecentCounts;
}

export const newAppLedger: AppLedger = {
  lastReports: new Map(),
  tracks: [],
  streaks: new Map(),
  poolStarts: new Map(),
  runningIndexes: [],
  latestWork: noLatestWork,
  recentCounts: new Map(),
};

export interface JudgedApp {
  readonly app: WatchedApp;
  readonly lastGood: LastGood;
  readonly ledger: AppLedger;
}

const maxFailures = 10;

/** `previous.poolStarts` must already cover the context's processes. */
export function judgeApp(input: AppContext, previous: AppLedger): JudgedApp {
  const context = { ...input, app: withBaseline(input, previous.latestWork.total) };
  // The view is the input of the rules in ../../judging.
  const view = toAppView(context, previous.poolStarts);
  const { step, runningIndexes } = measureStep(context, previous);
  const latestWork = stepLatestWork(previous.latestWork, step.newWork, context);
  const recentCounts = stepRecentCounts(previous.recentCounts, step.newWork, context);

  const { app, tracks, streaks } = updateFailures(context, view, step, { ...previous, latestWork });
  const next = { ...context, app: { ...app, workedAt: latestWork.workedAt } };
  const isSuspected =
    tracks.some((track) => isSuspectedNow(track, view)) || inheritedSuspicionOf(context) !== undefined;
  return {
    app: { ...next.app, gate: toGate(next, latestWork, recentCounts, isSuspected) },
    lastGood: advanceLastGood(next, findOngoingSignsSince(app, tracks, context.now)),
    ledger: { ...previous, lastReports: step.lastReports, tracks, streaks, runningIndexes, latestWork, recentCounts },
  };
}

/** Returns the work since the previous step, and the untested changes that run now. */
function measureStep(
  context: AppContext,
  previous: AppLedger,
): { readonly step: TrackStep; readonly runningIndexes: readonly number[] } {
  const work = takeSamples(context, previous.lastReports);
  const runningIndexes = findRunningIndexes(previous.runningIndexes, work, context);
  const priorFailures = findPriorFailures(context);
  const hasNewChange = runningIndexes.some((index) => !previous.runningIndexes.includes(index));
  return { step: { ...work, priorFailures, hasNewChange }, runningIndexes };
}

/**
 * Ends the failures from which the app has recovered or, if there are none, looks for new ones. The ledger has the
 * `tracks` and `streaks` of the previous step, and the `latestWork` of this one.
 */
function updateFailures(
  context: AppContext,
  view: AppView,
  step: TrackStep,
  ledger: Pick<AppLedger, 'tracks' | 'streaks' | 'latestWork'>,
): Pick<AppLedger, 'tracks' | 'streaks'> & { readonly app: WatchedApp } {
  const allTracks = stepTracks(ledger.tracks, context, view, step);
  // The good work of the other instances proves no recovery while one still fails, or is down.
  const hasFailingInstance = [...ledger.latestWork.failingInstances.keys()].some(
    (name) => name !== context.app.outlier,
  );
  const streaks: Streaks = hasFailingInstance ? new Map() : stepStreaks(ledger.streaks, context.app, view, step);
  const recovered = hasFailingInstance ? context.app : withRecoveries(context, view, streaks);
  const hasRecovered = recovered !== context.app;

  // The tracks of a failure that is over are dropped, so that they do not raise it again. Symptoms wait for the next
  // step, because `view` still has the crashes from before the recovery.
  const tracks = hasRecovered ? allTracks.filter(isDeteriorating) : allTracks;
  const judged = hasRecovered ? recovered : judgeSymptoms(context, view, tracks, step);
  const failures = judged.failures.map((failure) => withRecoveryStart(failure, streaks, context, step));
  return { app: { ...judged, failures }, tracks, streaks };
}

/**
 * Returns the onset of the oldest sign of a failure that the app still shows. Unlike `signsSinceOf`, this includes
 * proven failures, and leaves out the runs that have ended.
 */
const findOngoingSignsSince = (app: WatchedApp, tracks: readonly Track[], now: number): number | undefined =>
  earliestOf([
    app.suspectedSince,
    ...app.failures.filter((it) => isOngoing(it) && affectsWholeApp(it)).map(({ onsetAt }) => onsetAt),
    ...tracks.map((track) => ongoingOnsetOf(track, now)),
  ]);

/** A change begins to run with its first request, because a service can take long to start. */
function findRunningIndexes(known: readonly number[], step: StepWork, context: AppContext): readonly number[] {
  const hasBegun = (change: UntestedChange): boolean =>
    known.includes(change.index) ||
    !countsRequests(context) ||
    sumRequests(step.newWork.filter(({ values }) => hasChange(values, change))).all > 0;
  const loaded = context.untested.filter((change) => step.running.some((values) => hasChange(values, change)));
  return indexesOf(loaded.filter(hasBegun));
}

/**
 * Notes whether the failure seems to be over. If it returns, and not with a cold start, the changes that have arrived
 * since are suspects too.
 */
function withRecoveryStart(failure: Failure, streaks: Streaks, context: AppContext, step: TrackStep): Failure {
  if (!isOngoing(failure)) return failure;
  const recoveringSince = streaks.get(failure.signal)?.since;
  const hasReturned =
    recoveringSince === undefined &&
    failure.recoveringSince !== undefined &&
    hasWarmFailure(failure.signal, context, step);
  return { ...(hasReturned ? withLaterSuspects(failure, context) : failure), recoveringSince };
}

/** Returns the app with its new failures and suspicions or, if it has none, with the good work of this step. */
function judgeSymptoms(context: AppContext, view: AppView, tracks: readonly Track[], step: TrackStep): WatchedApp {
  const symptoms = [
    ...findReportedFailures(context),
    ...findEndedProcesses(context, view),
    ...findFailedWork(tracks, context, view, step),
  ];
  const app = symptoms
    .filter(({ isConclusive }) => isConclusive)
    .reduce((known, symptom) => addFailure({ ...context, app: known }, symptom), context.app);
  const suspicions = symptoms.filter((symptom) => !isPartOfOngoingFailure(symptom, app));

  const isFailing = app.failures.filter(isFailingNow).some(affectsWholeApp);
  const worksWell = !isFailing && !tracks.some(isDeteriorating);
  const suspicious = tracks.map(({ scorecard }) => scorecard).filter((it) => isSuspicious(it, view));
  return {
    ...app,
    ...summarizeSuspicions(suspicions, context),
    // An outlier is one instance that fails for its own reasons, such as a broken machine.
    outlier: findOutlier(view, suspicious),
    work: worksWell ? recordWork({ ...context, app }, step) : app.work,
  };
}

/** Returns when the app began to show signs of a failure, however slight, or undefined if it shows none. */
export const signsSinceOf = ({ suspectedSince }: WatchedApp, { tracks }: AppLedger): number | undefined =>
  earliestOf([suspectedSince, ...tracks.map(({ run }) => run?.onsetAt)]);

/**
 * Returns when the oldest suspicion began and, as `unreported`, the changes that ended processes may have read before
 * they could report it. A new leader keeps the previous one's suspicion until it has evidence of its own.
 */
function summarizeSuspicions(
  suspicions: readonly Symptom[],
  context: AppContext,
): Pick<WatchedApp, 'suspectedSince' | 'unreported'> {
  if (suspicions.length === 0) return { suspectedSince: inheritedSuspicionOf(context), unreported: undefined };
  const endedProcesses = suspicions.find(({ failure }) => hasEndedProcesses(failure));
  return {
    suspectedSince: Math.min(...suspicions.map(({ failure }) => failure.onsetAt)),
    unreported: endedProcesses && indexesOf(findSuspects(endedProcesses, context.app)),
  };
}

/**
 * A failure is announced only once, however many symptoms it has. A symptom belongs to an ongoing failure of the same
 * kind, or to one whose suspects include the symptom's most likely suspect. A symptom without a suspect belongs to any
 * failure that can explain it.
 */
function isPartOfOngoingFailure(symptom: Symptom, app: WatchedApp): boolean {
  const ongoing = app.failures.filter(isOngoing);
  if (ongoing.length === 0) return false;
  if (ongoing.some((known) => isSameKind(known, symptom))) return true;
  const [mainSuspect] = indexesOf(findSuspects(symptom, app));
  if (mainSuspect === undefined) return ongoing.some((known) => covers(known, symptom));
  return ongoing.some(({ suspects }) => suspects.includes(mainSuspect));
}

/** A full list makes room by forgetting the oldest failure that is over. */
function addFailure(context: AppContext, symptom: Symptom): WatchedApp {
  const { app } = context;
  if (isPartOfOngoingFailure(symptom, app)) return app;
  const failures = [...app.failures, toFailure(symptom, context)];
  if (failures.length <= maxFailures) return { ...app, failures };
  const oldest = failures.find((failure) => !isOngoing(failure));
  if (!oldest) return app;
  // The good work up to ten minutes after the forgotten failure began is dropped too. With that work and without the
  // failure, its suspects would look harmless.
  const work = app.work.filter(({ from }) => from > oldest.onsetAt + watchMs);
  return { ...app, work, failures: failures.filter((failure) => failure !== oldest) };
}
