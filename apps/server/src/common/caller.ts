import { reject } from './problems/rejected';

/** How an API token restricts its user's permissions. */
export interface TokenLimits {
  readonly tokenId: string;
  /** The projects that the token currently allows; null for all of the user's projects. */
  readonly projectIds: ReadonlySet<string> | null;
  /** The highest role that the token allows in any project; null for no restriction. */
  readonly role: string | null;
  /** Set if the token can only take backups. */
  readonly scope?: 'backup';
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

/** Rejects an API token for an operation that requires a session. */
export const rejectApiToken = (): never => reject('forbidden', 'A token for programs is not enough for this: log in.');
