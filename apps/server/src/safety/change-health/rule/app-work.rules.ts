// Describes an app's work for its restart turns (see ../../turns/rule/gate.rules.ts), from the logged window.
import type { AppWork, Trouble } from '../../turns/rule/gate.rules';
import { hasEndedProcesses } from './failure-kinds.rules';
import { type Failure, isOngoing, type WatchedApp } from './window.rules';

/**
 * Crashes and reported failures, which have a `key`, do not count. An instance that is down needs no turn, and one
 * failed restart must not let the next change reach half of the instances.
 */
const isFailedWork = (failure: Failure): boolean => failure.key === undefined && !hasEndedProcesses(failure);

const findOnset = (failures: readonly Failure[]): number => Math.min(...failures.map(({ onsetAt }) => onsetAt));

function findTrouble({ failures, gate, suspectedSince }: WatchedApp): Trouble | undefined {
  const affectedInstances = gate?.affectedInstances;
  const ongoing = failures.filter(isFailedWork).filter(isOngoing);
  if (ongoing.length === 0) {
    // Failed work that counts as a part of ongoing crashes has no onset of its own, but a fix must still get turns.
    const since = suspectedSince ?? findOnset(failures.filter(isOngoing));
    return gate?.isSuspected ? { state: 'suspected', since, affectedInstances } : undefined;
  }
  const isRecovering = ongoing.every(({ recoveringSince }) => recoveringSince !== undefined);
  return { state: isRecovering ? 'recovering' : 'worse', since: findOnset(ongoing), affectedInstances };
}

export function toAppWork(app: WatchedApp | undefined): AppWork {
  if (!app) return {};
  return {
    provenIndex: app.gate?.provenIndex,
    failingInstances: app.gate?.failingInstances,
    trouble: findTrouble(app),
    // Unlike the failures that are over, this is carried into the next window.
    recoveredAt: app.clearedAt,
  };
}
