// Builds the watch of one change: the ten minutes after its publication, or after the restart that first used it, with
// the windows that cover that time. It also finds a watch's blind spots, which keep the change from being called
// harmless (`no-harm-seen`).
//
// A window is the leader's record of how a project's apps did after its changes. The leader updates it in a step every
// five seconds, but writes it to the log less often. window.rules.ts defines it and the other terms. Times are in
// milliseconds since the epoch.
import { overlapOf } from './counted-work.rules';
import { exceedsOffer } from './noted-changes';
import {
  type HealthWindow,
  maxApps,
  maxOvertimeMs,
  type NotedChange,
  reportMs,
  type Restart,
  type WatchedKey,
  watchMs,
} from './window.rules';

export interface WindowHistory {
  /** The logged windows that overlap the ten minutes after the change or one of its restarts, oldest first. */
  readonly windows: readonly HealthWindow[];
  /** The leader's state of the open window, unless it is unavailable or reports may be missing. */
  readonly live?: HealthWindow | undefined;
}

/** One change in one project or environment. `at` is the time of its publication, or of the restart. */
export interface Watch extends NotedChange {
  /** The end of the ten minutes. */
  readonly until: number;
  /** Whether a window may still add evidence. That lasts beyond `until`, while a late failure awaits its verdict. */
  readonly isOpen: boolean;
  /** Whether it is open, and the ten minutes are not over yet. */
  readonly isRunning: boolean;
  /** Whether the leader's current state is missing from a running watch. */
  readonly isStale: boolean;
  readonly windows: readonly HealthWindow[];
}

/** The reason why a change is not `no-harm-seen`. */
export interface Doubt {
  readonly reason: 'not-read' | 'too-little-work' | 'gap' | 'replaced' | 'inconclusive';
  readonly message: string;
}

/** The leader's state counts as current for three steps. */
export const maxLiveAgeMs = 3 * reportMs;

/** Replaces the open window from the log with the leader's newer state of it. */
function newestWindowsOf({ windows, live }: WindowHistory): readonly HealthWindow[] {
  return windows.map((window) => {
    const isLiveNewer = window.closedAt === null && live?.id === window.id && live.observedUntil > window.observedUntil;
    return isLiveNewer ? live : window;
  });
}

function toWatch(change: NotedChange, until: number, { windows, live }: WindowHistory, now: number): Watch {
  const last = windows.at(-1);
  const isOpen = last?.closedAt === null && now < until + maxOvertimeMs;
  const isRunning = isOpen && last.observedUntil < until;
  const isStale = isRunning && (!live || now - last.observedUntil > maxLiveAgeMs);
  return { ...change, until, isOpen, isRunning, isStale, windows };
}

export function watchPublication(change: NotedChange, history: WindowHistory, now: number): Watch {
  const until = change.at + watchMs;
  const windows = newestWindowsOf(history).filter(({ watchesFrom, startedAt, closedAt }) => {
    const overlaps = startedAt <= until && (closedAt === null || change.at <= closedAt);
    return overlaps && watchesFrom <= change.index;
  });
  return toWatch(change, until, { ...history, windows }, now);
}

/** Returns the watch of each app's latest restart with the change. */
export function watchRestarts(change: NotedChange, history: WindowHistory, now: number): ReadonlyMap<string, Watch> {
  const all = newestWindowsOf(history);
  const restartsIn = ({ restarts = [] }: HealthWindow): readonly Restart[] =>
    restarts.filter(
      ({ change: { index, keys } }) => index === change.index && keys.some((key) => change.keys.includes(key)),
    );
  const latestByApp = new Map(all.flatMap(restartsIn).map((restart) => [restart.app, restart]));
  const watches = new Map<string, Watch>();
  for (const [app, { at, lastAt }] of latestByApp) {
    const isThisRestart = (other: Restart): boolean => other.app === app && other.at === at;
    const windows = all.filter((window) => restartsIn(window).some(isThisRestart));
    watches.set(app, toWatch({ ...change, at, isRestart: true }, lastAt + watchMs, { ...history, windows }, now));
  }
  return watches;
}

/**
 * Returns whether it is too early to expect reports: the window has not yet covered one report interval after the
 * change or, if there is no window, the leader may still be about to open one.
 */
export function isAwaited({ windows, isOpen, at }: Watch, now: number): boolean {
  const last = windows.at(-1);
  return last ? isOpen && last.observedUntil < at + reportMs : now - at < maxLiveAgeMs;
}

export const watchedKeysOf = (window: HealthWindow, { keys }: Watch): readonly WatchedKey[] =>
  window.keys.filter(({ key }) => keys.includes(key));

const gap = (message: string): Doubt => ({ reason: 'gap', message });

/** Returns why the windows may have missed harm from this change, or undefined if they saw everything. */
export function findBlindSpot(watch: Watch): Doubt | undefined {
  const { windows, keys, at, until, isStale } = watch;
  if (isStale) return gap('Reports may be missing, because a node is unavailable or the leader is new.');
  // Clients are asked about only a limited number of configs, so the use of the others is unknown.
  if (exceedsOffer(keys)) return gap('This change has too many configs to watch them all. Publish fewer at a time.');
  const hasEndedEarly = !watch.isRunning && windows.every(({ observedUntil }) => observedUntil < until);
  const hasGap = windows.some(({ gaps }) => gaps.some((period) => overlapOf(period, { from: at, to: until }) > 0));
  if (hasEndedEarly || hasGap) return gap('The cluster could not watch all ten minutes after this change.');
  const replacement = findReplacement(watch);
  if (replacement) return replacement;
  const isFull = windows.some(({ apps }) => apps.length >= maxApps);
  return isFull ? gap(`Only the first ${maxApps} apps of a project are watched.`) : undefined;
}

/**
 * Returns a doubt if a later change replaced this one too early. watched-keys.rules.ts records both cases:
 * - An app showed signs of a failure. The good work after a quick undo is no evidence for the change that was undone.
 * - An app reads the config only at startup, so it may never have run with this value.
 */
export function findReplacement(watch: Watch): Doubt | undefined {
  const { index, at, until, windows } = watch;
  const watchedKeys = windows.flatMap((window) => watchedKeysOf(window, watch));
  const wasReplacedDuringSigns = ({ replacedDuringSigns: period }: WatchedKey): boolean =>
    period !== undefined && at < period.to && period.from <= until;
  // `belowIndex` is the log index of the config's newest change, and `from` is the time of the first replacement.
  const wasReplacedUntried = ({ replacedUntried: replaced }: WatchedKey): boolean =>
    replaced !== undefined && index < replaced.belowIndex && replaced.from <= until;
  if (watchedKeys.some(wasReplacedDuringSigns))
    return { reason: 'replaced', message: 'Its config was changed again while an app showed signs of a failure.' };
  if (watchedKeys.some(wasReplacedUntried))
    return { reason: 'replaced', message: 'A later change replaced this one, and an app reads it only at startup.' };
  return undefined;
}
