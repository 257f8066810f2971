// Describes for users how far the restarts of an app have come, or why they have stopped. An instance waits for a turn
// if it has `unreadKeys`: changed configs that it reads only at startup. A turn stops if its restart fails, and then
// blocks the others, as an outage does. The round counts the finished turns for the latest change. turn.rules.ts
// defines these terms.
import { formatCount } from '@config-guardian/values';
import type { AppRestartsDto } from '../../instances/app-restarts.dto';
import type { ListedInstance } from '../../instances/connections.rules';
import { findStoppingOutage, isOnTrial, withoutEndedOutage } from './gate.rules';
import type { AppWork } from './gate.rules';
import type { Conditions } from './grant.rules';
import { isPublished } from './turn.rules';
import type { AppTurns, Change, CurrentValues, Outage, Round, Stop, Turn } from './turn.rules';

export type { ListedInstance };

const maxListedInstances = 10;

const namesOf = (items: readonly { readonly instance: string }[]): readonly string[] => [
  ...new Set(items.map(({ instance }) => instance)),
];

/** Leaves out lost instances, which have disconnected without a goodbye. */
export const selectTakingTurns = (instances: readonly ListedInstance[]): readonly ListedInstance[] =>
  instances.filter(({ takesTurns, lost }) => takesTurns && !lost);

/**
 * An instance that has disconnected in its turn does not count, because its replacement may already be connected under
 * a new name.
 */
export const countInstances = (connected: readonly ListedInstance[]): number => namesOf(connected).length;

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

/** Returns undefined unless an instance restarts, or waits to. `connected` has the app's instances that take turns. */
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
  if (inTurn.length + waitingCount === 0) return undefined;

  const waitingKeys = [...new Set(waiting.flatMap(({ unreadKeys = [] }) => unreadKeys))];
  const turnKeys = turns.flatMap((turn) => turn.changes.map(({ key }) => key));
  const published = [...new Set([...turnKeys, ...waitingKeys])].flatMap((key) => current.changeOf(key, []) ?? []);
  // An instance keeps its `unreadKeys` briefly after its turn. The cap keeps it from counting as both waiting and done.
  const withoutTurnCount = countInstances(connected.filter(({ instance }) => !inTurn.includes(instance)));
  const doneCount = Math.min(countFinished(round, published), withoutTurnCount - waitingCount);
  const counts = { doneCount, waitingCount, totalCount: doneCount + inTurn.length + waitingCount };
  const stopped = turns.find(({ stop }) => stop !== undefined);
  const outage = findStoppingOutage(appTurns, waitingKeys);
  const changes = (stopped ?? outage)?.changes ?? turns.flatMap((turn) => turn.changes);
  const progress = {
    app,
    keys: [...new Set([...changes.map(({ key }) => key), ...waitingKeys])].sort(),
    // A candidate has no log index of a published version to list.
    changes: [...new Set(changes.filter(isPublished).map(({ index }) => index))].sort((a, b) => b - a),
    ...counts,
    instances: inTurn.slice(0, maxListedInstances),
  };
  if (stopped?.stop) return { ...progress, ...describeFailedTurn(stopped, stopped.stop, counts) };
  if (outage) return { ...progress, ...describeOutage(outage, work, counts) };
  const hold = turns.length === 0 ? describeHold(round, published, work, now) : '';
  return { ...progress, state: 'restarting', text: `Restarting: ${doneCount} of ${counts.totalCount} done${hold}` };
}

/** Returns the end of a sentence, which says why no instance has a turn. */
function describeHold(round: Round, published: readonly Change[], work: AppWork, now: number): string {
  if (work.trouble?.state === 'suspected') return ', paused while requests fail';
  if (isOnTrial(round, published, work, now)) return ', checking that the new values work';
  return work.trouble ? ', paused until the app has recovered' : '';
}

const describeFailedTurn = ({ instance }: Turn, stop: Stop, counts: Counts): Status => ({
  state: 'stopped',
  stop: { instance, kind: stop.kind, exitCode: stop.exitCode, at: new Date(stop.at).toISOString() },
  text: describeStop(`${instance} ${describeCause(stop)}`, counts),
});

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
