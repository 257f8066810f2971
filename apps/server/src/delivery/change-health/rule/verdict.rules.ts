// Judges one app in one step: it ends the failures that are over, turns conclusive symptoms into new failures with
// their suspects, and records the work of an app that has neither.
import { isSuspicious } from '../../judging/failures.rules';
import { findOutlier } from '../../judging/outlier.rules';
import { withBaseline } from './baseline.rules';
import { recordWork } from './counted-work.rules';
import { affectsWholeApp, findEndedProcesses, findReportedFailures, hasEndedProcesses } from './failed-processes.rules';
import {
  findFailedWork,
  findPriorFailures,
  inheritedSuspicionOf,
  isDeteriorating,
  stepTracks,
} from './failed-work.rules';
import type { Track } from './failed-work.rules';
import { withoutRestartedAway } from './pending.rules';
import { stepStreaks, withRecoveries } from './recovery.rules';
import type { Streaks } from './recovery.rules';
import { groupRestarted } from './restarts.rules';
import { takeSamples } from './samples.rules';
import type { LastReports } from './samples.rules';
import { toAppView, updatePoolStarts } from './stage.rules';
import type { AppContext, PoolStarts, Symptom } from './stage.rules';
import { covers, findSuspects, indexesOf, isSameKind, toFailure } from './suspects.rules';
import { isOngoing, watchMs } from './window.rules';
import type { WatchedApp } from './window.rules';

export interface AppLedger {
  readonly lastReports: LastReports;
  readonly tracks: readonly Track[];
  readonly streaks: Streaks;
  readonly poolStarts: PoolStarts;
  /** The index of the newest change that the app uses. */
  readonly readIndex?: number | undefined;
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
  const context = { ...input, app: withBaseline(input), processes: groupRestarted(input, poolStarts) };
  const view = toAppView({ ...context, processes: withoutRestartedAway(context) }, poolStarts);
  const readIndex = context.readChanges.at(-1)?.index ?? previous.readIndex;
  const step = {
    ...takeSamples(context, previous.lastReports),
    priorFailures: findPriorFailures(context),
    hasNewChange: readIndex !== previous.readIndex,
  };
  const tracks = stepTracks(previous.tracks, context, view, step);
  const streaks = stepStreaks(previous.streaks, context.app, view, step);
  const ledger = { lastReports: step.lastReports, tracks, streaks, poolStarts, readIndex };

  const recovered = withRecoveries(context, view, streaks);
  // The remaining debts of a failure that is over must not raise it again.
  if (recovered !== context.app)
    return { app: recovered, ledger: { ...ledger, tracks: tracks.filter(isDeteriorating) } };

  const symptoms = [
    ...findReportedFailures(context),
    ...findEndedProcesses(context, view),
    ...findFailedWork(tracks, context, view, step),
  ];
  const app = symptoms.filter(({ isConclusive }) => isConclusive).reduce(addFailure, context.app);
  const suspicions = symptoms.filter((symptom) => !isExplained(symptom, app));
  const isFailing = app.failures.filter(isOngoing).some(affectsWholeApp);
  const worksWell = !isFailing && !tracks.some(isDeteriorating);
  const suspicious = tracks.map(({ scorecard }) => scorecard).filter((it) => isSuspicious(it, view));
  return {
    app: {
      ...app,
      ...summarizeSuspicions(suspicions, context),
      outlier: findOutlier(view, suspicious),
      work: worksWell ? recordWork({ ...context, app }, step) : app.work,
    },
    ledger,
  };
}

/** Returns when the app began to show signs of a failure, however slight, or Infinity if it shows none. */
export const signsSinceOf = ({ suspectedSince = Infinity }: WatchedApp, { tracks }: AppLedger): number =>
  Math.min(suspectedSince, ...tracks.map(({ onset }) => onset?.at ?? Infinity));

function summarizeSuspicions(
  suspicions: readonly Symptom[],
  context: AppContext,
): Pick<WatchedApp, 'suspectedSince' | 'unreported'> {
  if (suspicions.length === 0) return { suspectedSince: inheritedSuspicionOf(context), unreported: undefined };
  const ofLosses = suspicions.find(({ failure }) => hasEndedProcesses(failure));
  return {
    suspectedSince: Math.min(...suspicions.map(({ failure }) => failure.onsetAt)),
    unreported: ofLosses && indexesOf(findSuspects(ofLosses, context.app)),
  };
}

/** Returns whether a symptom is part of an ongoing failure, which is announced only once. */
function isExplained(symptom: Symptom, app: WatchedApp): boolean {
  const ongoing = app.failures.filter(isOngoing);
  if (ongoing.length === 0) return false;
  const [suspect] = indexesOf(findSuspects(symptom, app));
  return ongoing.some(
    (known) =>
      isSameKind(known, symptom) || (suspect === undefined ? covers(known, symptom) : known.suspects.includes(suspect)),
  );
}

function addFailure(app: WatchedApp, symptom: Symptom): WatchedApp {
  if (isExplained(symptom, app)) return app;
  const failures = [...app.failures, toFailure(symptom, app)];
  if (failures.length <= maxFailures) return { ...app, failures };
  const oldest = failures.find((failure) => !isOngoing(failure));
  if (!oldest) return app;
  // Without the work in its ten minutes, a suspect of the forgotten failure cannot look harmless.
  const work = app.work.filter(({ from }) => from > oldest.onsetAt + watchMs);
  return { ...app, work, failures: failures.filter((failure) => failure !== oldest) };
}
