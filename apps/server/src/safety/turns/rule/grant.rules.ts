// Decides whether an instance that asks to restart gets a turn, must wait for one, or is blocked by a failure.
// One instance tries new values alone. Once it is healthy with them, and its work permits it (see gate.rules.ts), others
// follow while no more than `maxUnavailable` instances are unavailable (see availability.rules.ts).
//
// Here, a holder is the instance that has a turn, and a client is one of its processes. A turn is stopped if its
// restart has failed. A round is the restarts for one change. turn.rules.ts defines these terms and the types.
// `decide`, at the end of this file, is the entry point.
import { findUnavailable, namesOf, type Survey, type Unavailable } from './availability.rules';
import {
  type AppWork,
  checkGate,
  type GateAsk,
  isAfterCause,
  isFailing,
  recordOutage,
  withoutAbandonedTrial,
  withoutEndedOutage,
} from './gate.rules';
import {
  type AppTurns,
  type Change,
  type Client,
  type CurrentValues,
  hasReportedFailure,
  hasStartedWith,
  haveSameChanges,
  includesChange,
  isPublished,
  isSameChange,
  isSameClient,
  latestChangesOf,
  replaceTurn,
  type Round,
  type Turn,
  type Values,
  withoutTurn,
} from './turn.rules';

export interface AskedChanges extends Pick<GateAsk, 'changes' | 'hasForeignChanges'> {
  /** Set if the instance has yet to receive the latest value of one of these configs, such as an undo. */
  readonly isOutdated: boolean;
}

/** An instance's request for a turn. */
export interface Ask extends Client, AskedChanges, GateAsk {
  /** Set if the process exits in order to restart, and leaves the start to an orchestrator. */
  readonly exits: boolean;
  /** Set if its service is not ready, so that its restart costs no capacity. */
  readonly isUnready: boolean;
  /** A count such as `2`, or a percentage such as `25%`. */
  readonly maxUnavailable: string;
  /** Whether every change is an undo, or is newer than the cause of an outage, which it may end. */
  readonly isRecovery: boolean;
}

