// Decides from the evidence whether a stage has passed, must wait, or halts the rollout. Time alone passes nothing, and
// a change is bad if the instances that have it do worse than those that do not. A verdict also has each app's
// updated progress, such as the instances that were picked to replace lost holders.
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

interface JudgedApp extends AppView {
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
  // `gap` says why reports may be missing, such as an unreachable node. Its instances would look lost, so no app is judged.
  const mayMissReports = evidence.gap !== null;
  const accountsByApp = groupBy(accounts, ({ app }) => app);
  const judged = mayMissReports
    ? views.map((view) => ({ ...view, accounts: [], findings: [] }))
    : views.map((view) => judgeApp(view, accountsByApp.get(view.app.app) ?? []));

  const reason = findHaltReason(rollout, judged, evidence);
  if (reason) return { outcome: { kind: 'halt', reason }, apps: judged.map(({ app }) => app) };
  const outcome = decideStageOutcome(rollout, judged, evidence);
  if (mayMissReports) return { outcome, apps: rollout.apps };
  const isFinished = outcome.kind === 'pass' && rollout.percent === 100;
  return { outcome, apps: isFinished ? judged.map(toFinishedApp) : pickHolders(judged, outcome) };
}

/** An app with one instance normally waits for the last stage. If no holder reads the change, one such app joins early. */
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
  const lateApps = [...byApp].flatMap(([app, own]) =>
    known.has(app) || own.every(({ hasLeft }) => hasLeft) ? [] : newApp(app),
  );
  return [...rollout.apps, ...lateApps]
    .slice(0, maxApps)
    .map((app) => ({ rollout, app, processes: withMissingHolders(app, byApp.get(app.app) ?? [], now), now }));
}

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
  const holders = processes.filter(({ role, hasLeft }) => role === 'holder' && !hasLeft);
  // An instance never takes a dropped candidate again.
  if (holders.filter(hasDropped).length > holders.filter((holder) => isLive(holder, now)).length)
    return 'An outage interrupted the rollout: its instances reached no working node for a minute, and returned to the published values. Check the nodes and the network, then start it again.';
  const finding = apps.flatMap(({ findings }) => findings).find(({ isConclusive }) => isConclusive);
  if (finding) return joinSentences(finding.text, finding.advice);
  for (const { name } of checks) {
    const bad = checkResults.get(name)?.filter(({ outcome }) => outcome === 'bad') ?? [];
    if (bad.length >= requiredResults)
      return `The check ${JSON.stringify(name)} failed ${requiredResults} times: ${bad.at(-1)?.detail}`;
  }
  return undefined;
}

function decideStageOutcome(rollout: Progress, apps: readonly JudgedApp[], evidence: Evidence): Outcome {
  const { now, gap } = evidence;
  if (rollout.isPaused) return { kind: 'wait', cause: 'pause', waitingFor: 'The rollout is paused.' };
  const doubt: Obstacle | undefined = gap === null ? findDoubt(apps) : { cause: 'gap', waitingFor: gap };
  if (now < rollout.stageEndsAt)
    return {
      kind: 'wait',
      ...(doubt ?? { cause: 'time', waitingFor: 'The stage has not run for its full time yet.' }),
    };
  const obstacle = doubt ?? findMissingEvidence(rollout, apps, evidence);
  if (!obstacle) return { kind: 'pass' };
  const timeoutAt = Math.max(rollout.stageEndsAt, rollout.stateChangedAt) + maxWaitMs;
  if (now >= timeoutAt) return { kind: 'halt', reason: `Waited for an hour. ${obstacle.waitingFor}`, isTimeout: true };
  return { kind: 'wait', ...obstacle, haltsAt: Math.min(timeoutAt, obstacle.haltsAt ?? Infinity) };
}

/** Returns the finding that will halt the rollout first, or an app that has lost all its holders. */
function findDoubt(apps: readonly JudgedApp[]): Obstacle | undefined {
  const haltTimeOf = ({ haltsAt }: Finding): number => haltsAt ?? Number.MAX_SAFE_INTEGER;
  const [finding] = apps.flatMap(({ findings }) => findings).sort((a, b) => haltTimeOf(a) - haltTimeOf(b));
  if (finding) {
    const waitingFor = joinSentences(finding.text, 'That is not conclusive yet.', finding.advice);
    return { cause: 'finding', waitingFor, haltsAt: finding.haltsAt };
  }
  const deserted = apps.find(needsHolder)?.app.app;
  if (deserted === undefined) return undefined;
  const waitingFor = `Every instance of ${deserted} that had the change is gone. If the change is the cause, halt the rollout.`;
  return { cause: 'no-holder', waitingFor };
}

/** Includes a holder whose stream has just closed, until it returns or counts as lost. */
const isCurrentHolder = (process: ObservedProcess, now: number): boolean =>
  process.role === 'holder' && !process.hasLeft && !isSilent(process, now);

const isHealthy = (holder: ObservedProcess): boolean => holder.isConnected && reportOf(holder)?.status === 'healthy';

/** A stage can pass without a tenth of its holders, so the result has to name them. */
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

/** Only severe failures are replicated, so a new leader must measure for a while to find any that just delay the stage. */
function needsMoreReports({ rollout, processes, accounts, now }: JudgedApp): boolean {
  const isCounting = processes.some((process) => isLive(process, now) && hasCounts(process));
  // The first step only notes where the counters stand, and can span two reports.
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
  const hasLasted = ({ report }: ObservedProcess): boolean =>
    report !== null && report.at - report.healthySince >= rollout.stageMs;
  if (app.isRead && !holders.filter(isHealthy).some(hasLasted))
    return `No instance of ${app.app} has been healthy for a whole stage yet.`;
  return undefined;
}
