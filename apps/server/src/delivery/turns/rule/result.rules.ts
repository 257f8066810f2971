// Ends or stops turns by the results that instances report after a start.
import { hasReportedFailure, haveSameChanges, includesChange, isSameClient } from './turn.rules';
import { replaceTurn, withoutTurn } from './turn.rules';
import type { AppTurns, Client, ClientName, CurrentValues, RestartFailure, Turn, Values } from './turn.rules';

export interface Start extends Client {
  readonly values: Values;
  readonly startedAt: number;
}

export type Result = Start &
  ({ readonly result: 'healthy' | 'skipped' } | { readonly result: 'failed'; readonly failure: RestartFailure });

const maxProven = 100;
const maxFinishers = 50;

/** Returns the same object if nothing has changed. */
export function recordResult(app: AppTurns, result: Result, current: CurrentValues, now: number): AppTurns {
  switch (result.result) {
    case 'healthy':
      return recordHealthy(app, result, current, now);
    case 'failed':
      return recordFailed(app, result, result.failure, current, now);
    case 'skipped':
      return withoutTurn(
        app,
        app.turns.find((turn) => isSameClient(turn, result) && !hasReportedFailure(turn)),
      );
  }
}

/** A change that has been replaced since cannot be expected. */
const hasValuesOf = ({ values }: Start, { changes }: Turn, current: CurrentValues): boolean =>
  changes.every((change) => includesChange(values, change) || !current.isCurrent(change));

const hasStartedSince = (start: Start, turn: Turn): boolean =>
  start.command === turn.command && start.startedAt >= turn.grantedAt;

/** Finds the turn of the same client, unless this is a late report of an earlier start, or else of the same instance. */
const findOwnTurn = ({ turns }: AppTurns, start: Start, current: CurrentValues): Turn | undefined =>
  turns.find(
    (turn) => isSameClient(turn, start) && (hasStartedSince(start, turn) || hasValuesOf(start, turn, current)),
  ) ?? turns.find((turn) => turn.instance === start.instance && hasStartedSince(start, turn));

/**
 * Finds a turn whose holder has exited, and may have been replaced by this process under a new name. It takes the newest,
 * because a process that started earlier can end only the older ones.
 */
const findInheritedTurn = ({ turns }: AppTurns, start: Start, current: CurrentValues): Turn | undefined =>
  turns.findLast(
    (turn) => turn.hasLeft && !turn.stop && hasStartedSince(start, turn) && hasValuesOf(start, turn, current),
  );

/** A goodbye ends no turn, but from then on another process can. */
export function recordGoodbye(app: AppTurns, client: ClientName): AppTurns {
  const turn = app.turns.find((other) => other.exits && !other.hasLeft && isSameClient(other, client));
  return turn ? replaceTurn(app, turn, { ...turn, hasLeft: true }) : app;
}

/** The start of one holder says nothing about another, which may have failed on a different machine. */
function recordHealthy(app: AppTurns, start: Start, current: CurrentValues, now: number): AppTurns {
  const own = findOwnTurn(app, start, current);
  if (own) {
    const isDone = isSameClient(own, start) || hasValuesOf(start, own, current);
    return isDone ? finish(app, own, start, now) : noteReturn(app, own, start);
  }
  if (app.round.finishers.includes(start.client)) return app;
  const inherited = findInheritedTurn(app, start, current);
  if (inherited) return finish(app, inherited, start, now);
  const missed = app.turns.find(
    (turn) => turn.hasLeft && hasStartedSince(start, turn) && !hasValuesOf(start, turn, current),
  );
  return missed ? noteReturn(app, missed, start) : vouchForTurns(app, start, current, now);
}

function finish(app: AppTurns, turn: Turn, { values, client }: Start, now: number): AppTurns {
  const { changes, finishedCount, proven, finishers } = app.round;
  const tried = turn.changes.filter((change) => includesChange(values, change));
  const earlier = proven.filter(({ key }) => !tried.some((change) => change.key === key));
  const round = {
    changes,
    finishedCount: finishedCount + 1,
    lastFinishedAt: now,
    proven: [...earlier, ...tried].slice(-maxProven),
    finishers: [...finishers.filter((other) => other !== client), client].slice(-maxFinishers),
  };
  return { ...withoutTurn(app, turn), round };
}

/** The turn passes to this process if it asks for one. */
function noteReturn(app: AppTurns, turn: Turn, { client }: Start): AppTurns {
  if (hasReportedFailure(turn) || turn.returnedClient === client) return app;
  return replaceTurn(app, turn, { ...turn, returnedClient: client });
}

/** A start without a turn, such as that of a new pod, shows that the values work. */
function vouchForTurns(app: AppTurns, start: Start, current: CurrentValues, now: number): AppTurns {
  let next = app;
  for (const turn of app.turns) {
    if (!hasStartedSince(start, turn) || !hasValuesOf(start, turn, current)) continue;
    const isOlderThanFailure = hasReportedFailure(turn) && start.startedAt < (turn.stop?.at ?? 0);
    if (turn.stop && !isOlderThanFailure) next = finish(next, turn, start, now);
    else if (!turn.stop && !turn.hasSuccessor) next = replaceTurn(next, turn, { ...turn, hasSuccessor: true });
  }
  return next;
}

function recordFailed(
  app: AppTurns,
  start: Start,
  failure: RestartFailure,
  current: CurrentValues,
  now: number,
): AppTurns {
  const turn = findOwnTurn(app, start, current) ?? findInheritedTurn(app, start, current);
  if (!turn || !(isSameClient(turn, start) || hasValuesOf(start, turn, current))) return app;
  // The holder restarts with the latest values, which can be newer than those that it asked for.
  const changes = turn.changes.map((change) => {
    const latest = current.changeOf(change.key, start.values.candidates);
    return latest && includesChange(start.values, latest) ? latest : change;
  });
  if (hasReportedFailure(turn) && haveSameChanges(changes, turn.changes)) return app;
  return replaceTurn(app, turn, {
    ...turn,
    changes,
    returnedClient: undefined,
    stop: { ...failure, at: now, isAnnounced: turn.stop?.isAnnounced },
  });
}
