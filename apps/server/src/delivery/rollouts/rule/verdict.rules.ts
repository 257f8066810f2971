// Decides from the evidence whether a stage has passed, must wait, or halts the rollout. Time alone passes nothing, and
// a change is bad if the instances that have it do worse than those that do not.
import { listNames } from '../../../common/problems/list-names';
import { requiredResults } from './check-results.rules';
import type { Finding } from './comparison.rules';
import { maxApps, newApp } from './cuts.rules';
import { groupBy, hasDropped, heardAtOf, instancesOf, isLive, isSilent, nameOf, reportOf } from './evidence.rules';
import type { Evidence, InstanceName, ObservedProcess } from './evidence.rules';
import { limitControls, nextWaitingApp, pickSuccessors, updatePicked, withMissingHolders } from './holders.rules';
import { findLosses, judgeLosses } from './losses.rules';
import type { AppView } from './losses.rules';
import type { AppProgress, Progress } from './progress.rules';
import { judgeSignals } from './signals.rules';

export type Outcome =
  | { readonly kind: 'halt'; readonly reason: string }
  | { readonly kind: 'wait'; readonly waitingFor: string }
  | { readonly kind: 'pass' };

export interface Verdict {
  readonly outcome: Outcome;
  /** The apps, brought up to date. */
  readonly apps: readonly AppProgress[];
}

interface JudgedApp extends AppView {
  readonly findings: readonly Finding[];
}

const maxWaitMs = 3_600_000;
const noReader = 'No instance has read the changed configs yet.';

export const describeRejection = (holder: InstanceName, reason: string | null | undefined): string =>
  `${nameOf(holder)} rejected the change${reason ? `: ${reason}` : '.'}`;

export function judge(rollout: Progress, evidence: Evidence): Verdict {
  const { now, gap } = evidence;
  const byApp = groupBy(evidence.processes, ({ app }) => app);
  const known = new Set(rollout.apps.map(({ app }) => app));
  // A goodbye does not tell which configs the process followed.
  const lateApps = [...byApp].flatMap(([app, own]) =>
    known.has(app) || own.every(({ hasLeft }) => hasLeft) ? [] : newApp(app),
  );
  const judged = [...rollout.apps, ...lateApps].slice(0, maxApps).map((app): JudgedApp => {
    const view = { rollout, app, processes: withMissingHolders(app, byApp.get(app.app) ?? [], now), now };
    return gap === null ? judgeApp(view) : { ...view, findings: [] };
  });
  const reason = findHaltReason(rollout, judged, evidence);
  if (reason) return { outcome: { kind: 'halt', reason }, apps: judged.map(({ app }) => app) };
  const outcome = findProgress(rollout, judged, evidence);
  if (gap !== null) return { outcome, apps: rollout.apps };
  if (outcome.kind === 'pass' && rollout.percent === 100) return { outcome, apps: judged.map(withUnhealthy) };
  // The only reader may be an app with a single instance.
  const joining = outcome.kind === 'wait' && outcome.waitingFor === noReader ? nextWaitingApp(judged) : undefined;
  const views = judged.map((view) => (view === joining ? { ...view, app: { ...view.app, cut: -1 } } : view));
  return { outcome, apps: views.map(pickSuccessors) };
}

function judgeApp(view: AppView): JudgedApp {
  const { rollout, processes, now } = view;
  const isRead = view.app.isRead || processes.some(({ report }) => report?.role === 'holder' && report.isUsed);
  const losses = findLosses(view);
  const { findings, ...signalState } = judgeSignals({ ...view, app: { ...view.app, isRead } });
  const picked = updatePicked(view, losses);
  const app = { ...view.app, picked, controlCut: limitControls(view), isRead, ...signalState };
  return { rollout, app, processes, now, findings: judgeLosses(view, losses).concat(findings) };
}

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
  if (finding) return finding.text;
  for (const { name } of checks) {
    const bad = checkResults.get(name)?.filter(({ outcome }) => outcome === 'bad') ?? [];
    if (bad.length >= requiredResults)
      return `The check ${JSON.stringify(name)} failed ${requiredResults} times: ${bad.at(-1)?.detail}`;
  }
  return undefined;
}

function findProgress(rollout: Progress, apps: readonly JudgedApp[], evidence: Evidence): Outcome {
  const { now, gap } = evidence;
  if (rollout.isPaused) return { kind: 'wait', waitingFor: 'The rollout is paused.' };
  const finding = apps.find(({ findings }) => findings.length > 0)?.findings[0];
  const deserted = apps.find(isDeserted)?.app.app;
  const obstacle =
    gap ??
    (finding && `${finding.text} That is not conclusive yet.`) ??
    (deserted &&
      `Every instance of ${deserted} that had the change is gone. If the change is the cause, halt the rollout.`);
  if (now < rollout.stageEndsAt)
    return { kind: 'wait', waitingFor: obstacle ?? 'The stage has not run for its full time yet.' };
  const waitingFor = obstacle ?? findMissingEvidence(rollout, apps, evidence);
  if (waitingFor === undefined) return { kind: 'pass' };
  return now - Math.max(rollout.stageEndsAt, rollout.stateChangedAt) >= maxWaitMs
    ? { kind: 'halt', reason: `Waited for an hour. ${waitingFor}` }
    : { kind: 'wait', waitingFor };
}

/** Includes a holder whose stream has just closed, until it returns or counts as lost. */
const isCurrentHolder = (process: ObservedProcess, now: number): boolean =>
  process.role === 'holder' && !process.hasLeft && !isSilent(process, now);

const isHealthy = (holder: ObservedProcess): boolean => holder.isConnected && reportOf(holder)?.status === 'healthy';

/** A stage can pass without a tenth of its holders, so the result has to name them. */
function withUnhealthy({ app, processes, now }: AppView): AppProgress {
  const unhealthy = processes.filter((process) => isCurrentHolder(process, now) && !isHealthy(process));
  return { ...app, unhealthy: instancesOf(unhealthy) };
}

/** The candidate may be why an app has shut down entirely. In the last stage, programs may come and go. */
function isDeserted({ rollout, app, processes, now }: AppView): boolean {
  if (app.cut === null || app.isShortLived || processes.some((process) => isCurrentHolder(process, now))) return false;
  const hasInstances = processes.some(({ isConnected, hasLeft }) => isConnected && !hasLeft);
  const hasDied = app.picked.some(({ lostAt, isReplaced }) => lostAt !== undefined && !isReplaced);
  return hasInstances || hasDied || (rollout.percent < 100 && app.isRead === true);
}

function findMissingEvidence(
  { checks }: Progress,
  apps: readonly JudgedApp[],
  { processes, checkResults, now }: Evidence,
): string | undefined {
  const unproven = apps.map(findMissingHealth).find((text) => text !== undefined);
  if (unproven) return unproven;
  const live = processes.filter((process) => isLive(process, now));
  if (live.length === 0) return 'No connected instance can try the change.';
  if (!live.map(reportOf).some((report) => report?.role === 'holder' && report.status === 'healthy' && report.isUsed))
    return noReader;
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
  // Some instances of a large app are always starting. An overdue one soon reports, or counts as lost.
  if (missing.length * 10 > total || holders.some(isOverdue))
    return `${missing.length} of ${total} picked instances of ${app.app} have not proved healthy yet: ${listNames(missing)}.`;
  const hasLasted = ({ report }: ObservedProcess): boolean =>
    report !== null && report.at - report.healthySince >= rollout.stageMs;
  if (app.isRead && !holders.filter(isHealthy).some(hasLasted))
    return `No instance of ${app.app} has been healthy for a whole stage yet.`;
  return undefined;
}
