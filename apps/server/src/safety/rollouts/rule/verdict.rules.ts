// Decides whether a stage has passed, must wait, or halts the rollout. Holders are the processes that have the change.
// `judge` takes four steps:
// 1. It updates each app's progress, and collects findings: evidence against the change, such as holders that crash.
// 2. It halts on a rejection, a cluster outage, a conclusive finding or a failed check.
// 3. Otherwise, the stage passes if its time is up, nothing suggests harm, and the holders have proved healthy. Until
//    then it waits, and it halts after an extra hour.
// 4. It picks instances to replace lost holders.
//
// Terms:
// - `Progress` is the stored state of the rollout, and `AppProgress` that of one app (progress.rules.ts). An instance
//   is a holder if its rank, a hash of its name, is low enough, or if it is picked by name.
// - `Evidence` is what the nodes observe now (evidence.rules.ts). Its times are on the leader's clock, as stored ones
//   are.
// - A `RolloutAppView` has an app's progress as `app`, together with its processes. It also has the rollout as `trial`,
//   its name in the shared rules of ../../judging. A `JudgedApp` adds the findings.
// - A reader is a healthy holder that has read the change. A pending holder needs a restart to use it
//   (restarts.rules.ts).
// - An obstacle is the reason why a stage has not passed (obstacles.rules.ts).
import { groupBy } from '../../../common/group-by';
import { judgeExits } from '../../judging/exits.rules';
import { isSuspicious } from '../../judging/failures.rules';
import { judgeLosses } from '../../judging/loss-comparison.rules';
import { findLosses, type Loss } from '../../judging/losses.rules';
import { findOutlier } from '../../judging/outlier.rules';
import { joinWorkers } from '../../judging/pools.rules';
import {
  hasDropped,
  hasReadChange,
  type InstanceName,
  instancesOf,
  isCurrentHolder,
  isHealthy,
  isLive,
  nameOf,
  type ObservedProcess,
} from '../../judging/process.rules';
import type { SuspiciousScorecard } from '../../judging/scorecard.rules';
import type { AppBaseline } from '../../judging/trial.rules';
import { takeBaselineIfMissing } from './app-baseline.rules';
import { requiredResults } from './check-results.rules';
import { findBlindSpots, findMeasured } from './coverage.rules';
import { joinEarly, maxApps, newApp } from './cuts.rules';
import { withoutEndedFailures } from './ended-failures.rules';
import type { Evidence, RolloutAppView } from './evidence.rules';
import { judgeFailedWork, summarizeFailures } from './failed-work.rules';
import { listHiddenOutcomes } from './hidden-outcomes.rules';
import { limitControls, updatePicked, withCleanExits, withMissingHolders } from './holders.rules';
import type { StageScorecard } from './ledger.rules';
import { findObstacle, joinSentences, type JudgedApp, lacksReader, type Obstacle } from './obstacles.rules';
import type { AppProgress, Progress } from './progress.rules';
import { findPendingHolders, findRestartingHolders } from './restarts.rules';
import { nextWaitingApp, pickSuccessors } from './successors.rules';
import { describeFailedTurn } from './turns.rules';

export type Outcome =
  | { readonly kind: 'halt'; readonly reason: string; readonly isTimeout?: true }
  | ({ readonly kind: 'wait' } & Obstacle)
  | { readonly kind: 'pass' };

export interface Verdict {
  readonly outcome: Outcome;
  /** The progress to store: with new holders while the rollout continues, and with caveats once it has finished. */
  readonly apps: readonly AppProgress[];
}

const maxWaitMs = 3_600_000;

export const describeRejection = (holder: InstanceName, reason: string | null | undefined): string =>
  `${nameOf(holder)} rejected the change${reason ? `: ${reason}` : '.'}`;

/** Each scorecard has the recent failures of one signal in one app. See ../../judging/scorecard.rules.ts. */
export function judge(rollout: Progress, evidence: Evidence, scorecards: readonly StageScorecard[]): Verdict {
  const views = viewsOf(rollout, evidence);
  if (evidence.gap !== null) return judgeWithMissingReports(rollout, views, evidence);
  const scorecardsByApp = groupBy(scorecards, ({ app }) => app);
  const scorecardsOf = ({ app: appName }: AppProgress): readonly StageScorecard[] => scorecardsByApp.get(appName) ?? [];
  const judged = views.map((view) => judgeApp(view, scorecardsOf(view.app)));

  const reason = findHaltReason(rollout, judged, evidence);
  if (reason) return { outcome: { kind: 'halt', reason }, apps: judged.map(({ app }) => app) };
  const outcome = decideStageOutcome(rollout, judged, evidence);
  const isFinished = outcome.kind === 'pass' && rollout.percent === 100;
  return {
    outcome,
    apps: isFinished
      ? judged.map(toFinishedApp)
      : pickHolders(judged, needsAnotherApp(rollout, judged, outcome, evidence.now)),
  };
}

