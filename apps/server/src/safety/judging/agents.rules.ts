// Joins each agent with the processes of its service. `cg agent` starts a service with some configs, and so knows which
// values the service runs. The service's own processes may count its work with an SDK, but do not know those values.
// Both have the same app and instance name.
//
// The leader joins them once, on its merged list of processes and before any other rule. Times are on its clock.
import { groupBy } from '../../common/group-by';
import { instanceKeyOf } from '../instances/instance';
import type { Load, Process } from './process.rules';

/** Different nodes can have timed an agent's order and the end of its service, or a load and the start that follows. */
export const loadToleranceMs = 500;

/** Returns the load that was in effect at that time, or undefined if no agent has reported one. */
export const loadAt = ({ loads }: Pick<Process, 'loads'>, at: number): Load | undefined =>
  loads?.findLast((load) => load.at <= at);

/**
 * Gives each process the loads of its instance, and marks the ends that were ordered (`wasStopped`). `otherAgents` only
 * contribute their loads.
 */
export function joinAgents<Joined extends Process>(
  processes: readonly Joined[],
  otherAgents: readonly Process[] = [],
): readonly Joined[] {
  const agentsByInstance = groupBy(
    [...processes, ...otherAgents].filter(({ loads }) => loads?.length),
    instanceKeyOf,
  );
  return processes.map((process) => {
    // A process that takes turns and reports no loads, as the Spring starter does, exits in order to restart.
    if (process.takesTurns && process.hasLeft && !process.loads?.length) return { ...process, wasStopped: true };
    if (process.isAgent) return hasLeftOnSignal(process) ? { ...process, wasStopped: true } : process;
    const agents = agentsByInstance.size > 0 ? agentsByInstance.get(instanceKeyOf(process)) : undefined;
    return agents ? joinService(process, agents) : process;
  });
}

/** The last order of an agent that was signalled has no start after it. */
const hasLeftOnSignal = ({ hasLeft, loads }: Process): boolean => hasLeft && loads?.at(-1)?.stoppedAt !== undefined;

/** An instance has several agents if its container has restarted. */
function joinService<Joined extends Process>(process: Joined, agents: readonly Process[]): Joined {
  const { isConnected, startedAt, lastSeenAt } = process;
  const loads = agents.flatMap((agent) => agent.loads ?? []).sort((a, b) => a.at - b.at);
  const wasRunningAtOrder = ({ stoppedAt }: Load): boolean =>
    stoppedAt !== undefined && startedAt < stoppedAt && stoppedAt - loadToleranceMs <= lastSeenAt;
  const wasStopped = !isConnected && loads.some(wasRunningAtOrder);
  return { ...process, loads, wasStopped: wasStopped || undefined };
}
