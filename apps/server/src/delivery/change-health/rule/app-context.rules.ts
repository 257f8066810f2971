// Defines what the rules that judge one app take and return, and lists the changes that can have caused a symptom.
// window.rules.ts defines window, step, failure and suspect. Times are epoch milliseconds on the leader's clock
// (`consensus.now`).
//
// An app that reads a config only at startup first uses a change when its processes start again. A `Restart` records
// such starts for one app and one change.
import type { FailedRestart, WatchedProcess } from './evidence.rules';
import type { Failure, HealthWindow, NotedChange, Restart, WatchedApp } from './window.rules';

/** The input for judging one app in one step. */
export interface AppContext {
  readonly window: HealthWindow;
  readonly app: WatchedApp;
  readonly processes: readonly WatchedProcess[];
  /** The changes of the window, oldest first. */
  readonly changes: readonly NotedChange[];
  /** Those of `changes` that wrote a config that the app uses. */
  readonly readChanges: readonly NotedChange[];
  /** The app's restarts that are still suspects, because it has not yet worked well for long enough after them. */
  readonly restarts: readonly Restart[];
  readonly failedRestarts: readonly FailedRestart[];
  /** When this leader began to watch the project. */
  readonly watchedSince: number;
  readonly now: number;
}

/** Evidence of a failure. Unless it is conclusive, it is only a suspicion. */
export interface Symptom {
  readonly failure: Omit<Failure, 'suspects' | 'recoveredAt'>;
  readonly isConclusive: boolean;
  /** The changes that can have reached the failing processes, oldest first. */
  readonly changes: readonly NotedChange[];
}

/**
 * Returns the changes in the order in which they reached the app. A change that needed a restart reached the processes
 * as they started, so it appears at its publication, and again at the first and the last of those starts.
 */
export function withRestartChanges(
  changes: readonly NotedChange[],
  restarts: readonly Restart[],
): readonly NotedChange[] {
  if (restarts.length === 0) return changes;
  const atStarts = restarts.flatMap(({ change, at: firstAt, lastAt }) =>
    [firstAt, lastAt].map((at): NotedChange => ({ ...change, at, isRestart: true })),
  );
  const atPublication = changes.filter((change) => !wasSkipped(change, restarts));
  return [...atPublication, ...atStarts].sort((a, b) => a.at - b.at || a.index - b.index);
}

/**
 * Returns whether the app never used the change: it has no `Restart`, but each of its configs has a later one for
 * another change. That happens if a change is undone before the app restarts.
 */
function wasSkipped({ index, at, keys }: NotedChange, restarts: readonly Restart[]): boolean {
  if (restarts.some(({ change }) => change.index === index)) return false;
  // Restart turns record only the newest change of each config, so they do not show that an older one was skipped.
  const laterRestarts = restarts.filter((restart) => !restart.isInTurns && at < restart.at);
  return keys.every((key) => laterRestarts.some(({ change }) => change.keys.includes(key)));
}
