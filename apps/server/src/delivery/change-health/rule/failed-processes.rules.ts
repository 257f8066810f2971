// Finds the failures that no counter shows: processes that crash, hang or exit, and values that they could not apply.
import { groupBy } from '../../../common/group-by';
import { judgeExits } from '../../judging/exits.rules';
import { restartedGroup } from '../../judging/groups.rules';
import { judgeLosses } from '../../judging/loss-comparison.rules';
import { earlyLossMs, findLosses, mayBeSigterm, replacementMs } from '../../judging/losses.rules';
import type { Loss } from '../../judging/losses.rules';
import { heardAtOf, instancesOf, isLive, isSilent, silentAfterMs } from '../../judging/process.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import type { AppView, Finding } from '../../judging/trial.rules';
import { clockToleranceMs, followsAny } from './evidence.rules';
import type { ReportedFailure, WatchedProcess } from './evidence.rules';
import { isInRollout, withRestartChanges, workedUntil } from './stage.rules';
import type { AppContext, Symptom } from './stage.rules';
import { reportMs } from './window.rules';
import type { Failure, NotedChange } from './window.rules';

interface FailureReport extends ReportedFailure, Pick<WatchedProcess, 'instance'> {
  /** Set if the service failed to start with the value, in its turn. */
  readonly isFailedRestart?: true;
}

/** A process sends its first report while it connects, before it has read anything. */
const minReadingMs = reportMs - 1_000;
/** A running agent reports `crash` for a service that turns unhealthy, which one instance of many may do at any time. */
const minUnhealthyShare = 0.2;

/** An agent knows that its service fails, but not on which config, so it names all that have changed recently. */
export const isServiceFailure = ({ signal }: Pick<Failure, 'signal'>): boolean =>
  signal === 'reload' || signal === 'crash';

export const hasEndedProcesses = ({ signal }: Pick<Failure, 'signal'>): boolean =>
  signal === 'losses' || signal === 'exits';

export const isServiceOutage = (failure: Failure): boolean =>
  isServiceFailure(failure) && failure.after.bad >= minUnhealthyShare * failure.after.all;

/** Other failures say nothing about the changes of other configs. */
export const affectsWholeApp = (failure: Failure): boolean => failure.key === undefined || isServiceOutage(failure);

export const holdersOf = ({ processes }: AppView): readonly ObservedProcess[] =>
  processes.filter(({ role }) => role === 'holder');

/** Adds the changes that the app follows, if no process has run with them for long enough to report their use. */
function withUnreportedChanges({ changes, readChanges, processes }: AppContext): readonly NotedChange[] {
  const read = new Set(readChanges);
  const isUnreported = ({ index, at, keys }: NotedChange): boolean =>
    processes.some((process) => followsAny(process, keys)) &&
    !processes.some(
      ({ report, startedAt }) =>
        report && report.change >= index && report.at - Math.max(at, startedAt) >= minReadingMs,
    );
  return changes.filter((change) => read.has(change) || isUnreported(change));
}

function toSymptom(
  signal: 'losses' | 'exits',
  ended: readonly ObservedProcess[],
  context: AppContext,
  view: AppView,
): Omit<Symptom, 'isConclusive'> {
  const clients = new Set(ended.map(({ client }) => client));
  const processes = context.processes.filter(({ client }) => clients.has(client));
  const onsetAt = Math.min(...processes.map((process) => workedUntil(process, context.window)));
  const live = holdersOf(view).filter((holder) => isLive(holder, view.now));
  const after = { all: instancesOf([...ended, ...live]).length, bad: instancesOf(ended).length };
  const restarts = ended.some(({ group }) => group === restartedGroup) ? context.restarts : [];
  const changes = withRestartChanges(withUnreportedChanges(context), restarts);
  return { failure: { signal, onsetAt, after, mayBeSigterm: processes.some(mayBeSigterm) || undefined }, changes };
}

const isLossOf = ({ instance, at }: Loss, process: ObservedProcess): boolean =>
  instance === process.instance && at === heardAtOf(process);

/** Returns the processes of the latest series of losses. A stray loss long before must not date the failure. */
export function latestLostOf(view: AppView, losses: readonly Loss[]): readonly ObservedProcess[] {
  const start = losses.findLastIndex(
    ({ at }, position) => at - (losses[position - 1]?.at ?? -Infinity) > replacementMs,
  );
  const series = losses.slice(start);
  return holdersOf(view).filter((holder) => series.some((loss) => isLossOf(loss, holder)));
}

/** Returns the processes that have stopped reporting, but do not count as lost yet. */
export function findMissing(view: AppView): readonly ObservedProcess[] {
  const { now } = view;
  return holdersOf(view)
    .filter((holder) => !holder.hasLeft && !isSilent(holder, now))
    .filter((holder) => now - holder.lastSeenAt > 2 * clockToleranceMs || now - heardAtOf(holder) > silentAfterMs / 2);
}

/** Returns whether most instances were lost within one report of each other, or none is left. */
function isMassLoss(view: AppView, losses: readonly Loss[]): boolean {
  const live = holdersOf(view).filter((holder) => isLive(holder, view.now));
  const size = instancesOf([...live, ...losses.filter(({ isReplaced }) => !isReplaced)]).length;
  const countAround = ({ at }: Loss): number => losses.filter((other) => Math.abs(other.at - at) <= reportMs).length;
  return live.length === 0 || losses.some((loss) => countAround(loss) > size / 2);
}

/** In this view no loss is sudden, and every process has been at risk for the whole window. */
function withoutChangeTimes(view: AppView): AppView {
  const longAgo = view.trial.startedAt - 2 * earlyLossMs;
  return { ...view, processes: view.processes.map((it) => ({ ...it, roleSince: Math.max(it.startedAt, longAgo) })) };
}

