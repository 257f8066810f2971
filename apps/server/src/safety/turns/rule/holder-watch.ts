// Decides what happens to a restart turn whose holder reports no result, such as after a crash. Here, a holder is the
// instance that has the turn. A turn either ends, so that the next instance can restart, or stops, which blocks the
// others. It also ends the stops that have become pointless. turn.rules.ts defines the fields of a turn.
// A staged fix is a rollout's candidate that replaces a published value with which a restart has failed.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { groupBy } from '../../../common/group-by';
import type { ListedInstance } from '../../instances/connections.rules';
import { hasReturned, maxAbsenceMs, type Survey } from './availability.rules';
import {
  type AppTurns,
  type Change,
  type CurrentValues,
  hasReportedFailure,
  isPublished,
  latestChangesOf,
  replaceTurn,
  type Round,
  type Turn,
  withoutLostHolder,
  withoutTurn,
} from './turn.rules';

/**
 * - absent: no process of the holder's instance is connected.
 * - restarting: it is connected, and is not yet healthy with the values.
 * - settled: its service runs with the latest values. It never learned of its turn, or its result was lost.
 * - back: it has reported a healthy start with other values, and needs no further restart.
 */
type HolderState = 'absent' | 'restarting' | 'settled' | 'back';

/**
 * The state of a stopped turn:
 * - back: as above, unless the holder has reported a failure with values that are still current.
 * - pointless: its values have been replaced or its holder is gone, and it holds back no ready instance.
 * - needed: it must keep blocking the other instances.
 */
type StopState = 'needed' | 'pointless' | 'back';

/** How long a holder may be absent or settled. A client needs 15 s to leave a dead node, and a few more to report. */
const graceMs = 30_000;
/** A holder that needs another restart reports that within this time. */
const pendingReportMs = 8_000;
/** Applies if the holder exits in order to restart. An orchestrator replaces it in this time, even on a new machine. */
const graceAfterExitMs = 180_000;
/** Limits every turn, because the holder on a lost machine can look connected for a long time. */
const maxTurnMs = 900_000;

function stateOf(turn: Turn, round: Round, processes: readonly ListedInstance[] | undefined): HolderState {
  if (!processes) return 'absent';
  // An application that exits to restart reports its values as applied before it is ready.
  if (turn.exits) return isBack(turn, round, processes) ? 'back' : 'restarting';
  // A turn without changes is a restart for the configs of another project. `processes` shows only this project's.
  if (turn.changes.length === 0) return 'restarting';
  return processes.every(hasAppliedAllValues) ? 'settled' : 'restarting';
}

/**
 * Returns whether the holder is healthy without the turn's values, and needs no other restart. It may run with a staged
 * fix, or its rollout may have picked another instance meanwhile.
 */
function isBack(turn: Turn, round: Round, processes: readonly ListedInstance[]): boolean {
  const isUpToDate = (process: ListedInstance): boolean => !process.unready && hasAppliedAllValues(process);
  return hasReturned(turn, round) && processes.length > 0 && processes.every(isUpToDate);
}

/** An `appliedIndex` of 0 means that no values are applied yet, and `unreadKeys` are those that need a restart. */
const hasAppliedAllValues = ({ appliedIndex, unreadKeys, problem }: ListedInstance): boolean =>
  appliedIndex > 0 && unreadKeys === undefined && problem === undefined;

function stateOfStop(turn: Turn, round: Round, { connected, isComplete }: Survey, current: CurrentValues): StopState {
  const isReplaced = (change: Change): boolean => !current.isCurrent(change);
  const holderProcesses = connected.filter(({ instance }) => instance === turn.instance);
  // A holder that runs with a staged fix does not start again when that fix is published, and so reports no result.
  const hasFailingValues = hasReportedFailure(turn) && !latestChangesOf(turn).some(isReplaced);
  if (!hasFailingValues && isBack(turn, round, holderProcesses)) return 'back';

  // The instances with a staged fix do not wait, but a halt would return them to the value that failed.
  const hasStagedFix = round.proven.some(
    (change) => !isPublished(change) && turn.changes.some(({ key }) => key === change.key),
  );
  const holdsBackReadyInstance = connected.some(
    ({ instance, unreadKeys, unready }) => unreadKeys && !unready && instance !== turn.instance,
  );
  if (hasStagedFix || holdsBackReadyInstance || !isComplete) return 'needed';
  return turn.changes.some(isReplaced) || holderProcesses.length === 0 ? 'pointless' : 'needed';
}

/**
 * Remembers for how long each turn has been in its state. The leader's `TurnConductor` calls `step` every two
 * seconds. A new leader creates a new `HolderWatch`, and so starts these times again.
 */
