// Decides whether a stage has passed, must wait, or halts the rollout. `judge` does this in four steps:
// 1. It collects each app's findings: evidence against the change, such as holders that crash or fail their work.
// 2. It halts on a rejection, an outage, a conclusive finding or a failed check.
// 3. Otherwise, the stage passes if its time is up, nothing suggests harm, and the holders have proved healthy. Until
//    then it waits, and it halts after an extra hour.
// 4. It updates each app's progress, for example by picking instances to replace lost holders.
import { listNames } from '../../../common/problems/list-names';
import type { Account } from './account.rules';
import { takeBaseline } from './baseline.rules';
import { requiredResults } from './check-results.rules';
import { scaleToStage } from './comparison.rules';
import type { Finding } from './comparison.rules';
import { countersOf } from './counters.rules';
import { findBlindSpots, findMeasured } from './coverage.rules';
import { joinEarly, maxApps, newApp, waitsForLastStage } from './cuts.rules';
import {
  groupBy,
  hasDropped,
  hasReadChange,
  heardAtOf,
  instancesOf,
  isLive,
  isSilent,
  nameOf,
  reportOf,
} from './evidence.rules';
import type { Evidence, InstanceName, ObservedProcess } from './evidence.rules';
import { judgeExits } from './exits.rules';
import { findOutlier, isSuspicious, judgeDebts, newLeaderWatchMs, summarizeFailures } from './failures.rules';
import { limitControls, nextWaitingApp, pickSuccessors, updatePicked, withMissingHolders } from './holders.rules';
import { findLosses, judgeLosses } from './losses.rules';
import type { AppView } from './losses.rules';
import type { AppProgress, Progress } from './progress.rules';
import { reportIntervalOf } from './signals.rules';

/** The reason why a stage has not passed. */
interface Obstacle {
  readonly cause: 'pause' | 'gap' | 'finding' | 'no-holder' | 'time' | 'health' | 'no-reader' | 'check';
  readonly waitingFor: string;
  /** When the rollout halts if nothing changes, if that is known. */
  readonly haltsAt?: number | undefined;
}

export type Outcome =
  | { readonly kind: 'halt'; readonly reason: string; readonly isTimeout?: true }
  | ({ readonly kind: 'wait' } & Obstacle)
  | { readonly kind: 'pass' };

export interface Verdict {
  readonly outcome: Outcome;
  /** The apps, brought up to date. */
  readonly apps: readonly AppProgress[];
}

/** An `AppView` holds one app's progress and processes, with the rollout and the current time. */
interface JudgedApp extends AppView {
  /** Each account tracks the work lost in one signal (the debt). See ledger.rules.ts. */
  readonly accounts: readonly Account[];
  readonly findings: readonly Finding[];
}

const maxWaitMs = 3_600_000;
/** Some instances of a large app are always starting, so a stage can pass without them. */
const maxUnprovenPercent = 10;

export const describeRejection = (holder: InstanceName, reason: string | null | undefined): string =>
  `${nameOf(holder)} rejected the change${reason ? `: ${reason}` : '.'}`;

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
    controlCut: limitControls(view),
    isRead: view.app.isRead || processes.some(hasReadChange),
    outlier: findOutlier(view, suspicious),
    ...takeBaseline(view),
    ...findMeasured(view),
    ...summarizeFailures(suspicious),
  };
  const findings = [...judgeLosses(view, losses), ...judgeDebts(view, suspicious), ...judgeExits(view)];
  return { rollout, app, processes, now, accounts, findings };
}

const joinSentences = (...sentences: (string | undefined)[]): string => sentences.filter(Boolean).join(' ');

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

/** Returns the most important reason why the stage cannot pass yet. */
function findObstacle(rollout: Progress, apps: readonly JudgedApp[], evidence: Evidence): Obstacle | undefined {
  const { now, gap } = evidence;
  if (gap !== null) return { cause: 'gap', waitingFor: gap };
  const possibleHarm = findPossibleHarm(apps);
  if (possibleHarm) return possibleHarm;
  if (now < rollout.stageEndsAt) return { cause: 'time', waitingFor: 'The stage has not run for its full time yet.' };
  return findMissingEvidence(rollout, apps, evidence);
}

/** Returns the finding that will halt the rollout first, or an app that has lost all its holders. */
function findPossibleHarm(apps: readonly JudgedApp[]): Obstacle | undefined {
  const haltTimeOf = ({ haltsAt }: Finding): number => haltsAt ?? Number.MAX_SAFE_INTEGER;
  const [finding] = apps.flatMap(({ findings }) => findings).sort((a, b) => haltTimeOf(a) - haltTimeOf(b));
  if (finding) {
    const waitingFor = joinSentences(finding.text, 'That is not conclusive yet.', finding.advice);
    return { cause: 'finding', waitingFor, haltsAt: finding.haltsAt };
  }
  const appWithoutHolder = apps.find(needsHolder)?.app;
  if (!appWithoutHolder) return undefined;
  const waitingFor = `Every instance of ${appWithoutHolder.app} that had the change is gone. If the change is the cause, halt the rollout.`;
  return { cause: 'no-holder', waitingFor };
}

/** Includes a holder whose stream has just closed, until it returns or counts as lost. */
const isCurrentHolder = (process: ObservedProcess, now: number): boolean =>
  process.role === 'holder' && !process.hasLeft && !isSilent(process, now);

