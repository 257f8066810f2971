import { reject } from '../common/problems/rejected';
import type { RequiredClaims } from '../common/settings/provider-settings';
import { normalizeEmail } from '../users/user.rules';

/** What the provider says of somebody. Nothing in it is checked but its origin. */
export type Claims = Readonly<Record<string, unknown>>;

const mostGroups = 1_000;
const isGroup = (value: unknown): value is string =>
  typeof value === 'string' && /^[^\p{Cc}]{1,250}$/u.test(value) && value.isWellFormed();

/**
 * The groups that a role can refer to. A missing claim means no groups: Keycloak, Dex, Okta and Entra omit an empty list.
 * Returns null if the groups are unknown, because Entra sent an overage pointer in place of a list that is too long.
 */
export function groupsIn(claims: Claims, claim: string): readonly string[] | null {
  const value = claims[claim];
  if (value === undefined && Object.hasOwn(Object(claims['_claim_names']), claim)) return null;
  return [value].flat().filter(isGroup).slice(0, mostGroups);
}

/** The first of these that the account lacks. A claim that is a list needs the value among others. */
export const lackingClaim = (claims: Claims, required: RequiredClaims): RequiredClaims[number] | undefined =>
  required.find(([name, wanted]) => ![claims[name]].flat().some((value) => String(value) === wanted));

export function nameIn({ name }: Claims): string | null {
  if (typeof name !== 'string') return null;
  const shown = name
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, 200)
    .toWellFormed();
  return shown === '' ? null : shown;
}

/** The address need not be verified: an account is identified by its subject, and linking one takes the password. */
export function emailIn(claims: Claims): string {
  const address = [claims['email'], claims['preferred_username'], claims['upn']].find(isAddress);
  return address === undefined
    ? reject('sign-in-refused', 'The provider gives no e-mail address for the account. It needs the scope email.')
    : normalizeEmail(address);
}

const isAddress = (value: unknown): value is string =>
  typeof value === 'string' && /^[^\s\p{Cc}@]{1,64}@[^\s\p{Cc}@]{1,189}$/u.test(value) && value.isWellFormed();
