// Decides whether an app's processes have ended because of a published change. ../../judging/loss-comparison.rules.ts
// weighs the losses, as it does for rollouts, and this file excuses those that a deployment explains.
//
// - A loss is a process that ends without a goodbye (`hasLeft`), or is silent: it has not reported for 30 s. The loss
//   is sudden if it closely follows the change. A live process is connected and reports.
// - A window is the time in which a project's apps are watched after changes (./window.rules.ts).
// - A restart is a start by which an app first uses a change of a config that it reads only at startup. The processes
//   that have started since then get the synthetic group `restartedGroup` (./app-view.rules.ts).
// - A symptom is evidence of a failure, with the changes that may have caused it (./app-context.rules.ts).
//
// An `AppContext` and an `AppView` describe the same app. The view has the form that the rules in ../../judging take,
// which call the window a trial (./app-view.rules.ts). Times are epoch milliseconds on the leader's clock.
import { judgeExits } from '../../judging/exits.rules';
import { restartedGroup } from '../../judging/groups.rules';
import { judgeLosses } from '../../judging/loss-comparison.rules';
import { earlyLossMs, findLosses, type Loss, mayBeSigterm, replacementMs } from '../../judging/losses.rules';
import {
  heardAtOf,
  instancesOf,
  isLive,
  isSilent,
  type ObservedProcess,
  silentAfterMs,
} from '../../judging/process.rules';
import type { AppView, Finding } from '../../judging/trial.rules';
import type { AppContext, Symptom } from './app-context.rules';
import { workedUntil } from './app-view.rules';
import { clockToleranceMs, followsAny, type WatchedProcess } from './evidence.rules';
import { type AppProcess, mayHaveChange, valuesOf } from './running-values.rules';
import { findSuspects } from './suspects.rules';
import { type NotedChange, reportMs, type UntestedChange } from './window.rules';

/**
 * A process sends its first report while it connects, before it has read anything. Its second report follows one
 * interval later, and passes this limit even if it is a second early.
 */
const minReadingMs = reportMs - 1_000;

/** Returns the processes that are judged. The shared rules call them holders, because they have the change. */
export const holdersOf = ({ processes }: AppView): readonly ObservedProcess[] =>
  processes.filter(({ role }) => role === 'holder');

/**
 * Returns the untested changes that the ended processes ran, and those that the app may use: a change can crash every
 * process before one of them has reported that it read the change.
 */
export function findChangesOf(ended: readonly AppProcess[], context: AppContext): readonly UntestedChange[] {
  const { changes, readChanges, untested, processes } = context;
  const read = new Set(readChanges.map(({ index }) => index));
  const mayBeRead = (change: NotedChange): boolean => {
    const isWatched = !read.has(change.index) && processes.some((process) => followsAny(process, change.keys));
    return isWatched && !processes.some((process) => hasReportedOn(process, change));
  };
  const endValues = ended.map((process) => valuesOf(process, process.lastSeenAt));
  const run = untested.filter((change) => endValues.some((values) => mayHaveChange(values, change)));
  return [...run, ...changes.filter(mayBeRead)];
}

/** Returns whether the process has run with the change for long enough that its report would show a read. */
function hasReportedOn({ report, startedAt }: WatchedProcess, change: NotedChange): boolean {
  // `report.change` is the log index of the newest change that the process was asked to report on.
  if (!report || report.change < change.index) return false;
  return report.at - Math.max(change.at, startedAt) >= minReadingMs;
}

function toSymptom(
  signal: 'losses' | 'exits',
  ended: readonly ObservedProcess[],
  context: AppContext,
  view: AppView,
): Omit<Symptom, 'isConclusive'> {
  // `client` is the ID of a process. It finds the context's records of the ended processes.
  const clients = new Set(ended.map(({ client }) => client));
  const processes = context.processes.filter(({ client }) => clients.has(client));
  const onsetAt = Math.min(...processes.map((process) => workedUntil(process, context.window)));
  const live = holdersOf(view).filter((holder) => isLive(holder, view.now));
  // Counts the instances after the change, and the ended ones among them.
  const after = { all: instancesOf([...ended, ...live]).length, bad: instancesOf(ended).length };
  const changes = findChangesOf(processes, context);
  return { failure: { signal, onsetAt, after, mayBeSigterm: processes.some(mayBeSigterm) || undefined }, changes };
}

const isLossOf = ({ instance, at }: Loss, process: ObservedProcess): boolean =>
  instance === process.instance && at === heardAtOf(process);

/**
 * Takes losses oldest first, and returns the processes of the latest series, which begins after a pause of over
 * `replacementMs`. A stray loss long before must not become the start of the failure.
 */
export function findLatestLost(view: AppView, losses: readonly Loss[]): readonly ObservedProcess[] {
  const start = losses.findLastIndex(({ at }, position) => {
    const previous = losses[position - 1];
    return !previous || at - previous.at > replacementMs;
  });
  const series = losses.slice(start);
  return holdersOf(view).filter((holder) => series.some((loss) => isLossOf(loss, holder)));
}

