// Picks new holders (the instances that get the change) in the middle of a stage, when earlier ones are gone. To pick
// an instance is to add its name to the app's `picked` list, which makes it a holder.
//
// A newcomer, which is an instance that has just started, replaces a holder that is gone. That shows whether a crash
// repeats. An app or a group (such as a zone) with neither a holder nor a newcomer gets an instance that has run for
// longer, but only once in a stage: a bad change must not take the working instances down one by one.
//
// An app has joined the rollout once it is meant to have holders. An app with one instance normally waits for the last
// stage, and this file also decides when it joins early.
//
// A `RolloutAppView` (evidence.rules.ts) has the stored progress of one app (progress.rules.ts) and its processes
// (../../judging/process.rules.ts). Times are in milliseconds since the epoch. `scaleToStage` shortens a period in
// stages of under ten minutes.
import { groupsOf, isInScope, wholeApp } from '../../judging/groups.rules';
import { replacementMs } from '../../judging/losses.rules';
import {
  hasEndedCleanly,
  heardAtOf,
  holdsChange,
  instancesOf,
  isLive,
  isPending,
  type ObservedProcess,
  silentAfterMs,
} from '../../judging/process.rules';
import { scaleToStage } from '../../judging/trial.rules';
import { holderCountAt, reporterLimitOf, waitsForLastStage } from './cuts.rules';
import type { RolloutAppView } from './evidence.rules';
import type { AppProgress } from './progress.rules';

/** An instance that shuts down often returns under the same name, so no older instance is picked for this long. */
const leaveGraceMs = 120_000;
/** A new holder gets this long to read the change. */
export const firstReadMs = 60_000;

interface Choices {
  /** The processes that are connected and reporting. */
  readonly live: readonly ObservedProcess[];
  /** The live processes of instances that have just started, the newest first. */
  readonly newcomers: readonly ObservedProcess[];
  /** Includes the instances that have been picked, but do not have their role yet. */
  readonly isHolder: (process: ObservedProcess) => boolean;
}

/** Returns the app with the successors added to its picked instances, or the same app if it needs none. */
export function pickSuccessors(view: RolloutAppView): AppProgress {
  const { rollout, app, processes, now } = view;
  // An app that has not joined needs no holders, and in the last stage every instance is one.
  if (waitsForLastStage(app) || rollout.percent === 100) return app;
  const live = processes.filter((process) => isLive(process, now));
  const newcomers = findNewcomers(live, view);
  const earlierPicks = new Set(instancesOf(app.picked));
  const isHolder = ({ role, instance }: ObservedProcess): boolean => holdsChange(role) || earlierPicks.has(instance);
  const choices = { live, newcomers, isHolder };

  const scopePicks = pickForScopesWithoutHolder(choices, view);
  const vacancyPicks = fillVacancies(withPicks(choices, scopePicks), view);
  const newPicks = new Set([...instancesOf(scopePicks), ...vacancyPicks]);
  if (newPicks.size === 0) return app;

  const added = [...newPicks].map((instance) => ({ instance, pickedAt: now }));
  const hasPickedOlder = scopePicks.some((successor) => !newcomers.includes(successor));
  // `raisedInStage` is the last stage in which an older instance was picked.
  const raisedInStage = hasPickedOlder ? rollout.stage : app.raisedInStage;
  return { ...app, raisedInStage, picked: [...app.picked, ...added] };
}

/** Returns the choices with the instances of these processes counted as holders. */
const withPicks = (choices: Choices, picks: readonly ObservedProcess[]): Choices => ({
  ...choices,
  isHolder: (process) => choices.isHolder(process) || picks.some(({ instance }) => instance === process.instance),
});

/** Picks at most one process for each scope: each group, and the whole app. */
function pickForScopesWithoutHolder(choices: Choices, view: RolloutAppView): readonly ObservedProcess[] {
  const groups = groupsOf(choices.live).map(([group]) => group);
  const picks: ObservedProcess[] = [];
  // Groups come first, because a pick for a group also gives the whole app a holder.
  for (const scope of [...groups, wholeApp]) {
    const successor = findHolderFor(scope, withPicks(choices, picks), view);
    if (successor) picks.push(successor);
  }
  return picks;
}

