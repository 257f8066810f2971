// Ends or stops the turns whose holders report no result, such as after a crash. turn.rules.ts defines the terms.
import { groupBy } from '../../../common/group-by';
import type { ListedInstance } from './progress.rules';
import { replaceTurn, withoutTurn } from './turn.rules';
import type { AppTurns, Turn } from './turn.rules';

/**
 * - absent: no process of the holder's instance is connected.
 * - restarting: it is connected, and is not yet healthy with the values.
 * - settled: its service runs with the latest values. It never learned of its turn, or its result was lost.
 */
type HolderState = 'absent' | 'restarting' | 'settled';

/** How long a holder may be absent or settled. A client needs 15 s to leave a dead node, and a few more to report. */
const graceMs = 30_000;
/** An orchestrator replaces a process within this time, even on a new machine. */
const graceAfterExitMs = 180_000;
/** The connection of a lost machine can stay open for a long time. */
const maxTurnMs = 900_000;
/**
 * Webhooks announce a stop this much later. By then, the other instances have reported that they wait, and a rollout
 * has halted, which releases its turns.
 */
const announcementDelayMs = 3_000;

function stateOf({ exits, changes }: Turn, processes: readonly ListedInstance[] | undefined): HolderState {
  if (!processes) return 'absent';
  // An application that exits to restart reports its values as applied before it is ready.
  if (exits) return 'restarting';
  // A turn without changes is only for the configs of other projects, whose state is not listed here.
  if (changes.length === 0) return 'restarting';
  return processes.every(hasAppliedAllValues) ? 'settled' : 'restarting';
}

/** An `appliedIndex` of 0 means that the process has not applied any values yet. */
const hasAppliedAllValues = ({ appliedIndex, unreadKeys, problem }: ListedInstance): boolean =>
  appliedIndex > 0 && unreadKeys === undefined && problem === undefined;

/**
 * Remembers for how long each holder has been in its state. The leader's `TurnConductor` calls `step` every two
 * seconds. A new leader creates a new instance, and so starts these times again.
 */
export class HolderWatch {
  /** A turn is a new object whenever its row changes, which resets its time. */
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

/** Stops the turn, which blocks the other instances. If a healthy instance has replaced the holder, it ends instead. */
const recordGone = (app: AppTurns, turn: Turn, now: number): AppTurns =>
  turn.hasSuccessor ? withoutTurn(app, turn) : replaceTurn(app, turn, { ...turn, stop: { kind: 'gone', at: now } });

/**
 * Marks the stops that are old enough as announced. `isNews` is set only for an app's first one, which webhooks get.
 */
export function announceStops(app: AppTurns, now: number): { readonly app: AppTurns; readonly isNews: boolean } {
  let next = app;
  for (const turn of app.turns) {
    const { stop } = turn;
    if (stop && !stop.isAnnounced && now - stop.at >= announcementDelayMs)
      next = replaceTurn(next, turn, { ...turn, stop: { ...stop, isAnnounced: true } });
  }
  const wasAnnounced = app.turns.some(({ stop }) => stop?.isAnnounced);
  return { app: next, isNews: next !== app && !wasAnnounced };
}
