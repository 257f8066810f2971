import { hash, randomBytes } from 'node:crypto';

const pattern = /^cgt_(?:backup_)?[A-Za-z0-9_-]{43}$/;

/** Creates an API token, which is shown once and never stored. Secret scanners recognize it by its prefix. */
export const mintApiToken = (): string => `cgt_${randomBytes(32).toString('base64url')}`;

/**
 * Releases before 0.4.0 do not know token scopes. They do not recognize this longer format either, so they can never
 * mistake a backup token for an unrestricted one, even if they read its row.
 */
export const mintBackupToken = (): string => mintApiToken().replace('cgt_', 'cgt_backup_');

export const isApiToken = (text: string): boolean => pattern.test(text);

/**
 * Tokens are stored and looked up by this hash. Lookup timing leaks nothing useful, because an attacker cannot
 * construct a token for a chosen hash.
 */
export const hashApiToken = (token: string): string => hash('sha256', token, 'hex');
