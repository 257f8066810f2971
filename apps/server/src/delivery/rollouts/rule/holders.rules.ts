// Keeps an app's picked instances up to date during a stage, while processes come and go.
import { groupBy } from '../../../common/group-by';
import { groupsOf } from '../../judging/groups.rules';
import { replacementMs } from '../../judging/losses.rules';
import type { Loss } from '../../judging/losses.rules';
import {
  heardAtOf,
  holdsChange,
  instancesOf,
  isLive,
  isPending,
  reportOf,
  silentAfterMs,
} from '../../judging/process.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import { scaleToStage } from '../../judging/trial.rules';
import { holderCountAt, rankOf, reporterLimitOf } from './cuts.rules';
import type { RolloutAppView } from './evidence.rules';
import type { AppProgress, PickedInstance } from './progress.rules';

/** An instance that shuts down often returns under the same name, so no older one takes its place while it restarts. */
const leaveGraceMs = 120_000;
export const firstReadMs = 60_000;

/** Adds a silent process for each picked instance that no node knows, because a restarted node forgets its losses. */
export function withMissingHolders(
  { app, picked }: AppProgress,
  processes: readonly ObservedProcess[],
  now: number,
): readonly ObservedProcess[] {
  const known = new Set(processes.map(({ instance }) => instance));
  const missing = picked.filter(
    ({ instance, leftAt, isReplaced }) => leftAt === undefined && !isReplaced && !known.has(instance),
  );
  return processes.concat(
    missing.map(({ instance, pickedAt, lostAt: at = Math.max(pickedAt, now - silentAfterMs) }) => ({
      app,
      instance,
      client: '',
      group: '',
      startedAt: -Infinity,
      lastSeenAt: at,
      isConnected: false,
      hasLeft: false,
      role: 'holder',
      roleSince: pickedAt,
      triesOtherChange: false,
      report: { role: 'holder', status: 'starting', isUsed: false, reason: null, at, healthySince: at },
    })),
  );
}

/** Records losses and goodbyes, and adds the instances that hold the candidates because of their rank. */
export function updatePicked(
  { rollout, app, processes, now }: RolloutAppView,
  losses: readonly Loss[],
): PickedInstance[] {
  const holders = processes.filter(({ role }) => role === 'holder');
  const unlisted = groupBy(holders, ({ instance }) => instance);
  const lossesByInstance = groupBy(losses, ({ instance }) => instance);
  const present: PickedInstance[] = [];
  const absent: PickedInstance[] = [];
  const update = (entry: PickedInstance, own: readonly ObservedProcess[]): void => {
    const next = updateEntry(
      entry,
      own,
      lossesByInstance.get(entry.instance)?.find(({ isHolder }) => isHolder),
      now,
    );
    const isAbsent = (next.lostAt ?? next.leftAt) !== undefined && !own.some(({ isConnected }) => isConnected);
    if (!isAbsent) present.push(next);
    else if (next.lostAt !== undefined || now - (next.leftAt ?? now) < replacementMs) absent.push(next);
  };
  for (const entry of app.picked) {
    update(entry, unlisted.get(entry.instance) ?? []);
    unlisted.delete(entry.instance);
  }
  const limit = reporterLimitOf(rollout.apps);
  for (const [instance, own] of unlisted)
    if (present.length < 2 * limit && own.some(({ hasLeft }) => !hasLeft))
      update({ instance, pickedAt: own[0].roleSince }, own);
  absent.sort((a, b) => Number(a.lostAt === undefined) - Number(b.lostAt === undefined));
  return present.concat(absent.slice(0, limit));
}

/** Keeps the logged times, which differ slightly in each survey and would otherwise cause a write every time. */
function updateEntry(
  entry: PickedInstance,
  processes: readonly ObservedProcess[],
  loss: Loss | undefined,
  now: number,
): PickedInstance {
  if (processes.length === 0) return entry;
  const { instance, pickedAt, lostAt = loss?.at, leftAt = now } = entry;
  // The same process is back, so it was only cut off for a while.
  const isBack = !loss && processes.some((process) => process.startedAt < (lostAt ?? 0) && isLive(process, now));
  return {
    instance,
    pickedAt,
    lostAt: isBack ? undefined : lostAt,
    isReplaced: (!isBack && (entry.isReplaced || loss?.isReplaced)) || undefined,
    mayBeSigterm: (!isBack && (entry.mayBeSigterm || loss?.mayBeSigterm)) || undefined,
    leftAt: processes.every(({ hasLeft }) => hasLeft) ? leftAt : undefined,
    hasRejected: processes.some((process) => reportOf(process)?.status === 'rejected') || undefined,
  };
}