const isHealthy = (holder: ObservedProcess): boolean => holder.isConnected && reportOf(holder)?.status === 'healthy';

/** Adds the caveats of a finished rollout: the few holders that were not healthy, and what could not be measured. */
function toFinishedApp(view: JudgedApp): AppProgress {
  const { app, processes, accounts, now } = view;
  const unhealthy = processes.filter((process) => isCurrentHolder(process, now) && !isHealthy(process));
  return { ...app, unhealthy: instancesOf(unhealthy), ...findBlindSpots(view, accounts) };
}

/** Returns whether an app has no holder left, although the stage cannot pass without one. */
function needsHolder({ rollout, app, processes, now }: AppView): boolean {
  const hasHolder = processes.some((process) => isCurrentHolder(process, now));
  if (hasHolder || waitsForLastStage(app) || app.isShortLived) return false;
  const canPickAnother = processes.some(({ isConnected, hasLeft }) => isConnected && !hasLeft);
  const hasCrashed = app.picked.some(({ lostAt, isReplaced }) => lostAt !== undefined && !isReplaced);
  // The change may also have caused a clean shutdown. The last stage allows one, because it reaches one-off scripts too.
  const isShutdownSuspicious = app.isRead === true && rollout.percent < 100;
  return canPickAnother || hasCrashed || isShutdownSuspicious;
}

function findMissingEvidence(rollout: Progress, apps: readonly JudgedApp[], evidence: Evidence): Obstacle | undefined {
  if (evidence.leaderChangedAt !== undefined && apps.some(needsMoreReports))
    return { cause: 'gap', waitingFor: 'The leader is new, and is collecting reports.' };
  const unproven = apps.map(findMissingHealth).find((text) => text !== undefined);
  if (unproven) return { cause: 'health', waitingFor: unproven };
  const live = evidence.processes.filter((process) => isLive(process, evidence.now));
  if (live.length === 0) return { cause: 'no-holder', waitingFor: 'No connected instance can try the change.' };
  const hasReader = live.some((process) => isHealthy(process) && hasReadChange(process));
  if (!hasReader && !rollout.ignore.includes('reads')) {
    const advice = 'If they are rarely read, halt the rollout and repeat the change with --ignore reads.';
    return { cause: 'no-reader', waitingFor: `No instance has read the changed configs yet. ${advice}` };
  }
  const pendingCheck = findPendingCheck(rollout, evidence);
  return pendingCheck === undefined ? undefined : { cause: 'check', waitingFor: pendingCheck };
}

/**
 * Returns whether a new leader must watch the app for longer. It inherits only severe failures from the log, and has to
 * detect the milder ones, which delay the stage, again.
 */
function needsMoreReports({ rollout, processes, accounts, now }: JudgedApp): boolean {
  const isCounting = processes.some((process) => isLive(process, now) && hasCounts(process));
  // The new ledger's first step only records the counters' starting values, and can span two report intervals.
  const watchMs = scaleToStage(newLeaderWatchMs, rollout) + 2 * reportIntervalOf(rollout);
  return isCounting && accounts.every(({ watchedSeconds }) => watchedSeconds * 1_000 < watchMs);
}

const hasCounts = (process: ObservedProcess): boolean =>
  Object.keys(countersOf(reportOf(process))?.since.counts ?? {}).length > 0;

function findPendingCheck({ checks }: Progress, { checkResults }: Evidence): string | undefined {
  for (const { name } of checks) {
    const latest = checkResults.get(name)?.slice(-requiredResults) ?? [];
    const notGood = latest.findLast(({ outcome }) => outcome !== 'good');
    if (notGood || latest.length < requiredResults)
      return `The check ${JSON.stringify(name)} needs ${requiredResults} good results in a row.${notGood ? ` ${notGood.detail}` : ''}`;
  }
  return undefined;
}

/**
 * Describes the proof of health that an app still lacks. Every holder must report after the stage's end, and nearly all
 * must be healthy. If the app has read the change, one holder must also have been healthy for the length of a stage.
 */
function findMissingHealth({ rollout, app, processes, now }: AppView): string | undefined {
  const holders = processes.filter((process) => isCurrentHolder(process, now));
  if (holders.length === 0 || app.isShortLived) return undefined;
  const isOverdue = (holder: ObservedProcess): boolean => heardAtOf(holder) < rollout.stageEndsAt;
  const missing = instancesOf(holders.filter((holder) => isOverdue(holder) || !isHealthy(holder)));
  const total = instancesOf(holders).length;
  const areTooManyMissing = missing.length * 100 > total * maxUnprovenPercent;
  // Waiting for every overdue holder is cheap: it soon either reports or counts as lost.
  if (areTooManyMissing || holders.some(isOverdue))
    return `${missing.length} of ${total} picked instances of ${app.app} have not proved healthy yet: ${listNames(missing)}.`;
  const wasHealthyForWholeStage = ({ report }: ObservedProcess): boolean =>
    report !== null && report.at - report.healthySince >= rollout.stageMs;
  if (app.isRead && !holders.filter(isHealthy).some(wasHealthyForWholeStage))
    return `No instance of ${app.app} has been healthy for a whole stage yet.`;
  return undefined;
}
