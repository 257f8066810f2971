// Finds the reason why a stage cannot pass yet. Time alone passes nothing: the holders (the processes that have the
// change) must also prove healthy. Controls are the processes that are compared with them.
//
// An instance is one or more processes with the same name. A process can be:
// - current: a holder that the stage waits for. It has neither shut down nor gone 30 s without a report.
// - live: a holder or control that is connected and reports. A holder must also still have the change.
// - healthy: connected, and its last report has that status.
// - pending: a holder that read a changed config only at startup, and so needs a restart to use it.
// - a reader: a healthy holder that has read the change. It can vouch for its app unless it needs a restart for every
//   changed config, or may be a cron job. See `canVouch` in restarts.rules.ts.
//
// A `RolloutAppView` has the stored progress of one app (progress.rules.ts), and its processes (evidence.rules.ts). To
// pick an instance is to make it a holder. `scaleToStage` shortens a period if the stage lasts under ten minutes. Times
// are epoch milliseconds on the leader's clock.
import { listNames } from '../../../common/problems/list-names';
import { newLeaderWatchMs } from '../../judging/failures.rules';
import {
  heardAtOf,
  instancesOf,
  isCurrentHolder,
  isHealthy,
  isLive,
  isPending,
  nameOf,
  type ObservedProcess,
  reportOf,
  wasHealthyFor,
} from '../../judging/process.rules';
import { reportIntervalOf } from '../../judging/report-periods.rules';
import { type Finding, scaleToStage } from '../../judging/trial.rules';
import { requiredResults } from './check-results.rules';
import { minWorkCount } from './coverage.rules';
import { waitsForLastStage } from './cuts.rules';
import type { Evidence, RolloutAppView } from './evidence.rules';
import type { StageScorecard } from './ledger.rules';
import { findOutage } from './outages.rules';
import { type AppProgress, isWorkRequired, type Progress } from './progress.rules';
import { canVouch, describeRestartingHolders, findReaders } from './restarts.rules';
import { firstReadMs } from './successors.rules';
import { describeOpenTurns } from './turns.rules';

/** The reason why a stage has not passed. */
export interface Obstacle {
  readonly cause:
    // A user has paused the rollout.
    | 'pause'
    // Reports may be missing.
    | 'gap'
    // The holders have an outage, or there is evidence against the change that is not conclusive yet.
    | 'finding'
    // No running instance has the change.
    | 'no-holder'
    // The stage has not run for its full time.
    | 'time'
    // Holders are restarting, or have not proved healthy.
    | 'health'
    // No holder has read the change.
    | 'no-reader'
    // The user must restart pending holders.
    | 'restart'
    // The rollout has `requireWork`, and the holders have handled too few requests or jobs.
    | 'no-work'
    // A Prometheus check has too few good results.
    | 'check';
  /** The explanation for the user. */
  readonly waitingFor: string;
  /** When the rollout halts if nothing changes, if that is known. */
  readonly haltsAt?: number | undefined;
}

/** One app's progress and processes, with the evidence against the change. */
export interface JudgedApp extends RolloutAppView {
  /** Each scorecard tracks the work and the recent failures of one signal. See ledger.rules.ts. */
  readonly scorecards: readonly StageScorecard[];
  /** The evidence against the change, such as a crash, that is not yet enough to halt the rollout. */
  readonly findings: readonly Finding[];
}

/** Some instances of a large app are always starting, so a stage can pass without them. */
const maxUnprovenPercent = 10;

export const joinSentences = (...sentences: (string | undefined)[]): string => sentences.filter(Boolean).join(' ');

