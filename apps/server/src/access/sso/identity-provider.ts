import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import type * as OpenId from 'openid-client';
import { fetchOutbound } from '../../common/http/outbound-proxy';
import { reject } from '../../common/problems/rejected';
import type { ProxySettings } from '../../common/settings/proxy-settings';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import type { GroupsProblem } from '../users/account.entity';
import { describeGroupsProblem } from '../users/groups-warning';
import { type Claims, findMissingClaim, parseEmail, parseGroups, parseName } from './claims';
import { describeFailure, type ProviderFailure, signInProblem, unavailableProblem } from './provider-errors';

/** The state that the browser keeps while it is redirected to the identity provider and back. */
export interface SignInAttempt {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  /** The console path to return to after signing in. */
  readonly to: string;
}

/** A user identity verified by the identity provider. */
export interface SsoIdentity {
  readonly issuer: string;
  readonly subject: string;
  readonly email: string;
  readonly name: string | null;
  /** Null if the user has too many groups for the provider to list. */
  readonly groups: readonly string[] | null;
  readonly refreshToken: string | null;
}

/** The result of checking an account. `refreshToken` is the one to use next time: the provider may have rotated it. */
export type Renewal =
  | {
      readonly outcome: 'confirmed';
      readonly refreshToken: string;
      /** The groups, or why they cannot be read. */
      readonly groups: readonly string[] | GroupsProblem;
      /** Set if the account exists, but its claims could not be read. */
      readonly failure?: ProviderFailure;
    }
  | { readonly outcome: 'failed'; readonly refreshToken: string; readonly failure: ProviderFailure }
  | { readonly outcome: 'rejected'; readonly failure: ProviderFailure };

/** The path of the OIDC redirect URI, relative to PUBLIC_URL. */
export const callbackPath = '/console/session/callback';

type OidcSettings = Pick<
  Settings,
  'oidcIssuer' | 'oidcClientId' | 'oidcClientSecret' | 'oidcScopes' | 'oidcGroupsClaim' | 'oidcRequire' | 'publicUrl'
>;

interface Connection {
  readonly client: typeof OpenId;
  readonly configuration: OpenId.Configuration;
}

const timeoutSeconds = 10;
const clockToleranceSeconds = 300;
/** These claims describe how the user authenticated, which a refresh does not repeat. */
const signInClaims: ReadonlySet<string> = new Set(['acr', 'amr', 'auth_time']);

async function rejectUnavailable(error: unknown): Promise<never> {
  throw unavailableProblem((await describeFailure(error)).message);
}

/** The OIDC identity provider. Discovery runs on first use, so an outage does not delay the node's start. */
@Injectable()
export class IdentityProvider {
  #configuration: Promise<OpenId.Configuration> | undefined;
  /**
   * For each `renew` in progress, maps the presented refresh token to the one to use next, which may be a rotated one.
   * `#fetch` adds the entry as soon as the provider accepts the token, and `renew` removes it.
   */
  readonly #nextTokens = new Map<string, string>();

  constructor(
    @Inject(SETTINGS) private readonly settings: OidcSettings & ProxySettings,
    @Inject(PinoLogger) private readonly logger: Pick<PinoLogger, 'warn'>,
  ) {}

  get isEnabled(): boolean {
    return this.settings.oidcIssuer !== null;
  }

  /**
   * Returns the authorization URL and the state that the browser must keep. `consentEmail` prompts that user for
   * consent, without which a provider may withhold the refresh token (OIDC Core, section 11).
   */
  async begin(to: string, consentEmail?: string): Promise<{ readonly url: URL; readonly attempt: SignInAttempt }> {
    const { client, configuration } = await this.#connect().catch(rejectUnavailable);
    const [state, nonce, verifier] = [client.randomState(), client.randomNonce(), client.randomPKCECodeVerifier()];
    const scopes = this.#scopes(configuration);
    const url = client.buildAuthorizationUrl(configuration, {
      redirect_uri: `${this.settings.publicUrl}${callbackPath}`,
      state,
      nonce,
      code_challenge: await client.calculatePKCECodeChallenge(verifier),
      code_challenge_method: 'S256',
      scope: scopes.join(' '),
      // Google uses this parameter instead of the `offline_access` scope. Other providers must ignore unknown
      // parameters.
      ...(!scopes.includes('offline_access') && { access_type: 'offline' }),
      ...(consentEmail !== undefined && { prompt: 'consent', login_hint: consentEmail }),
    });
    return { url, attempt: { state, nonce, verifier, to } };
  }

