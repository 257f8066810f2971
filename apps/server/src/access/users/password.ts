import { compare, hash } from '@node-rs/bcrypt';
import { createHash, createHmac } from 'node:crypto';
import type { NamedSecret } from '../../common/settings/login-settings';

const bcryptCost = 12;
/**
 * Pre-hashes the password, because bcrypt reads only 72 bytes and stops at NUL. The base64 digest has 44 characters and
 * no NUL. With a pepper, an attacker who has only the database cannot test passwords offline (NIST SP 800-63B, section
 * 5.1.1.2).
 */
function digest(password: string, pepper?: NamedSecret): string {
  const hasher = pepper ? createHmac('sha256', pepper.secret) : createHash('sha256');
  return hasher.update(password, 'utf8').digest('base64');
}

/** Compared against when the user is unknown, so that response time does not reveal which email addresses exist. */
const decoyHash = '$2b$12$.szq53TUIGtJvhD85PN86emrSTxbeO7uXZdnll7bDgi88TLrJtD.a';

/** Takes about 0.2 s on a pool thread. Uses the first pepper, and prefixes the hash with its key ID. */
export async function hashPassword(password: string, [pepper]: readonly NamedSecret[] = []): Promise<string> {
  const hashed = await hash(digest(password, pepper), bcryptCost);
  return pepper ? `${pepper.kid}:${hashed}` : hashed;
}

/** Returns false if the hash uses a pepper that is not in `peppers`. */
export async function passwordMatches(
  password: string,
  passwordHash: string | null,
  peppers: readonly NamedSecret[] = [],
): Promise<boolean> {
  const { kid, bcrypt } = parseHash(passwordHash ?? '');
  const pepper = peppers.find((candidate) => candidate.kid === kid);
  const isVerifiable = passwordHash !== null && (kid === null || pepper !== undefined);
  const matches = await compare(digest(password, pepper), isVerifiable ? bcrypt : decoyHash);
  return matches && isVerifiable;
}

/** Returns the key ID of the pepper that the hash needs, unless `peppers` has it. */
export function missingPepperOf(passwordHash: string, peppers: readonly NamedSecret[]): string | undefined {
  const { kid } = parseHash(passwordHash);
  return kid === null || peppers.some((pepper) => pepper.kid === kid) ? undefined : kid;
}

/** Splits off the pepper's key ID. Neither a key ID nor a bcrypt hash contains a colon. */
function parseHash(passwordHash: string): { readonly kid: string | null; readonly bcrypt: string } {
  const colon = passwordHash.indexOf(':');
  return { kid: colon < 0 ? null : passwordHash.slice(0, colon), bcrypt: passwordHash.slice(colon + 1) };
}
