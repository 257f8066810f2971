// An app that reads its configs only at startup first uses a change when it restarts, which can be days later. Such a
// restart is noted in the window, and watched as if the change had been published then. window.rules.ts defines the
// terms. In each step, the leader calls these functions in order:
// 1. `findPendingApps` finds the apps that have just started a process while a config was pending.
// 2. `toRestarts` finds the changes that those starts have first used.
// 3. `withRestarts` adds them to the window, and `groupRestarted` lets the restarted processes be judged separately.
// 4. `withTriedRestarts` marks a change as tried once those processes have worked well for long enough.
//
// Times are on the leader's clock. evidence.rules.ts describes a `WatchedProcess`. A pool is the workers of one
// supervisor, such as gunicorn. An undo is a change that restores a config's previous content (see undos.rules.ts).
import { groupBy } from '../../../common/group-by';
import { minSampleSize } from '../../judging/baseline.rules';
import { restartedGroup } from '../../judging/groups.rules';
import type { AppContext } from './app-context.rules';
import type { PoolStarts } from './app-view.rules';
import { sumCountedWork } from './counted-work.rules';
import { clockToleranceMs } from './evidence.rules';
import type { WatchedProcess, WindowEvidence } from './evidence.rules';
import { isPendingIn, isSideProcess, pendingByInstance } from './pending.rules';
import { isInRollout } from './rollout-holders.rules';
import { findUndoneChanges } from './undos.rules';
import type { PastChange, UndoneChange } from './undos.rules';
import { isOngoing, maxOpeningDelayMs, maxSuspects, minHealthyMs, reportMs } from './window.rules';
import type { HealthWindow, Restart, RestartMark, WatchedApp } from './window.rules';

/** The recent starts of an app that has pending configs. */
export interface PendingApp {
  readonly app: string;
  /** The processes that have just started. */
  readonly starts: readonly WatchedProcess[];
  /** When the pending processes read the old value, which is when they started. */
  readonly readTimesByPendingKey: ReadonlyMap<string, readonly number[]>;
  /** Whether a process may run with the candidate of a halted rollout, which makes it pending without a change. */
  readonly hasHeldCandidate: boolean;
}

/** The newest change of a config, and its pairs of a change and its undo. */
interface ConfigHistory {
  readonly key: string;
  readonly newest: PastChange | undefined;
  readonly undone: readonly UndoneChange[];
}

/** These limits bound the size of a window in the log. */
const maxRestartKeys = 500;
const maxMarks = 200;

/** Returns the processes that have started recently, apart from side processes such as cron jobs. */
function findStarts(processes: readonly WatchedProcess[], now: number): readonly WatchedProcess[] {
  const byInstance = groupBy(processes, ({ instance }) => instance);
  return processes.filter((process) => {
    const ageMs = now - process.startedAt;
    // A forked worker, or a process that has moved from another node, needs some time to report its pending configs.
    const hadTimeToReport = !process.isConnected || ageMs >= reportMs;
    // A start with a rollout's candidate does not try the published value.
    if (!hadTimeToReport || ageMs > maxOpeningDelayMs || isInRollout(process, now)) return false;
    return !isSideProcess(process, byInstance.get(process.instance) ?? []);
  });
}

/**
 * Takes the processes of one instance, and leaves out the successors of its pending processes, so that
 * `pendingByInstance` sees the instance as it was before the restart. That function calls a config pending if it is
 * pending in one process that works or takes turns, or else in all long-running processes.
 *
 * For example, an idle service is pending and restarts. Its successor has the new value, so with both processes the
 * instance would not count as pending, and the restart would not be watched.
 *
 * The workers of a pending supervisor start after the supervisor, but also end with it, so they are not successors. If
 * they read the config on every request, they rightly show that the instance never needed a restart.
 */
function withoutSuccessors(processes: readonly WatchedProcess[]): readonly WatchedProcess[] {
  const pending = processes.filter(({ unreadKeys }) => unreadKeys?.length);
  if (pending.some(({ isConnected }) => isConnected)) return processes;
  // Without a pending process, this is Infinity. No process starts after that, so all are kept.
  const firstStartAt = Math.min(...pending.map(({ startedAt }) => startedAt));
  const endedAt = Math.max(...pending.map(({ lastSeenAt }) => lastSeenAt));
  // A successor starts after the pending processes end or, in an overlapping deployment, clearly outlives them.
  const isSuccessor = ({ startedAt, lastSeenAt }: WatchedProcess): boolean => {
    const startedAfterEnd = startedAt >= endedAt - clockToleranceMs;
    const outlivedThem = lastSeenAt > endedAt + reportMs;
    return startedAt > firstStartAt && (startedAfterEnd || outlivedThem);
  };
  return processes.filter((process) => pending.includes(process) || !isSuccessor(process));
}

