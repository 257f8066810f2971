// Defines what the rules that judge one app take and return. window.rules.ts defines window, step, failure and suspect.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { newLeaderWatchMs } from '../../judging/failures.rules';
import type { AwaitedInstance, FailedRestart } from './evidence.rules';
import type { AppProcess } from './running-values.rules';
import type { Failure, HealthWindow, NotedChange, Restart, UntestedChange, WatchedApp } from './window.rules';

/** The input for judging one app in one step. */
export interface AppContext {
  readonly window: HealthWindow;
  readonly app: WatchedApp;
  readonly processes: readonly AppProcess[];
  /** The changes of the window, oldest first. */
  readonly changes: readonly NotedChange[];
  /** The entries of `changes` that wrote a config that the app uses. */
  readonly readChanges: readonly NotedChange[];
  /** The difference between the published values and the app's last good ones, oldest first. It can predate the window. */
  readonly untested: readonly UntestedChange[];
  /** The app's restarts that are being watched. */
  readonly restarts: readonly Restart[];
  readonly failedRestarts: readonly FailedRestart[];
  readonly awaitedInstances: readonly AwaitedInstance[];
  /** The configs that running rollouts give a candidate. */
  readonly candidateKeys?: readonly string[] | undefined;
  /** When this leader began to watch the project. */
  readonly watchedSince: number;
  readonly now: number;
}

/** Evidence of a failure. Unless it is conclusive, it is only a suspicion. */
export interface Symptom {
  readonly failure: Omit<Failure, 'suspects' | 'recoveredAt'>;
  readonly isConclusive: boolean;
  /** The difference between the last good values and those of the failing processes. */
  readonly changes: readonly UntestedChange[];
}

/** Returns whether another leader opened the window, and this one has not had the time to find failures again. */
export const isLeaderNew = ({ window, watchedSince, now }: AppContext): boolean =>
  watchedSince > window.openedAt && now - watchedSince < newLeaderWatchMs;

/** Returns the changes that have reached the app, oldest first. One that needed a restart has the time of that restart. */
export function listArrivals({ readChanges, untested, restarts }: AppContext): readonly NotedChange[] {
  const byIndex = new Map(readChanges.map((change) => [change.index, change]));
  for (const { index, isPending } of untested) if (isPending) byIndex.delete(index);
  for (const { change, at } of restarts) byIndex.set(change.index, { ...change, at, isRestart: true });
  return [...byIndex.values()].sort((a, b) => a.at - b.at || a.index - b.index);
}
