// Defines the state of an app's restarts, which is stored in the log. The other files of this folder use these terms:
// - A turn is the permission for one instance to restart a healthy service. In this folder, a holder is the instance
//   that has a turn, unlike a rollout's holder.
// - A turn ends, and is removed, when the service is healthy again.
// - A turn stops if the restart fails. It then blocks the other instances, and no edit releases it.
// - A round is the series of turns for one change.
// - A trial is the time after the first healthy start with new values, in which the other instances wait.
// - A candidate is a value that a rollout tries before it is published. An attempt is one run of a rollout, identified
//   by the log index of its start.
// - A client is one process of an instance. An agent, which runs a service as its child, keeps its client ID while it
//   restarts that service.
// Times are in milliseconds since the epoch.
import type { InstanceIdentity } from '../../instances/instance';
import type { HeldCandidate } from '../../instances/loads.rules';

/** Identifies a value of a config without revealing it. */
export interface Change {
  readonly key: string;
  /** The log index of the published version, or the attempt of the rollout. */
  readonly index: number;
  /** The ID of the rollout. Set only for a candidate. */
  readonly rollout?: string | undefined;
}

/** The values of a service: those that were published up to a log index, with some replaced by candidates. */
export interface Values {
  readonly index: number;
  readonly candidates: readonly HeldCandidate[];
}

/**
 * The failures that a holder reports itself:
 * - `exit`: the service has exited.
 * - `unhealthy`: it has not passed a health probe in time.
 * - `reload`: the reload or restart could not be done.
 * - `start`: the application's own startup has failed.
 */
export const restartFailureKinds = ['exit', 'unhealthy', 'reload', 'start'] as const;

export interface RestartFailure {
  readonly kind: (typeof restartFailureKinds)[number];
  readonly exitCode?: number | undefined;
}

/** The values with which a holder has failed to start. */
export interface FailedValues {
  /** The turn's configs. */
  readonly changes: readonly Change[];
  /** The log index of all its published values. */
  readonly index: number;
  readonly at: number;
}

/** Why and when a turn first stopped. */
export interface Stop {
  /** `gone`: the holder has not reconnected or finished in time. `loop`: it has restarted twice without the values. */
  readonly kind: RestartFailure['kind'] | 'gone' | 'loop';
  readonly exitCode?: number | undefined;
  readonly at: number;
  /** With `gone`: when the holder was last connected. */
  readonly lastSeenAt?: number | undefined;
  /** Set if the holder has reported the failure. It tries newer values by itself, and may fail with those too. */
  readonly lastFailure?: FailedValues | undefined;
  /** Whether webhooks have been notified. */
  readonly isAnnounced?: true | undefined;
}

export type ClientName = Omit<InstanceIdentity, 'app'>;

export interface Client extends ClientName {
  /** A hash of the command line. The start of another program in the same app is no evidence about a turn. */
  readonly command: string;
}

export interface Turn extends Client {
  /** The values that the holder restarts for. After a stop, those with which it first failed. */
  readonly changes: readonly Change[];
  readonly grantedAt: number;
  /** The consensus term at that time. */
  readonly term?: number | undefined;
  /** Set if the holder exits in order to restart, so that another process ends the turn. */
  readonly exits?: true | undefined;
  /** Set if the holder was not ready when it asked, so that its failure says little about the values. */
  readonly wasUnready?: true | undefined;
  /** When the holder said goodbye. Removed when a process with its instance name connects. */
  readonly leftAt?: number | undefined;
  /**
   * The client ID of a process that may have replaced the holder, but has started without the values. If it asks for a
   * turn, it can take over this one.
   */
  readonly returnedClient?: string | undefined;
  /** Set if the turn has passed to the `returnedClient`. */
  readonly isRetry?: true | undefined;
  /** Set if an instance without a turn has since started with the values, and so may have replaced the holder. */
  readonly hasSuccessor?: true | undefined;
  readonly stop?: Stop | undefined;
}

export interface Trial {
  /** The log index of the newest of its values. Absent if one of them is a candidate. */
  readonly index?: number | undefined;
  /** The first instance that was healthy with them, and when. */
  readonly instance: string;
  readonly at: number;
  /** These two are copied from that instance's turn. */
  readonly grantedAt?: number | undefined;
  readonly term?: number | undefined;
}

/** Failing work that has stopped the restarts. */
export interface Outage {
  /** The published values that the waiting instances have asked for. */
  readonly changes: readonly Change[];
  /** An instance that was failing. If none is known, it is the last one that has restarted. */
  readonly instance: string;
  readonly onsetAt: number;
  /** When it last stopped the restarts. */
  readonly at: number;
  /** Whether webhooks have been notified. */
  readonly isAnnounced?: true | undefined;
}

export interface InstanceTime {
  readonly instance: string;
  readonly at: number;
}

/** A time in which no restart is under way, because unavailable instances fill the limit. */
export interface Block {
  readonly since: number;
  /** Whether webhooks have been notified. */
  readonly isAnnounced?: true | undefined;
}