function findReadTimes(processes: readonly WatchedProcess[]): PendingApp['readTimesByPendingKey'] {
  const originals = [...groupBy(processes, ({ instance }) => instance).values()].flatMap(withoutSuccessors);
  const pendingKeys = pendingByInstance(originals);
  const reads = originals.flatMap((process) => {
    const keys = pendingKeys.get(process.instance)?.filter((key) => isPendingIn(process, [key])) ?? [];
    return keys.map((key) => ({ key, at: process.startedAt }));
  });
  const readsByKey = groupBy(reads, ({ key }) => key);
  return new Map(Array.from(readsByKey, ([key, keyReads]) => [key, keyReads.map(({ at }) => at)]));
}

/** Returns the apps that have just started a process, and have a pending config or had one in the last ten minutes. */
export function findPendingApps({ processes, now }: WindowEvidence): readonly PendingApp[] {
  return [...groupBy(processes, ({ app }) => app)].flatMap(([app, ofApp]) => {
    if (!ofApp.some(({ unreadKeys }) => unreadKeys?.length)) return [];
    const starts = findStarts(ofApp, now);
    if (starts.length === 0) return [];
    const readTimesByPendingKey = findReadTimes(ofApp);
    const hasHeldCandidate = ofApp.some(
      ({ unreadKeys, heldCandidateAt }) => unreadKeys?.length && heldCandidateAt !== null,
    );
    return readTimesByPendingKey.size > 0 ? [{ app, starts, readTimesByPendingKey, hasHeldCandidate }] : [];
  });
}

/**
 * Returns whether some process in which the config is pending lacks this change. With changes at 1:00, 2:00 and 3:00:
 * - A process that started at 1:30 lacks the last two, because they followed its start.
 * - A process that started at 3:30 and is still pending has loaded an older value, as from its cache. The age of that
 *   value is unknown, so only the newest change (3:00) counts as missing.
 */
function isChangePending(app: PendingApp, config: ConfigHistory, change: PastChange): boolean {
  const undoneByChange = config.undone.find(({ undo }) => undo === change)?.change;
  // The exception for the newest change does not apply after a halted rollout, whose candidate may be the only reason
  // why the config is pending.
  const mayBeMissingFromCache = !app.hasHeldCandidate && config.newest === change;
  const times = app.readTimesByPendingKey.get(config.key) ?? [];
  return times.some((readAt) => {
    // An undo is nothing new to a process that had not read the undone change either.
    if (undoneByChange && readAt <= undoneByChange.at) return false;
    return readAt < change.at || mayBeMissingFromCache;
  });
}

const wasUndoneBy = (at: number, { undone }: ConfigHistory, change: PastChange): boolean =>
  undone.some((pair) => pair.change === change && pair.undo.at <= at);

/**
 * Returns a restart for each change that the app's starts have first used. `history` has the changes of the pending
 * configs, oldest first. A start uses no change that was undone before it.
 */
export function toRestarts(pendingApp: PendingApp, history: readonly PastChange[]): readonly Restart[] {
  const { app, starts, readTimesByPendingKey } = pendingApp;
  const configs = Array.from(readTimesByPendingKey.keys(), (key): ConfigHistory => ({
    key,
    newest: history.findLast(({ keys }) => keys.includes(key)),
    undone: findUndoneChanges(key, history),
  }));
  const restarts = history.flatMap((change) => {
    const { index, at } = change;
    const changed = configs.filter(({ key }) => change.keys.includes(key));
    const pending = changed.filter((config) => isChangePending(pendingApp, config, change));
    const keys = pending.map(({ key }) => key);
    // A start uses the change if it follows the change, and has not loaded an older value, as from its cache.
    const times = starts
      .filter((start) => at < start.startedAt && !isPendingIn(start, keys))
      .map(({ startedAt }) => startedAt)
      .filter((startedAt) => pending.some((config) => !wasUndoneBy(startedAt, config, change)));
    if (times.length === 0) return [];
    return { app, change: { index, at, keys }, at: Math.min(...times), lastAt: Math.max(...times) };
  });
  return restarts.slice(-maxSuspects);
}

