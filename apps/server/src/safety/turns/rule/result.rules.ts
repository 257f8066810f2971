// Updates an app's turns (permissions to restart) with the results that instances report after each start of their
// service. A healthy start ends a turn, which removes it. A failed start stops it: it stays, and blocks other restarts.
//
// Here, a holder is the process that has a turn, and a client is one process of an instance. A result need not come
// from the holder: a holder that exits in order to restart is replaced by a new process, possibly under a new instance
// name. So each result must first be matched with a turn.
//
// turn.rules.ts describes the fields of a `Turn`, and of the `Round`, which sums up the finished turns. All times are
// on the cluster's clock, `consensus.now`. `startedAt` is derived from the uptime that the service reports.
import { maxAbsenceMs, selectRecent, surveyLagMs } from './availability.rules';
import {
  type AppTurns,
  type Change,
  type Client,
  type ClientName,
  type CurrentValues,
  type FailedValues,
  hasReportedFailure,
  hasStartedWith,
  haveSameChanges,
  includesChange,
  isPublished,
  isSameClient,
  latestChangesOf,
  replaceTurn,
  type RestartFailure,
  type Round,
  type Stop,
  type Trial,
  type Turn,
  type Values,
  withoutTurn,
} from './turn.rules';

/** One start of a service, with the values that it started with. */
export interface Start extends Client {
  readonly values: Values;
  readonly startedAt: number;
}

/** `skipped` means that the holder returns its turn without a restart. */
export type Result = Start &
  ({ readonly result: 'healthy' | 'skipped' } | { readonly result: 'failed'; readonly failure: RestartFailure });

// These bound the lists of a round, which is stored in the log.
const maxProven = 100;
const maxFinishers = 50;
const maxFailedStarts = 100;
/** A goodbye can be recorded this long after its process has exited. */
const goodbyeDelayMs = 2_000;
/** An instance in a crash loop must not write to the log at each failure. */
const minFailureIntervalMs = 30_000;

/** Returns the same object if nothing has changed. */
export function recordResult(app: AppTurns, result: Result, current: CurrentValues, now: number): AppTurns {
  switch (result.result) {
    case 'healthy':
      return recordHealthy(withoutFailedStart(app, result), result, current, now);
    case 'failed': {
      // After a failed reload, the service still runs with its old values.
      const noted = result.failure.kind === 'reload' ? app : withFailedStart(app, result, now);
      return recordFailed(noted, result, result.failure, current, now);
    }
    case 'skipped': {
      const unused = app.turns.find((turn) => isSameClient(turn, result));
      // A turn with a reported failure stays, so that it keeps blocking the other instances.
      return unused && hasReportedFailure(unused)
        ? noteReturnWithoutValues(app, unused, result)
        : withoutTurn(app, unused);
    }
  }
}

function withFailedStart(app: AppTurns, { instance }: Start, now: number): AppTurns {
  const recent = selectRecent(app.round.failedStarts, maxAbsenceMs, now);
  const others = recent.filter((failed) => failed.instance !== instance);
  const isKnown = selectRecent(recent, minFailureIntervalMs, now).some((failed) => failed.instance === instance);
  if (isKnown || others.length >= maxFailedStarts) return app;
  return { ...app, round: { ...app.round, failedStarts: [...others, { instance, at: now }] } };
}

function withoutFailedStart(app: AppTurns, { instance }: Start): AppTurns {
  const { failedStarts = [] } = app.round;
  const others = failedStarts.filter((failed) => failed.instance !== instance);
  return others.length === failedStarts.length ? app : { ...app, round: { ...app.round, failedStarts: others } };
}

/** Returns the current value of the change's config, if the service started with it. */
function findLoaded({ values }: Start, { key }: Pick<Change, 'key'>, current: CurrentValues): Change | undefined {
  const latest = current.changeOf(key, values.candidates);
  return latest && includesChange(values, latest) ? latest : undefined;
}

/** Returns whether the service started with the values of the turn, or with those that have replaced them. */
const hasValuesOf = (start: Start, turn: Turn, current: CurrentValues): boolean =>
  latestChangesOf(turn).every(
    (change) =>
      includesChange(start.values, change) ||
      (!current.isCurrent(change) && findLoaded(start, change, current) !== undefined),
  );

/**
 * Returns whether the start has done what the turn was for. A config that the service loaded as a rollout's candidate
 * counts as done, because the candidate hides the turn's value. That does not apply after a reported failure: the stop
 * must outlast such a start, because the value that failed is still published.
 */
function completesTurn(start: Start, turn: Turn, current: CurrentValues): boolean {
  const hasCandidateFor = (change: Change): boolean => findLoaded(start, change, current)?.rollout !== undefined;
  const changes = turn.changes.filter((change) => !hasCandidateFor(change));
  return hasValuesOf(start, hasReportedFailure(turn) ? turn : { ...turn, changes }, current);
}