/** Returns the processes that have stopped reporting, but do not count as lost yet. */
export function findMissing(view: AppView): readonly ObservedProcess[] {
  const { now } = view;
  return holdersOf(view).filter((holder) => {
    if (holder.hasLeft || isSilent(holder, now)) return false;
    // A connected process has a current `lastSeenAt`, apart from the differences between the nodes' clocks.
    const hasDisconnected = now - holder.lastSeenAt > 2 * clockToleranceMs;
    // The suspicion begins halfway to the time at which a silent process counts as lost.
    const isReportOverdue = now - heardAtOf(holder) > silentAfterMs / 2;
    return hasDisconnected || isReportOverdue;
  });
}

/** Returns whether most instances were lost within one report interval of each other, or none is left. */
function isMassLoss(view: AppView, losses: readonly Loss[]): boolean {
  const live = holdersOf(view).filter((holder) => isLive(holder, view.now));
  // A replaced instance is left out, because its successor is among the live ones.
  const size = instancesOf([...live, ...losses.filter(({ isReplaced }) => !isReplaced)]).length;
  const countAround = ({ at }: Loss): number => losses.filter((other) => Math.abs(other.at - at) <= reportMs).length;
  return live.length === 0 || losses.some((loss) => countAround(loss) > size / 2);
}

/** Backdates the time at which each process got the change, so that no loss counts for being soon after it. */
function withoutChangeTimes(view: AppView): AppView {
  // Any time more than `earlyLossMs` before the trial would do.
  const longAgo = view.trial.startedAt - 2 * earlyLossMs;
  return { ...view, processes: view.processes.map((it) => ({ ...it, roleSince: Math.max(it.startedAt, longAgo) })) };
}

/**
 * A second deployment without goodbyes ends the processes that a restart has started, and that is no crash loop yet. So
 * the losses of the first generation, which started before any restarted process was lost, count only if they are
 * sudden or stay unreplaced. This excuses no later generation.
 */
function excuseFirstRestarted(view: AppView, losses: readonly Loss[]): readonly Loss[] {
  const firstLoss = losses.find(({ group }) => group === restartedGroup);
  if (!firstLoss) return losses;
  const firstGeneration = holdersOf(view).filter(
    ({ group, startedAt }) => group === restartedGroup && startedAt < firstLoss.at,
  );
  return losses.map((loss) => {
    const process = firstGeneration.find((holder) => isLossOf(loss, holder));
    if (!process) return loss;
    const isSudden = loss.at - process.roleSince < earlyLossMs;
    const isPermanent = !loss.isReplaced && view.now - loss.at >= replacementMs;
    return isSudden || isPermanent ? loss : { ...loss, isCounted: false };
  });
}

/**
 * A redeployment without goodbyes loses a few processes soon after any change. So being soon after a change counts only
 * if most instances are lost together. Other losses count if they repeat, or stay unreplaced.
 */
function weighLosses(view: AppView): { losses: readonly Loss[]; findings: readonly Finding[] } {
  const actualLosses = findLosses(view);
  if (actualLosses.length === 0) return { losses: [], findings: [] };
  const backdatedView = withoutChangeTimes(view);
  const losses = excuseFirstRestarted(view, isMassLoss(view, actualLosses) ? actualLosses : findLosses(backdatedView));
  return { losses, findings: judgeLosses(backdatedView, losses) };
}

/**
 * An inconclusive loss is suspicious until an orchestrator has had the time to replace the process. The successor of a
 * restarted process may crash too, and so must also last twice as long as that did.
 */
function suspicionMsOf(loss: Loss, view: AppView): number {
  const restarted = holdersOf(view).find((holder) => holder.group === restartedGroup && isLossOf(loss, holder));
  const lifeMs = restarted ? loss.at - restarted.startedAt : 0;
  return replacementMs + 2 * lifeMs;
}

/** Returns at most one symptom: lost processes, or else missing ones, or else the clean exit of all. */
export function findEndedProcesses(context: AppContext, view: AppView): readonly Symptom[] {
  const { losses, findings } = weighLosses(view);
  const isConclusive = findings.some((finding) => finding.isConclusive);
  const isRecent = losses.some((loss) => view.now - loss.at <= suspicionMsOf(loss, view));
  if (isConclusive || (findings.length > 0 && isRecent))
    return [{ ...toSymptom('losses', findLatestLost(view, losses), context, view), isConclusive }];

  // A missing process is no cause for suspicion in an app that kept crashing before the window.
  const missing = context.app.earlierLossRate ? [] : findMissing(view);
  if (missing.length > 0) return [{ ...toSymptom('losses', missing, context, view), isConclusive: false }];

  // Clean exits count only if no process is left, not even one that was not asked to report.
  if (view.processes.some((process) => isLive(process, view.now))) return [];
  const exits = judgeExits(view).map((finding) => ({
    ...toSymptom('exits', holdersOf(view), context, view),
    isConclusive: finding.isConclusive,
  }));
  // Without a suspect, someone has simply stopped the app.
  return exits.filter((symptom) => findSuspects(symptom, context.app).length > 0);
}