/** Returns the most important reason why the stage cannot pass yet. */
export function findObstacle(progress: Progress, apps: readonly JudgedApp[], evidence: Evidence): Obstacle | undefined {
  const rollout = {
    ...progress,
    requireWork: isWorkRequired(
      progress,
      apps.map(({ app }) => app),
    ),
  };
  const { now, gap: missingReportsReason } = evidence;
  if (missingReportsReason !== null) return { cause: 'gap', waitingFor: missingReportsReason };
  const possibleHarm = findFailure(apps) ?? findUnfinishedRestarts(apps) ?? findAppWithoutHolder(apps);
  if (possibleHarm) return possibleHarm;
  if (now >= rollout.stageEndsAt) return findMissingEvidence(rollout, apps, evidence);
  const timeObstacle = { cause: 'time', waitingFor: 'The stage has not run for its full time yet.' } as const;
  return findEarlyRestartRequest(rollout, apps, now) ?? timeObstacle;
}

/**
 * A restarted holder must be healthy for the length of a stage. To save time, the user is asked for the restart before
 * the stage's end, as soon as the holders have had `firstReadMs` to read the change.
 */
function findEarlyRestartRequest(rollout: Progress, apps: readonly JudgedApp[], now: number): Obstacle | undefined {
  const stageStartedAt = rollout.stageEndsAt - rollout.stageMs;
  const hasHadTimeToRead = now - stageStartedAt >= scaleToStage(firstReadMs, rollout);
  if (!hasHadTimeToRead) return undefined;
  const obstacle = findMissingRestart(rollout, apps);
  // The other results of `findMissingRestart` ask for no restart, so they are reported only after the stage's end.
  return obstacle?.cause === 'restart' ? obstacle : undefined;
}

/** Returns an outage, or the finding that will halt the rollout first. */
function findFailure(apps: readonly JudgedApp[]): Obstacle | undefined {
  const haltTimeOf = ({ conclusiveAt }: Finding): number => conclusiveAt ?? Number.MAX_SAFE_INTEGER;
  const [finding] = apps.flatMap(({ findings }) => findings).sort((a, b) => haltTimeOf(a) - haltTimeOf(b));
  const [outage] = apps.flatMap(({ app, scorecards }) => findOutage(app, scorecards) ?? []);
  // A finding blames the change, so it describes an outage better, unless that has another cause.
  if (outage && (outage.hasOtherCause || !finding))
    return { cause: 'finding', waitingFor: outage.text, haltsAt: finding?.conclusiveAt };
  if (!finding) return undefined;
  const waitingFor = joinSentences(finding.text, 'That is not conclusive yet.', finding.advice);
  return { cause: 'finding', waitingFor, haltsAt: finding.conclusiveAt };
}

/** Returns an obstacle for an app whose holders are restarting in turns. See turns.rules.ts. */
function findUnfinishedRestarts(apps: readonly JudgedApp[]): Obstacle | undefined {
  const waitingFor = apps.map(describeOpenTurns).find((text) => text !== undefined);
  return waitingFor ? { cause: 'health', waitingFor } : undefined;
}

function findAppWithoutHolder(apps: readonly JudgedApp[]): Obstacle | undefined {
  const appWithoutHolder = apps.find(mustWaitForHolder)?.app;
  if (!appWithoutHolder) return undefined;
  const waitingFor = `Every instance of ${appWithoutHolder.app} that had the change is gone. If the change is the cause, halt the rollout.`;
  return { cause: 'no-holder', waitingFor };
}

/** Returns whether an app has no holder left, although the stage cannot pass without one. */
function mustWaitForHolder({ rollout, app, processes, now }: RolloutAppView): boolean {
  const hasHolder = processes.some((process) => isCurrentHolder(process, now));
  // An app with one instance gets no holder before the last stage, and a cron job has none between its runs.
  const isExempt = waitsForLastStage(app) || app.isShortLived;
  if (hasHolder || isExempt) return false;

  // The stage waits until a remaining instance is picked, and tries the change.
  const canPickAnother = processes.some(({ isConnected, hasLeft }) => isConnected && !hasLeft);
  if (canPickAnother) return true;
  // Only a replacement can show whether a crash repeats.
  const hasUnreplacedCrash = app.picked.some(({ lostAt, isReplaced }) => lostAt !== undefined && !isReplaced);
  if (hasUnreplacedCrash) return true;
  // The whole app has shut down cleanly. The change may be the cause, so the stage waits if the app read it. It does
  // not wait at 100%, where one-off scripts receive the change too, and exit normally.
  const hasAppReadChange = app.isRead === true;
  return hasAppReadChange && rollout.percent < 100;
}

