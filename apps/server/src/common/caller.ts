import { reject } from './problems/rejected';

/**
 * A backup token can only take backups. An audit token can only read the audit log and the access review. A manage
 * token can also manage projects, which other tokens cannot.
 */
export const tokenScopes = ['backup', 'manage', 'audit'] as const;
export type TokenScope = (typeof tokenScopes)[number];

/** The scopes whose tokens are rejected by every permission rule that does not name them. */
export type ExclusiveScope = Exclude<TokenScope, 'manage'>;

/** The API tokens that a route or command accepts: all of them, or only manage tokens. */
export type AllowedTokens = true | 'manage';

/** How an API token restricts its user's permissions. */
export interface TokenLimits {
  readonly tokenId: string;
  /** The projects that the token currently allows; null for all of the user's projects. */
  readonly projectIds: ReadonlySet<string> | null;
  /** The highest role that the token allows in any project; null for no restriction. */
  readonly role: string | null;
  readonly scope?: TokenScope;
}

/**
 * A user, or automation using that user's API token. With a token, both the user and the token must allow an operation.
 */
export interface Caller {
  readonly actorId: string | null;
  readonly token?: TokenLimits;
}

/** Whether the caller uses a token that is restricted to one project or to a lower role. */
export const hasRestrictedToken = ({ token }: Caller): boolean =>
  token !== undefined && (token.projectIds !== null || token.role !== null);

/** Returns whether the caller is logged in, or uses one of the allowed tokens. */
export const hasAllowedCredential = ({ token }: Caller, allowed: AllowedTokens | undefined): boolean =>
  token === undefined || allowed === true || (allowed === 'manage' && token.scope === 'manage');

/** Rejects an API token for an operation that requires a session. */
export const rejectApiToken = (): never => reject('forbidden', 'A token for programs is not enough for this: log in.');
