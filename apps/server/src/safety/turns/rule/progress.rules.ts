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

/** The instances of an app that still have to restart, and the configs that they restart for. */
interface RemainingRestarts {
  /** The names of the instances that have a turn. */
  readonly holders: readonly string[];
  /** The number of instances that wait for a turn, and the configs that they wait with. */
  readonly waitingCount: number;
  readonly waitingKeys: readonly string[];
  /** The latest published value of each config for which an instance restarts or waits. */
  readonly latestPublished: readonly Change[];
}

const keysOf = (changes: readonly Change[], moreKeys: readonly string[]): string[] => [
  ...new Set([...changes.map(({ key }) => key), ...moreKeys]),
];

const changesOfTurns = ({ turns }: AppTurns): readonly Change[] => turns.flatMap(({ changes }) => changes);

function findRemaining(app: AppTurns, connected: readonly ListedInstance[], current: CurrentValues): RemainingRestarts {
  const holders = namesOf(app.turns);
  const waiting = connected.filter(({ instance, unreadKeys }) => unreadKeys?.length && !holders.includes(instance));
  const waitingKeys = [...new Set(waiting.flatMap(({ unreadKeys = [] }) => unreadKeys))];
  const latestPublished = keysOf(changesOfTurns(app), waitingKeys).flatMap((key) => current.changeOf(key, []) ?? []);
  return { holders, waitingCount: namesOf(waiting).length, waitingKeys, latestPublished };
}

/**
 * Counts the round's finished turns. If a config has changed again during the round, only the turns that ended with its
 * latest value count. `finishedIndexes` shows that, but it lists only the most recent turns, so it is no total.
 */
function countFinished({ finishedCount, finishedIndexes = [] }: Round, latestPublished: readonly Change[]): number {
  const upToDate = finishedIndexes.filter((finished) => latestPublished.every(({ index }) => index <= finished));
  const hasChangedDuringRound = upToDate.length < finishedIndexes.length;
  return hasChangedDuringRound ? upToDate.length : finishedCount;
}

function countProgress(round: Round, connected: readonly ListedInstance[], remaining: RemainingRestarts): Counts {
  const { holders, waitingCount, latestPublished } = remaining;
  // An instance keeps its `unreadKeys` briefly after its turn. The cap keeps it from counting as both waiting and done.
  const withoutTurnCount = namesOf(connected.filter(({ instance }) => !holders.includes(instance))).length;
  const doneCount = Math.min(countFinished(round, latestPublished), withoutTurnCount - waitingCount);
  return { doneCount, waitingCount, totalCount: doneCount + holders.length + waitingCount };
}

/** Lists the instances that have failed or left. An unready instance is listed only once a restart is blocked. */
function findBlockers(app: AppTurns, connected: readonly ListedInstance[], now: number): readonly RestartBlockerDto[] {
  const ready = namesOf(connected.filter(({ unready }) => !unready));
  // A holder that serves again, as with a rollout's candidate, keeps its turn but is not unavailable.
  const isServingAgain = (turn: Turn): boolean => hasReturned(turn, app.round) && ready.includes(turn.instance);
  const turns = app.turns.filter((turn) => !isServingAgain(turn));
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
  latestPublished: readonly Change[],
  connected: readonly ListedInstance[],
  { current, now }: Situation,
): Stop | undefined {
  const { stop } = turn;
  if (!stop) return undefined;
  if (!hasReportedFailure(turn)) return stop;

  const { lastFailure } = stop;
  const areValuesReplaced = latestChangesOf(turn).some((change) => !current.isCurrent(change));
  const hasNewerValue = lastFailure !== undefined && latestPublished.some(({ index }) => index > lastFailure.index);
  if (!areValuesReplaced && !hasNewerValue) return stop;

  const failedAt = lastFailure?.at ?? stop.at;
  const mayReturn = now - failedAt < maxAbsenceMs || namesOf(connected).includes(turn.instance);
  return mayReturn ? undefined : { kind: 'gone', at: stop.at };
}

/** Returns the log indexes of the published changes, the newest first. A rollout's candidate has none. */
const toIndexes = (changes: readonly Change[]): readonly number[] =>
  [...new Set(changes.filter(isPublished).map(({ index }) => index))].sort((a, b) => b - a);

const isNothingRemaining = ({ holders, waitingCount }: RemainingRestarts): boolean =>
  holders.length + waitingCount === 0;

/**
 * Names the configs and the changes that the restarts are for. After a stop, those are the changes that have caused it.
 * If a turn has stopped, `laterChanges` has the changes that were published since, one of which may be the fix.
 */
function describeChanges(
  app: AppTurns,
  remaining: RemainingRestarts,
): Pick<AppRestartsDto, 'keys' | 'changes' | 'laterChanges'> {
  const stoppedTurn = app.turns.find(({ stop }) => stop !== undefined);
  const stopCause = stoppedTurn ?? findStoppingOutage(app, remaining.waitingKeys);
  const changes = stopCause?.changes ?? changesOfTurns(app);
  const indexes = toIndexes(changes);
  const [newestIndex = 0] = indexes;
  const laterIndexes = stoppedTurn ? toIndexes(remaining.latestPublished).filter((index) => index > newestIndex) : [];
  return {
    keys: keysOf(isNothingRemaining(remaining) ? app.round.changes : changes, remaining.waitingKeys).sort(),
    changes: indexes,
    ...(laterIndexes.length > 0 && { laterChanges: laterIndexes }),
  };
}

/**
 * Returns undefined unless an instance restarts, waits to, or has failed and is not back. `connected` has the app's
 * instances that take turns.
 */
export function describeRestarts(
  appName: string,
  stored: AppTurns,
  connected: readonly ListedInstance[],
  situation: Situation,
): AppRestartsDto | undefined {
  const { work, now, current } = situation;
  const app = withoutEndedOutage(stored, work);
  const remaining = findRemaining(app, connected, current);
  const blockers = findBlockers(app, connected, now);
  if (isNothingRemaining(remaining) && blockers.every(({ reason }) => reason !== 'failed')) return undefined;

  const counts = countProgress(app.round, connected, remaining);
  const toDto = (instances: readonly string[], status: Status): AppRestartsDto => ({
    app: appName,
    ...describeChanges(app, remaining),
    ...counts,
    instances: instances.slice(0, maxListedInstances),
    ...(blockers.length > 0 && { blockers: blockers.slice(0, maxListedInstances) }),
    ...status,
  });

  const { holders, waitingKeys, latestPublished } = remaining;
  for (const turn of app.turns) {
    const stop = findOpenStop(turn, latestPublished, connected, situation);
    if (stop) return toDto(holders, describeFailedTurn(turn, stop, counts));
  }
  const outage = findStoppingOutage(app, waitingKeys);
  if (outage) return toDto(holders, describeOutage(outage, work, counts));
  if (isNothingRemaining(remaining))
    return toDto([], { state: 'restarting', text: `Waiting for ${describeBlockers(blockers)}` });

  const restarting = holders.filter((holder) => blockers.every(({ instance }) => instance !== holder));
  const pause = restarting.length === 0 ? describePause(app.round, latestPublished, work, now) : '';
  const ending = blockers.length > 0 ? `, waiting for ${describeBlockers(blockers)}` : pause;
  const text = `Restarting: ${counts.doneCount} of ${counts.totalCount} done${ending}`;
  return toDto(restarting, { state: 'restarting', text });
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