/** Returns the first proof that is still missing once the stage has run for its full time. */
function findMissingEvidence(rollout: Progress, apps: readonly JudgedApp[], evidence: Evidence): Obstacle | undefined {
  if (evidence.leaderChangedAt !== undefined && apps.some(needsMoreReports))
    return { cause: 'gap', waitingFor: 'The leader is new, and is collecting reports.' };
  const unproven = apps.map(findMissingHealth).find((text) => text !== undefined);
  if (unproven) return { cause: 'health', waitingFor: unproven };
  // A live control is enough here, because it can still be picked.
  const live = evidence.processes.filter((process) => isLive(process, evidence.now));
  if (live.length === 0) return { cause: 'no-holder', waitingFor: 'No connected instance can try the change.' };
  const restart = findMissingRestart(rollout, apps);
  if (restart) return restart;
  if (lacksReader(rollout, apps)) {
    const advice = 'If they are rarely read, halt the rollout and repeat the change with --ignore reads.';
    return { cause: 'no-reader', waitingFor: `No instance has read the changed configs yet. ${advice}` };
  }
  const missingWork = findMissingWork(rollout, apps);
  if (missingWork) return { cause: 'no-work', waitingFor: missingWork };
  const pendingCheck = findPendingCheck(rollout, evidence);
  if (pendingCheck !== undefined) return { cause: 'check', waitingFor: pendingCheck };
  return apps.some(hasUnscoredWork)
    ? { cause: 'time', waitingFor: 'The last reports of the stage are being counted.' }
    : undefined;
}

/** The ledger lags behind the reports by up to one step, which can be half of a short stage. */
const hasUnscoredWork = ({ rollout, scorecards }: JudgedApp): boolean =>
  scorecards.some(({ scoredUntil }) => scoredUntil !== undefined && scoredUntil < rollout.stageEndsAt);

/** Returns whether the stage still needs proof that any app uses the change. `--ignore reads` waives that proof. */
export const lacksReader = ({ ignore }: Progress, apps: readonly RolloutAppView[]): boolean =>
  !ignore.includes('reads') && !apps.some((view) => findReaders(view).some((reader) => canVouch(reader, view)));

/**
 * Returns an obstacle if the stage depends on pending holders. Normally, one reader in any app is enough. If the
 * rollout requires successful work (`requireWork`), each app with pending holders needs a reader that has restarted.
 */
function findMissingRestart(rollout: Progress, apps: readonly RolloutAppView[]): Obstacle | undefined {
  if (!rollout.requireWork && !lacksReader(rollout, apps)) return undefined;
  const restartedHoldersOf = (view: RolloutAppView): readonly ObservedProcess[] =>
    findReaders(view).filter((reader) => !isPending(reader));
  // An app is pending if it has pending holders, and no holder that uses the whole change can vouch for it yet.
  const pendingApps = apps
    .filter(({ app }) => app.pendingHolders !== undefined)
    .filter((view) => !restartedHoldersOf(view).some((holder) => canVouch(holder, view)));
  const [first] = pendingApps;
  if (!first) return undefined;

  const unrestartedApps = pendingApps.filter((view) => restartedHoldersOf(view).length === 0);
  // While a restart is unfinished, asking for another could take down the last working instance.
  const restarting = unrestartedApps.flatMap(({ app }) => fullNamesOf(app, app.restartingHolders));
  if (restarting.length > 0) return { cause: 'health', waitingFor: describeRestartingHolders(restarting) };
  const names = unrestartedApps.flatMap(({ app }) => fullNamesOf(app, app.pendingHolders));
  // Each pending app has a restarted holder, which only needs more time.
  if (names.length === 0) {
    const waitingFor = `No instance of ${first.app.app} has been healthy for a whole stage since it read the change.`;
    return { cause: 'health', waitingFor };
  }
  const advice = 'Restart them under the same instance names, or let `cg agent --restart` run the app.';
  return {
    cause: 'restart',
    waitingFor: `These instances read the changed configs only at startup: ${listNames(names)}. ${advice}`,
  };
}

