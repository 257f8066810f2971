import { createHash, randomBytes } from 'node:crypto';

/**
 * A refresh token in the format `<family>.<secret>`, both random. The log and the database store only hashes. All
 * refresh tokens of one session share the family part, so even a used token identifies its session.
 */
export interface RefreshToken {
  readonly text: string;
  readonly family: string;
  /** The hash of `family`, which serves as the session ID. */
  readonly familyId: string;
  readonly tokenHash: string;
}

const pattern = /^([A-Za-z0-9_-]{22})\.[A-Za-z0-9_-]{43}$/;
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

const toRefreshToken = (family: string, text: string): RefreshToken => ({
  text,
  family,
  familyId: sha256(family),
  tokenHash: sha256(text),
});

/** Creates the first token of a new family, or the next token of the given family. */
export function mintRefreshToken(family = randomBytes(16).toString('base64url')): RefreshToken {
  return toRefreshToken(family, `${family}.${randomBytes(32).toString('base64url')}`);
}

/** Parses a token sent by a client. Returns undefined if it is malformed. */
export function parseRefreshToken(text: string): RefreshToken | undefined {
  const family = pattern.exec(text)?.[1];
  return family === undefined ? undefined : toRefreshToken(family, text);
}