/** `command` identifies the program. The start of another program in the same app is no evidence about the turn. */
const hasStartedSinceGrant = (start: Start, turn: Turn): boolean =>
  start.command === turn.command && start.startedAt >= turn.grantedAt;

const hasLeft = ({ leftAt }: Turn): boolean => leftAt !== undefined;

/** A process that started before the holder's goodbye is an additional one, as in a deployment. */
const mayReplaceHolder = (start: Start, turn: Turn): boolean =>
  hasStartedSinceGrant(start, turn) && start.startedAt >= (turn.leftAt ?? Infinity) - goodbyeDelayMs;

/** Finds the turn of the same client, or else that of an earlier process of the same instance. */
function findOwnTurn({ turns }: AppTurns, start: Start, current: CurrentValues): Turn | undefined {
  // A late report of an earlier start has neither the time nor the values of the turn.
  const isReportFor = (turn: Turn): boolean => hasStartedSinceGrant(start, turn) || hasValuesOf(start, turn, current);
  const ofClient = turns.find((turn) => isSameClient(turn, start) && isReportFor(turn));
  return ofClient ?? turns.find((turn) => turn.instance === start.instance && hasStartedSinceGrant(start, turn));
}

/**
 * Finds a turn whose holder has exited, and may have been replaced by this process under a new name. It takes the newest,
 * because a process that started earlier can end only the older ones.
 */
const findInheritedTurn = ({ turns }: AppTurns, start: Start, current: CurrentValues): Turn | undefined =>
  turns.findLast((turn) => mayReplaceHolder(start, turn) && !turn.stop && completesTurn(start, turn, current));

/** Finds a stopped turn whose values this process has tried too, as the holder's replacement does. */
const findStoppedTurn = ({ turns }: AppTurns, start: Start, current: CurrentValues): Turn | undefined =>
  turns.find((turn) => turn.stop && hasStartedSinceGrant(start, turn) && hasValuesOf(start, turn, current));

/** Notes that a holder has shut down, in order to restart or for good. From then on, another process can end its turn. */
export function recordGoodbye(app: AppTurns, client: ClientName, now: number): AppTurns {
  const turn = app.turns.find((other) => !hasLeft(other) && isSameClient(other, client));
  return turn ? replaceTurn(app, turn, { ...turn, leftAt: now }) : app;
}

/**
 * A restart in turn ends only its own turn, because another holder may have failed on a different machine. A start after
 * a failure, or one that belongs to no turn, shows that the cause is gone, and can end several.
 */
function recordHealthy(app: AppTurns, start: Start, current: CurrentValues, now: number): AppTurns {
  const own = findOwnTurn(app, start, current);
  if (own) {
    // The holder itself restarts with the latest values. A successor may have older ones, as from its cache.
    const isDone = completesTurn(start, own, current) || (isSameClient(own, start) && !hasReportedFailure(own));
    if (!isDone) return noteReturnWithoutValues(app, own, start);
    const finished = finish(app, own, start, current, now);
    return hasReportedFailure(own) ? endStops(finished, start, current, now) : finished;
  }
  // `finishers` are the clients whose starts have already ended a turn. One start must not end a second one.
  const isRepeatedReport = app.round.finishers.includes(start.client);
  if (isRepeatedReport) return app;

  const inherited = findInheritedTurn(app, start, current);
  if (inherited) return finish(app, inherited, start, current, now);

  const turnWithOtherValues = app.turns.find(
    (turn) => mayReplaceHolder(start, turn) && !hasValuesOf(start, turn, current),
  );
  if (turnWithOtherValues) return noteReturnWithoutValues(app, turnWithOtherValues, start);
  return recordStartWithoutTurn(app, start, current, now);
}

/** Ends the turn, and records the values that the service started with as proven: known to give a healthy start. */
function finish(app: AppTurns, turn: Turn, healthy: Start, current: CurrentValues, now: number): AppTurns {
  const { values, instance, client } = healthy;
  const { finishedCount, finishedIndexes = [], proven, finishers, trial, recentFinishes } = app.round;
  const tried = listTriedChanges(app.round, turn, healthy, current);
  const earlier = proven.filter(({ key }) => !tried.some((change) => change.key === key));
  const start = { instance, at: now, grantedAt: turn.grantedAt, term: turn.term };
  const round = {
    ...app.round,
    // The first healthy start with new values begins their trial.
    trial: hasStartedWith(app.round, tried) ? trial : { ...start, index: findTrialIndex(tried) },
    lastStart: { ...start, index: values.index },
    finishedCount: finishedCount + 1,
    finishedIndexes: [...finishedIndexes, values.index].slice(-maxFinishers),
    lastFinishedAt: now,
    proven: [...earlier, ...tried].slice(-maxProven),
    finishers: [...finishers.filter((other) => other !== client), client].slice(-maxFinishers),
    recentFinishes: [...selectRecent(recentFinishes, surveyLagMs, now), { instance, at: now }].slice(-maxFinishers),
  };
  return { ...withoutTurn(app, turn), round };
}

