// Describes a process as the nodes observe it while a change is judged, and defines the terms for its states.
//
// An app is a service, such as `checkout`. It runs as instances, such as pods, and an instance has one or more
// processes. A process says goodbye when it shuts down cleanly: it notifies a node, which sets `hasLeft`.
//
// Times are in milliseconds. A node records them on its monotonic clock (`ProcessRegistry.now`). The leader shifts them
// to its own clock (`ConsensusService.now`) before it merges or judges them.
import type { ReportedCounters } from '../instances/counters.rules';
import { type Load, mergeLoads } from '../instances/loads.rules';

export type { Load };

export interface InstanceName {
  readonly app: string;
  readonly instance: string;
}

export const nameOf = ({ app, instance }: InstanceName): string => `${app}/${instance}`;
export const processKeyOf = ({ app, instance, client }: InstanceName & { readonly client: string }): string =>
  JSON.stringify([app, instance, client]);

/**
 * - `holder`: has the change, and reports its health.
 * - `control`: runs without the change, and reports its health for comparison.
 * - `unjudged-holder`: has the change, but does not report, because only a sample of a large app does.
 * - `none`: neither has the change nor reports.
 */
export type Role = 'holder' | 'control' | 'unjudged-holder' | 'none';

export const holdsChange = (role: Role): boolean => role === 'holder' || role === 'unjudged-holder';
export const reportsHealth = (role: Role): boolean => role === 'holder' || role === 'control';

/**
 * - `healthy`: the process runs, and has applied the change if it is a holder.
 * - `starting`: it is alive, but not yet healthy with the change.
 * - `rejected`: it could not apply the change.
 * - `dropped`: it has returned to the published values, because it reached no node for a minute.
 */
export const healthStatuses = ['healthy', 'starting', 'rejected', 'dropped'] as const;
export type HealthStatus = (typeof healthStatuses)[number];

/** The latest report of a holder or control. */
export interface HealthReport {
  /** The role that the process had when it reported. */
  readonly role: Role;
  readonly status: HealthStatus;
  /** Whether the program has read a changed config. */
  readonly isUsed: boolean;
  /** The configs that the process read only at startup, and that have changed since. */
  readonly unreadKeys?: readonly string[] | undefined;
  /**
   * Set if `unreadKeys` has every config of the change. `isUsed` can still be true, because a process can use one part
   * of a config immediately and another only after a restart, as a Spring application does.
   */
  readonly areAllUnread?: true;
  /** Why it rejected the change. */
  readonly reason: string | null;
  /** When the node received the report. */
  readonly at: number;
  /** `at` minus the time for which the process says that it has been healthy. */
  readonly healthySince: number;
  /** The counts of its work, unless it measures none. */
  readonly counters?: ReportedCounters | undefined;
}

export interface Process extends InstanceName {
  /** Distinguishes the processes of one instance. */
  readonly client: string;
  /** A label such as a zone, or the empty string for none. See groups.rules.ts. */
  readonly group: string;
  /** Identifies the supervisor of a worker process. See pools.rules.ts. */
  readonly pool?: string | undefined;
  /** Set for an agent that restarts its service in a turn. See ../turns/rule/turn.rules.ts. */
  readonly takesTurns?: true | undefined;
  /** True for the agent and the JVM. They say goodbye on SIGTERM, so that signal cannot explain an end without one. */
  readonly handlesSigterm?: boolean | undefined;
  /** True for an agent whose `--metrics` page has no usable request metric. */
  readonly hasUnusableMetrics?: boolean | undefined;
  /** True for `cg agent`. A Node service that connects with `reportsApplied` looks like an agent without loads. */
  readonly isAgent?: boolean | undefined;
  /** The latest loads of an agent, oldest first. `joinAgents` gives them to the other processes of its instance too. */
  readonly loads?: readonly Load[] | undefined;
  /** Set by `joinAgents` if the process has ended because it was told to. Such an end is no evidence. */
  readonly wasStopped?: true | undefined;
  readonly startedAt: number;
  readonly lastSeenAt: number;
  readonly isConnected: boolean;
  /** Whether it shut down cleanly. */
  readonly hasLeft: boolean;
}

export interface ObservedProcess extends Process {
  readonly role: Role;
  /** When it got this role. For a holder, that is when it received the change. */
  readonly roleSince: number;
  /**
   * Whether another rollout may explain its failure: the process has read that rollout's candidate, or holds the
   * candidate of a rollout that started after this one.
   */
  readonly triesOtherChange: boolean;
  readonly report: HealthReport | null;
  /**
   * Set for a holder whose agent has not given the service the change (`old`), or cannot tell (`unknown`). See
   * ../rollouts/rule/service-values.rules.ts.
   */
  readonly serviceValues?: 'old' | 'unknown' | undefined;
}