  /** Completes a sign-in from the query string of the callback. Rejects with `sign-in-refused` or `provider-away`. */
  async finish(query: string, { state, nonce, verifier }: SignInAttempt): Promise<SsoIdentity> {
    const connection = await this.#connect().catch(rejectUnavailable);
    const url = new URL(`${this.settings.publicUrl}${callbackPath}${query}`);
    const checks = { pkceCodeVerifier: verifier, expectedState: state, expectedNonce: nonce, idTokenExpected: true };
    const tokens = await connection.client
      .authorizationCodeGrant(connection.configuration, url, checks)
      .catch(this.#rejectSignIn);
    const idToken = tokens.claims() ?? reject('sign-in-refused', 'The identity provider returned no ID token.');
    const claims = await this.#withUserInfo(connection, tokens.access_token, idToken).catch(this.#rejectSignIn);
    const [missingClaim, expected] = findMissingClaim(claims, this.settings.oidcRequire ?? []) ?? [];
    // A provider leaves out a list of groups that is too long, which needs a different explanation.
    if (missingClaim !== undefined && parseGroups(claims, missingClaim) === null)
      reject('sign-in-refused', describeGroupsProblem('too-many'));
    if (missingClaim !== undefined)
      reject(
        'sign-in-refused',
        `Your account must have the claim ${missingClaim} with the value ${expected} to sign in.`,
      );
    return {
      issuer: idToken.iss,
      subject: idToken.sub,
      email: parseEmail(claims),
      name: parseName(claims),
      groups: parseGroups(claims, this.settings.oidcGroupsClaim),
      refreshToken: tokens.refresh_token ?? null,
    };
  }

  readonly #rejectSignIn = async (error: unknown): Promise<never> => {
    const failure = await describeFailure(error);
    this.logger.warn(failure, 'SSO sign-in failed');
    throw signInProblem(failure);
  };

  /** Checks with a refresh token that the account still exists, and reads its current groups. Never throws. */
  async renew(presentedToken: string): Promise<Renewal> {
    const nextToken = (): string => this.#nextTokens.get(presentedToken) ?? presentedToken;
    let idToken: OpenId.IDToken | undefined;
    try {
      const connection = await this.#connect();
      const tokens = await connection.client.refreshTokenGrant(connection.configuration, presentedToken);
      idToken = tokens.claims();
      const claims = await this.#withUserInfo(connection, tokens.access_token, idToken);
      return this.#evaluateClaims(claims, tokens.id_token !== undefined, nextToken());
    } catch (error) {
      const failure = await describeFailure(error);
      const wasTokenAccepted = this.#nextTokens.has(presentedToken);
      // The provider accepted the token, and then its signing keys or userinfo endpoint were unavailable.
      if (wasTokenAccepted && failure.isOutage)
        return {
          outcome: 'confirmed',
          refreshToken: nextToken(),
          failure,
          groups: this.#groupsIn(idToken ?? {}, 'unavailable'),
        };
      if (failure.error === 'invalid_grant') return { outcome: 'rejected', failure };
      return { outcome: 'failed', refreshToken: nextToken(), failure };
    } finally {
      this.#nextTokens.delete(presentedToken);
    }
  }

  /** Fetches the discovery document again, and returns the failure if the provider is down. Never throws. */
  async detectOutage(): Promise<ProviderFailure | undefined> {
    try {
      await this.#discover(await import('openid-client'));
      return undefined;
    } catch (error) {
      const failure = await describeFailure(error);
      return failure.isOutage ? failure : undefined;
    }
  }

