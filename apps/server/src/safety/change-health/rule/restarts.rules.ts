// An app that reads its configs only at startup first uses a change when it restarts, which can be days later. Until
// then, the change is pending among the app's untested changes (last-good.rules.ts). The restart is noted in the window,
// and watched as if the change had been published then. window.rules.ts defines the terms.
// An agent runs a service as its child, and its `loads` are the starts and reloads of that service.
//
// Times are on the leader's clock.
import { groupBy } from '../../../common/group-by';
import { loadToleranceMs } from '../../judging/agents.rules';
import type { FailedRestart } from './evidence.rules';
import { isSideProcess, pendingKeysOfApp } from './pending.rules';
import { isInRollout } from './rollout-holders.rules';
import { type AppProcess, hasChange, mayHaveChange, valuesOf } from './running-values.rules';
import {
  type HealthWindow,
  maxOpeningDelayMs,
  reportMs,
  type Restart,
  type RestartMark,
  type UntestedChange,
} from './window.rules';

/** One app in one step. */
interface AppStarts {
  readonly app: string;
  readonly processes: readonly AppProcess[];
  readonly failedRestarts: readonly FailedRestart[];
  readonly now: number;
}

/** These limits bound the size of a window in the log. */
const maxRestartKeys = 500;
const maxMarks = 200;

/** Updates which of an app's untested changes wait for a restart, and returns the restarts that have just used one. */
export function followRestarts(
  changes: readonly UntestedChange[],
  starts: AppStarts,
): { readonly untested: readonly UntestedChange[]; readonly restarts: readonly Restart[] } {
  if (changes.length === 0) return { untested: changes, restarts: [] };
  const pendingKeys = pendingKeysOfApp(starts.processes);
  const followed = changes.map((change) => followChange(change, starts, pendingKeys));
  return {
    untested: followed.map(({ change }) => change),
    restarts: followed.flatMap(({ restart }) => restart ?? []),
  };
}

/** Returns the updated change, and its restart if a service has recently started with it. */
function followChange(
  change: UntestedChange,
  starts: AppStarts,
  pendingKeys: ReadonlySet<string>,
): { readonly change: UntestedChange; readonly restart?: Restart } {
  const isLacking = isLackedBySome(change, starts.processes, pendingKeys);
  const wasRestarted = change.restartedAt !== undefined;
  const needsRestart = isLacking || change.isPending || wasRestarted;
  const startTimes = needsRestart ? findStartTimes(change, starts) : [];
  if (startTimes.length > 0) {
    const { index, at, keys, restartedAt = Math.min(...startTimes) } = change;
    return {
      change: { ...change, restartedAt, isPending: undefined },
      restart: { app: starts.app, change: { index, at, keys }, at: restartedAt, lastAt: Math.max(...startTimes) },
    };
  }
  // A change also stops waiting without a restart, as when it is undone.
  const isStillWaiting = isLacking || (change.isPending && !isUsedBySome(change, starts));
  const isPending = !wasRestarted && isStillWaiting;
  return { change: { ...change, restartedAt: change.restartedAt, isPending: isPending || undefined } };
}

/** Returns whether a process has been running without the change since its publication. */
function isLackedBySome(
  change: UntestedChange,
  processes: readonly AppProcess[],
  pendingKeys: ReadonlySet<string>,
): boolean {
  const isPendingInApp = change.keys.some((key) => pendingKeys.has(key));
  return processes.some((process) => {
    const values = valuesOf(process, change.at);
    // An agent's loads also show a restart that was over before the app reported anything as pending.
    const hadKnownLoad = values.agentIndex > 0 && process.lastSeenAt >= change.at;
    return (isPendingInApp || (process.isAgent && hadKnownLoad)) && !hasChange(values, change);
  });
}

/** A forked worker, or a process that has moved from another node, needs some time to report its pending configs. */
const hadTimeToReport = ({ isConnected, startedAt }: AppProcess, now: number): boolean =>
  !isConnected || now - startedAt >= reportMs;

