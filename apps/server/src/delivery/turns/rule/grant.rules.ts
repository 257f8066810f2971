// Decides whether an instance that asks to restart gets a turn, must wait for one, or is blocked by a failure.
// One instance tries new values alone. Once it is healthy with them, and its work permits it (see gate.rules.ts), up to
// `maxUnavailable` instances restart at a time.
//
// Here, a holder is the instance that has a turn, and a client is one of its processes. A turn is stopped if its
// restart has failed. A round is the restarts for one change. turn.rules.ts defines these terms and the types.
import { findHold, hasStartedWith, isAfterCause, isFailing, recordOutage, withoutEndedOutage } from './gate.rules';
import type { AppWork, GateAsk } from './gate.rules';
import {
  hasReportedFailure,
  haveSameChanges,
  includesChange,
  isPublished,
  isSameClient,
  replaceTurn,
  withoutTurn,
} from './turn.rules';
import type { AppTurns, Change, Client, CurrentValues, Round, Turn, Values } from './turn.rules';

export interface AskedChanges extends Pick<GateAsk, 'changes' | 'hasForeignChanges'> {
  /** Set if the instance has yet to receive the latest value of one of these configs, such as an undo. */
  readonly isOutdated: boolean;
}

/** An instance's request for a turn. */
export interface Ask extends Client, AskedChanges, GateAsk {
  /** Set if the process exits in order to restart, and leaves the start to an orchestrator. */
  readonly exits: boolean;
  /** A count such as `2`, or a percentage such as `25%`. */
  readonly maxUnavailable: string;
  /** Whether every change is an undo, or is newer than the cause of an outage, which it may end. */
  readonly isRecovery: boolean;
}

/** The state of the app when a node decides. */
export interface Conditions {
  /** The number of its instances that take turns. */
  readonly instanceCount: number;
  readonly work: AppWork;
  /** In milliseconds since the epoch. */
  readonly now: number;
}

export interface Decision {
  /** `stopped` means that a stopped turn or an outage blocks the restart. */
  readonly status: 'granted' | 'waiting' | 'stopped';
  /** The same object if nothing has changed. */
  readonly app: AppTurns;
}

/** A turn records only this many changes. A start with the newest has the older ones too, so little is lost. */
const maxChanges = 20;

/**
 * Returns the latest values of the configs that an instance asks to restart for. `values` are those that it has now.
 */
export function findChanges(keys: readonly string[], values: Values, current: CurrentValues): AskedChanges {
  const distinctKeys = [...new Set(keys)];
  const changes = distinctKeys.flatMap((key) => current.changeOf(key, values.candidates) ?? []);
  return {
    changes: changes.sort((a, b) => b.index - a.index).slice(0, maxChanges),
    isOutdated: !changes.every((change) => includesChange(values, change)),
    hasForeignChanges: changes.length < distinctKeys.length,
  };
}

/** When and why a change was made. */
export interface ChangeOrigin {
  readonly madeAt: number;
  /** `known-good` is a restore of the last good values, or the value that a withdrawn candidate had replaced. */
  readonly kind: 'edit' | 'undo' | 'known-good';
}

/** A change from before an outage may be its cause, and must not spread faster because of it. */
export function classifyChanges(
  { changes, hasForeignChanges }: AskedChanges,
  originOf: (change: Change) => ChangeOrigin,
  { trouble }: AppWork,
  app: AppTurns,
): Pick<Ask, 'followsTrouble' | 'isUndo' | 'isKnownGood' | 'isRecovery'> {
  const origins = changes.map((change) => {
    const { kind, madeAt } = originOf(change);
    return { kind, followsTrouble: trouble !== undefined && isAfterCause(app, trouble, change.index, madeAt) };
  });
  const areAllKnown = !hasForeignChanges && origins.length > 0;
  const hasVerdict = trouble?.state !== 'suspected';
  return {
    followsTrouble: origins.some(({ followsTrouble }) => followsTrouble),
    isUndo: areAllKnown && origins.every(({ kind }) => kind !== 'edit'),
    isKnownGood: areAllKnown && origins.every(({ kind }) => kind === 'known-good'),
    isRecovery:
      areAllKnown && origins.every((origin) => origin.kind !== 'edit' || (hasVerdict && origin.followsTrouble)),
  };
}

/** Returns whether another instance has already restarted successfully with all the values. */
const isProven = ({ round }: AppTurns, { changes, hasForeignChanges }: Ask): boolean =>
  !hasForeignChanges && changes.length > 0 && hasStartedWith(round, changes);

/** A percentage is rounded down, to at least one. */
export function toInstanceCount(maxUnavailable: string, instanceCount: number): number {
  const number = Number.parseInt(maxUnavailable, 10);
  return Math.max(1, maxUnavailable.endsWith('%') ? Math.floor((instanceCount * number) / 100) : number);
}

