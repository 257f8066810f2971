// Describes for users how far the restarts of an app have come, or why they have stopped. turn.rules.ts defines the
// terms. An instance waits for a turn if it has `unreadKeys`: changed configs that it reads only at startup.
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

export const selectTakingTurns = (instances: readonly ListedInstance[]): readonly ListedInstance[] =>
  instances.filter(({ takesTurns, lost }) => takesTurns && !lost);

/** A disconnected holder does not count, because its successor may already be connected under a new name. */
export const countInstances = (connected: readonly ListedInstance[]): number => namesOf(connected).length;

/** Returns undefined unless an instance restarts, or waits to. `connected` has the app's instances that take turns. */
export function describeRestarts(
  app: string,
  { turns, round }: AppTurns,
  connected: readonly ListedInstance[],
): AppRestartsDto | undefined {
  const holders = namesOf(turns);
  const waiting = connected.filter(({ instance, unreadKeys }) => unreadKeys?.length && !holders.includes(instance));
  const waitingCount = namesOf(waiting).length;
  if (holders.length + waitingCount === 0) return undefined;

  // An instance still seems to wait briefly after its turn. It must not count as both waiting and done.
  const nonHolderCount = countInstances(connected.filter(({ instance }) => !holders.includes(instance)));
  const doneCount = Math.min(round.finishedCount, nonHolderCount - waitingCount);
  const counts = { doneCount, waitingCount, totalCount: doneCount + holders.length + waitingCount };
  const stopped = turns.find(({ stop }) => stop !== undefined);
  const changes = stopped ? stopped.changes : turns.flatMap((turn) => turn.changes);
  const published = changes.filter(({ rollout }) => rollout === undefined);
  const keys = [...changes.map(({ key }) => key), ...waiting.flatMap(({ unreadKeys = [] }) => unreadKeys)];
  return {
    app,
    state: stopped ? 'stopped' : 'restarting',
    keys: [...new Set(keys)].sort(),
    changes: [...new Set(published.map(({ index }) => index))].sort((a, b) => b - a),
    ...counts,
    instances: holders.slice(0, maxListedInstances),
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
