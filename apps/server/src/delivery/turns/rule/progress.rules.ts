// Describes for users how far the restarts of an app have come, or why they have stopped. An instance waits for a turn
// if it has `unreadKeys`: changed configs that it reads only at startup. A turn stops if its restart fails, and then
// blocks the others. The round counts the finished turns for the latest change. turn.rules.ts defines these terms.
import { formatCount } from '@config-guardian/values';
import type { AppRestartsDto } from '../../instances/app-restarts.dto';
import type { InstanceDto } from '../../instances/instances.dto';
import type { AppTurns, Stop, Turn } from './turn.rules';

export type ListedInstance = Pick<
  InstanceDto,
  'app' | 'instance' | 'appliedIndex' | 'lost' | 'problem' | 'takesTurns' | 'unreadKeys'
>;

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

/** Returns undefined unless an instance restarts, or waits to. `connected` has the app's instances that take turns. */
export function describeRestarts(
  app: string,
  { turns, round }: AppTurns,
  connected: readonly ListedInstance[],
): AppRestartsDto | undefined {
  const inTurn = namesOf(turns);
  const waiting = connected.filter(({ instance, unreadKeys }) => unreadKeys?.length && !inTurn.includes(instance));
  const waitingCount = namesOf(waiting).length;
  if (inTurn.length + waitingCount === 0) return undefined;

  // An instance keeps its `unreadKeys` briefly after its turn. The cap keeps it from counting as both waiting and done.
  const withoutTurnCount = countInstances(connected.filter(({ instance }) => !inTurn.includes(instance)));
  const doneCount = Math.min(round.finishedCount, withoutTurnCount - waitingCount);
  const counts = { doneCount, waitingCount, totalCount: doneCount + inTurn.length + waitingCount };
  const stopped = turns.find(({ stop }) => stop !== undefined);
  const changes = stopped ? stopped.changes : turns.flatMap((turn) => turn.changes);
  // A change with a `rollout` is a candidate, which has no log index of a published version to list.
  const published = changes.filter(({ rollout }) => rollout === undefined);
  const keys = [...changes.map(({ key }) => key), ...waiting.flatMap(({ unreadKeys = [] }) => unreadKeys)];
  return {
    app,
    state: stopped ? 'stopped' : 'restarting',
    keys: [...new Set(keys)].sort(),
    changes: [...new Set(published.map(({ index }) => index))].sort((a, b) => b - a),
    ...counts,
    instances: inTurn.slice(0, maxListedInstances),
    ...(stopped?.stop
      ? describeStop(stopped, stopped.stop, counts)
      : { text: `Restarting: ${doneCount} of ${counts.totalCount} done` }),
  };
}

function describeStop(
  { instance }: Turn,
  stop: Stop,
  { waitingCount, totalCount }: Pick<AppRestartsDto, 'waitingCount' | 'totalCount'>,
): Pick<AppRestartsDto, 'stop' | 'text'> {
  const { kind, exitCode, at } = stop;
  const cause = `Restarts stopped after ${totalCount - waitingCount} of ${totalCount}: ${instance} ${describeCause(stop)}.`;
  const rest = `${formatCount(waitingCount, 'instance')} ${waitingCount === 1 ? 'has' : 'have'} not restarted.`;
  return {
    stop: { instance, kind, exitCode, at: new Date(at).toISOString() },
    text: waitingCount > 0 ? `${cause} ${rest}` : cause,
  };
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
