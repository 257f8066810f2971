// Decides whether a holder that runs under `cg agent` has the change. An SDK in the service receives the candidates when
// its instance is picked, but the service gets them from the agent: only with a later start or reload, called a load.
// ../../judging/agents.rules.ts gives each process the loads of its instance. Times are on the leader's clock.
import { instanceKeyOf } from '../../instances/instance';
import { loadAt } from '../../judging/agents.rules';
import {
  hasUnreadKeys,
  heardAtOf,
  type Load,
  type ObservedProcess,
  type Process,
  reportOf,
} from '../../judging/process.rules';

/**
 * Sets `serviceValues` on each holder whose load lacks the change at the time of its report. Takes the result of
 * `joinAgents`. `attempt` is the log index at which the rollout started. `skippingAgents` take no part in it,
 * so their services keep the old values.
 */
export function withServiceValues(
  processes: readonly ObservedProcess[],
  attempt: number,
  skippingAgents: readonly Process[] = [],
): readonly ObservedProcess[] {
  const hasChange = ({ candidates }: Load): boolean => candidates.some((candidate) => candidate.attempt === attempt);
  const agents = [...processes.filter((process) => deliversChange(process, hasChange)), ...skippingAgents];
  if (agents.length === 0) return processes;
  const instances = new Set(agents.map(instanceKeyOf));
  return processes.map((process) => {
    if (process.role !== 'holder' || !instances.has(instanceKeyOf(process))) return process;
    const load = loadAt(process, heardAtOf(process));
    if (!load || !hasChange(load)) return { ...process, serviceValues: load?.index ? 'old' : 'unknown' };
    // A service that was reloaded reports its healthy time from before it had the change too.
    const loadedAt = process.loads?.find(hasChange)?.at ?? load.at;
    const { report } = process;
    return { ...process, report: report && { ...report, healthySince: Math.max(report.healthySince, loadedAt) } };
  });
}

/** An agent may follow configs that it does not give to its service. It then applies the change without a load. */
function deliversChange(process: ObservedProcess, hasChange: (load: Load) => boolean): boolean {
  const load = process.loads?.at(-1);
  if (!process.isAgent || process.role !== 'holder' || !load) return false;
  const hasNothingToLoad = reportOf(process)?.status === 'healthy' && !hasUnreadKeys(process) && load.index > 0;
  return hasChange(load) || !hasNothingToLoad;
}

/** Returns whether a holder has no part of the change. The SDK in a service can read the change without the agent. */
export const runsOldValues = (process: ObservedProcess): boolean =>
  process.serviceValues === 'old' &&
  (process.isAgent === true || !(reportOf(process)?.isUsed || hasUnreadKeys(process)));

/** Returns whether the work that a process has reported since that time may be from both sides of a load. */
export function spansLoad(process: ObservedProcess, since: number): boolean {
  const load = loadAt(process, heardAtOf(process));
  return load !== undefined && load.at > Math.max(since, process.startedAt);
}
