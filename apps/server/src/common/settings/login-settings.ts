import { duration, optional, required, text, type ValuesOf } from './setting';

/** A secret and its key ID (`kid`). */
export interface NamedSecret {
  readonly kid: string;
  readonly secret: string;
}
export type JwtSecret = NamedSecret;

export const namedSecretsFormat = 'kid:secret,kid:secret with unique key IDs and secrets of at least 32 characters';

export function parseNamedSecrets(value: string): readonly NamedSecret[] | undefined {
  const secrets = value.split(',').map((part) => {
    const colon = part.indexOf(':');
    // Without a colon, the key ID must be empty and so invalid. Otherwise part of the secret would become the key ID,
    // which appears in every token.
    return { kid: part.slice(0, Math.max(0, colon)), secret: part.slice(colon + 1) };
  });
  const isValid = secrets.every(({ kid, secret }) => /^[A-Za-z0-9._-]{1,64}$/.test(kid) && secret.length >= 32);
  return isValid && new Set(secrets.map(({ kid }) => kid)).size === secrets.length ? secrets : undefined;
}

/** Rejects URLs that contain credentials, because `fetch` does not accept them. */
function parseNoticesUrl(value: string): string | undefined {
  if (!/^https?:\/\//.test(value) || !URL.canParse(value)) return undefined;
  const { username, password, hash } = new URL(value);
  return username === '' && password === '' && hash === '' ? value : undefined;
}

const authRules = ['standard', 'strict'] as const;
export type AuthRules = (typeof authRules)[number];

/** Authentication and session settings. */
export const loginSettings = {
  adminEmail: required({
    name: 'ADMIN_EMAIL',
    fallback: 'admin@example.com',
    ...text('an email address', /^[^\s@]{1,64}@[^\s@]{1,190}$/),
    description: 'The email address of the first administrator, who is created when a new cluster starts.',
  }),
  adminPassword: optional({
    name: 'ADMIN_PASSWORD',
    ...text('8 to 128 characters', /^[^]{8,128}$/),
    secret: true,
    description:
      "The first administrator's password, which must not be a common one. If unset, one is generated and stored in DATA_DIR/admin-password (mode 0600).",
  }),
  jwtSecrets: optional({
    name: 'JWT_SECRETS',
    expected: namedSecretsFormat,
    parse: parseNamedSecrets,
    secret: true,
    description:
      'The secrets for access tokens: the first signs, and all verify. If unset, a secret is derived from ' +
      'CLUSTER_SECRET, or generated and stored in DATA_DIR (mode 0600).',
  }),
  passwordPeppers: optional({
    name: 'PASSWORD_PEPPERS',
    expected: namedSecretsFormat,
    parse: parseNamedSecrets,
    secret: true,
    description:
      'Secrets mixed into password hashes. New hashes use the first, and all are accepted. If you remove one, ' +
      'users whose hash depends on it cannot log in. Must be the same on all nodes.',
  }),
  accessTokenTtlMs: required({
    name: 'ACCESS_TOKEN_TTL',
    fallback: '15m',
    ...duration(1000, 86_400_000, 'from 1s to 1d'),
    description: 'The lifetime of an access token. It ends earlier if its session ends.',
  }),
  refreshTokenTtlMs: required({
    name: 'REFRESH_TOKEN_TTL',
    fallback: '30d',
    ...duration(1000, 31_536_000_000, 'from 1s to 365d'),
    description: 'The lifetime of a refresh token.',
  }),
  authRules: required({
    name: 'AUTH_RULES',
    fallback: 'standard',
    expected: authRules.join(' or '),
    parse: (value): AuthRules | undefined => authRules.find((rules) => rules === value),
    description:
      '`strict` follows OWASP ASVS level 2: passwords need at least 12 characters, and a ' +
      'session expires after 12 hours, or after 30 minutes without a refresh. Must be the same on all nodes.',
  }),
  securityNoticesUrl: optional({
    name: 'SECURITY_NOTICES_URL',
    expected: 'a URL such as https://mail.internal/notices?token=..., without credentials or a fragment',
    parse: parseNoticesUrl,
    secret: true,
    description:
      "A URL that receives a POST when a user's password or email address changes, or a refresh token is reused, " +
      'so that you can notify the user. Disabled if unset.',
  }),
} as const;

export type LoginSettings = ValuesOf<typeof loginSettings>;
