// Describes for users how far the restarts of an app have come, or why they have stopped. An instance waits for a turn
// if it has `unreadKeys`: changed configs that it reads only at startup. A turn stops if its restart fails, and then
// blocks the others, as an outage does. The round counts the finished turns for the latest change. turn.rules.ts
// defines these terms. A blocker is an instance that is unavailable for another reason than a restart under way.
import { formatCount } from '@config-guardian/values';
import { listNames } from '../../../common/problems/list-names';
import type { AppRestartsDto, RestartBlockerDto } from '../../instances/app-restarts.dto';
import type { ListedInstance } from '../../instances/connections.rules';
import { findUnavailable, hasReturned, maxAbsenceMs, namesOf } from './availability.rules';
import { type AppWork, findStoppingOutage, isOnTrial, withoutEndedOutage } from './gate.rules';
import type { Conditions } from './grant.rules';
import {
  type AppTurns,
  type Change,
  type CurrentValues,
  hasReportedFailure,
  isPublished,
  latestChangesOf,
  type Outage,
  type Round,
  type Stop,
  type Turn,
} from './turn.rules';

const maxListedInstances = 10;

const reasonTexts: Readonly<Record<RestartBlockerDto['reason'], string>> = {
  unready: 'not ready',
  failed: 'failed to start',
  left: 'shut down in its turn',
};

/** Leaves out lost instances, which have disconnected without a goodbye. */
export const selectTakingTurns = <Listed extends ListedInstance>(instances: readonly Listed[]): readonly Listed[] =>
  instances.filter(({ takesTurns, lost }) => takesTurns && !lost);

type Counts = Pick<AppRestartsDto, 'doneCount' | 'waitingCount' | 'totalCount'>;
type Status = Pick<AppRestartsDto, 'state' | 'stop' | 'text'>;

interface Situation extends Pick<Conditions, 'work' | 'now'> {
  readonly current: CurrentValues;
}

/** Counts the finished turns, except those from before a change that instances now restart for. */
function countFinished({ finishedCount, finishedIndexes = [] }: Round, published: readonly Change[]): number {
  const upToDate = finishedIndexes.filter((finished) => published.every(({ index }) => index <= finished));
  return upToDate.length < finishedIndexes.length ? upToDate.length : finishedCount;
}

/** Lists the instances that have failed or left. An unready instance is listed only once a restart is blocked. */
function findBlockers(app: AppTurns, connected: readonly ListedInstance[], now: number): readonly RestartBlockerDto[] {
  const ready = namesOf(connected.filter(({ unready }) => !unready));
  const turns = app.turns.filter((turn) => !hasReturned(turn, app.round) || !ready.includes(turn.instance));
  return findUnavailable({ ...app, turns }, connected, now).flatMap(({ instance, reason }) =>
    reason === 'restarting' || (reason === 'unready' && !app.round.block) ? [] : { instance, reason },
  );
}

/**
 * Returns the turn's stop if users must act on it. If there are newer values than those that failed, the holder tries
 * them by itself, so this returns undefined. A holder that has been absent for too long to do so is reported as `gone`.
 */
function findOpenStop(
  turn: Turn,
  published: readonly Change[],
  connected: readonly ListedInstance[],
  { current, now }: Situation,
): Stop | undefined {
  const { stop } = turn;
  if (!stop || !hasReportedFailure(turn)) return stop;
  const { index: failedIndex = Infinity, at: failedAt = stop.at } = stop.lastFailure ?? {};
  const isReplaced = latestChangesOf(turn).some((change) => !current.isCurrent(change));
  const hasFailedWithLatestValues = !isReplaced && published.every(({ index }) => index <= failedIndex);
  if (hasFailedWithLatestValues) return stop;
  const mayReturn = now - failedAt < maxAbsenceMs || namesOf(connected).includes(turn.instance);
  return mayReturn ? undefined : { kind: 'gone', at: stop.at };
}

/** Returns the log indexes of the published changes, the newest first. A rollout's candidate has none. */
const toIndexes = (changes: readonly Change[]): readonly number[] =>
  [...new Set(changes.filter(isPublished).map(({ index }) => index))].sort((a, b) => b - a);

/**
 * Returns undefined unless an instance restarts, waits to, or has failed and is not back. `connected` has the app's
 * instances that take turns.
 */
