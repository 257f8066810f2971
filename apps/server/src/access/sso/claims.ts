import { reject } from '../../common/problems/rejected';
import type { RequiredClaims } from '../../common/settings/sso-settings';
import { normalizeEmail } from '../users/user.rules';

/** A user's claims from the identity provider. Their origin is verified, but their content is not validated. */
export type Claims = Readonly<Record<string, unknown>>;

const maxGroups = 1_000;
const isGroup = (value: unknown): value is string =>
  typeof value === 'string' && /^[^\p{Cc}]{1,250}$/u.test(value) && value.isWellFormed();

/**
 * The groups that a role can refer to. A missing claim means no groups: Keycloak, Dex, Okta and Entra omit an empty list.
 * Returns null if the groups are unknown, because Entra sent an overage pointer in place of a list that is too long.
 */
export function parseGroups(claims: Claims, claim: string): readonly string[] | null {
  const value = claims[claim];
  if (value === undefined && Object.hasOwn(Object(claims['_claim_names']), claim)) return null;
  return [value].flat().filter(isGroup).slice(0, maxGroups);
}

/** Returns the first required claim that the account lacks. A list claim matches if it contains the required value. */
export const findMissingClaim = (claims: Claims, required: RequiredClaims): RequiredClaims[number] | undefined =>
  required.find(([name, expected]) => ![claims[name]].flat().some((value) => String(value) === expected));

export function parseName({ name }: Claims): string | null {
  if (typeof name !== 'string') return null;
  const sanitized = name
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, 200)
    .toWellFormed();
  return sanitized === '' ? null : sanitized;
}

/** The address need not be verified: accounts are identified by subject, and linking one requires the password. */
export function parseEmail(claims: Claims): string {
  const address = [claims['email'], claims['preferred_username'], claims['upn']].find(isEmailAddress);
  return address === undefined
    ? reject(
        'sign-in-refused',
        'The identity provider did not return an email address for this account. Allow the email scope for this client.',
      )
    : normalizeEmail(address);
}

const isEmailAddress = (value: unknown): value is string =>
  typeof value === 'string' && /^[^\s\p{Cc}@]{1,64}@[^\s\p{Cc}@]{1,189}$/u.test(value) && value.isWellFormed();
