import { hash, randomBytes } from 'node:crypto';
import { markLength, projectMark } from './project-mark';

export interface MintedApiKey {
  /** Shown once and never stored. */
  readonly apiKey: string;
  readonly hash: string;
  readonly hint: string;
}

const form = /^cfg_[A-Za-z0-9_-]{43}$/;
const hintLength = 4;

const prefix = 'cfg_';
const charactersBehindPrefix = 43;

/**
 * A key consists of the prefix, the project's fingerprint and 186 random bits. The fingerprint lets a client recognize
 * cached values of the same project without contacting a node.
 */
export function mintApiKey(projectId: string): MintedApiKey {
  const secret = randomBytes(24)
    .toString('base64url')
    .slice(0, charactersBehindPrefix - markLength);
  const apiKey = `${prefix}${projectMark(projectId)}${secret}`;
  return { apiKey, hash: hashApiKey(apiKey), hint: apiKey.slice(-hintLength) };
}

export const isApiKey = (text: string): boolean => form.test(text);

/** True even for a truncated or mistyped key. */
export const isMeantAsApiKey = (text: string): boolean => text.startsWith(prefix);

/** A cheap check before hashing. The lookup by hash rejects any other invalid input. */
export const isAsLongAsApiKey = (text: string): boolean => text.length === prefix.length + charactersBehindPrefix;

/**
 * Keys are stored and looked up by this hash. Lookup timing may leak part of the hash, but that does not help to find a
 * matching key.
 */
export const hashApiKey = (apiKey: string): string => hash('sha256', apiKey, 'hex');
