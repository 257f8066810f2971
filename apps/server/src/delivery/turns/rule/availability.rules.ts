// Finds the instances of an app that are unavailable, which the limit on restarts counts. The log knows the holders of
// turns and the failed starts, and a survey of the nodes knows the connected instances. turn.rules.ts defines the terms.
// Times are in milliseconds since the epoch.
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

export type Reason = 'restarting' | RestartBlockerDto['reason'];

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

function findUnready({ recentFinishes }: Round, connected: Survey['connected'], now: number): readonly string[] {
  const finished = namesOf(selectRecent(recentFinishes, surveyLagMs, now));
  return namesOf(connected.filter(({ instance, unready }) => unready && !finished.includes(instance)));
}

function reasonOf({ stop, leftAt = Infinity }: Turn, now: number): Reason {
  if (stop) return 'failed';
  return now - leftAt >= usualAbsenceMs ? 'left' : 'restarting';
}

/** Returns each unavailable instance with the most specific reason. */
export function findUnavailable(
  { turns, round }: AppTurns,
  connected: Survey['connected'],
  now: number,
): Map<string, Reason> {
  const reasons = new Map<string, Reason>();
  for (const instance of findUnready(round, connected, now)) reasons.set(instance, 'unready');
  for (const { instance } of selectRecent(round.failedStarts, maxAbsenceMs, now)) reasons.set(instance, 'failed');
  for (const turn of turns) reasons.set(turn.instance, reasonOf(turn, now));
  return reasons;
}