/**
 * `evidence.gap` says why reports may be missing, such as an unreachable node. Its instances would look lost, so no
 * findings are collected. The stage cannot pass, but the other reasons to halt still apply.
 */
function judgeWithMissingReports(rollout: Progress, views: readonly RolloutAppView[], evidence: Evidence): Verdict {
  const unjudged = views.map((view) => ({ ...view, scorecards: [], findings: [] }));
  const reason = findHaltReason(rollout, unjudged, evidence);
  // A halt stores the apps that have appeared meanwhile, so that its report lists them.
  if (reason) return { outcome: { kind: 'halt', reason }, apps: views.map(({ app }) => app) };
  const apps = rollout.apps.map((app) => withCleanExits(app, evidence));
  return { outcome: decideStageOutcome(rollout, unjudged, evidence), apps };
}

/** Returns whether the stage is overdue because no holder reads the change, or none does the required work. */
function needsAnotherApp(rollout: Progress, judged: readonly RolloutAppView[], outcome: Outcome, now: number): boolean {
  if (outcome.kind !== 'wait' || now < rollout.stageEndsAt) return false;
  // The stage waits for pending holders to restart. Another app helps only if the obstacle is that no app has a reader:
  // a rollout that requires work (`requireWork`) also waits for the restart if one has.
  if (outcome.cause === 'restart') return lacksReader(rollout, judged);
  return outcome.cause === 'no-reader' || outcome.cause === 'no-work';
}

/**
 * Replaces the holders that are gone. An app with one instance normally waits for the last stage, but if the stage
 * needs another app, one such app joins early: it gets a holder now.
 */
function pickHolders(judged: readonly RolloutAppView[], isAppNeeded: boolean): readonly AppProgress[] {
  const joining = isAppNeeded ? nextWaitingApp(judged) : undefined;
  const views = judged.map((view) => (view === joining ? { ...view, app: joinEarly(view.app) } : view));
  return views.map(pickSuccessors);
}

/**
 * Returns a view of each app, including new ones: its stored progress (`app`) with its processes. A holder that no node
 * knows is added as a disconnected process, so that it counts as lost.
 */
function viewsOf(rollout: Progress, { processes, turns, recoveredApps, now }: Evidence): readonly RolloutAppView[] {
  const processesByApp = groupBy(processes, ({ app: appName }) => appName);
  const knownNames = new Set(rollout.apps.map(({ app: appName }) => appName));
  // A new app is skipped if all its processes have said goodbye. A goodbye does not list the configs that the process
  // used, so the change may not concern that app.
  const lateApps = [...processesByApp]
    .filter(([name, appProcesses]) => !knownNames.has(name) && appProcesses.some(({ hasLeft }) => !hasLeft))
    .map(([name]) => newApp(name));
  return [...rollout.apps, ...lateApps].slice(0, maxApps).map((progress) => {
    const appProcesses = processesByApp.get(progress.app) ?? [];
    const known = withMissingHolders(progress, appProcesses, now);
    const hasRecovered = recoveredApps?.has(progress.app);
    return {
      trial: rollout,
      rollout,
      app: progress,
      processes: known,
      turns: turns?.get(progress.app),
      hasRecovered,
      now,
    };
  });
}

/**
 * Collects findings from three sources: losses (processes that crashed or went silent), failed work and clean exits.
 */
function judgeApp(observed: RolloutAppView, scorecards: readonly StageScorecard[]): JudgedApp {
  // A supervisor such as gunicorn replaces its workers often, so each series of workers is judged as one process.
  const view = { ...observed, processes: joinWorkers(observed.processes) };
  const losses = findLosses(view);
  const suspicious = scorecards.filter((scorecard) => isSuspicious(scorecard, view));
  const findings = [...judgeLosses(view, losses), ...judgeFailedWork(view, suspicious), ...judgeExits(view)];
  const app = { ...updateProgress(view, losses, suspicious), ...summarizeCounts(observed, scorecards) };
  return { ...view, app, scorecards, findings };
}

/** Takes the view from before `joinWorkers`, because each worker has its own counts. */
function summarizeCounts(view: RolloutAppView, scorecards: readonly StageScorecard[]): Partial<AppProgress> {
  // The failure shares and the throughput from before the change are measured once, and then stored.
  const storedBaseline: AppBaseline = view.app;
  const baseline = takeBaselineIfMissing(view) ?? storedBaseline;
  const { earlierRates } = baseline;
  const earlierShares = withoutEndedFailures(baseline, scorecards, view);
  // Records which signals have had enough data, so that a finished rollout can name the others.
  const measured = findMeasured(view, scorecards);
  return { earlierShares, earlierRates, ...measured, hiddenOutcomes: listHiddenOutcomes(view.app, view.processes) };
}