/** The state of the app when a node decides. */
export interface Conditions {
  readonly survey: Survey;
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

/**
 * Determines whether an ask's changes may end the app's trouble, which makes their restarts more urgent. A change from
 * before the trouble may be its cause, and must not spread faster because of it.
 */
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
  const isBeyondSuspicion = trouble?.state !== 'suspected';
  return {
    followsTrouble: origins.some(({ followsTrouble }) => followsTrouble),
    isUndo: areAllKnown && origins.every(({ kind }) => kind !== 'edit'),
    isKnownGood: areAllKnown && origins.every(({ kind }) => kind === 'known-good'),
    isRecovery:
      areAllKnown && origins.every((origin) => origin.kind !== 'edit' || (isBeyondSuspicion && origin.followsTrouble)),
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

/** Returns how many instances may be unavailable. A recovery that has worked in one instance may take at least half. */
function limitOf(app: AppTurns, ask: Ask, { connected }: Survey): number {
  // A holder that has disconnected does not count, because its replacement may be connected under a new name.
  const instanceCount = namesOf(connected).length;
  const limit = toInstanceCount(ask.maxUnavailable, instanceCount);
  return ask.isRecovery && isProven(app, ask) ? Math.max(limit, toInstanceCount('50%', instanceCount)) : limit;
}

function fitsLimit(app: AppTurns, ask: Ask, unavailable: readonly Unavailable[], survey: Survey): boolean {
  // A holder starts with the latest values, so an ask for unproven values waits until no turn is left. But a holder
  // that was unready before its turn may never show whether the values work, so a ready instance does not wait for it.
  const awaitedTurns = app.turns.filter(({ wasUnready }) => ask.isUnready || !wasUnready);
  if (awaitedTurns.length > 0 && !isProven(app, ask)) return false;
  return ask.isUnready || unavailable.length < limitOf(app, ask, survey);
}

/** Returns whether the ask may end a failure: it is for the fix of an outage, or for a candidate that replaces a stop's value. */
function isFix({ turns, round }: AppTurns, ask: Ask, work: AppWork): boolean {
  const failedChanges = turns.filter(({ stop }) => stop).flatMap(latestChangesOf);
  const suspects = failedChanges.filter((change) => !hasStartedWith(round, [change]));
  const isAskedFor = (change: Change): boolean => ask.changes.some((other) => isSameChange(change, other));
  const repeatsFailure = suspects.length > 0 && suspects.every(isAskedFor);
  if (repeatsFailure) return false;
  if (ask.isRecovery && work.trouble) return true;
  const newCandidates = ask.changes.filter(
    (change) => !isPublished(change) && !failedChanges.some((it) => isSameChange(it, change)),
  );
  return newCandidates.some(({ key }) => failedChanges.some((change) => change.key === key));
}

/**
 * A fix gets one turn beyond the limit, or despite a stop, so that a single failed instance cannot block it. That needs
 * another instance that keeps serving: a third one, or the failed one if only its reload has failed.
 */
function hasSpareTurn(
  { turns }: AppTurns,
  ask: Ask,
  unavailable: readonly Unavailable[],
  { connected }: Survey,
): boolean {
  const [failed] = unavailable;
  if (!failed || unavailable.length > 1 || failed.reason === 'restarting') return false;
  const hasFailedReload = turns.some(({ instance, stop }) => instance === failed.instance && stop?.kind === 'reload');
  if (hasFailedReload && connected.some(({ instance, unready }) => instance === failed.instance && !unready))
    return true;
  return connected.some(({ instance }) => instance !== ask.instance && instance !== failed.instance);
}

/**
 * Returns whether the instance must stop taking traffic for a while before it restarts. An undo skips that drain, and
 * so does a recovery in a failing instance. An app's only instance skips it too, because no other could take its
 * requests.
 */
export function needsDrain(ask: Ask, { survey, work }: Conditions): boolean {
  const isOnlyInstance =
    survey.isComplete && survey.connected.length === 1 && survey.connected[0]?.instance === ask.instance;
  const isUrgent = ask.isUndo || (ask.isRecovery && isFailing(work, ask.instance));
  return !isUrgent && !isOnlyInstance;
}

/**
 * Returns whether the asking process has started since the holder got its turn. A healthy process has reported its
 * start (`returnedClient`). An unready one has not, so it is recognized by the holder's instance name.
 */
const isSuccessor = (turn: Turn, ask: Ask): boolean =>
  turn.returnedClient === ask.client || (turn.exits === true && turn.instance === ask.instance && ask.isUnready);

/** A successor under another instance name must also ask for the same values. */
function hasReplacedHolder(turn: Turn, ask: Ask): boolean {
  if (!isSuccessor(turn, ask) || hasReportedFailure(turn)) return false;
  return turn.instance === ask.instance || haveSameChanges(turn.changes, ask.changes);
}

/** Returns whether a holder that asks again continues with its turn. If not, it asks like any other instance. */
function keepsTurn(turn: Turn, ask: Ask): boolean {
  // A holder that has failed may try again, also in a new process. Its stop stays until it is healthy.
  const hasReturned = turn.instance === ask.instance && isSuccessor(turn, ask);
  if (hasReportedFailure(turn)) return isSameClient(turn, ask) || hasReturned;
  return !turn.stop && isSameClient(turn, ask) && haveSameChanges(turn.changes, ask.changes);
}

function stopAsLoop(app: AppTurns, turn: Turn, now: number): AppTurns {
  if (turn.stop?.kind === 'loop') return app;
  return replaceTurn(app, turn, { ...turn, stop: { kind: 'loop', at: now } });
}

/**
 * Opens a round. The previous round's turns count as finished in it if their holders started with these changes too.
 */
function openRound(previous: Round, changes: readonly Change[]): Round {
  const newestIndex = Math.max(...changes.map(({ index }) => index));
  // A log index does not show whether a holder had a candidate, or has dropped one.
  const returnsToOlderValues = previous.changes.some(({ index }) => index > newestIndex);
  const isCandidate = changes.some((change) => change.index === newestIndex && !isPublished(change));
  const canCompareIndexes = changes.length > 0 && !returnsToOlderValues && !isCandidate;
  const earlier = canCompareIndexes ? (previous.finishedIndexes ?? []) : [];
  const finishedIndexes = earlier.filter((index) => index >= newestIndex);
  return { ...previous, changes, finishedCount: finishedIndexes.length, finishedIndexes };
}

/** Notes that the restarts cannot continue by themselves, so that users learn which instances they wait for. */
function recordBlock(app: AppTurns, unavailable: readonly Unavailable[], now: number): AppTurns {
  if (app.round.block || unavailable.some(({ reason }) => reason === 'restarting')) return app;
  return { ...app, round: { ...app.round, block: { since: now } } };
}

/** Returns undefined if the instance may have a turn. `app` has no turn of that instance. */
function findRefusal(app: AppTurns, ask: Ask, { survey, work, now }: Conditions): Decision | undefined {
  const unavailable = findUnavailable(app, survey.connected, now);
  const mayFix = isFix(app, ask, work);
  const isStopped = app.turns.some(({ stop }) => stop !== undefined);
  if (isStopped && !mayFix) return { status: 'stopped', app };

  const permission = checkGate(app, ask, work, now);
  if (permission === 'stopped') return { status: 'stopped', app: recordOutage(app, ask, work, now) };
  if (permission === 'waiting') return { status: 'waiting', app };

  if (mayFix && hasSpareTurn(app, ask, unavailable, survey)) return undefined;
  if (isStopped) return { status: 'waiting', app };
  return fitsLimit(app, ask, unavailable, survey)
    ? undefined
    : { status: 'waiting', app: recordBlock(app, unavailable, now) };
}

interface TurnOrigin {
  readonly isRetry: boolean;
  readonly wasUnready: boolean;
}

function grant(app: AppTurns, ask: Ask, origin: TurnOrigin, { work, now }: Conditions): AppTurns {
  const { instance, client, command, changes, exits } = ask;
  const { isRetry, wasUnready } = origin;
  const turn: Turn = {
    instance,
    client,
    command,
    changes,
    grantedAt: now,
    term: work.term,
    exits: exits || undefined,
    wasUnready: wasUnready || undefined,
    isRetry: isRetry || undefined,
  };
  // Unproven values get only one turn, which opens a new round.
  const round = isProven(app, ask) ? app.round : openRound(app.round, changes);
  return { turns: [...app.turns, turn], round: { ...round, block: undefined } };
}

/**
 * Decides for a holder that asks again, which normally continues immediately. But the holder of a stopped turn can be
 * serving again, as with a rollout's candidate. Its next restart must then fit the limit too.
 */
function continueTurn(app: AppTurns, turn: Turn, ask: Ask, { survey, now }: Conditions): Decision {
  const isServing = hasReportedFailure(turn) && turn.returnedClient === ask.client && !ask.isUnready;
  if (!isServing) return { status: 'granted', app };
  // Several such holders would wait for each other, so the oldest goes first.
  const turns = app.turns.filter((other) => !other.returnedClient || other.grantedAt < turn.grantedAt);
  const others = findUnavailable({ ...app, turns }, survey.connected, now).filter(
    ({ instance }) => instance !== ask.instance,
  );
  if (others.length >= limitOf(app, ask, survey)) return { status: 'waiting', app: recordBlock(app, others, now) };
  return { status: 'granted', app: replaceTurn(app, turn, { ...turn, client: ask.client, returnedClient: undefined }) };
}

export function decide(stored: AppTurns, ask: Ask, conditions: Conditions): Decision {
  // A turn could reach the instance before its stream does, and it would restart with values that have been replaced.
  if (ask.isOutdated) return { status: 'waiting', app: stored };
  const keptTurn = stored.turns.find((turn) => keepsTurn(turn, ask));
  if (keptTurn) return continueTurn(stored, keptTurn, ask, conditions);

  // If the holder's new process still lacks the values, the turn passes to it once. A second time would be a loop.
  const ownTurn = stored.turns.find((turn) => isSameClient(turn, ask) || hasReplacedHolder(turn, ask));
  const isRetry = ownTurn !== undefined && !isSameClient(ownTurn, ask) && haveSameChanges(ownTurn.changes, ask.changes);
  if (isRetry && ownTurn.isRetry) return { status: 'stopped', app: stopAsLoop(stored, ownTurn, conditions.now) };

  const { survey, work, now } = conditions;
  const current = withoutEndedOutage(withoutTurn(stored, ownTurn), work);
  const app = withoutAbandonedTrial(current, namesOf(survey.connected), work, now);
  // A holder that asks again can be unready because of its own restart.
  const wasUnready = ownTurn ? ownTurn.wasUnready === true : ask.isUnready;
  const refusal = findRefusal(app, ask, conditions);
  return refusal ?? { status: 'granted', app: grant(app, ask, { isRetry, wasUnready }, conditions) };
}