export function describeRestarts(
  app: string,
  stored: AppTurns,
  connected: readonly ListedInstance[],
  { work, now, current }: Situation,
): AppRestartsDto | undefined {
  const appTurns = withoutEndedOutage(stored, work);
  const { turns, round } = appTurns;
  const inTurn = namesOf(turns);
  const waiting = connected.filter(({ instance, unreadKeys }) => unreadKeys?.length && !inTurn.includes(instance));
  const waitingCount = namesOf(waiting).length;
  const blockers = findBlockers(appTurns, connected, now);
  const hasNoRestartsLeft = inTurn.length + waitingCount === 0;
  if (hasNoRestartsLeft && blockers.every(({ reason }) => reason !== 'failed')) return undefined;

  const waitingKeys = [...new Set(waiting.flatMap(({ unreadKeys = [] }) => unreadKeys))];
  const turnChanges = turns.flatMap((turn) => turn.changes);
  const withWaitingKeys = (changes: readonly Change[]): string[] => [
    ...new Set([...changes.map(({ key }) => key), ...waitingKeys]),
  ];
  // The latest published value of each config for which an instance restarts or waits.
  const published = withWaitingKeys(turnChanges).flatMap((key) => current.changeOf(key, []) ?? []);
  // An instance keeps its `unreadKeys` briefly after its turn. The cap keeps it from counting as both waiting and done.
  const withoutTurnCount = namesOf(connected.filter(({ instance }) => !inTurn.includes(instance))).length;
  const doneCount = Math.min(countFinished(round, published), withoutTurnCount - waitingCount);
  const counts = { doneCount, waitingCount, totalCount: doneCount + inTurn.length + waitingCount };
  const stoppedTurns = turns.filter(({ stop }) => stop !== undefined);
  const outage = findStoppingOutage(appTurns, waitingKeys);
  // After a stop, users see the changes that have caused it, and separately those that were published since.
  const changes = (stoppedTurns[0] ?? outage)?.changes ?? turnChanges;
  const indexes = toIndexes(changes);
  const laterChanges = stoppedTurns.length > 0 ? toIndexes(published).filter((index) => index > (indexes[0] ?? 0)) : [];
  const progress = {
    app,
    keys: withWaitingKeys(hasNoRestartsLeft ? round.changes : changes).sort(),
    changes: indexes,
    ...(laterChanges.length > 0 && { laterChanges }),
    ...counts,
    instances: inTurn.slice(0, maxListedInstances),
    ...(blockers.length > 0 && { blockers: blockers.slice(0, maxListedInstances) }),
  };
  for (const turn of stoppedTurns) {
    const stop = findOpenStop(turn, published, connected, { work, now, current });
    if (stop) return { ...progress, ...describeFailedTurn(turn, stop, counts) };
  }
  if (outage) return { ...progress, ...describeOutage(outage, work, counts) };

  const restarting = inTurn.filter((name) => blockers.every(({ instance }) => instance !== name));
  const status = { state: 'restarting', instances: restarting.slice(0, maxListedInstances) } as const;
  if (hasNoRestartsLeft) return { ...progress, ...status, text: `Waiting for ${describeBlockers(blockers)}` };
  const pause = restarting.length === 0 ? describePause(round, published, work, now) : '';
  const ending = blockers.length > 0 ? `, waiting for ${describeBlockers(blockers)}` : pause;
  return { ...progress, ...status, text: `Restarting: ${doneCount} of ${counts.totalCount} done${ending}` };
}

/** Returns whether instances wait, and only for unavailable ones. */
export const isBlocked = (restarts: AppRestartsDto | undefined): boolean =>
  restarts?.state === 'restarting' &&
  restarts.waitingCount > 0 &&
  restarts.instances.length === 0 &&
  restarts.blockers !== undefined;

const describeBlockers = (blockers: readonly RestartBlockerDto[]): string =>
  listNames(blockers.map(({ instance, reason }) => `${instance} (${reasonTexts[reason]})`));

/** Returns the end of a sentence, which says why no instance is restarting. */
function describePause(round: Round, published: readonly Change[], work: AppWork, now: number): string {
  if (work.trouble?.state === 'suspected') return ', paused while requests fail';
  if (isOnTrial(round, published, work, now)) return ', checking that the new values work';
  return work.trouble ? ', paused until the app has recovered' : '';
}

function describeFailedTurn({ instance, wasUnready }: Turn, stop: Stop, counts: Counts): Status {
  const { kind, exitCode, at } = stop;
  // Earlier unreadiness explains only a stop that it could have caused. An exit, for example, may be due to the values.
  const wasSick = wasUnready && (kind === 'unhealthy' || kind === 'gone');
  const cause = `${instance} ${describeCause(stop)}${wasSick ? ', and was not ready before its turn either' : ''}`;
  return {
    state: 'stopped',
    stop: { instance, kind, exitCode, at: new Date(at).toISOString(), ...(wasSick && { wasUnready }) },
    text: describeStop(cause, counts),
  };
}

function describeOutage({ instance, changes, at }: Outage, { trouble }: AppWork, counts: Counts): Status {
  const status = { state: 'stopped', stop: { instance, kind: 'worse', at: new Date(at).toISOString() } } as const;
  if (trouble) return { ...status, text: describeStop(`requests or jobs are failing on ${instance}`, counts) };
  // Change health has stopped watching the failure, so it can no longer see a recovery.
  const stop = describeStop(`requests or jobs failed on ${instance}, and no recovery was seen`, counts);
  const keys = changes.map(({ key }) => key).join(', ');
  return { ...status, text: `${stop} To continue, publish a new version of ${keys}.` };
}

function describeStop(cause: string, { waitingCount, totalCount }: Counts): string {
  const stop = `Restarts stopped after ${totalCount - waitingCount} of ${totalCount}: ${cause}.`;
  const rest = `${formatCount(waitingCount, 'instance')} ${waitingCount === 1 ? 'has' : 'have'} not restarted.`;
  return waitingCount > 0 ? `${stop} ${rest}` : stop;
}

export function describeCause({ kind, exitCode }: Stop): string {
  switch (kind) {
    case 'exit':
      return exitCode === undefined ? 'exited' : `exited with code ${exitCode}`;
    case 'unhealthy':
      return 'did not become healthy';
    case 'reload':
      return 'failed to reload';
    case 'start':
      return 'failed to start';
    case 'gone':
      return 'has not come back';
    case 'loop':
      return 'came back twice without the change';
  }
}
