// Decides whether an instance gets a turn.
import {
  hasReportedFailure,
  haveSameChanges,
  includesChange,
  isSameChange,
  isSameClient,
  replaceTurn,
  withoutTurn,
} from './turn.rules';
import type { AppTurns, Change, Client, CurrentValues, Turn, Values } from './turn.rules';

export interface AskedChanges {
  readonly changes: readonly Change[];
  /** Set if the instance has yet to receive the latest value of one of these configs, such as an undo. */
  readonly isOutdated: boolean;
  /** Set if it also restarts for configs of another project, whose values cannot be proven here. */
  readonly hasForeignChanges: boolean;
}

export interface Ask extends Client, AskedChanges {
  readonly exits: boolean;
  /** A count such as `2`, or a percentage such as `25%`. */
  readonly maxUnavailable: string;
  /** Whether the restart follows a halt or an undo, or may end an outage. */
  readonly isRecovery: boolean;
}

export interface Decision {
  readonly status: 'granted' | 'waiting' | 'stopped';
  /** The same object if nothing has changed. */
  readonly app: AppTurns;
}

/** A start with the newest changes has the older ones too, so this limit loses little. */
const maxChanges = 20;

export function findChanges(keys: readonly string[], values: Values, current: CurrentValues): AskedChanges {
  const distinctKeys = [...new Set(keys)];
  const changes = distinctKeys.flatMap((key) => current.changeOf(key, values.candidates) ?? []);
  return {
    changes: changes.sort((a, b) => b.index - a.index).slice(0, maxChanges),
    isOutdated: !changes.every((change) => includesChange(values, change)),
    hasForeignChanges: changes.length < distinctKeys.length,
  };
}

function isProven({ round }: AppTurns, { changes, hasForeignChanges }: Ask): boolean {
  const hasWorked = (change: Change): boolean => round.proven.some((proven) => isSameChange(proven, change));
  return !hasForeignChanges && changes.length > 0 && changes.every(hasWorked);
}

/** A percentage is rounded down, to at least one. */
export function toCount(maxUnavailable: string, instanceCount: number): number {
  const number = Number.parseInt(maxUnavailable, 10);
  return Math.max(1, maxUnavailable.endsWith('%') ? Math.floor((instanceCount * number) / 100) : number);
}

function limitOf(app: AppTurns, ask: Ask, instanceCount: number): number {
  const limit = toCount(ask.maxUnavailable, instanceCount);
  if (ask.isRecovery) return Math.max(limit, toCount('50%', instanceCount));
  return isProven(app, ask) ? limit : 1;
}

/** A fix in stages must be able to reach its holders, although the value that failed is still the published one. */
const isBypassed = ({ stop, changes }: Turn, ask: Ask): boolean =>
  stop !== undefined &&
  changes.some(({ key, index }) =>
    ask.changes.some((change) => change.key === key && change.rollout !== undefined && change.index !== index),
  );

/** Under a new name, only the same values suggest that it has replaced the holder. */
const hasReturnedFor = (turn: Turn, ask: Ask): boolean =>
  turn.returnedClient === ask.client && (turn.instance === ask.instance || haveSameChanges(turn.changes, ask.changes));

/** `instanceCount` is the number of the app's instances that take turns. */
export function decide(current: AppTurns, ask: Ask, instanceCount: number, now: number): Decision {
  // A turn could reach the instance before its stream does, and it would restart with values that have been replaced.
  if (ask.isOutdated) return { status: 'waiting', app: current };
  const own = current.turns.find((turn) => isSameClient(turn, ask) || hasReturnedFor(turn, ask));
  const isRepeated = own !== undefined && haveSameChanges(own.changes, ask.changes);
  const isRetry = isRepeated && !isSameClient(own, ask);
  // An instance that comes back without the values gets one retry, so that it cannot restart in a loop.
  if (isRetry && own.isRetry) {
    const app =
      own.stop?.kind === 'loop' ? current : replaceTurn(current, own, { ...own, stop: { kind: 'loop', at: now } });
    return { status: 'stopped', app };
  }
  // A holder may repeat a reload that has failed. One that was taken for gone asks like any other instance.
  const keepsTurn = own && isSameClient(own, ask) && (hasReportedFailure(own) || (isRepeated && !own.stop));
  if (keepsTurn) return { status: 'granted', app: current };

  const app = withoutTurn(current, own);
  const taken = app.turns.filter((turn) => !isBypassed(turn, ask));
  if (taken.some(({ stop }) => stop !== undefined)) return { status: 'stopped', app };
  if (taken.length >= limitOf(app, ask, instanceCount)) return { status: 'waiting', app };

  const { instance, client, command, changes, exits } = ask;
  const turn: Turn = {
    instance,
    client,
    command,
    changes,
    grantedAt: now,
    exits: exits || undefined,
    isRetry: isRetry || undefined,
  };
  const opensRound = taken.length === 0 && !isProven(app, ask);
  const round = opensRound ? { ...app.round, changes, finishedCount: 0 } : app.round;
  return { status: 'granted', app: { turns: [...app.turns, turn], round } };
}