function maxTurnsOf(app: AppTurns, ask: Ask, instanceCount: number): number {
  if (!isProven(app, ask)) return 1;
  const limit = toInstanceCount(ask.maxUnavailable, instanceCount);
  // A recovery is urgent, so it restarts at least half of the instances at a time.
  return ask.isRecovery ? Math.max(limit, toInstanceCount('50%', instanceCount)) : limit;
}

const isUrgent = (ask: Ask, work: AppWork): boolean => ask.isRecovery && isFailing(work, ask.instance);

/** A recovery skips the drain, unless it is a new value for an instance that may be serving well. */
export const needsDrain = (ask: Ask, work: AppWork): boolean => !ask.isUndo && !isUrgent(ask, work);

/**
 * A stopped turn does not block a rollout's candidate for the config that failed, unless that candidate failed itself.
 * The rollout of a fix must be able to proceed while the failed value is still the published one.
 */
function isBypassedByRollout(turn: Turn, ask: Ask): boolean {
  if (!turn.stop) return false;
  const candidates = ask.changes.filter(({ rollout }) => rollout !== undefined);
  return turn.changes.some((failed) =>
    candidates.some(({ key, index }) => key === failed.key && index !== failed.index),
  );
}

/**
 * Returns whether the asking process has replaced the holder. It must be the one that has started since, without the
 * turn's values (`returnedClient`). If its instance name differs, it must also ask for the same values.
 */
function hasReplacedHolder(turn: Turn, ask: Ask): boolean {
  if (turn.returnedClient !== ask.client) return false;
  return turn.instance === ask.instance || haveSameChanges(turn.changes, ask.changes);
}

/** Returns whether a holder that asks again continues with its turn. If not, it asks like any other instance. */
function keepsTurn(turn: Turn, ask: Ask): boolean {
  // A holder may repeat a reload that has failed.
  if (hasReportedFailure(turn)) return true;
  return !turn.stop && haveSameChanges(turn.changes, ask.changes);
}

function stopAsLoop(app: AppTurns, turn: Turn, now: number): AppTurns {
  if (turn.stop?.kind === 'loop') return app;
  return replaceTurn(app, turn, { ...turn, stop: { kind: 'loop', at: now } });
}

/** The turns of the previous round count if their holders have picked up these changes too. */
function openRound(previous: Round, changes: readonly Change[]): Round {
  const newestIndex = Math.max(...changes.map(({ index }) => index));
  // A log index does not show whether a holder had a candidate, or has dropped one.
  const isReturn = previous.changes.some(({ index }) => index > newestIndex);
  const isCandidate = changes.some((change) => change.index === newestIndex && !isPublished(change));
  const earlier = changes.length === 0 || isReturn || isCandidate ? [] : (previous.finishedIndexes ?? []);
  const finishedIndexes = earlier.filter((index) => index >= newestIndex);
  return { ...previous, changes, finishedCount: finishedIndexes.length, finishedIndexes };
}

export function decide(stored: AppTurns, ask: Ask, { instanceCount, work, now }: Conditions): Decision {
  // A turn could reach the instance before its stream does, and it would restart with values that have been replaced.
  if (ask.isOutdated) return { status: 'waiting', app: stored };

  const ownTurn = stored.turns.find((turn) => isSameClient(turn, ask) || hasReplacedHolder(turn, ask));
  if (ownTurn && isSameClient(ownTurn, ask) && keepsTurn(ownTurn, ask)) return { status: 'granted', app: stored };

  // If the holder's new process still lacks the values, the turn passes to it once. A second time would be a loop.
  const isRetry = ownTurn !== undefined && !isSameClient(ownTurn, ask) && haveSameChanges(ownTurn.changes, ask.changes);
  if (isRetry && ownTurn.isRetry) return { status: 'stopped', app: stopAsLoop(stored, ownTurn, now) };

  const app = withoutEndedOutage(withoutTurn(stored, ownTurn), work);
  const taken = app.turns.filter((turn) => !isBypassedByRollout(turn, ask));
  if (taken.some(({ stop }) => stop !== undefined)) return { status: 'stopped', app };
  const hold = findHold(app, ask, work, now);
  if (hold) return { status: hold, app: hold === 'stopped' ? recordOutage(app, ask, work, now) : app };
  // The restart of a failing instance costs no capacity, so it does not queue behind the turns of working ones.
  const competing = isUrgent(ask, work) ? taken.filter((turn) => turn.isUrgent) : taken;
  if (competing.length >= maxTurnsOf(app, ask, instanceCount)) return { status: 'waiting', app };

  const { instance, client, command, changes, exits } = ask;
  const turn: Turn = {
    instance,
    client,
    command,
    changes,
    grantedAt: now,
    term: work.term,
    exits: exits || undefined,
    isRetry: isRetry || undefined,
    isUrgent: isUrgent(ask, work) || undefined,
  };
  // The first turn for unproven values opens a new round.
  const opensRound = competing.length === 0 && !isProven(app, ask);
  const round = opensRound ? openRound(app.round, changes) : app.round;
  return { status: 'granted', app: { turns: [...app.turns, turn], round } };
}
