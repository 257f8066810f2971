import { namedSecretsFormat, parseNamedSecrets } from './login-settings';
import { InvalidSettingError, optional, required, text, type ValuesOf } from './setting';

const passwordLogins = ['everybody', 'administrators'] as const;
export type PasswordLogin = (typeof passwordLogins)[number];

const isLoopback = ({ hostname }: URL): boolean => ['localhost', '127.0.0.1', '[::1]'].includes(hostname);

function parseIssuer(value: string): string | undefined {
  if (!URL.canParse(value)) return undefined;
  const url = new URL(value);
  const isSafe = url.protocol === 'https:' || (url.protocol === 'http:' && isLoopback(url));
  return isSafe && url.username === '' && url.search === '' && url.hash === '' ? value : undefined;
}

/** Claims and the values that they must have, such as `hd=example.com`. */
export type RequiredClaims = readonly (readonly [name: string, value: string])[];

function parseClaims(value: string): RequiredClaims | undefined {
  if (value === 'none') return [];
  const claims = value.split(',').map((part) => {
    const equals = part.indexOf('=');
    return [part.slice(0, Math.max(0, equals)).trim(), part.slice(equals + 1).trim()] as const;
  });
  return claims.every(([name, claimValue]) => name !== '' && claimValue !== '') ? claims : undefined;
}

function parseScopes(value: string): readonly string[] | undefined {
  const scopes = value.split(/[ ,]+/).filter((scope) => scope !== '');
  // The characters that RFC 6749 allows in a scope.
  return scopes.length > 0 && scopes.every((scope) => /^[!#-[\]-~]+$/.test(scope)) ? scopes : undefined;
}

const shortText = text('1 to 200 characters', /^[^\p{Cc}]{1,200}$/u);

/** Single sign-on (OIDC) settings, and the keys for encrypting secrets. */
export const ssoSettings = {
  oidcIssuer: optional({
    name: 'OIDC_ISSUER',
    expected: 'an https URL without a query (http only for localhost)',
    parse: parseIssuer,
    description:
      'The issuer URL of your OpenID Connect identity provider. Setting it enables SSO, and requires ' +
      'OIDC_CLIENT_ID, OIDC_CLIENT_SECRET and a PUBLIC_URL without a path. All OIDC_* variables must be the same ' +
      'on all nodes.',
  }),
  oidcClientId: optional({
    name: 'OIDC_CLIENT_ID',
    ...shortText,
    description: 'The client ID issued by your identity provider.',
  }),
  oidcClientSecret: optional({
    name: 'OIDC_CLIENT_SECRET',
    ...text('1 to 4096 characters', /^[^]{1,4096}$/),
    secret: true,
    description: 'The client secret issued by your identity provider.',
  }),
  oidcName: required({
    name: 'OIDC_NAME',
    fallback: 'SSO',
    ...shortText,
    description: 'The text after "Sign in with" on the console\'s SSO button.',
  }),
  oidcScopes: optional({
    name: 'OIDC_SCOPES',
    expected: 'scopes separated by spaces or commas, such as openid email profile',
    parse: parseScopes,
    description:
      'The scopes to request; openid is always added. By default: email and profile, plus groups and offline_access if the discovery document lists them.',
  }),
  oidcGroupsClaim: required({
    name: 'OIDC_GROUPS_CLAIM',
    fallback: 'groups',
    ...shortText,
    description: "The claim that lists a user's groups. Groups can be given project roles.",
  }),
  oidcRequire: optional({
    name: 'OIDC_REQUIRE',
    expected: 'a comma-separated list of claim=value pairs, such as hd=example.com, or none',
    parse: parseClaims,
    description:
      'Claims that an account must have to sign in. `none` admits every account of the identity provider. If unset, ' +
      'only existing users can sign in. Public issuers such as Google and gitlab.com need a claim.',
  }),
  oidcAdminGroup: optional({
    name: 'OIDC_ADMIN_GROUP',
    ...shortText,
    description:
      'Members of this group are system administrators, in addition to users who were made administrators directly.',
  }),
  passwordLogin: required({
    name: 'PASSWORD_LOGIN',
    fallback: 'everybody',
    expected: passwordLogins.join(' or '),
    parse: (value): PasswordLogin | undefined => passwordLogins.find((option) => option === value),
    description:
      'Who may log in with a password when SSO is enabled. With `administrators`, each password login is ' +
      'reported to SECURITY_NOTICES_URL.',
  }),
  secretsKeys: optional({
    name: 'SECRETS_KEYS',
    expected: namedSecretsFormat,
    parse: parseNamedSecrets,
    secret: true,
    description:
      'Keys that encrypt secrets, SSO refresh tokens and chat webhook URLs. The first encrypts once all nodes have it; all decrypt. Set the same value on all nodes. Without it, a single node generates DATA_DIR/secrets-keys, and a cluster cannot store secrets.',
  }),
} as const;

type SsoSettings = ValuesOf<typeof ssoSettings> & { readonly publicUrl: string | null };

/** Issuers where anyone can create an account. Without a required claim, anyone could sign in. */
const publicIssuers = [
  'https://accounts.google.com',
  'https://appleid.apple.com',
  'https://codeberg.org',
  'https://gitlab.com',
  'https://login.live.com',
  'https://login.microsoftonline.com/common',
  'https://login.microsoftonline.com/consumers',
  'https://login.microsoftonline.com/organizations',
  // The tenant of all personal Microsoft accounts.
  'https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad',
  'https://login.salesforce.com',
  'https://slack.com',
];

function isPublicIssuer(issuer: string): boolean {
  const url = `${new URL(issuer).href.toLowerCase()}/`;
  return publicIssuers.some((prefix) => url.startsWith(`${prefix}/`));
}

/** Browsers keep the session cookie only over HTTPS, except on localhost. */
function isValidConsoleUrl(publicUrl: string): boolean {
  const url = new URL(publicUrl);
  return url.pathname === '/' && (url.protocol === 'https:' || isLoopback(url));
}

export function validateSsoSettings(settings: SsoSettings): void {
  const { oidcIssuer, oidcClientId, oidcClientSecret, oidcRequire, passwordLogin, publicUrl } = settings;
  if (oidcIssuer === null) {
    if (passwordLogin === 'administrators')
      throw new InvalidSettingError(
        'PASSWORD_LOGIN',
        '"administrators" without OIDC_ISSUER',
        'administrators only when SSO is configured',
      );
    return;
  }
  const requiredValues = { OIDC_CLIENT_ID: oidcClientId, OIDC_CLIENT_SECRET: oidcClientSecret, PUBLIC_URL: publicUrl };
  for (const [variable, value] of Object.entries(requiredValues))
    if (value === null) throw new InvalidSettingError(variable, 'no value', 'a value, because OIDC_ISSUER is set');
  if (!isValidConsoleUrl(publicUrl ?? ''))
    throw new InvalidSettingError(
      'PUBLIC_URL',
      JSON.stringify(publicUrl),
      'an https URL without a path, because OIDC_ISSUER is set (http only for localhost)',
    );
  if (!oidcRequire?.length && isPublicIssuer(oidcIssuer))
    throw new InvalidSettingError(
      'OIDC_REQUIRE',
      oidcRequire === null ? 'no value' : '"none"',
      `a claim such as hd=example.com or groups=example, because anyone can create an account at ${oidcIssuer}`,
    );
}
