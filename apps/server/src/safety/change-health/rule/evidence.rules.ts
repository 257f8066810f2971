// Defines the input of each step, in which the leader evaluates a window: the nodes' observations of a project's
// processes. window.rules.ts defines window, roll-over and pending, and ../../judging/process.rules.ts a `Process`.
// - A process follows the configs that its stream watches, whether or not it reads them.
// - A reporter is a process that a node has asked to report. It is offered a list of recently changed configs, and
//   reports its work and which of those configs it uses.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import type { Counters } from '../../instances/counters.rules';
import { mergeProcess, type Process } from '../../judging/process.rules';

/** A reporter sends this every five seconds. */
export interface WindowReport {
  readonly at: number;
  /** The ID of the window that `counters.before` and `counters.since` refer to. */
  readonly window: number;
  /** The log index of the newest change that the process knows. `counters.recent` ends at that change. */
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
  /** A listener threw, the value could not be parsed, or an agent's service failed to reload or crashed. */
  readonly kind: 'listener' | 'parse' | 'reload' | 'crash';
  /** When the process first reported the failure or, if it began as a problem (`hasProblem`), that problem. */
  readonly at: number;
}

/** An instance has failed to restart with this config in its turn, which still blocks the other instances. */
export interface FailedRestart extends ReportedFailure, Pick<Process, 'app' | 'instance'> {
  /** The log index of the config's value. */
  readonly index: number;
}

/** An instance that is in its turn or has recently failed to start, so that its supervisor will start it again. */
export interface AwaitedInstance extends Pick<Process, 'app' | 'instance'> {
  readonly hasFailed: boolean;
}

export interface WatchedProcess extends Process {
  /** The configs that it follows and may read, or null for all. Those that have not changed may be left out. */
  readonly keys: readonly string[] | null;
  /** When it became a reporter, or null if it is not one. A process that ends keeps the value. */
  readonly placedAt: number | null;
  /** Its newest report, which is for the previous window right after a roll-over. */
  readonly report: WindowReport | null;
  readonly failures: readonly ReportedFailure[];
  /** Whether it reports that it is not ready, or has not applied its values, as while its service starts. */
  readonly hasProblem?: boolean | undefined;
  /**
   * All its pending configs, offered or not. They are from its last applied report, which every process sends to
   * acknowledge the values that it has received.
   */
  readonly unreadKeys?: readonly string[] | undefined;
  /** Its work in the ten minutes before that applied report. Only a process with `unreadKeys` sends this. */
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
  readonly awaitedInstances?: readonly AwaitedInstance[];
  /** When the project's newest rollout began, which may have been halted since. */
  readonly rolloutStartedAt?: number | undefined;
  /** The configs that running rollouts give a candidate. */
  readonly candidateKeys?: readonly string[] | undefined;
  /** Whether reports may be missing, as when a node is unreachable or the leader is new. */
  readonly hasGap: boolean;
}

/**
 * The margin for comparing the time of a change with that of a process's start, end or failure. They can be
 * milliseconds apart, and different nodes may have timed them.
 */
export const clockToleranceMs = 500;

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
