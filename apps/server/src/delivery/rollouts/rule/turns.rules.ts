// An instance that takes turns restarts its service by itself, but only when it has a turn. Until then it is pending,
// and the stage waits for it.
import { listNames } from '../../../common/problems/list-names';
import { instanceKeyOf, instancesOf, isCurrentHolder, isPending, nameOf, reportOf } from '../../judging/process.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import { describeCause } from '../../turns/rule/progress.rules';
import { hasReportedFailure } from '../../turns/rule/turn.rules';
import type { AppTurns, Change, Turn } from '../../turns/rule/turn.rules';
import type { RolloutAppView, StageTurns } from './evidence.rules';

export function toStageTurns({ turns, round }: AppTurns, attempt: number): StageTurns {
  const isCandidate = ({ index, rollout }: Change): boolean => rollout !== undefined && index === attempt;
  const own = turns.filter(({ changes }) => changes.some(isCandidate));
  const isStopped = ({ stop }: Turn): boolean => stop !== undefined;
  const failed = own.find(hasReportedFailure);
  // The stop of another change holds up the candidates too, unless they are a fix for it.
  const stopped = failed ?? (own.length > 0 ? own : turns).find(isStopped);
  return {
    restarting: instancesOf(own.filter((turn) => !isStopped(turn))),
    stop: stopped?.stop && {
      instance: stopped.instance,
      cause: describeCause(stopped.stop),
      isFailure: stopped === failed,
    },
    lastFinishedAt: round.proven.some(isCandidate) ? round.lastFinishedAt : undefined,
  };
}

/**
 * An agent's service may count its work with an SDK, which does not see the values that the agent has passed to it.
 * Such a process is pending while its agent is, and stays so if it ends without ever having run with the candidates.
 */
export function withPendingServices(
  processes: readonly ObservedProcess[],
  keys: readonly string[],
): readonly ObservedProcess[] {
  const takers = processes.filter(({ takesTurns, isConnected }) => takesTurns && isConnected);
  if (takers.length === 0) return processes;
  const takersByInstance = new Map(takers.map((taker) => [instanceKeyOf(taker), taker]));
  return processes.map((process) => {
    const { report, role, takesTurns, hasLeft, startedAt } = process;
    const taker = takersByInstance.get(instanceKeyOf(process));
    if (!taker || takesTurns || !report || role !== taker.role) return process;
    const wasReplaced = role === 'holder' && hasLeft && startedAt < taker.roleSince;
    const unreadKeys = wasReplaced ? keys : reportOf(taker)?.unreadKeys;
    return unreadKeys?.length ? { ...process, report: { ...report, unreadKeys } } : process;
  });
}

export function describeFailedTurn({ app, turns }: RolloutAppView): string | undefined {
  if (!turns?.stop?.isFailure) return undefined;
  const { instance, cause } = turns.stop;
  return `${nameOf({ app: app.app, instance })} ${cause} when it restarted with the change.`;
}

/** Returns what a stage waits for while the app's holders restart in turns. */
export function describeOpenTurns({ app, processes, turns, now }: RolloutAppView): string | undefined {
  const restarting = turns?.restarting ?? [];
  const pending = processes.filter(
    (process) => process.takesTurns && isCurrentHolder(process, now) && isPending(process),
  );
  const names = [...new Set([...restarting, ...instancesOf(pending).toSorted()])];
  if (names.length === 0) return undefined;
  if (!turns?.stop) return `The picked instances of ${app.app} restart in turns. Not done yet: ${listNames(names)}.`;
  const { instance, cause } = turns.stop;
  return `The restarts of ${app.app} have stopped: ${instance} ${cause}. They continue when any instance starts healthy with its values.`;
}