const isUsedBySome = (change: UntestedChange, { processes, now }: AppStarts): boolean =>
  processes.some(
    (process) => process.isConnected && hadTimeToReport(process, now) && mayHaveChange(valuesOf(process, now), change),
  );

/** Returns the recent times at which a service started with the change. */
function findStartTimes(change: UntestedChange, { processes, failedRestarts, now }: AppStarts): readonly number[] {
  const isRecent = (at: number): boolean => at > change.at && now - at <= maxOpeningDelayMs;
  const byInstance = groupBy(processes, ({ instance }) => instance);
  const started = processes.flatMap((process) => {
    const startsWithChange = (at: number): boolean =>
      isRecent(at) && hasChange(valuesOf(process, at + loadToleranceMs), change);
    if (process.isAgent) {
      const loadTimes = process.loads?.map(({ at }) => at) ?? [process.startedAt];
      return loadTimes.filter((at) => startsWithChange(at) && !isInRollout(process, at));
    }
    if (!startsWithChange(process.startedAt) || !hadTimeToReport(process, now)) return [];
    const peers = (byInstance.get(process.instance) ?? []).filter(({ isAgent }) => !isAgent);
    // A side process, such as a cron job, runs alongside the service, so its start is no restart.
    return isSideProcess(process, peers) || isInRollout(process, now) ? [] : [process.startedAt];
  });
  // An application can fail in its turn before it has connected.
  const failed = failedRestarts.filter(({ key, index }) => index >= change.index && change.keys.includes(key));
  return [...started, ...failed.map(({ at }) => at).filter(isRecent)];
}

/** Extends the watch of each change for which instances still take their turns, even if it has been tested since. */
export function followTurns(
  restarts: readonly Restart[],
  processes: readonly AppProcess[],
  now: number,
): readonly Restart[] {
  const takers = processes.filter(({ takesTurns, isConnected }) => takesTurns && isConnected);
  const lastAt = Math.max(...takers.map(({ loads, startedAt }) => loads?.at(-1)?.at ?? startedAt));
  return restarts
    .filter(({ change }) => takers.some((taker) => !hasChange(valuesOf(taker, now), change)))
    .map((restart) => ({ ...restart, lastAt }));
}

const isMarkOf = ({ app, index }: RestartMark, restart: Restart): boolean =>
  app === restart.app && index === restart.change.index;

const isSameRestart = (a: Restart, b: Restart): boolean => a.app === b.app && a.change.index === b.change.index;

/** A further start of the same app extends the watch. A full window takes no more restarts. */
export function withRestarts(window: HealthWindow, found: readonly Restart[]): HealthWindow {
  if (found.length === 0) return window;
  const restarts = [...(window.restarts ?? [])];
  for (const restart of found) {
    const position = restarts.findIndex((known) => isSameRestart(known, restart));
    const known = restarts[position];
    const keyCount = [...restarts, restart].reduce((count, { change }) => count + change.keys.length, 0);
    if (known) restarts[position] = { ...known, lastAt: Math.max(known.lastAt, restart.lastAt) };
    else if (keyCount <= maxRestartKeys) restarts.push(restart);
  }
  return withMarks({ ...window, restarts });
}

/** Updates the marks (see `RestartMark`), so that a change can be traced to its restart after the window has closed. */
function withMarks(window: HealthWindow): HealthWindow {
  const { id: windowId, restarts = [], restartMarks = [] } = window;
  // A restart from before a roll-over keeps the mark of the window in which its watch began.
  const begunInWindow = restarts.filter(({ at }) => at >= window.startedAt);
  const earlier = restartMarks.filter((mark) => !begunInWindow.some((restart) => isMarkOf(mark, restart)));
  const current = begunInWindow.map(({ app, change }) => ({ app, index: change.index, windowId }));
  return { ...window, restartMarks: [...earlier, ...current].slice(-maxMarks) };
}