/**
 * A second deployment without goodbyes ends the processes that a restart has started, and that is no crash loop yet. So
 * the first generation is judged like the processes that run at a publication: its losses count only if they are sudden
 * or stay unreplaced. Those of their successors always count.
 */
function excuseFirstRestarted(view: AppView, losses: readonly Loss[]): readonly Loss[] {
  const firstLossAt = losses.find(({ group }) => group === restartedGroup)?.at ?? -Infinity;
  const firstGeneration = holdersOf(view).filter(
    ({ group, startedAt }) => group === restartedGroup && startedAt < firstLossAt,
  );
  return losses.map((loss) => {
    const process = firstGeneration.find((holder) => isLossOf(loss, holder));
    const isSudden = process !== undefined && loss.at - process.roleSince < earlyLossMs;
    const isPermanent = !loss.isReplaced && view.now - loss.at >= replacementMs;
    return process && !isSudden && !isPermanent ? { ...loss, isCounted: false } : loss;
  });
}

/**
 * A redeployment without goodbyes loses a few processes soon after any change, and no controls show that this is normal.
 * So timing counts only in a mass loss. Other losses must repeat, or stay unreplaced.
 */
function weighLosses(view: AppView): { losses: readonly Loss[]; findings: readonly Finding[] } {
  const timed = findLosses(view);
  if (timed.length === 0) return { losses: [], findings: [] };
  const untimedView = withoutChangeTimes(view);
  const losses = excuseFirstRestarted(view, isMassLoss(view, timed) ? timed : findLosses(untimedView));
  return { losses, findings: judgeLosses(untimedView, losses) };
}

export function findEndedProcesses(context: AppContext, view: AppView): readonly Symptom[] {
  const { losses, findings } = weighLosses(view);
  const isConclusive = findings.some((finding) => finding.isConclusive);
  // After a restart, the suspicion lasts until the successors have had the time to crash too.
  const isRecent = losses.some(({ at, group }) => group === restartedGroup || view.now - at <= replacementMs);
  if (isConclusive || (findings.length > 0 && isRecent))
    return [{ ...toSymptom('losses', latestLostOf(view, losses), context, view), isConclusive }];

  const missing = context.app.earlierLossRate ? [] : findMissing(view);
  if (missing.length > 0) return [{ ...toSymptom('losses', missing, context, view), isConclusive: false }];

  // Instances without a place may still be running.
  if (view.processes.some((process) => isLive(process, view.now))) return [];
  return judgeExits(view).map((finding) => ({
    ...toSymptom('exits', holdersOf(view), context, view),
    isConclusive: finding.isConclusive,
  }));
}

/** Returns the last change of each config, oldest first. */
function lastChangesOf(keys: ReadonlySet<string>, changes: readonly NotedChange[]): readonly NotedChange[] {
  const lastByKey = new Map<string, NotedChange>();
  for (const change of changes) for (const key of change.keys) if (keys.has(key)) lastByKey.set(key, change);
  return [...new Set(lastByKey.values())].sort((a, b) => a.index - b.index);
}

export const runningOf = ({ processes, now }: AppContext): readonly WatchedProcess[] =>
  processes.filter(({ hasLeft, lastSeenAt }) => !hasLeft && now - lastSeenAt < silentAfterMs);

export const failureReportsOf = (
  running: readonly WatchedProcess[],
  { failedRestarts }: AppContext,
): readonly FailureReport[] => [
  ...running.flatMap(({ instance, failures }) => failures.map((failure) => ({ ...failure, instance }))),
  ...failedRestarts.map((failure) => ({ ...failure, isFailedRestart: true as const })),
];

/** One report normally proves a failure, as a rejection does in a rollout. */
export const provesFailure = (reports: readonly FailureReport[], running: readonly WatchedProcess[]): boolean =>
  reports.some(({ kind, isFailedRestart }) => kind !== 'crash' || isFailedRestart) ||
  instancesOf(reports).length >= minUnhealthyShare * instancesOf(running).length;

/** An agent cannot tell which value has crashed its service, so that may have been a candidate. */
const withoutRolloutCrashes = (process: WatchedProcess): WatchedProcess => ({
  ...process,
  failures: process.failures.filter(({ kind, at }) => kind !== 'crash' || !isInRollout(process, at)),
});

/** A report names the config, whose last change is the suspect. */
export function findReportedFailures(context: AppContext): readonly Symptom[] {
  const { window } = context;
  const changes = withRestartChanges(context.changes, context.restarts);
  const running = runningOf(context);
  const reported = failureReportsOf(running.map(withoutRolloutCrashes), context).toSorted((a, b) => a.at - b.at);
  const reportsByKey = groupBy(reported, ({ key }) => key);
  // The newest change comes first, so a failure that several configs share is named after its first suspect.
  return window.keys.flatMap(({ key }) => {
    const reports = reportsByKey.get(key);
    if (!reports) return [];
    const { kind: signal, at: reportedAt } = reports[0];
    const onsetAt = reportedAt + clockToleranceMs;
    const namedTogether = reported.filter(
      ({ kind, at }) => kind === signal && Math.abs(at - reportedAt) <= clockToleranceMs,
    );
    const named = isServiceFailure({ signal }) ? namedTogether.map((report) => report.key) : [key];
    const after = { all: instancesOf([...running, ...reports]).length, bad: instancesOf(reports).length };
    return {
      failure: { signal, key, onsetAt, after },
      isConclusive: provesFailure(reports, running),
      changes: lastChangesOf(
        new Set(named),
        changes.filter(({ at }) => at <= onsetAt),
      ),
    };
  });
}