/**
 * A process is young for this long after its start, so its end may be part of a crash loop. Nodes remember such an end
 * for as long.
 */
export const youthMs = 600_000;
/** A holder or control is silent once it has not reported for this long. */
export const silentAfterMs = 30_000;

/** Ignores a report from before the process got its current role. */
export const reportOf = ({ report, role }: ObservedProcess): HealthReport | undefined =>
  report?.role === role ? report : undefined;

/** Returns when the process last reported or, if it has not yet, when it got its role. */
export const heardAtOf = (process: ObservedProcess): number => reportOf(process)?.at ?? process.roleSince;

export const hasReadChange = ({ report }: ObservedProcess): boolean => report?.role === 'holder' && report.isUsed;

export const hasUnreadKeys = (process: ObservedProcess): boolean => (reportOf(process)?.unreadKeys?.length ?? 0) > 0;

/** A pending process needs a restart to use a config's current value: it read it only at startup, or its agent did. */
export const isPending = (process: ObservedProcess): boolean =>
  hasUnreadKeys(process) || process.serviceValues !== undefined;

/** A process that was told to end may not get to say goodbye. */
export const hasEndedCleanly = ({ hasLeft, wasStopped }: Process): boolean => hasLeft || wasStopped === true;

export const isJvm = ({ handlesSigterm, isAgent }: Process): boolean => handlesSigterm === true && !isAgent;

export const hasDropped = (process: ObservedProcess): boolean => reportOf(process)?.status === 'dropped';

export const isSilent = (process: ObservedProcess, now: number): boolean =>
  reportsHealth(process.role) && now - heardAtOf(process) >= silentAfterMs;

/** A live process is running, connected and reporting. A live holder also still has the change. */
export const isLive = (process: ObservedProcess, now: number): boolean =>
  process.isConnected && !process.hasLeft && !isSilent(process, now) && !hasDropped(process);

/** A current holder has neither ended cleanly nor gone silent. It need not be live, because it may be reconnecting. */
export const isCurrentHolder = (process: ObservedProcess, now: number): boolean =>
  process.role === 'holder' && !hasEndedCleanly(process) && !isSilent(process, now);

export const isHealthy = (holder: ObservedProcess): boolean =>
  holder.isConnected && reportOf(holder)?.status === 'healthy';

/** Only the time up to the last report counts. */
export const wasHealthyFor = ({ report }: ObservedProcess, ms: number): boolean =>
  report !== null && report.at - report.healthySince >= ms;

/** Returns the distinct instance names. */
export const instancesOf = (items: readonly { readonly instance: string }[]): readonly string[] => [
  ...new Set(items.map(({ instance }) => instance)),
];

/** Merges two nodes' views of a process. Its stream can move, and a load balancer spreads its reports. */
export function mergeProcess<View extends Process>(a: View, b: View): View {
  // A node that still has the connection knows the latest state.
  const isFirstNewer = a.isConnected === b.isConnected ? a.lastSeenAt > b.lastSeenAt : a.isConnected;
  const [newer, older] = isFirstNewer ? [a, b] : [b, a];
  return {
    ...newer,
    // One of the nodes may not know these facts, so they are taken from either view. An unknown group is empty.
    group: a.group || b.group,
    pool: a.pool ?? b.pool,
    takesTurns: a.takesTurns ?? b.takesTurns,
    handlesSigterm: a.handlesSigterm ?? b.handlesSigterm,
    isAgent: a.isAgent ?? b.isAgent,
    loads: older.loads ? mergeLoads(older.loads, newer.loads ?? []) : newer.loads,
    startedAt: Math.min(a.startedAt, b.startedAt),
    hasLeft: a.hasLeft || b.hasLeft,
  };
}

/** A rejection outranks every other report, so that it is never lost. Otherwise, the newer report wins. */
function priorityOf(report: HealthReport | null): number {
  if (report === null) return -Infinity;
  return report.status === 'rejected' ? Infinity : report.at;
}

/** Like `mergeProcess`, but also merges the roles and the reports. */
export function mergeObserved(a: ObservedProcess, b: ObservedProcess): ObservedProcess {
  const merged = mergeProcess(a, b);
  return {
    ...merged,
    // If the nodes agree on the role, it began when the first of them saw it. Otherwise, the newer view applies.
    roleSince: a.role === b.role ? Math.min(a.roleSince, b.roleSince) : merged.roleSince,
    triesOtherChange: a.triesOtherChange || b.triesOtherChange,
    report: priorityOf(a.report) > priorityOf(b.report) ? a.report : b.report,
  };
}
