// Derives restarts and failed restarts from turns. A turn is the permission for one instance to restart its service,
// and a round is an app's turns for its latest change: see ../../turns/rule/turn.rules.ts. A `Restart` records when an
// app first used a change that needed one: see window.rules.ts.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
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

/** Returns the apps whose turns for published values are recent enough to open a window, in which they are watched. */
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
 * Returns whether a turn only returns the service from a rollout's candidate to a published change that it has already
 * used. That is so if all agents started after the change, and one of them ran with it before it held a candidate. An
 * agent with `haltedKeys` did not, because it started with the candidate.
 *
 * If an agent predates the change, this returns false. `selectUntried` in restarts.rules.ts then drops the restart if
 * the app has already worked well with the change.
 */
function isReturnAfterCandidate(agents: readonly WatchedProcess[], publishedAt: number): boolean {
  const hasRunItBefore = ({ heldCandidateAt, haltedKeys }: WatchedProcess): boolean =>
    heldCandidateAt !== null && !haltedKeys;
  return agents.every(({ startedAt }) => startedAt > publishedAt) && agents.some(hasRunItBefore);
}

/**
 * Returns a restart for each change that the turns may be the app's first use of. `history` has the latest changes of
 * the configs.
 */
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
      // The service exited or failed in its startup code. Otherwise, it stayed unhealthy or could not be reloaded.
      const kind = stop.kind === 'exit' || stop.kind === 'start' ? 'crash' : 'reload';
      return changes.map(({ key }): FailedRestart => ({ app, instance, key, kind, at: stop.at }));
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