function findNewcomers(live: readonly ObservedProcess[], { rollout, now }: RolloutAppView): readonly ObservedProcess[] {
  // A newcomer started during the rollout, and recently enough to be the replacement of a lost process.
  const newSince = Math.max(rollout.startedAt, now - replacementMs);
  // All live processes of the instance must be new, so that a cron job does not make a running service a newcomer.
  const olderInstances = new Set(instancesOf(live.filter(({ startedAt }) => startedAt <= newSince)));
  return live.filter(({ instance }) => !olderInstances.has(instance)).sort((a, b) => b.startedAt - a.startedAt);
}

/** Returns the process to pick if a group, or the whole app, has no live holder. */
function findHolderFor(
  scope: string,
  { live, newcomers, isHolder }: Choices,
  view: RolloutAppView,
): ObservedProcess | undefined {
  const members = live.filter((process) => isInScope(process, scope));
  if (members.some(isHolder)) return undefined;
  const newcomer = newcomers.find((process) => isInScope(process, scope));
  if (newcomer) return newcomer;

  const absentHolders = view.processes.filter((process) => isInScope(process, scope) && isHolder(process));
  const wasOlderPickedInStage = view.app.raisedInStage === view.rollout.stage;
  if (wasOlderPickedInStage || absentHolders.some((holder) => mayReturn(holder, view))) return undefined;
  const [oldest] = members.toSorted((a, b) => a.startedAt - b.startedAt);
  return oldest;
}

/** Returns whether an absent holder may still be restarting, or be replaced by its orchestrator. */
function mayReturn(holder: ObservedProcess, { rollout, turns, now }: RolloutAppView): boolean {
  if (turns?.restarting.includes(holder.instance)) return true;
  const hasCrashed = !hasEndedCleanly(holder);
  // The wait is the time until a process counts as crashed, plus the time that an orchestrator needs to replace it. It
  // runs from the holder's last report.
  if (hasCrashed) return now - heardAtOf(holder) < silentAfterMs + scaleToStage(replacementMs, rollout);
  // A pending holder was asked to restart to use the change, and that takes no less time in a short stage.
  const graceMs = isPending(holder) ? leaveGraceMs : scaleToStage(leaveGraceMs, rollout);
  return now - holder.lastSeenAt < graceMs;
}

/** Returns the names of the newcomers that bring the holders back to the stage's share of the app. */
function fillVacancies({ live, newcomers, isHolder }: Choices, { rollout, app }: RolloutAppView): readonly string[] {
  if (newcomers.length === 0) return [];
  // The target shrinks with the app, but does not grow beyond the share of its size at the start of the stage.
  const size = Math.min(app.size ?? 0, instancesOf(live).length);
  // Every picked holder reports its health, so the limit on an app's reporting holders caps the target.
  const targetCount = Math.min(holderCountAt(size, rollout.percent), reporterLimitOf(rollout.apps));
  const holderCount = instancesOf(live.filter(isHolder)).length;
  const vacancyCount = Math.max(0, targetCount - holderCount);
  const available = instancesOf(newcomers.filter((newcomer) => !isHolder(newcomer)));
  return available.slice(0, vacancyCount);
}

/**
 * The caller lets a waiting app join early if no other app reads the change. Returns the next such app, once the
 * previous one has had time to read it.
 */
export function nextWaitingApp(views: readonly RolloutAppView[]): RolloutAppView | undefined {
  if (views.some(isAwaitingFirstRead)) return undefined;
  const hasLiveProcess = ({ processes, now }: RolloutAppView): boolean => processes.some((it) => isLive(it, now));
  return views.find((view) => waitsForLastStage(view.app) && hasLiveProcess(view));
}

/** Returns whether an app has joined early, and its instance was picked less than `firstReadMs` ago. */
function isAwaitingFirstRead({ rollout, app, now }: RolloutAppView): boolean {
  const hasSeveralInstances = (app.size ?? 0) > 1;
  // A larger app joined when the stage began. A short-lived one, such as a cron job, cannot prove the change healthy.
  if (hasSeveralInstances || app.isShortLived) return false;
  return app.picked.some(({ pickedAt }) => now - pickedAt < scaleToStage(firstReadMs, rollout));
}
