// Derives restarts and failed restarts from turns. A turn is the permission for one instance to restart its service
// (see ../../turns/rule/turn.rules.ts). window.rules.ts defines the other terms.
//
// The processes do not show these events: an agent outlives the restarts of its service, and an instance that fails to
// start is soon gone. The turns are in the log, and show both.
import { hasReportedFailure } from '../../turns/rule/turn.rules';
import type { AppTurns, Change } from '../../turns/rule/turn.rules';
import type { FailedRestart, WatchedProcess } from './evidence.rules';
import { hasEndedProcesses } from './failure-kinds.rules';
import { isOngoing, maxOpeningDelayMs } from './window.rules';
import type { NotedChange, Restart, WatchedApp } from './window.rules';

/** The latest time at which a turn of an app began or ended, with the published values that its turns try. */
export interface RecentTurns {
  readonly app: string;
  readonly at: number;
  readonly changes: readonly Change[];
}

const isPublished = ({ rollout }: Change): boolean => rollout === undefined;

export function findRecentTurns(apps: ReadonlyMap<string, AppTurns>, now: number): readonly RecentTurns[] {
  return [...apps].flatMap(([app, { turns, round }]) => {
    // A turn is removed when it ends, so only the round still has the changes of finished turns.
    const finishedChanges = round.finishedCount > 0 ? round.changes : [];
    const changes = [...finishedChanges, ...turns.flatMap((turn) => turn.changes)].filter(isPublished);
    if (changes.length === 0) return [];
    const times = [round.lastFinishedAt, ...turns.map(({ grantedAt }) => grantedAt)];
    const at = Math.max(...times.filter((time) => time !== undefined));
    return now - at <= maxOpeningDelayMs ? [{ app, at, changes }] : [];
  });
}

/**
 * Returns whether a turn only restores a published change after a candidate. That is so if all agents started after the
 * change, and one of them ran with it before it held a candidate. An agent with `haltedKeys` did not, because it
 * started with the candidate. For agents that predate the change, `selectUntried` decides by the restart marks.
 */
function isReturnAfterCandidate(agents: readonly WatchedProcess[], publishedAt: number): boolean {
  const hasRunItBefore = ({ heldCandidateAt, haltedKeys }: WatchedProcess): boolean =>
    heldCandidateAt !== null && !haltedKeys;
  return agents.every(({ startedAt }) => startedAt > publishedAt) && agents.some(hasRunItBefore);
}

/** Returns the changes that the turns may use first. `history` has the latest changes of the configs. */
export function toTurnRestarts(
  { app, at, changes }: RecentTurns,
  history: readonly NotedChange[],
  processes: readonly WatchedProcess[],
): readonly Restart[] {
  const agents = processes.filter((process) => process.app === app && process.takesTurns);
  return history.flatMap(({ index, at: publishedAt, keys: changedKeys }) => {
    const keys = changedKeys.filter((key) => changes.some((change) => change.key === key && change.index === index));
    if (keys.length === 0 || isReturnAfterCandidate(agents, publishedAt)) return [];
    return { app, change: { index, at: publishedAt, keys }, at, lastAt: at, isInTurns: true as const };
  });
}

/** A failure with a candidate halts its rollout, and is no evidence against the published values. */
export function findFailedRestarts(apps: ReadonlyMap<string, AppTurns>): readonly FailedRestart[] {
  return [...apps].flatMap(([app, { turns }]) =>
    turns.filter(hasReportedFailure).flatMap(({ instance, changes, stop }) => {
      if (!stop || !changes.every(isPublished)) return [];
      const kind = stop.kind === 'exit' || stop.kind === 'start' ? 'crash' : 'reload';
      return changes.map(({ key }): FailedRestart => ({ app, instance, key, kind, at: stop.at }));
    }),
  );
}

/**
 * Returns since when an app's work has been failing. A change that is made during such an outage may restart half of
 * the instances at a time. Crashes and reported failures do not count: an instance that is down needs no turn, and one
 * failed restart must not let the next attempt reach half of the instances.
 */
export function findOutageOnset({ failures }: WatchedApp): number | undefined {
  const workFailures = failures.filter((failure) => failure.key === undefined && !hasEndedProcesses(failure));
  return workFailures.find(isOngoing)?.onsetAt;
}