/** The progress of the restarts for the latest change. */
export interface Round {
  /** The values that its first turn was granted for. */
  readonly changes: readonly Change[];
  readonly finishedCount: number;
  /** The log indexes of the values with which the latest of those turns ended. A holder can pick up newer values. */
  readonly finishedIndexes?: readonly number[] | undefined;
  readonly lastFinishedAt?: number | undefined;
  /**
   * The latest value of each config with which a turn has ended healthy. Other values are first tried on one instance.
   * This list outlives the round.
   */
  readonly proven: readonly Change[];
  /** The IDs of the clients that have most recently ended a turn, so that a repeated report cannot end another. */
  readonly finishers: readonly string[];
  /** The latest trial, which may have ended. See gate.rules.ts. */
  readonly trial?: Trial | undefined;
  /** The start that ended the latest turn, with the log index of its values. */
  readonly lastStart?: Trial | undefined;
  readonly outage?: Outage | undefined;
  /** The instances whose latest start has failed, with or without a turn. This list outlives the round. */
  readonly failedStarts?: readonly InstanceTime[] | undefined;
  /** The turns that ended in the seconds before the latest one did. */
  readonly recentFinishes?: readonly InstanceTime[] | undefined;
  readonly block?: Block | undefined;
}

export interface AppTurns {
  /** Oldest first. */
  readonly turns: readonly Turn[];
  readonly round: Round;
}

/** The current values of a project. */
export interface CurrentValues {
  /** Returns the latest value for an instance that holds these candidates, or undefined for an unknown config. */
  changeOf(key: string, candidates: Values['candidates']): Change | undefined;
  /** Returns false once the config has changed again, or has lost that candidate. */
  isCurrent(change: Change): boolean;
}

export const noTurns: AppTurns = { turns: [], round: { changes: [], finishedCount: 0, proven: [], finishers: [] } };

export const isSameClient = (a: ClientName, b: ClientName): boolean =>
  a.instance === b.instance && a.client === b.client;

export const isPublished = ({ rollout }: Change): boolean => rollout === undefined;

export const isSameChange = (a: Change, b: Change): boolean => a.key === b.key && a.index === b.index;

export const haveSameChanges = (a: readonly Change[], b: readonly Change[]): boolean =>
  a.length === b.length && a.every((change) => b.some((other) => isSameChange(change, other)));

export const hasReportedFailure = ({ stop }: Turn): boolean => restartFailureKinds.some((kind) => kind === stop?.kind);

/** Returns whether an instance has started healthy with all the changes. */
export const hasStartedWith = ({ proven }: Round, changes: readonly Change[]): boolean =>
  changes.every((change) => proven.some((other) => isSameChange(other, change)));

/** Returns the values that the holder restarts for, or has most recently failed with. */
export const latestChangesOf = ({ changes, stop }: Turn): readonly Change[] => stop?.lastFailure?.changes ?? changes;

/** Returns whether a service with these values has the change. A candidate hides the published value of its config. */
export function includesChange({ index, candidates }: Values, change: Change): boolean {
  const candidate = candidates.find(({ key }) => key === change.key);
  if (change.rollout !== undefined) return candidate?.attempt === change.index;
  return candidate === undefined && index >= change.index;
}

export const withoutTurn = (app: AppTurns, turn: Turn | undefined): AppTurns =>
  turn ? { ...app, turns: app.turns.filter((other) => other !== turn) } : app;

export const replaceTurn = (app: AppTurns, turn: Turn, next: Turn): AppTurns => ({
  ...app,
  turns: app.turns.map((other) => (other === turn ? next : other)),
});

/** Ends a stop whose holder has died without a report, as when it ran out of memory. It still counts as a failed start. */
export function withoutLostHolder(app: AppTurns, turn: Turn): AppTurns {
  const { instance, stop } = turn;
  const known = app.round.failedStarts ?? [];
  const others = known.filter((failed) => failed.instance !== instance);
  // The holder may have returned since, and reported a failed start.
  const reportedAt = known.find((failed) => failed.instance === instance)?.at ?? 0;
  const failedStarts = [...others, { instance, at: Math.max(reportedAt, stop?.lastSeenAt ?? turn.grantedAt) }];
  return { ...withoutTurn(app, turn), round: { ...app.round, failedStarts } };
}

/**
 * Forgets withdrawn candidates, and ends their stops and the outage whose values have been replaced. Unless it is gone,
 * the holder of such a stop keeps its turn, to return with the published values, which may be untested too.
 */
export function withoutReleased(app: AppTurns, current: CurrentValues): AppTurns {
  const isWithdrawn = (change: Change): boolean => !isPublished(change) && !current.isCurrent(change);
  const release = (next: AppTurns, turn: Turn): AppTurns => {
    if (turn.stop?.kind === 'gone') return withoutLostHolder(next, turn);
    const changes = turn.changes.flatMap((change) =>
      isWithdrawn(change) ? (current.changeOf(change.key, []) ?? []) : change,
    );
    return replaceTurn(next, turn, { ...turn, changes, stop: undefined });
  };
  const proven = app.round.proven.filter((change) => !isWithdrawn(change));
  const hasSameProofs = proven.length === app.round.proven.length;
  const round = withoutReplacedOutage(hasSameProofs ? app.round : { ...app.round, proven }, current);
  const released = app.turns.filter(({ stop, changes }) => stop !== undefined && changes.some(isWithdrawn));
  return released.reduce(release, round === app.round ? app : { ...app, round });
}

function withoutReplacedOutage(round: Round, current: CurrentValues): Round {
  const { outage } = round;
  if (!outage) return round;
  const changes = outage.changes.filter((change) => current.isCurrent(change));
  if (changes.length === outage.changes.length) return round;
  return { ...round, outage: changes.length > 0 ? { ...outage, changes } : undefined };
}