export class HolderWatch {
  /** A turn is a new object whenever its stored state changes, which resets its time. */
  readonly #states = new WeakMap<Turn, { readonly state: HolderState | StopState; readonly since: number }>();

  /** Returns the same object if nothing has changed. */
  step(app: AppTurns, survey: Survey, current: CurrentValues, now: number): AppTurns {
    const byInstance = groupBy(survey.connected, ({ instance }) => instance);
    let next = app;
    for (const turn of app.turns) {
      const state = turn.stop
        ? stateOfStop(turn, app.round, survey, current)
        : stateOf(turn, app.round, byInstance.get(turn.instance));
      const durationMs = this.#trackTimeInState(turn, state, now);
      next =
        state === 'needed'
          ? addTriedChanges(next, turn, survey, current)
          : stepTurn(next, turn, state, durationMs, now);
    }
    return next;
  }

  #trackTimeInState(turn: Turn, state: HolderState | StopState, now: number): number {
    const known = this.#states.get(turn);
    if (known?.state === state) return now - known.since;
    this.#states.set(turn, { state, since: now });
    return 0;
  }
}

/**
 * Adds further possible causes to a stopped turn's changes. A holder starts with the latest values, so its first
 * failure can be due to another config, which changed after it asked for the turn. The `unreadKeys` of the waiting
 * instances show which of those configs the app reads.
 */
function addTriedChanges(app: AppTurns, turn: Turn, { connected }: Survey, current: CurrentValues): AppTurns {
  const { stop } = turn;
  const failure = stop?.lastFailure;
  // Once the holder has failed again, `lastFailure` no longer describes the first failure.
  if (!failure || failure.at !== stop.at) return app;
  const askedIndex = Math.max(...turn.changes.map(({ index }) => index));
  const tried = [...new Set(connected.flatMap(({ unreadKeys = [] }) => unreadKeys))]
    .filter((key) => turn.changes.every((change) => change.key !== key))
    .flatMap((key) => current.changeOf(key, []) ?? [])
    .filter(({ index }) => askedIndex < index && index <= failure.index);
  if (tried.length === 0) return app;
  const changes = [...tried, ...turn.changes];
  return replaceTurn(app, turn, { ...turn, changes, stop: { ...stop, lastFailure: { ...failure, changes } } });
}

function stepTurn(
  app: AppTurns,
  turn: Turn,
  state: HolderState | 'pointless',
  durationMs: number,
  now: number,
): AppTurns {
  switch (state) {
    case 'pointless':
      if (durationMs < graceMs) return app;
      return turn.stop?.kind === 'gone' ? withoutLostHolder(app, turn) : withoutTurn(app, turn);
    case 'back':
      return durationMs >= pendingReportMs ? withoutTurn(app, turn) : app;
    case 'settled':
      return durationMs >= graceMs ? withoutTurn(app, turn) : app;
    case 'absent':
      return stepAbsent(app, turn, durationMs, now);
    case 'restarting':
      if (now - turn.grantedAt >= maxTurnMs) return recordGone(app, turn, now, now);
      // `durationMs` is zero in the first pass that sees this state.
      return turn.leftAt !== undefined && durationMs > 0 ? recordReturn(app, turn) : app;
  }
}

function stepAbsent(app: AppTurns, turn: Turn, durationMs: number, now: number): AppTurns {
  const { leftAt, changes, hasSuccessor } = turn;
  // The holder would return with the latest values, so the proof of a later one counts too.
  const hasProof = ({ key, index }: Change): boolean =>
    app.round.proven.some((proven) => proven.key === key && proven.index >= index);
  const isProven = changes.length > 0 && changes.every(hasProof);
  // A scale-in has probably removed the holder. A failed liveness probe looks the same, so it gets the time to return.
  if (leftAt !== undefined && isProven && !hasSuccessor)
    return now - leftAt >= maxAbsenceMs ? withoutTurn(app, turn) : app;
  const isAbsentTooLong = durationMs >= (turn.exits ? graceAfterExitMs : graceMs);
  return isAbsentTooLong || now - turn.grantedAt >= maxTurnMs ? recordGone(app, turn, now - durationMs, now) : app;
}

/**
 * Notes that the holder is back under its own name, so that an additional instance cannot end its turn. This needs two
 * passes, because the first may have listed the old process just before its goodbye.
 */
const recordReturn = (app: AppTurns, turn: Turn): AppTurns => replaceTurn(app, turn, { ...turn, leftAt: undefined });

/** Stops the turn, which blocks the other instances. If a healthy instance has replaced the holder, it ends instead. */
function recordGone(app: AppTurns, turn: Turn, lastSeenAt: number, now: number): AppTurns {
  if (turn.hasSuccessor) return withoutTurn(app, turn);
  return replaceTurn(app, turn, { ...turn, stop: { kind: 'gone', at: now, lastSeenAt } });
}
