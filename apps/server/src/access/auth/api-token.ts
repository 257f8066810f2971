import { hash, randomBytes } from 'node:crypto';
import type { ExclusiveScope } from '../../common/caller';

const pattern = /^cgt_(?:backup_|audit_)?[A-Za-z0-9_-]{43}$/;

/** Creates an API token, which is shown once and never stored. Secret scanners recognize it by its prefix. */
export const mintApiToken = (): string => `cgt_${randomBytes(32).toString('base64url')}`;

/**
 * A release that does not know the scope does not recognize this longer format either, so it can never mistake the
 * token for an unrestricted one, even if it reads its row.
 */
export const mintScopedToken = (scope: ExclusiveScope): string => mintApiToken().replace('cgt_', `cgt_${scope}_`);

export const isApiToken = (text: string): boolean => pattern.test(text);

/**
 * Tokens are stored and looked up by this hash. Lookup timing leaks nothing useful, because an attacker cannot
 * construct a token for a chosen hash.
 */
export const hashApiToken = (token: string): string => hash('sha256', token, 'hex');
