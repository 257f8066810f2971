// Derives failed restarts from turns. A turn is the permission for one instance to restart its service: see
// ../../turns/rule/turn.rules.ts. An instance that fails to start is soon gone, but its turn stays in the log.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { findUnavailable } from '../../turns/rule/availability.rules';
import { type AppTurns, hasReportedFailure, isPublished } from '../../turns/rule/turn.rules';
import type { AwaitedInstance, FailedRestart } from './evidence.rules';

/** A failure with a candidate halts its rollout, and is no evidence against the published values. */
export function findFailedRestarts(apps: ReadonlyMap<string, AppTurns>): readonly FailedRestart[] {
  return [...apps].flatMap(([app, { turns }]) =>
    turns.filter(hasReportedFailure).flatMap(({ instance, changes: firstChanges, stop }) => {
      if (!stop) return [];
      // The service exited or failed in its startup code. Otherwise, it stayed unhealthy or could not be reloaded.
      const kind = stop.kind === 'exit' || stop.kind === 'start' ? 'crash' : 'reload';
      const failures = [{ changes: firstChanges, at: stop.at }, stop.lastFailure ?? []].flat();
      const failure = failures.findLast(({ changes }) => changes.every(isPublished));
      if (!failure) return [];
      return failure.changes.map(({ key, index }): FailedRestart => ({
        app,
        instance,
        key,
        index,
        kind,
        at: failure.at,
      }));
    }),
  );
}

/** A stop is left out, because its holder may be gone permanently. That of a failed start is a `FailedRestart`. */
export function findAwaitedInstances(apps: ReadonlyMap<string, AppTurns>, now: number): readonly AwaitedInstance[] {
  return [...apps].flatMap(([app, { turns, round }]) => {
    const running = turns.filter(({ stop }) => !stop);
    return findUnavailable({ turns: running, round }, [], now).map(({ instance, reason }) => ({
      app,
      instance,
      hasFailed: reason === 'failed',
    }));
  });
}
