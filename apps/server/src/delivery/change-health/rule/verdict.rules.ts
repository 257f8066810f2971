// Judges one app after a published change, in one of the leader's steps, which are five seconds apart. window.rules.ts
// defines the terms. `judgeApp` does the following, in this order:
// 1. It measures the work since the previous step.
// 2. It ends the failures from which the app has recovered.
// 3. It turns conclusive symptoms into new failures, with their suspects. Other symptoms are only suspicions.
// 4. It records the work as good, if the app shows no sign of a failure.
//
// A symptom is evidence of a failure: an error that a process reports, processes that have ended, or failed work. A
// failure's suspects are the changes that may have caused it. Times are in milliseconds since the epoch.
import { isSuspicious } from '../../judging/failures.rules';
import { findOutlier } from '../../judging/outlier.rules';
import type { AppContext, Symptom } from './app-context.rules';
import { toAppView, updatePoolStarts } from './app-view.rules';
import type { PoolStarts } from './app-view.rules';
import { withBaseline } from './baseline.rules';
import { recordWork } from './counted-work.rules';
import { findEndedProcesses } from './ended-processes.rules';
import { earliestOf } from './evidence.rules';
import {
  findFailedWork,
  findPriorFailures,
  inheritedSuspicionOf,
  isDeteriorating,
  stepTracks,
} from './failed-work.rules';
import type { Track } from './failed-work.rules';
import { affectsWholeApp, hasEndedProcesses } from './failure-kinds.rules';
import { withoutStoppedForRestart } from './pending.rules';
import { stepStreaks, withRecoveries } from './recovery.rules';
import type { Streaks } from './recovery.rules';
import { findReportedFailures } from './reported-failures.rules';
import { groupRestarted } from './restarts.rules';
import { takeSamples } from './samples.rules';
import type { LastReports } from './samples.rules';
import { covers, findSuspects, indexesOf, isSameKind, toFailure } from './suspects.rules';
import { isOngoing, watchMs } from './window.rules';
import type { WatchedApp } from './window.rules';

/** What the leader remembers about an app from one step to the next. It is not stored in the log. */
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
  /** The log index of the newest change that the app uses. */
  readonly lastReadIndex?: number | undefined;
}

export const newAppLedger: AppLedger = {
  lastReports: new Map(),
  tracks: [],
  streaks: new Map(),
  poolStarts: new Map(),
};

const maxFailures = 10;

export function judgeApp(input: AppContext, previous: AppLedger): { app: WatchedApp; ledger: AppLedger } {
  const poolStarts = updatePoolStarts(previous.poolStarts, input.processes);
  // The processes that have restarted with a change form a group, so that the others do not dilute their failures.
  const context = { ...input, app: withBaseline(input), processes: groupRestarted(input, poolStarts) };
  // The view is the input of the rules in ../../judging. It omits the processes that were merely stopped to restart.
  const view = toAppView({ ...context, processes: withoutStoppedForRestart(context) }, poolStarts);
  const lastReadIndex = context.readChanges.at(-1)?.index ?? previous.lastReadIndex;
  const step = {
    ...takeSamples(context, previous.lastReports),
    priorFailures: findPriorFailures(context),
    hasNewChange: lastReadIndex !== previous.lastReadIndex,
  };
  const tracks = stepTracks(previous.tracks, context, view, step);
  const streaks = stepStreaks(previous.streaks, context.app, view, step);
  const ledger = { lastReports: step.lastReports, tracks, streaks, poolStarts, lastReadIndex };

  const recovered = withRecoveries(context, view, streaks);
  const hasRecovered = recovered !== context.app;
  // The tracks of a failure that is over are dropped, so that they do not raise it again. Symptoms wait for the next
  // step, because `view` still has the crashes from before the recovery.
  if (hasRecovered) return { app: recovered, ledger: { ...ledger, tracks: tracks.filter(isDeteriorating) } };

  const symptoms = [
    ...findReportedFailures(context),
    ...findEndedProcesses(context, view),
    ...findFailedWork(tracks, context, view, step),
  ];
  const app = symptoms.filter(({ isConclusive }) => isConclusive).reduce(addFailure, context.app);
  const suspicions = symptoms.filter((symptom) => !isPartOfOngoingFailure(symptom, app));
  const isFailing = app.failures.filter(isOngoing).some(affectsWholeApp);
  const worksWell = !isFailing && !tracks.some(isDeteriorating);
  const suspicious = tracks.map(({ scorecard }) => scorecard).filter((it) => isSuspicious(it, view));
  return {
    app: {
      ...app,
      ...summarizeSuspicions(suspicions, context),
      // An outlier is one instance that fails for its own reasons, such as a broken machine.
      outlier: findOutlier(view, suspicious),
      work: worksWell ? recordWork({ ...context, app }, step) : app.work,
    },
    ledger,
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
function addFailure(app: WatchedApp, symptom: Symptom): WatchedApp {
  if (isPartOfOngoingFailure(symptom, app)) return app;
  const failures = [...app.failures, toFailure(symptom, app)];
  if (failures.length <= maxFailures) return { ...app, failures };
  const oldest = failures.find((failure) => !isOngoing(failure));
  if (!oldest) return app;
  // The good work up to ten minutes after the forgotten failure began is dropped too. With that work and without the
  // failure, its suspects would look harmless.
  const work = app.work.filter(({ from }) => from > oldest.onsetAt + watchMs);
  return { ...app, work, failures: failures.filter((failure) => failure !== oldest) };
}
