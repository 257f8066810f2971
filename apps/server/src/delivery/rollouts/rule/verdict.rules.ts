// Decides whether a stage has passed, must wait, or halts the rollout. `judge` does this in four steps:
// 1. It collects each app's findings: evidence against the change, such as holders that crash or fail their work.
// 2. It halts on a rejection, an outage, a conclusive finding or a failed check.
// 3. Otherwise, the stage passes if its time is up, nothing suggests harm, and the holders have proved healthy. Until
//    then it waits, and it halts after an extra hour.
// 4. It updates each app's progress, for example by picking instances to replace lost holders.
import type { Account } from './account.rules';
import { takeBaseline } from './baseline.rules';
import { requiredResults } from './check-results.rules';
import { findBlindSpots, findMeasured } from './coverage.rules';
import { joinEarly, maxApps, newApp } from './cuts.rules';
import { groupBy, hasDropped, hasReadChange, instancesOf, isLive, nameOf } from './evidence.rules';
import type { Evidence, InstanceName, ObservedProcess } from './evidence.rules';
import { judgeExits } from './exits.rules';
import { findOutlier, isSuspicious, judgeDebts, summarizeFailures } from './failures.rules';
import { limitControls, nextWaitingApp, pickSuccessors, updatePicked, withMissingHolders } from './holders.rules';
import { findLosses, judgeLosses } from './losses.rules';
import type { AppView } from './losses.rules';
import { findObstacle, isCurrentHolder, isHealthy, joinSentences } from './obstacles.rules';
import type { JudgedApp, Obstacle } from './obstacles.rules';
import type { AppProgress, Progress } from './progress.rules';

export type Outcome =
  | { readonly kind: 'halt'; readonly reason: string; readonly isTimeout?: true }
  | ({ readonly kind: 'wait' } & Obstacle)
  | { readonly kind: 'pass' };

export interface Verdict {
  readonly outcome: Outcome;
  /** The apps, brought up to date. */
  readonly apps: readonly AppProgress[];
}

const maxWaitMs = 3_600_000;

export const describeRejection = (holder: InstanceName, reason: string | null | undefined): string =>
  `${nameOf(holder)} rejected the change${reason ? `: ${reason}` : '.'}`;

/** Each of the `accounts` has the recent failures of one signal in one app. See account.rules.ts. */
export function judge(rollout: Progress, evidence: Evidence, accounts: readonly Account[]): Verdict {
  const views = viewsOf(rollout, evidence);
  if (evidence.gap !== null) return judgeWithMissingReports(rollout, views, evidence);
  const accountsByApp = groupBy(accounts, ({ app }) => app);
  const judged = views.map((view) => judgeApp(view, accountsByApp.get(view.app.app) ?? []));

  const reason = findHaltReason(rollout, judged, evidence);
  if (reason) return { outcome: { kind: 'halt', reason }, apps: judged.map(({ app }) => app) };
  const outcome = decideStageOutcome(rollout, judged, evidence);
  const isFinished = outcome.kind === 'pass' && rollout.percent === 100;
  return { outcome, apps: isFinished ? judged.map(toFinishedApp) : pickHolders(judged, outcome) };
}

/**
 * `evidence.gap` says why reports may be missing, such as an unreachable node. Its instances would look lost, so no
 * findings are collected. The stage cannot pass, but the other reasons to halt still apply.
 */
function judgeWithMissingReports(rollout: Progress, views: readonly AppView[], evidence: Evidence): Verdict {
  const unjudged = views.map((view) => ({ ...view, accounts: [], findings: [] }));
  const reason = findHaltReason(rollout, unjudged, evidence);
  if (reason) return { outcome: { kind: 'halt', reason }, apps: views.map(({ app }) => app) };
  // A halt records any new apps for its report. Otherwise the stored progress stays as it is until reports are complete.
  return { outcome: decideStageOutcome(rollout, unjudged, evidence), apps: rollout.apps };
}

/**
 * Replaces the holders that are gone. An app with one instance normally waits for the last stage, but if no holder
 * reads the change, one such app joins early.
 */
function pickHolders(apps: readonly AppView[], outcome: Outcome): readonly AppProgress[] {
  const needsReader = outcome.kind === 'wait' && outcome.cause === 'no-reader';
  const joining = needsReader ? nextWaitingApp(apps) : undefined;
  const views = apps.map((view) => (view === joining ? { ...view, app: joinEarly(view.app) } : view));
  return views.map(pickSuccessors);
}

