// Decides what happens to a restart turn whose holder reports no result, such as after a crash. Here, a holder is the
// instance that has the turn. A turn either ends, so that the next instance can restart, or stops, which blocks the
// others. turn.rules.ts defines the fields of a turn.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { groupBy } from '../../../common/group-by';
import type { ListedInstance } from './progress.rules';
import { replaceTurn, withoutTurn } from './turn.rules';
import type { AppTurns, Outage, Turn } from './turn.rules';

/**
 * - absent: no process of the holder's instance is connected.
 * - restarting: it is connected, and is not yet healthy with the values.
 * - settled: its service runs with the latest values. It never learned of its turn, or its result was lost.
 */
type HolderState = 'absent' | 'restarting' | 'settled';

/** How long a holder may be absent or settled. A client needs 15 s to leave a dead node, and a few more to report. */
const graceMs = 30_000;
/** Applies if the holder exits in order to restart. An orchestrator replaces it in this time, even on a new machine. */
const graceAfterExitMs = 180_000;
/** Limits every turn, because the holder on a lost machine can look connected for a long time. */
const maxTurnMs = 900_000;
/**
 * The delay between a stop and its webhook. By then, the other instances have reported that they wait. If a rollout
 * caused the stop, it has halted, which removes the stopped turn.
 */
const announcementDelayMs = 3_000;

function stateOf({ exits, changes }: Turn, processes: readonly ListedInstance[] | undefined): HolderState {
  if (!processes) return 'absent';
  // An application that exits to restart reports its values as applied before it is ready.
  if (exits) return 'restarting';
  // A turn without changes is a restart for the configs of another project. `processes` shows only this project's.
  if (changes.length === 0) return 'restarting';
  return processes.every(hasAppliedAllValues) ? 'settled' : 'restarting';
}

/** An `appliedIndex` of 0 means that no values are applied yet, and `unreadKeys` are those that need a restart. */
const hasAppliedAllValues = ({ appliedIndex, unreadKeys, problem }: ListedInstance): boolean =>
  appliedIndex > 0 && unreadKeys === undefined && problem === undefined;

/**
 * Remembers for how long each holder has been in its state. The leader's `TurnConductor` calls `step` every two
 * seconds. A new leader creates a new `HolderWatch`, and so starts these times again.
 */
export class HolderWatch {
  /** A turn is a new object whenever its stored state changes, which resets its time. */
  readonly #states = new WeakMap<Turn, { readonly state: HolderState; readonly since: number }>();

  /** `connected` has the app's instances that take turns. Returns the same object if nothing has changed. */
  step(app: AppTurns, connected: readonly ListedInstance[], now: number): AppTurns {
    const byInstance = groupBy(connected, ({ instance }) => instance);
    let next = app;
    for (const turn of app.turns.filter(({ stop }) => !stop)) {
      const state = stateOf(turn, byInstance.get(turn.instance));
      const durationMs = this.#trackTimeInState(turn, state, now);
      const maxAbsenceMs = turn.exits ? graceAfterExitMs : graceMs;
      const isAbsentTooLong = state === 'absent' && durationMs >= maxAbsenceMs;
      const hasTimedOut = now - turn.grantedAt >= maxTurnMs;
      if (state === 'settled' && durationMs >= graceMs) next = withoutTurn(next, turn);
      else if (isAbsentTooLong || hasTimedOut) next = recordGone(next, turn, now);
      else if (turn.hasLeft && state === 'restarting' && durationMs > 0) next = recordReturn(next, turn);
    }
    return next;
  }

  #trackTimeInState(turn: Turn, state: HolderState, now: number): number {
    const known = this.#states.get(turn);
    if (known?.state === state) return now - known.since;
    this.#states.set(turn, { state, since: now });
    return 0;
  }
}

/**
 * Notes that the holder is back under its own name, so that an additional instance cannot end its turn. This needs two
 * passes, because the first may have listed the old process just before its goodbye.
 */
const recordReturn = (app: AppTurns, turn: Turn): AppTurns => replaceTurn(app, turn, { ...turn, hasLeft: undefined });

/** Stops the turn, which blocks the other instances. If a healthy instance has replaced the holder, it ends instead. */
const recordGone = (app: AppTurns, turn: Turn, now: number): AppTurns =>
  turn.hasSuccessor ? withoutTurn(app, turn) : replaceTurn(app, turn, { ...turn, stop: { kind: 'gone', at: now } });

/** An outage stops the restarts only once no instance has a turn. */
export const findUnannouncedOutage = ({ turns, round: { outage } }: AppTurns): Outage | undefined =>
  turns.length === 0 && !outage?.isAnnounced ? outage : undefined;

/**
 * Marks the stops that are old enough as announced. `isNews` asks the caller to send a webhook. It is false if the app
 * already has an announced stop.
 */
export function announceStops(app: AppTurns, now: number): { readonly app: AppTurns; readonly isNews: boolean } {
  let next = app;
  for (const turn of app.turns) {
    const { stop } = turn;
    if (stop && !stop.isAnnounced && now - stop.at >= announcementDelayMs)
      next = replaceTurn(next, turn, { ...turn, stop: { ...stop, isAnnounced: true } });
  }
  const outage = findUnannouncedOutage(app);
  if (outage && now - outage.at >= announcementDelayMs)
    next = { ...next, round: { ...next.round, outage: { ...outage, isAnnounced: true } } };
  const wasAnnounced = app.turns.some(({ stop }) => stop?.isAnnounced);
  return { app: next, isNews: next !== app && !wasAnnounced };
}
