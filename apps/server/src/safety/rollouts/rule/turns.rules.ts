// Tells a rollout how far the restarts of an app have come, if the app restarts in turns.
//
// An agent that `takesTurns` restarts its service to apply a change, but only when the cluster grants it a turn, so
// that the instances do not all restart together. Until then it is a pending holder: it has received the change, but
// its service still runs with the old values, and the stage waits for it. Its reports list those configs as
// `unreadKeys`. If a restart fails or hangs, its turn gets a `stop`, and no further instance restarts.
//
// ../../turns/rule/turn.rules.ts defines turns, and ../../judging/process.rules.ts the fields of a process. As in the
// latter, a holder here is a process that has the change. Times are on the cluster's clock, `consensus.now`.
import { listNames } from '../../../common/problems/list-names';
import { instancesOf, isCurrentHolder, isPending, nameOf } from '../../judging/process.rules';
import { describeCause } from '../../turns/rule/progress.rules';
import { type AppTurns, type Change, hasReportedFailure, type Turn } from '../../turns/rule/turn.rules';
import type { RolloutAppView, StageTurns } from './evidence.rules';

/**
 * Extracts the progress of one rollout from an app's turns. `attempt` is the log index at which the rollout started. A
 * turn lists the changes that it restarts for, and a rollout's change has the attempt as its `index`.
 */
export function toStageTurns({ turns, round }: AppTurns, attempt: number): StageTurns {
  const isRolloutChange = ({ index, rollout }: Change): boolean => rollout !== undefined && index === attempt;
  const rolloutTurns = turns.filter(({ changes }) => changes.some(isRolloutChange));
  // `round` sums up the app's finished turns, and `proven` has the changes with which one has ended healthy. The
  // rollout's timeout runs from `lastFinishedAt`, so the app's turns extend it only once one for the rollout has ended.
  const hasFinishedTurn = round.proven.some(isRolloutChange);
  return {
    restarting: instancesOf(rolloutTurns.filter((turn) => !isStopped(turn))),
    stop: findStop(rolloutTurns, turns),
    isBlocked: round.block !== undefined,
    lastFinishedAt: hasFinishedTurn ? round.lastFinishedAt : undefined,
  };
}

const isStopped = ({ stop }: Turn): boolean => stop !== undefined;

function findStop(rolloutTurns: readonly Turn[], allTurns: readonly Turn[]): StageTurns['stop'] {
  const failed = rolloutTurns.find(hasReportedFailure);
  // A stopped turn of another change blocks the rollout's restarts too, so it is reported. But the rollout's change may
  // fix that failure, and can therefore still get a turn. From then on, only its own turns matter.
  const relevantTurns = rolloutTurns.length > 0 ? rolloutTurns : allTurns;
  const stopped = failed ?? relevantTurns.find(isStopped);
  if (!stopped?.stop) return undefined;
  return { instance: stopped.instance, cause: describeCause(stopped.stop), isFailure: failed !== undefined };
}

/** Returns the reason to halt if an instance has failed to start with the change. */
export function describeFailedTurn({ app, turns }: RolloutAppView): string | undefined {
  if (!turns?.stop?.isFailure) return undefined;
  const { instance, cause } = turns.stop;
  return `${nameOf({ app: app.app, instance })} ${cause} when it restarted with the change.`;
}

/** Returns what a stage waits for while the app's holders, which users know as picked instances, restart in turns. */
export function describeOpenTurns({ app, processes, turns, now }: RolloutAppView): string | undefined {
  const restarting = turns?.restarting ?? [];
  const pending = processes.filter(
    (process) => process.takesTurns && isCurrentHolder(process, now) && isPending(process),
  );
  const names = [...new Set([...restarting, ...instancesOf(pending).toSorted()])];
  if (names.length === 0) return undefined;
  if (!turns?.stop && turns?.isBlocked)
    return `The restarts of ${app.app} wait for instances that are not ready or have failed. Not done yet: ${listNames(names)}.`;
  if (!turns?.stop) return `The picked instances of ${app.app} restart in turns. Not done yet: ${listNames(names)}.`;
  const { instance, cause } = turns.stop;
  return `The restarts of ${app.app} have stopped: ${instance} ${cause}. They continue when any instance starts healthy with its values.`;
}