/** Includes the apps that have appeared since the stage began. */
function viewsOf(rollout: Progress, { processes, now }: Evidence): readonly AppView[] {
  const byApp = groupBy(processes, ({ app }) => app);
  const known = new Set(rollout.apps.map(({ app }) => app));
  // Apps that are known only from shutdown reports are skipped, because those do not say which configs they used.
  const lateApps = [...byApp]
    .filter(([app, appProcesses]) => !known.has(app) && appProcesses.some(({ hasLeft }) => !hasLeft))
    .map(([app]) => newApp(app));
  return [...rollout.apps, ...lateApps]
    .slice(0, maxApps)
    .map((app) => ({ rollout, app, processes: withMissingHolders(app, byApp.get(app.app) ?? [], now), now }));
}

/**
 * Updates the app's progress, and collects findings from three sources: losses (processes that crashed or went silent),
 * debts (failed work) and clean exits. The findings are based on the progress from before the update.
 */
function judgeApp(view: AppView, accounts: readonly Account[]): JudgedApp {
  const { rollout, processes, now } = view;
  const losses = findLosses(view);
  const suspicious = accounts.filter((account) => isSuspicious(account, rollout));
  const app: AppProgress = {
    ...view.app,
    picked: updatePicked(view, losses),
    // In a large app, only a sample of the controls reports. This threshold selects them.
    controlCut: limitControls(view),
    isRead: view.app.isRead || processes.some(hasReadChange),
    outlier: findOutlier(view, suspicious),
    // These store the app's baseline, which signals have enough data, and since when each signal has been failing.
    ...takeBaseline(view),
    ...findMeasured(view),
    ...summarizeFailures(suspicious),
  };
  const findings = [...judgeLosses(view, losses), ...judgeDebts(view, suspicious), ...judgeExits(view)];
  return { rollout, app, processes, now, accounts, findings };
}

function findHaltReason(
  { checks }: Progress,
  apps: readonly JudgedApp[],
  { processes, checkResults, now }: Evidence,
): string | undefined {
  const rejecting = processes.find(({ report }) => report?.status === 'rejected');
  if (rejecting) return describeRejection(rejecting, rejecting.report?.reason);
  if (haveMostHoldersDropped(processes, now))
    return 'An outage interrupted the rollout: its instances reached no working node for a minute, and returned to the published values. Check the nodes and the network, then start it again.';
  const finding = apps.flatMap(({ findings }) => findings).find(({ isConclusive }) => isConclusive);
  if (finding) return joinSentences(finding.text, finding.advice);
  return findFailedCheck(checks, checkResults);
}

/** A holder drops the candidate if it reaches no node for a minute. It never takes it again, so waiting cannot help. */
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

function decideStageOutcome(rollout: Progress, apps: readonly JudgedApp[], evidence: Evidence): Outcome {
  const { now } = evidence;
  if (rollout.isPaused) return { kind: 'wait', cause: 'pause', waitingFor: 'The rollout is paused.' };
  const obstacle = findObstacle(rollout, apps, evidence);
  if (!obstacle) return { kind: 'pass' };
  if (now < rollout.stageEndsAt) return { kind: 'wait', ...obstacle };
  // Resuming a paused rollout changes its state, and so restarts the timeout.
  const timeoutAt = Math.max(rollout.stageEndsAt, rollout.stateChangedAt) + maxWaitMs;
  if (now >= timeoutAt) return { kind: 'halt', reason: `Waited for an hour. ${obstacle.waitingFor}`, isTimeout: true };
  return { kind: 'wait', ...obstacle, haltsAt: Math.min(timeoutAt, obstacle.haltsAt ?? Infinity) };
}

/** Adds the caveats of a finished rollout: the few holders that were not healthy, and what could not be measured. */
function toFinishedApp(view: JudgedApp): AppProgress {
  const { app, processes, accounts, now } = view;
  const unhealthy = processes.filter((process) => isCurrentHolder(process, now) && !isHealthy(process));
  return { ...app, unhealthy: instancesOf(unhealthy), ...findBlindSpots(view, accounts) };
}
