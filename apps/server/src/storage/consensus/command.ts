import type { AllowedTokens, Caller, ExclusiveScope } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { StateView } from './state/state';
import type { WritableState } from './state/transaction';

/**
 * Specifies who may execute a command, as the name of a registered rule and its argument. Declared once, and checked by
 * both the guard and `apply`.
 */
export interface Permission {
  readonly rule: string;
  readonly argument?: string;
}

/** The input to a rule: a command's payload, or a request's path parameters. */
export type PermissionSubject = Readonly<Record<string, unknown>>;

export interface PermissionRule {
  readonly rule: string;
  /** Lets the tokens of this scope reach `check`. Every other rule rejects them. */
  readonly allowsScope?: ExclusiveScope;
  /** Rejects (`unauthenticated`, `forbidden`, `project-not-found`, ...) if the caller lacks the permission. */
  check(state: StateView, caller: Caller, subject: PermissionSubject, argument: string | undefined): void;
}

/** Requires no actor, because the payload carries the credential (such as the hash of a refresh token). */
export const anyone: Permission = { rule: 'anyone' };
/** Only for commands that the node itself proposes. */
export const theSystem: Permission = { rule: 'the-system' };

/** The context passed to `apply`, in addition to the state and the payload. */
export interface ApplyContext extends Caller {
  readonly index: number;
  /** Milliseconds since the epoch, set by the leader. Never earlier than the previous entry's time. */
  readonly atMs: number;
  /** The same time in RFC 3339 format. */
  readonly at: string;
}

export interface AuditSubject {
  readonly type: string;
  readonly id: string;
  readonly projectId?: string | null;
}

/** The command-specific part of an audit record. Must never include config content or secrets. */
export interface AuditNote {
  readonly subject: AuditSubject;
  /** One human-readable sentence. */
  readonly summary: string;
  readonly versionBefore?: number | null;
  readonly versionAfter?: number | null;
}

/**
 * A command's result. It is stored for retries, so it must be small JSON: IDs, versions and times, but no content or
 * secrets.
 */
export type CommandResult = object | null;

/** The previous version of the command, and how to convert the payload to it. */
export interface Predecessor<Payload, Result extends CommandResult> {
  readonly command: CommandDefinition<never, Result>;
  payload(payload: Payload): object;
}

export interface CommandDefinition<Payload extends object = object, Result extends CommandResult = CommandResult> {
  /** `noun.verb`. Together with `version`, it identifies an encoding that never changes once released. */
  readonly type: string;
  readonly version: number;
  /** The minimum cluster version at which the command may be proposed. Defaults to 1. */
  readonly since?: number;
  /** The version of this command to propose while the cluster version is below `since`. */
  readonly before?: Predecessor<Payload, Result>;
  /** Set only on the commands that raise the cluster to `clusterVersionFloor`. No other is proposed below it. */
  readonly isAllowedBelowFloor?: true;
  readonly requires: Permission;
  /** Allows all API tokens, or only manage tokens, to execute this command. Other commands require a session. */
  readonly allowsApiTokens?: AllowedTokens;
  /**
   * Rejects a command that would take too long to apply. Only the proposer calls it, before the dry run, so it may
   * change after the command is released.
   */
  admit?(state: StateView, payload: Payload): void;
  /** Whether the memory budget lets the command pass although it adds data, as an undo or a rotation may. */
  isExemptFromBudget?(payload: Payload): boolean;
  /**
   * Must be deterministic: load, check, write, return. Rejects for an expected failure; any other exception halts the
   * node.
   */
  apply(state: WritableState, payload: Payload, context: ApplyContext): Result;
  /** False for frequent system commands, which leave no audit record. */
  readonly isAudited?: false;
  /** Describes the command for the audit log. `result` is null if the command was rejected. */
  audit(payload: Payload, result: Result | null): AuditNote;
  /**
   * Records extra data about a rejected command, in addition to its audit record. It may only append to a history
   * table.
   */
  recordRejection?(state: Pick<WritableState, 'append'>, payload: Payload, context: ApplyContext): void;
  /**
   * Names what the command competed for when it was rejected with `schema-changed`, so that other proposers can let its
   * retry go first.
   */
  contendsFor?(payload: Payload): readonly string[];
  /** Reduces a large result to the part that is stored, and returned if the command is retried. */
  trimResult?(result: Result): CommandResult;
}

export function defineCommand<Payload extends object, Result extends CommandResult>(
  definition: CommandDefinition<Payload, Result>,
): CommandDefinition<Payload, Result> {
  return definition;
}

/**
 * Returns the newest version of the command that this cluster version supports. Rejects if there is none, because a
 * release's new features are unavailable until every member runs it.
 */
export function selectCommandVersion<Payload extends object, Result extends CommandResult>(
  definition: CommandDefinition<Payload, Result>,
  payload: Payload,
  clusterVersion: number,
): { readonly type: string; readonly version: number; readonly payload: object } {
  const { type, version, since = 1, before } = definition;
  if (since <= clusterVersion) return { type, version, payload };
  if (!before) {
    return reject('cluster-upgrading', { retryAfterSeconds: 5 });
  }
  return selectCommandVersion(
    before.command as CommandDefinition<object, Result>,
    before.payload(payload),
    clusterVersion,
  );
}

export const commandName = (type: string, version: number): string => `${type}@${version}`;