/** Returns the next of the apps that wait for the last stage, once the previous one has had time to read the change. */
export function nextWaitingApp(views: readonly RolloutAppView[]): RolloutAppView | undefined {
  const hasJustJoined = ({ rollout, app: { size = 0, picked }, now }: RolloutAppView): boolean =>
    size <= 1 && picked.some(({ pickedAt }) => now - pickedAt < scaleToStage(firstReadMs, rollout));
  if (views.some((view) => !view.app.isShortLived && hasJustJoined(view))) return undefined;
  return views.find(({ app, processes, now }) => app.cut === null && processes.some((it) => isLive(it, now)));
}

/** Raises the cut of the controls if the app has grown too much for all of them to report. */
export function limitControls({ rollout, app, processes }: RolloutAppView): AppProgress['controlCut'] {
  const controls = processes.filter(({ role, isConnected }) => role === 'control' && isConnected);
  const limit = reporterLimitOf(rollout.apps);
  if (controls.length <= limit) return app.controlCut;
  return controls.map((control) => rankOf(rollout.rolloutId, control)).sort((a, b) => b - a)[Math.floor(limit / 2)];
}

/**
 * Gives the places of departed holders to new processes, which shows whether a loss repeats. An app or group without
 * holders gets an older instance, but only once in a stage: a bad change must not take them down one by one.
 */
export function pickSuccessors({ rollout, app, processes, turns, now }: RolloutAppView): AppProgress {
  if (app.cut === null || rollout.percent === 100) return app;
  const live = processes.filter((process) => isLive(process, now));
  const picked = new Set(app.picked.map(({ instance }) => instance));
  const added: PickedInstance[] = [];
  const isHolder = ({ role, instance }: ObservedProcess): boolean => holdsChange(role) || picked.has(instance);
  const pick = ({ instance }: ObservedProcess): void => {
    picked.add(instance);
    added.push({ instance, pickedAt: now });
  };
  const isNew = ({ startedAt }: ObservedProcess): boolean =>
    startedAt > Math.max(rollout.startedAt, now - replacementMs);
  // A cron job that starts beside a running service does not make their instance new.
  const olderInstances = new Set(instancesOf(live.filter((process) => !isNew(process))));
  const newcomers = live
    .filter(({ instance }) => !olderInstances.has(instance))
    .sort((a, b) => b.startedAt - a.startedAt);
  const graceMs = silentAfterMs + scaleToStage(replacementMs, rollout);
  const mayReturn = (process: ObservedProcess): boolean => {
    if (turns?.restarting.includes(process.instance)) return true;
    if (!process.hasLeft) return now - heardAtOf(process) < graceMs;
    // A pending holder was asked to restart, and that takes no less time in a short stage.
    return now - process.lastSeenAt < (isPending(process) ? leaveGraceMs : scaleToStage(leaveGraceMs, rollout));
  };

  let { raisedInStage } = app;
  for (const [group, members] of [...groupsOf(live), ['', live] as const]) {
    if (!members[0] || members.some(isHolder)) continue;
    const isInScope = (process: ObservedProcess): boolean => group === '' || process.group === group;
    const newcomer = newcomers.find(isInScope);
    const isAwaited = processes.some((process) => isInScope(process) && isHolder(process) && mayReturn(process));
    if (newcomer) pick(newcomer);
    else if (!isAwaited && app.raisedInStage !== rollout.stage) {
      pick(members.reduce((oldest, member) => (member.startedAt < oldest.startedAt ? member : oldest)));
      raisedInStage = rollout.stage;
    }
  }
  if (newcomers.length > 0) {
    const share = holderCountAt(Math.min(app.size ?? 0, instancesOf(live).length), rollout.percent);
    const vacancies = Math.min(share, reporterLimitOf(rollout.apps)) - instancesOf(live.filter(isHolder)).length;
    const maxAdded = added.length + vacancies;
    for (const newcomer of newcomers) if (added.length < maxAdded && !isHolder(newcomer)) pick(newcomer);
  }
  return added.length === 0 ? app : { ...app, raisedInStage, picked: [...app.picked, ...added] };
}
