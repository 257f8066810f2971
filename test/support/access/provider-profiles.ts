export interface OAuthError {
  readonly status: number;
  readonly error: string;
  readonly description?: string;
}

/** The ways in which an identity provider differs from others, as far as Config Guardian can observe them. */
export interface ProviderProfile {
  /** `scopes_supported` in the discovery document. Any other scope is an `invalid_scope`. */
  readonly scopes: readonly string[];
  /** `token_endpoint_auth_methods_supported`; both methods by default. */
  readonly clientAuthentication?: readonly string[];
  /** Returns whether the provider issues a refresh token for an authorization request with these parameters. */
  readonly issuesRefreshToken: (request: URLSearchParams) => boolean;
  /** Whether each refresh invalidates the refresh token that it used. */
  readonly rotatesRefreshTokens: boolean;
  readonly groupsIn: readonly ('id_token' | 'userinfo')[];
  /** Whether a user without groups gets no groups claim, rather than an empty list. */
  readonly omitsEmptyGroups: boolean;
  /** Above this number of groups, the ID token has an overage pointer instead of the claim. */
  readonly maxGroups?: number;
  readonly emailVerified?: boolean;
  /** The response to a refresh for a user who was removed. */
  readonly removedUserError: OAuthError;
  /** The response to a refresh token that expired, was revoked or was already used. */
  readonly expiredTokenError: OAuthError;
}

const standardScopes = ['openid', 'email', 'profile'];
const withOfflineAccess = (request: URLSearchParams): boolean =>
  (request.get('scope') ?? '').split(' ').includes('offline_access');
const invalidGrant = (description: string): OAuthError => ({ status: 400, error: 'invalid_grant', description });

const entra: ProviderProfile = {
  scopes: [...standardScopes, 'offline_access'],
  issuesRefreshToken: withOfflineAccess,
  rotatesRefreshTokens: false,
  groupsIn: ['id_token'],
  omitsEmptyGroups: true,
  maxGroups: 200,
  removedUserError: invalidGrant('AADSTS50057: The user account is disabled.'),
  expiredTokenError: invalidGrant('AADSTS70043: The refresh token has expired due to sign-in frequency checks.'),
};

const okta: ProviderProfile = {
  scopes: [...standardScopes, 'offline_access', 'groups'],
  issuesRefreshToken: withOfflineAccess,
  rotatesRefreshTokens: false,
  // The org authorization server issues a "thin" ID token in the authorization code flow.
  groupsIn: ['userinfo'],
  omitsEmptyGroups: true,
  emailVerified: true,
  removedUserError: invalidGrant('The refresh token is invalid or expired.'),
  expiredTokenError: invalidGrant('The refresh token is invalid or expired.'),
};

const google: ProviderProfile = {
  scopes: standardScopes,
  // Without `prompt=consent`, only a user's very first authorization yields a refresh token.
  issuesRefreshToken: (request) => request.get('access_type') === 'offline' && request.get('prompt') === 'consent',
  rotatesRefreshTokens: false,
  groupsIn: [],
  omitsEmptyGroups: true,
  emailVerified: true,
  removedUserError: invalidGrant('Account has been deleted'),
  expiredTokenError: invalidGrant('Token has been expired or revoked.'),
};

const keycloak: ProviderProfile = {
  scopes: [...standardScopes, 'offline_access'],
  issuesRefreshToken: () => true,
  rotatesRefreshTokens: false,
  groupsIn: ['id_token', 'userinfo'],
  omitsEmptyGroups: true,
  emailVerified: false,
  removedUserError: invalidGrant('User disabled'),
  expiredTokenError: invalidGrant('Offline user session not found'),
};

const dex: ProviderProfile = {
  scopes: [...standardScopes, 'offline_access', 'groups'],
  issuesRefreshToken: withOfflineAccess,
  rotatesRefreshTokens: true,
  groupsIn: ['id_token', 'userinfo'],
  omitsEmptyGroups: true,
  emailVerified: true,
  // server/refreshhandlers.go reports every failure of the upstream connector like this.
  removedUserError: { status: 500, error: 'invalid_request' },
  expiredTokenError: { status: 400, error: 'invalid_request', description: 'Refresh token expired.' },
};

const authentik: ProviderProfile = {
  scopes: [...standardScopes, 'offline_access'],
  issuesRefreshToken: withOfflineAccess,
  rotatesRefreshTokens: true,
  groupsIn: ['id_token', 'userinfo'],
  omitsEmptyGroups: false,
  emailVerified: false,
  removedUserError: invalidGrant('The provided authorization grant or refresh token is invalid.'),
  expiredTokenError: invalidGrant('The provided authorization grant or refresh token is invalid.'),
};

const gitlab: ProviderProfile = {
  scopes: [...standardScopes, 'api', 'read_user'],
  issuesRefreshToken: () => true,
  rotatesRefreshTokens: true,
  groupsIn: ['userinfo'],
  omitsEmptyGroups: false,
  emailVerified: true,
  removedUserError: invalidGrant('The provided authorization grant is invalid, expired or revoked.'),
  expiredTokenError: invalidGrant('The provided authorization grant is invalid, expired or revoked.'),
};

/** Modelled on each provider's documentation or source code. Only Keycloak's was compared with the real server. */
export const providerProfiles = { entra, okta, google, keycloak, dex, authentik, gitlab } as const;