  #groupsIn(claims: Claims, ifMissing: readonly string[] | GroupsProblem): readonly string[] | GroupsProblem {
    const claim = this.settings.oidcGroupsClaim;
    const groups = parseGroups(claims, claim);
    if (groups === null) return 'too-many';
    return claims[claim] === undefined ? ifMissing : groups;
  }

  /**
   * Turns the claims from a refresh into the result of the check. Providers omit empty claims, so a missing claim
   * normally counts as empty. Without an ID token it counts as unknown, because the claim may appear only in ID
   * tokens.
   */
  #evaluateClaims(claims: Claims, hasIdToken: boolean, refreshToken: string): Renewal {
    const isKnown = (name: string): boolean => hasIdToken || claims[name] !== undefined;
    const required = (this.settings.oidcRequire ?? []).filter(([name]) => !signInClaims.has(name) && isKnown(name));
    const missing = findMissingClaim(claims, required);
    if (missing) {
      const message = `the account no longer has the claim ${missing.join('=')} required by OIDC_REQUIRE`;
      return { outcome: 'rejected', failure: { message, isOutage: false } };
    }
    return { outcome: 'confirmed', refreshToken, groups: this.#groupsIn(claims, hasIdToken ? [] : 'not-sent') };
  }

  async #connect(): Promise<Connection> {
    const client = await import('openid-client');
    this.#configuration ??= this.#discover(client).catch((error: unknown) => {
      this.#configuration = undefined;
      throw error;
    });
    return { client, configuration: await this.#configuration };
  }

  #discover(client: typeof OpenId): Promise<OpenId.Configuration> {
    const { oidcIssuer, oidcClientId, oidcClientSecret } = this.settings;
    const issuer = new URL(oidcIssuer ?? '');
    const isHttp = issuer.protocol === 'http:';
    // Verify signatures even though tokens arrive over TLS, because a proxy may terminate it.
    const execute = [client.enableNonRepudiationChecks, ...(isHttp ? [client.allowInsecureRequests] : [])];
    const metadata = { [client.clockTolerance]: clockToleranceSeconds };
    // Prefer to send the client secret in the request body, because providers disagree on how to decode it in a Basic
    // header.
    const authenticate: OpenId.ClientAuth = (server, ...request) => {
      const acceptsBody = server.token_endpoint_auth_methods_supported?.includes('client_secret_post');
      (acceptsBody ? client.ClientSecretPost : client.ClientSecretBasic)(oidcClientSecret ?? '')(server, ...request);
    };
    const options = { execute, timeout: timeoutSeconds, [client.customFetch]: this.#fetch };
    return client.discovery(issuer, oidcClientId ?? '', metadata, authenticate, options);
  }

  /** Saves a rotated refresh token before the library validates the response, which fails if the JWKS is unavailable. */
  readonly #fetch: OpenId.CustomFetch = async (url, options) => {
    const response = await fetchOutbound(url, options as RequestInit, this.settings);
    const presentedToken = options.body instanceof URLSearchParams ? options.body.get('refresh_token') : null;
    if (presentedToken === null || !response.ok) return response;
    const { refresh_token: nextToken } = (await response.clone().json()) as { readonly refresh_token?: unknown };
    this.#nextTokens.set(
      presentedToken,
      typeof nextToken === 'string' && nextToken !== '' ? nextToken : presentedToken,
    );
    return response;
  };

  /**
   * Returns the scopes to request. Optional ones are included only if the provider lists them, because it may reject
   * others.
   */
  #scopes(configuration: OpenId.Configuration): readonly string[] {
    const { scopes_supported: supported = ['offline_access'] } = configuration.serverMetadata();
    const optional = ['groups', 'offline_access'].filter((scope) => supported.includes(scope));
    return [...new Set(['openid', ...(this.settings.oidcScopes ?? ['email', 'profile', ...optional])])];
  }

  /** Some providers put groups and email into the ID token, others only into the userinfo response. */
  async #withUserInfo(
    { client, configuration }: Connection,
    accessToken: string,
    idToken: OpenId.IDToken | undefined,
  ): Promise<Claims> {
    const { oidcGroupsClaim, oidcRequire } = this.settings;
    const neededClaims = ['email', oidcGroupsClaim, ...(oidcRequire ?? []).map(([name]) => name)];
    const isComplete = idToken && neededClaims.every((name) => idToken[name] !== undefined);
    if (isComplete || configuration.serverMetadata().userinfo_endpoint === undefined) return idToken ?? {};
    // A refresh need not return an ID token: the refresh token already identifies the user.
    const subject = idToken?.sub ?? client.skipSubjectCheck;
    return { ...(await client.fetchUserInfo(configuration, accessToken, subject)), ...idToken };
  }
}
