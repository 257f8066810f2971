import { hash, randomBytes } from 'node:crypto';

const form = /^cgt_[A-Za-z0-9_-]{43}$/;

/** The token is shown once and never stored. Secret scanners recognize it by its prefix. */
export const mintProgramToken = (): string => `cgt_${randomBytes(32).toString('base64url')}`;

export const isProgramToken = (text: string): boolean => form.test(text);

/**
 * Tokens are stored and looked up by this hash. Lookup timing leaks nothing useful, because an attacker cannot
 * construct a token for a chosen hash.
 */
export const hashProgramToken = (token: string): string => hash('sha256', token, 'hex');
