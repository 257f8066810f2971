// Finds the instances of an app that are unavailable, which the limit on restarts counts. The log knows the holders of
// turns and the failed starts, and a survey of the nodes knows the connected instances. turn.rules.ts defines the terms.
// Times are in milliseconds since the epoch.
import { groupBy } from '../../../common/group-by';
import type { RestartBlockerDto } from '../../instances/app-restarts.dto';
import type { ListedInstance } from '../../instances/connections.rules';
import type { AppTurns, InstanceTime, Round, Turn } from './turn.rules';

/** The connected instances of one app that take turns. */
export interface Survey {
  /** One entry for each process. */
  readonly connected: readonly ListedInstance[];
  /** False if a node is unreachable, or has just started, so that instances may be missing. */
  readonly isComplete: boolean;
}

export interface Unavailable {
  readonly instance: string;
  readonly reason: 'restarting' | RestartBlockerDto['reason'];
}

/** A kubelet waits up to five minutes before it starts a container again. */
export const maxAbsenceMs = 360_000;
/** A holder that exits in order to restart is usually back within this time. */
const usualAbsenceMs = 30_000;
/** The result that ends a turn can be this much newer than the survey that shows its holder as not ready. */
export const surveyLagMs = 3_000;

export const namesOf = (items: readonly { readonly instance: string }[]): readonly string[] => [
  ...new Set(items.map(({ instance }) => instance)),
];

export const selectRecent = (times: readonly InstanceTime[] = [], maxAgeMs: number, now: number) =>
  times.filter(({ at }) => now - at < maxAgeMs);

/** Returns whether the holder has reported a healthy start without its turn's values, as with a staged fix. */
export const hasReturned = ({ instance, returnedClient }: Turn, { failedStarts = [] }: Round): boolean =>
  returnedClient !== undefined && failedStarts.every((failed) => failed.instance !== instance);

function reasonOf({ stop, leftAt = Infinity }: Turn, now: number): Unavailable['reason'] {
  if (stop) return 'failed';
  return now - leftAt >= usualAbsenceMs ? 'left' : 'restarting';
}

/**
 * Returns each unavailable instance with its most specific reason. Agents on one host share their default name, so
 * each turn and each unready process counts, unless a more specific entry with that name can stand for it.
 */
export function findUnavailable(
  { turns, round }: AppTurns,
  connected: Survey['connected'],
  now: number,
): readonly Unavailable[] {
  const holders = turns.map((turn) => ({ instance: turn.instance, reason: reasonOf(turn, now) }));
  const failed = selectRecent(round.failedStarts, maxAbsenceMs, now)
    .filter(({ instance }) => turns.every((turn) => turn.instance !== instance))
    .map(({ instance }) => ({ instance, reason: 'failed' as const }));
  const explained = groupBy(
    [...holders, ...failed, ...selectRecent(round.recentFinishes, surveyLagMs, now)],
    ({ instance }) => instance,
  );
  const unreadyByName = groupBy(
    connected.filter(({ unready }) => unready),
    ({ instance }) => instance,
  );
  const unready = [...unreadyByName].flatMap(([instance, processes]) =>
    processes.slice(explained.get(instance)?.length ?? 0).map(() => ({ instance, reason: 'unready' as const })),
  );
  return [...holders, ...failed, ...unready];
}