/** Returns the app's next state for the log. The fields are independent, and `AppProgress` describes each of them. */
function updateProgress(
  view: RolloutAppView,
  losses: readonly Loss[],
  suspicious: readonly SuspiciousScorecard[],
): AppProgress {
  // A new leader reads these from the log, and continues with the failures that have already begun.
  const { failingSince, failingGroups } = summarizeFailures(suspicious);
  const pendingHolders = findPendingHolders(view);
  const restartingHolders = findRestartingHolders(view);
  return {
    ...view.app,
    // The holders that the log lists by name, and which of them have crashed or shut down.
    picked: updatePicked(view, losses),
    // In a large app, only a sample of the controls reports: those from this rank up.
    controlCut: limitControls(view),
    isRead: view.app.isRead || view.processes.some(hasReadChange),
    pendingHolders: pendingHolders.length > 0 ? pendingHolders : undefined,
    restartingHolders: restartingHolders.length > 0 ? restartingHolders : undefined,
    takesTurns:
      view.app.takesTurns ?? view.processes.find(({ role, takesTurns }) => role === 'holder' && takesTurns)?.takesTurns,
    // The one instance that fails for its own reasons, if any.
    outlier: findOutlier(view, suspicious),
    failingSince,
    failingGroups,
  };
}

function findHaltReason(
  { checks }: Progress,
  judged: readonly JudgedApp[],
  { processes, checkResults, now }: Evidence,
): string | undefined {
  const rejecting = processes.find(({ report }) => report?.status === 'rejected');
  if (rejecting) return describeRejection(rejecting, rejecting.report?.reason);
  const failedTurn = judged.map(describeFailedTurn).find((text) => text !== undefined);
  if (failedTurn) return failedTurn;
  if (haveMostHoldersDropped(processes, now))
    return 'An outage interrupted the rollout: its instances reached no working node for a minute, and returned to the published values. Check the nodes and the network, then start it again.';
  const finding = judged.flatMap(({ findings }) => findings).find(({ isConclusive }) => isConclusive);
  if (finding) return joinSentences(finding.text, finding.advice);
  return findFailedCheck(checks, checkResults);
}

/** A holder drops the change if it reaches no node for a minute. It never takes it again, so waiting cannot help. */
function haveMostHoldersDropped(processes: readonly ObservedProcess[], now: number): boolean {
  const holders = processes.filter(({ role, hasLeft }) => role === 'holder' && !hasLeft);
  const dropped = holders.filter(hasDropped);
  // `isLive` excludes the holders that have dropped it.
  const live = holders.filter((holder) => isLive(holder, now));
  return dropped.length > live.length;
}

function findFailedCheck(checks: Progress['checks'], checkResults: Evidence['checkResults']): string | undefined {
  for (const { name } of checks) {
    const bad = checkResults.get(name)?.filter(({ outcome }) => outcome === 'bad') ?? [];
    if (bad.length >= requiredResults)
      return `The check ${JSON.stringify(name)} failed ${requiredResults} times: ${bad.at(-1)?.detail}`;
  }
  return undefined;
}

function decideStageOutcome(rollout: Progress, judged: readonly JudgedApp[], evidence: Evidence): Outcome {
  const { now } = evidence;
  if (rollout.isPaused) return { kind: 'wait', cause: 'pause', waitingFor: 'The rollout is paused.' };
  const obstacle = findObstacle(rollout, judged, evidence);
  if (!obstacle) return { kind: 'pass' };
  if (now < rollout.stageEndsAt) return { kind: 'wait', ...obstacle };
  // The timeout restarts when a paused rollout is resumed (`stateChangedAt`), and whenever a restart turn finishes.
  const turnTimes = judged.flatMap(({ turns }) => turns?.lastFinishedAt ?? []);
  const timeoutAt = Math.max(rollout.stageEndsAt, rollout.stateChangedAt, ...turnTimes) + maxWaitMs;
  if (now >= timeoutAt) return { kind: 'halt', reason: `Waited for an hour. ${obstacle.waitingFor}`, isTimeout: true };
  return { kind: 'wait', ...obstacle, haltsAt: Math.min(timeoutAt, obstacle.haltsAt ?? Infinity) };
}

/** Adds the caveats of a finished rollout: the few holders that were not healthy, and what could not be measured. */
function toFinishedApp(view: JudgedApp): AppProgress {
  const { app, processes, scorecards, now } = view;
  const unhealthy = processes.filter((process) => isCurrentHolder(process, now) && !isHealthy(process));
  return { ...app, unhealthy: instancesOf(unhealthy), ...findBlindSpots(view, scorecards) };
}
