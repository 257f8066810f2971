// Describes the nodes' observations of the processes in a rollout. Times are in milliseconds.
import type { Measurements } from '../instances/counters.rules';

export interface InstanceName {
  readonly app: string;
  readonly instance: string;
}

export const nameOf = ({ app, instance }: InstanceName): string => `${app}/${instance}`;
export const instanceKeyOf = ({ app, instance }: InstanceName): string => JSON.stringify([app, instance]);
export const processKeyOf = ({ app, instance, client }: InstanceName & { readonly client: string }): string =>
  JSON.stringify([app, instance, client]);

/** Holders and controls report their health. In a large app they are a sample, and the rest have the other two roles. */
export type Role = 'holder' | 'control' | 'unjudged-holder' | 'none';

export const holdsChange = (role: Role): boolean => role === 'holder' || role === 'unjudged-holder';
export const reportsHealth = (role: Role): boolean => role === 'holder' || role === 'control';

export const healthStatuses = ['healthy', 'starting', 'rejected', 'dropped'] as const;
export type HealthStatus = (typeof healthStatuses)[number];

export interface HealthReport extends Measurements {
  readonly role: Role;
  readonly status: HealthStatus;
  readonly isUsed: boolean;
  /** The rollout's configs that the process read only at startup, and that have changed since. */
  readonly unreadKeys?: readonly string[] | undefined;
  /** Set if that is all of them. The process may still use a part of each, as a Spring application does. */
  readonly areAllUnread?: true;
  readonly reason: string | null;
  readonly at: number;
  readonly healthySince: number;
}

/** Processes that share a name are one instance. */
export interface Process extends InstanceName {
  readonly client: string;
  /** Empty if the process has no group. */
  readonly group: string;
  /** Identifies the supervisor of a worker process. See pools.rules.ts. */
  readonly pool?: string | undefined;
  /** Set if it restarts its instance's service in turns. See turns.rules.ts. */
  readonly takesTurns?: true | undefined;
  /** True for the agent and the JVM, which SIGTERM does not simply kill. */
  readonly handlesSigterm?: boolean | undefined;
  /** True for an agent whose `--metrics` page has no usable request metric. */
  readonly hasUnusableMetrics?: boolean | undefined;
  readonly startedAt: number;
  readonly lastSeenAt: number;
  readonly isConnected: boolean;
  /** Whether it shut down cleanly. */
  readonly hasLeft: boolean;
}

export interface ObservedProcess extends Process {
  readonly role: Role;
  readonly roleSince: number;
  /** Whether it has read the candidate of another rollout, or holds that of a newer one. */
  readonly triesOtherChange: boolean;
  readonly report: HealthReport | null;
}

/** A process is young for this long, and nodes remember the end of a young process for as long. */
export const youthMs = 600_000;
export const silentAfterMs = 30_000;

/** Ignores a report from before the process got its current role. */
export const reportOf = ({ report, role }: ObservedProcess): HealthReport | undefined =>
  report?.role === role ? report : undefined;

export const heardAtOf = (process: ObservedProcess): number => reportOf(process)?.at ?? process.roleSince;

export const hasReadChange = ({ report }: ObservedProcess): boolean => report?.role === 'holder' && report.isUsed;

/** A pending holder needs a restart to use the whole change. After a halt, a pending process needs one to drop it. */
export const isPending = (process: ObservedProcess): boolean => (reportOf(process)?.unreadKeys?.length ?? 0) > 0;

export const hasDropped = (process: ObservedProcess): boolean => reportOf(process)?.status === 'dropped';

export const isSilent = (process: ObservedProcess, now: number): boolean =>
  reportsHealth(process.role) && now - heardAtOf(process) >= silentAfterMs;

export const isLive = (process: ObservedProcess, now: number): boolean =>
  process.isConnected && !process.hasLeft && !isSilent(process, now) && !hasDropped(process);

/** A current holder need not be live, because it may be reconnecting. */
export const isCurrentHolder = (process: ObservedProcess, now: number): boolean =>
  process.role === 'holder' && !process.hasLeft && !isSilent(process, now);

export const isHealthy = (holder: ObservedProcess): boolean =>
  holder.isConnected && reportOf(holder)?.status === 'healthy';

export const wasHealthyFor = ({ report }: ObservedProcess, ms: number): boolean =>
  report !== null && report.at - report.healthySince >= ms;

export const instancesOf = (items: readonly { readonly instance: string }[]): readonly string[] => [
  ...new Set(items.map(({ instance }) => instance)),
];

/** Merges two nodes' views of a process. Its stream can move, and a load balancer spreads its reports. */
export function mergeProcess<View extends Process>(a: View, b: View): View {
  const isFirstNewer = a.isConnected === b.isConnected ? a.lastSeenAt > b.lastSeenAt : a.isConnected;
  return {
    ...(isFirstNewer ? a : b),
    group: a.group || b.group,
    pool: a.pool ?? b.pool,
    takesTurns: a.takesTurns ?? b.takesTurns,
    handlesSigterm: a.handlesSigterm ?? b.handlesSigterm,
    startedAt: Math.min(a.startedAt, b.startedAt),
    hasLeft: a.hasLeft || b.hasLeft,
  };
}

export function mergeObserved(a: ObservedProcess, b: ObservedProcess): ObservedProcess {
  const weightOf = ({ report }: ObservedProcess): number =>
    report?.status === 'rejected' ? Infinity : (report?.at ?? -Infinity);
  return {
    ...mergeProcess(a, b),
    ...(a.role === b.role && { roleSince: Math.min(a.roleSince, b.roleSince) }),
    triesOtherChange: a.triesOtherChange || b.triesOtherChange,
    report: weightOf(a) > weightOf(b) ? a.report : b.report,
  };
}
