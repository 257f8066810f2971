// Defines the input of each step: the nodes' observations of a project's processes. window.rules.ts defines the terms.
// A reporter is offered a list of recently changed configs, and reports its work and which of those configs it uses.
// Times are on the leader's clock.
import type { Counters } from '../../instances/counters.rules';
import { mergeProcess, silentAfterMs } from '../../judging/process.rules';
import type { Process } from '../../judging/process.rules';

/** A reporter sends this every five seconds. */
export interface WindowReport {
  readonly at: number;
  /** The ID of the window that `before` and `since` refer to. */
  readonly window: number;
  /** The index of the change that `recent` precedes. */
  readonly change: number;
  /** The offered configs that the process has read. */
  readonly used: readonly string[];
  /** The offered configs that are pending. The work in this report does not count for their changes. */
  readonly unreadKeys?: readonly string[] | undefined;
  /** The offered configs that it read only at startup, pending or not. */
  readonly startupKeys?: readonly string[] | undefined;
  /** Its work before the window, in the 20 s before the newest change, and since the start of the window. */
  readonly counters?: Readonly<Record<'before' | 'recent' | 'since', Counters>> | undefined;
}

/** A published value that a process could not apply. */
export interface ReportedFailure {
  readonly key: string;
  readonly kind: 'listener' | 'parse' | 'reload' | 'crash';
  /** When the process first reported it, or the problem that led to it. */
  readonly at: number;
}

/** An instance has failed to restart with this config in its turn, which still blocks the other instances. */
export interface FailedRestart extends ReportedFailure, Pick<Process, 'app' | 'instance'> {}

export interface WatchedProcess extends Process {
  /** The configs that it watches and may read, or null for all. Those that have not changed may be left out. */
  readonly keys: readonly string[] | null;
  /** Since when it has been asked to report, or null if it is not a reporter. A process that ends keeps the value. */
  readonly placedAt: number | null;
  /** Its newest report, which is for the previous window right after a roll-over. */
  readonly report: WindowReport | null;
  readonly failures: readonly ReportedFailure[];
  /** Whether it reports that it has not applied its values, as an agent does until its service is healthy. */
  readonly hasProblem?: boolean | undefined;
  /** All configs that are pending, as of its last applied report: it read them only at startup, with another value. */
  readonly unreadKeys?: readonly string[] | undefined;
  /** Its work in the ten minutes before that report. Only a process with `unreadKeys` sends this. */
  readonly baseline?: Counters | undefined;
  /** The last time at which it held a rollout's candidate, or null if it never has. */
  readonly heldCandidateAt: number | null;
  /** The configs whose candidates it started with, in rollouts that were then halted. */
  readonly haltedKeys?: readonly string[] | undefined;
}

export interface WindowEvidence {
  readonly now: number;
  /** The connected processes that can report, and those that ended in the last ten minutes, even before the window. */
  readonly processes: readonly WatchedProcess[];
  readonly failedRestarts?: readonly FailedRestart[];
  /** Whether reports may be missing, as when a node is unreachable or the leader is new. */
  readonly hasGap: boolean;
}

/** A process can fail within milliseconds of a change, and different nodes may have timed the two. */
export const clockToleranceMs = 500;

/** All workers of a pool may be restarting together, so the pool follows its configs for a while after the last one. */
export const followedUntil = ({ pool, lastSeenAt }: Pick<Process, 'pool' | 'lastSeenAt'>): number =>
  lastSeenAt + (pool ? silentAfterMs : 0);

export const followsAny = (process: WatchedProcess, keys: readonly string[]): boolean =>
  keys.some((key) => process.keys?.includes(key) ?? true);

/** Returns the earliest of the times that are set, or undefined if none is. */
export function earliestOf(times: readonly (number | undefined)[]): number | undefined {
  const known = times.filter((time) => time !== undefined);
  return known.length > 0 ? Math.min(...known) : undefined;
}

function newerReportOf(a: WindowReport | null, b: WindowReport | null): WindowReport | null {
  if (!a || !b) return a ?? b;
  return a.at > b.at ? a : b;
}

const latestOf = (a: number | null, b: number | null): number | null =>
  a === null || b === null ? (a ?? b) : Math.max(a, b);

/** Merges two nodes' views of a process. A node that has only received its reports gives `keys: []`. */
export const mergeWatched = (a: WatchedProcess, b: WatchedProcess): WatchedProcess => ({
  ...mergeProcess(a, b),
  keys: a.keys === null || b.keys === null ? null : [...new Set([...a.keys, ...b.keys])],
  placedAt: latestOf(a.placedAt, b.placedAt),
  report: newerReportOf(a.report, b.report),
  heldCandidateAt: latestOf(a.heldCandidateAt, b.heldCandidateAt),
  haltedKeys: a.haltedKeys ?? b.haltedKeys,
});
