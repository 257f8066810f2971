// Derives failed restarts from turns. A turn is the permission for one instance to restart its service: see
// ../../turns/rule/turn.rules.ts. An instance that fails to start is soon gone, but its turn stays in the log.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { hasReportedFailure } from '../../turns/rule/turn.rules';
import type { AppTurns, Change } from '../../turns/rule/turn.rules';
import type { FailedRestart } from './evidence.rules';
import { hasEndedProcesses } from './failure-kinds.rules';
import { isOngoing } from './window.rules';
import type { WatchedApp } from './window.rules';

const isPublished = ({ rollout }: Change): boolean => rollout === undefined;

/** A failure with a candidate halts its rollout, and is no evidence against the published values. */
export function findFailedRestarts(apps: ReadonlyMap<string, AppTurns>): readonly FailedRestart[] {
  return [...apps].flatMap(([app, { turns }]) =>
    turns.filter(hasReportedFailure).flatMap(({ instance, changes, stop }) => {
      if (!stop || !changes.every(isPublished)) return [];
      // The service exited or failed in its startup code. Otherwise, it stayed unhealthy or could not be reloaded.
      const kind = stop.kind === 'exit' || stop.kind === 'start' ? 'crash' : 'reload';
      return changes.map(({ key, index }): FailedRestart => ({ app, instance, key, index, kind, at: stop.at }));
    }),
  );
}

/**
 * Returns since when an app's work has been failing. A change that is made during such an outage may be its fix, and so
 * is allowed to restart half of the instances at a time. Crashes and reported failures do not count: an instance that
 * is down needs no turn, and one failed restart must not let the next change reach half of the instances.
 */
export function findOutageOnset({ failures }: WatchedApp): number | undefined {
  // Only a reported failure, in which a process could not apply a config, has a `key`.
  const workFailures = failures.filter((failure) => failure.key === undefined && !hasEndedProcesses(failure));
  return workFailures.find(isOngoing)?.onsetAt;
}
