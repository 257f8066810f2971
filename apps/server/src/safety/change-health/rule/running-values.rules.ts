// Says which published values a process runs. Work counts only for the values that did it.
// - For the configs that an agent gives to its service, these are the values of the agent's last load.
// - For pending configs, which the process read only at startup, they are the values at its start.
// - For all other configs, they are the current values.
//
// ../../judging/agents.rules.ts has already joined each agent with its service. Times are on the leader's clock.
import { earlyLossMs } from '../../judging/losses.rules';
import { loadAt } from '../../judging/agents.rules';
import type { PoolStarts } from './pool-starts.rules';
import { followsAny, type WatchedProcess } from './evidence.rules';
import { pendingByInstance } from './pending.rules';
import type { MissingChanges, NotedChange, Period } from './window.rules';

/** A process, with the sources of its values. */
export interface AppProcess extends WatchedProcess {
  /** The agent that starts its service. An agent is its own. */
  readonly agent?: WatchedProcess | undefined;
  readonly pendingKeys: readonly string[];
  /** When it read those configs, or -Infinity if it has older values than its start suggests. */
  readonly readAt: number;
  /** When the process, or the first worker of its pool, started. */
  readonly serviceStartedAt: number;
  /** The configs whose published values a rollout's candidate has replaced in its latest work. */
  readonly hiddenKeys?: readonly string[];
}

/** The values of a process at one time. */
export interface RunningValues extends Pick<AppProcess, 'agent' | 'pendingKeys' | 'readAt'> {
  readonly at: number;
  /** The log index of the agent's values, or 0 if that is unknown. */
  readonly agentIndex: number;
}

const startsService = ({ isAgent, loads, takesTurns }: WatchedProcess): boolean =>
  Boolean(isAgent && (loads?.length || takesTurns));

/** Takes the processes of one app, and the changes that are known. */
export function toAppProcesses(
  processes: readonly WatchedProcess[],
  changes: readonly NotedChange[],
  poolStarts: PoolStarts,
): readonly AppProcess[] {
  const agents = new Map(processes.filter(startsService).map((agent) => [agent.instance, agent]));
  const pending = pendingByInstance(processes.filter((process) => process.isConnected && !process.isAgent));
  return processes.map((process) => {
    const { instance, isAgent, pool, report, startedAt, unreadKeys = [] } = process;
    const ownKeys = isAgent ? [] : [...unreadKeys, ...(report?.unreadKeys ?? [])];
    // A cron job with the new value does not prove that the service of its instance works with it. A worker of a pool,
    // such as gunicorn's, is the service itself.
    const instanceKeys = pool ? [] : (pending.get(instance) ?? []);
    const pendingKeys = [...new Set([...ownKeys, ...instanceKeys])];
    // A pending worker has inherited what its supervisor read.
    const since = (pool ? poolStarts.get(pool) : undefined) ?? startedAt;
    // A config that is pending although it has not changed since was loaded with an older value, as from a cache,
    // unless a rollout's candidate has made it pending.
    const hasChangedSince = (key: string): boolean => changes.some(({ at, keys }) => at > since && keys.includes(key));
    const readAt = process.heldCandidateAt !== null || pendingKeys.every(hasChangedSince) ? since : -Infinity;
    return { ...process, agent: agents.get(instance), pendingKeys, readAt, serviceStartedAt: since };
  });
}

export function valuesOf(process: AppProcess, at: number): RunningValues {
  const { agent, pendingKeys, readAt } = process;
  return { agent, pendingKeys, readAt, at, agentIndex: loadAt(process, at)?.index ?? 0 };
}

/** A service can take this long from its start until it works, for example to fill its connection pool. */
const coldStartMs = 45_000;

/** Returns whether the failures of a process in this period may be those of a cold start. */
export function mayBeCold({ loads, serviceStartedAt }: AppProcess, { from, to }: Period): boolean {
  const startTimes = loads?.map(({ at }) => at) ?? [serviceStartedAt];
  return startTimes.some((at) => from - coldStartMs < at && at <= to);
}

const isFromAgent = ({ agent }: RunningValues, key: string): boolean => agent !== undefined && followsAny(agent, [key]);

const hasReadSince = ({ pendingKeys, readAt }: RunningValues, key: string, { at }: NotedChange): boolean =>
  !pendingKeys.includes(key) || at < readAt;

const hasValue = (values: RunningValues, key: string, change: NotedChange): boolean =>
  hasReadSince(values, key, change) && (!isFromAgent(values, key) || change.index <= values.agentIndex);

/** Returns whether the values certainly include the whole change. Only then does their work count in its favor. */
export const hasChange = (values: RunningValues, change: NotedChange): boolean =>
  change.keys.every((key) => hasValue(values, key, change));

/** Returns whether the values may include a part of the change. Their failures then count against it. */
export function mayHaveChange(values: RunningValues, change: NotedChange): boolean {
  // A process can use one field of a pending config immediately, as a Spring application does.
  const isRecent = values.at - change.at < earlyLossMs;
  return change.keys.some((key) =>
    isFromAgent(values, key)
      ? values.agentIndex === 0 || change.index <= values.agentIndex
      : isRecent || hasReadSince(values, key, change),
  );
}

/** Describes the changes that the values lack, in a form whose size does not depend on their number. */
export function findMissingChanges(
  values: RunningValues,
  changes: readonly NotedChange[],
  hiddenKeys: readonly string[] = [],
): MissingChanges {
  if (!values.agent && values.pendingKeys.length === 0 && hiddenKeys.length === 0) return {};
  const unreadKeys = new Set<string>();
  let index = Infinity;
  for (const change of changes) {
    for (const key of change.keys) {
      if (hasValue(values, key, change) && !hiddenKeys.includes(key)) continue;
      unreadKeys.add(key);
      index = Math.min(index, change.index - 1);
    }
  }
  return unreadKeys.size > 0 ? { unreadKeys: [...unreadKeys].sort(), index } : {};
}