/**
 * The service may have started with newer values than the turn's, such as a fix. Only those are then proven. A new
 * candidate of another config counts too, because the published value that it hides has not worked with it.
 */
function listTriedChanges(round: Round, turn: Turn, healthy: Start, current: CurrentValues): readonly Change[] {
  const planned = latestChangesOf(turn)
    .map((change) => findLoaded(healthy, change, current) ?? change)
    .filter((change) => includesChange(healthy.values, change));
  const unplannedCandidates = healthy.values.candidates
    .filter(({ key }) => !planned.some((change) => change.key === key))
    .flatMap((candidate) => findLoaded(healthy, candidate, current) ?? [])
    .filter((change) => !hasStartedWith(round, [change]));
  return [...planned, ...unplannedCandidates];
}

const findTrialIndex = (changes: readonly Change[]): Trial['index'] =>
  changes.every(isPublished) ? Math.max(...changes.map(({ index }) => index)) : undefined;

/** Notes a process that may have replaced the holder, but lacks its values. It gets the turn if it asks for one. */
function noteReturnWithoutValues(app: AppTurns, turn: Turn, { client }: Start): AppTurns {
  if (turn.returnedClient === client) return app;
  return replaceTurn(app, turn, { ...turn, returnedClient: client });
}

/**
 * A healthy start without a turn, such as that of a new pod, shows that the values work. It ends the stopped turns for
 * those values. The other turns for them only note that it may have replaced their holder (`hasSuccessor`).
 */
function recordStartWithoutTurn(app: AppTurns, start: Start, current: CurrentValues, now: number): AppTurns {
  let next = endStops(app, start, current, now);
  for (const turn of findTestedTurns(next, start, current))
    if (!turn.stop && !turn.hasSuccessor) next = replaceTurn(next, turn, { ...turn, hasSuccessor: true });
  return next;
}

const findTestedTurns = ({ turns }: AppTurns, start: Start, current: CurrentValues): readonly Turn[] =>
  turns.filter((turn) => hasStartedSinceGrant(start, turn) && hasValuesOf(start, turn, current));

/** Ends the stopped turns whose values this healthy start has tried. */
function endStops(app: AppTurns, start: Start, current: CurrentValues, now: number): AppTurns {
  let next = app;
  for (const turn of findTestedTurns(app, start, current)) {
    if (!turn.stop) continue;
    // A start from before the failure does not show that its cause is gone.
    const isOlderThanFailure = hasReportedFailure(turn) && start.startedAt < turn.stop.at;
    if (!isOlderThanFailure) next = finish(next, turn, start, current, now);
  }
  return next;
}

/** Stops the turn that the failed start belongs to, if there is one. */
function recordFailed(
  app: AppTurns,
  start: Start,
  failure: RestartFailure,
  current: CurrentValues,
  now: number,
): AppTurns {
  const turn =
    findOwnTurn(app, start, current) ?? findInheritedTurn(app, start, current) ?? findStoppedTurn(app, start, current);
  if (!turn) return app;
  // A candidate can hide the turn's values, and is then judged by its rollout.
  const isPlainRestart = isSameClient(turn, start) && start.values.candidates.length === 0;
  const hasTriedValues = isPlainRestart || hasValuesOf(start, turn, current);
  if (!hasTriedValues) return app;
  // The holder restarts with the latest values, which can be newer than those that it asked for.
  const changes = latestChangesOf(turn).map((change) => findLoaded(start, change, current) ?? change);
  const lastFailure = { changes, index: start.values.index, at: now };
  if (turn.stop && hasReportedFailure(turn)) return recordFurtherFailure(app, turn, turn.stop, lastFailure);

  // `isAnnounced` is kept, so that webhooks are not notified of the same stopped turn again.
  const stop = { ...failure, at: now, lastFailure, isAnnounced: turn.stop?.isAnnounced };
  // If the holder has been replaced under a new name, users must look at the instance that has failed.
  const { instance, client } = start;
  return replaceTurn(app, turn, { ...turn, instance, client, changes, returnedClient: undefined, stop });
}

/** The turn has already stopped with a reported failure, so only a failure with newer values is recorded. */
function recordFurtherFailure(app: AppTurns, turn: Turn, stop: Stop, failed: FailedValues): AppTurns {
  const hasNewerIndex = stop.lastFailure === undefined || failed.index > stop.lastFailure.index;
  if (!hasNewerIndex && haveSameChanges(failed.changes, latestChangesOf(turn))) return app;
  // The turn keeps its first changes, because a later edit may only have carried their fault along.
  return replaceTurn(app, turn, { ...turn, stop: { ...stop, lastFailure: failed } });
}