const fullNamesOf = ({ app }: AppProgress, instances: readonly string[] = []): readonly string[] =>
  instances.map((instance) => nameOf({ app, instance }));

function findMissingWork({ requireWork }: Progress, apps: readonly JudgedApp[]): string | undefined {
  if (!requireWork) return undefined;
  const counts = apps.flatMap(({ scorecards }) => scorecards.map(({ stageWorkCount = 0 }) => stageWorkCount));
  const count = Math.max(0, ...counts);
  if (count >= minWorkCount) return undefined;
  return (
    `The stage needs ${minWorkCount} successful requests or jobs with the change in one app, and has ${count}. ` +
    'If there were more, check the middleware, or `cg agent` with --count-requests or --metrics. ' +
    'If the app is idle, send it requests, or halt the rollout and repeat the change with --no-require-work.'
  );
}

/**
 * Returns whether a new leader must watch the app for longer. It inherits only severe failures from the log, and has to
 * re-detect the milder ones that delay the stage.
 */
function needsMoreReports({ rollout, processes, scorecards, now }: JudgedApp): boolean {
  // If no live process reports counts, watching for longer would find nothing.
  const isCounting = processes.some((process) => isLive(process, now) && hasCounts(process));
  // A new leader first needs up to two report intervals to record the starting values of the counters.
  const watchMs = scaleToStage(newLeaderWatchMs, rollout) + 2 * reportIntervalOf(rollout);
  const hasWatchedLongEnough = scorecards.some(({ watchedSeconds }) => watchedSeconds * 1_000 >= watchMs);
  return isCounting && !hasWatchedLongEnough;
}

function hasCounts(process: ObservedProcess): boolean {
  const runningTotals = reportOf(process)?.counters?.since;
  return Object.keys(runningTotals?.counts ?? {}).length > 0;
}

function findPendingCheck({ checks }: Progress, { checkResults }: Evidence): string | undefined {
  for (const { name } of checks) {
    const latest = checkResults.get(name)?.slice(-requiredResults) ?? [];
    const notGood = latest.findLast(({ outcome }) => outcome !== 'good');
    const requirement = `The check ${JSON.stringify(name)} needs ${requiredResults} good results in a row.`;
    if (notGood) return `${requirement} ${notGood.detail}`;
    if (latest.length < requiredResults) return requirement;
  }
  return undefined;
}

/**
 * Describes the proof of health that an app still lacks. Every holder must report after the stage's end, and nearly all
 * must be healthy. If the app has read the change, one holder must also have been healthy for the length of a stage.
 */
function findMissingHealth({ rollout, app, processes, now }: RolloutAppView): string | undefined {
  const holders = processes.filter((process) => isCurrentHolder(process, now));
  // `mustWaitForHolder` handles an app without holders. Short-lived processes do not last long enough for this proof.
  if (holders.length === 0 || app.isShortLived) return undefined;
  const isOverdue = (holder: ObservedProcess): boolean => heardAtOf(holder) < rollout.stageEndsAt;
  const unproven = instancesOf(holders.filter((holder) => isOverdue(holder) || !isHealthy(holder)));
  const total = instancesOf(holders).length;
  const areTooManyUnproven = unproven.length * 100 > total * maxUnprovenPercent;
  // Waiting for every overdue holder is cheap: it soon either reports or counts as lost.
  if (areTooManyUnproven || holders.some(isOverdue))
    return `${unproven.length} of ${total} picked instances of ${app.app} have not proved healthy yet: ${listNames(unproven)}.`;
  if (app.isRead && !holders.some((holder) => isHealthy(holder) && wasHealthyFor(holder, rollout.stageMs)))
    return `No instance of ${app.app} has been healthy for a whole stage yet.`;
  return undefined;
}