const isMarkOf = ({ app, index }: RestartMark, restart: Restart): boolean =>
  app === restart.app && index === restart.change.index;

const isSame = (a: Restart, b: Restart): boolean => a.app === b.app && a.change.index === b.change.index;

/** Leaves out the restarts whose change has been tried in that app. */
export const selectUntried = (restarts: readonly Restart[], window: HealthWindow | undefined): readonly Restart[] =>
  restarts.filter((restart) => !window?.restartMarks?.some((mark) => mark.isTried && isMarkOf(mark, restart)));

const extendRestart = (known: Restart, { lastAt, isInTurns }: Restart): Restart => ({
  ...known,
  lastAt: Math.max(known.lastAt, lastAt),
  isInTurns: known.isInTurns ?? isInTurns,
});

/** A further start of the same app extends the watch. A full window takes no more restarts. */
export function withRestarts(window: HealthWindow, found: readonly Restart[]): HealthWindow {
  const untried = selectUntried(found, window);
  if (untried.length === 0) return window;
  const restarts = [...(window.restarts ?? [])];
  for (const restart of untried) {
    const position = restarts.findIndex((known) => isSame(known, restart));
    const known = restarts[position];
    const keyCount = [...restarts, restart].reduce((count, { change }) => count + change.keys.length, 0);
    if (known) restarts[position] = extendRestart(known, restart);
    else if (keyCount <= maxRestartKeys) restarts.push(restart);
  }
  return withMarks({ ...window, restarts });
}

/** Ends the suspicion of each change that has had five minutes of good work since its restart. */
export function withTriedRestarts(window: HealthWindow): HealthWindow {
  if (!window.restarts) return window;
  const restarts = window.restarts.map((restart): Restart => {
    const app = window.apps.find((watched) => watched.app === restart.app);
    return app && hasTried(app, restart) ? { ...restart, isTried: true } : restart;
  });
  return withMarks({ ...window, restarts });
}

function hasTried({ work, failures, suspectedSince }: WatchedApp, { at, lastAt, isInTurns, change }: Restart): boolean {
  if (suspectedSince !== undefined || failures.some(isOngoing)) return false;
  // With turns, the last instances can restart long after the first.
  const from = isInTurns ? lastAt : at;
  const { count, healthyMs } = sumCountedWork(work, change.keys, { from, to: Infinity });
  return count >= minSampleSize && healthyMs >= minHealthyMs;
}

/** Updates the marks (see `RestartMark`), so that a change can be traced to its restart after the window has closed. */
function withMarks(window: HealthWindow): HealthWindow {
  const { id: windowId, restarts = [], restartMarks = [] } = window;
  const earlier = restartMarks.filter((mark) => !restarts.some((restart) => isMarkOf(mark, restart)));
  const current = restarts.map((restart) => {
    const { app, change, at, isTried } = restart;
    // A restart from before a roll-over keeps the ID of the window in which its watch began.
    const isInherited = at < window.startedAt;
    const known = isInherited ? restartMarks.find((mark) => isMarkOf(mark, restart)) : undefined;
    return { app, index: change.index, windowId: known?.windowId ?? windowId, isTried };
  });
  return { ...window, restartMarks: [...earlier, ...current].slice(-maxMarks) };
}

/**
 * Labels the processes that have restarted with a change as one synthetic group. A group is judged separately, as a
 * zone is, so the other processes do not dilute its failures. `poolStarts` has the start time of each pool.
 */
export function groupRestarted({ processes, restarts }: AppContext, poolStarts: PoolStarts): readonly WatchedProcess[] {
  if (restarts.length === 0) return processes;
  return processes.map((process) => {
    const { pool, startedAt, takesTurns } = process;
    const usesChange = ({ change }: Restart): boolean => {
      // An agent outlives the restarts of its service, so its start time does not show when the service read the
      // config. The only evidence that the service has the change is that the agent no longer reports it as pending.
      if (takesTurns && startedAt <= change.at) return !isPendingIn(process, change.keys);
      // A pending worker has inherited what its supervisor read when the pool started, so that time decides. Pending
      // only means that it lacks the newest value: with changes at 1:00 and 3:00, a worker of a pool from 2:00 is
      // pending because of the second change, but uses the first.
      const isInherited = pool !== undefined && isPendingIn(process, change.keys);
      const readAt = isInherited ? (poolStarts.get(pool) ?? startedAt) : startedAt;
      return readAt > change.at;
    };
    return restarts.some(usesChange) ? { ...process, group: restartedGroup } : process;
  });
}
