import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { type ProviderAccount, providerClient } from './identity-provider';
import type { OAuthError, ProviderProfile } from './provider-profiles';

interface Reply {
  readonly status?: number;
  readonly json?: object;
  readonly html?: string;
  readonly location?: string;
}

type Endpoint = 'token' | 'userinfo';

const keys = generateKeyPairSync('rsa', { modulusLength: 2048 });
const encode = (part: object): string => Buffer.from(JSON.stringify(part)).toString('base64url');
const errorReply = ({ status, error, description }: OAuthError): Reply => ({
  status,
  json: { error, error_description: description },
});

/** An OIDC provider on loopback that behaves like the product described by its profile. */
export class MockProvider {
  /** Keyed by subject, which is also the username. */
  readonly accounts = new Map<string, ProviderAccount>();
  /** The query of each authorization request. */
  readonly authorizations: URLSearchParams[] = [];
  /** Injects faults: the returned error replaces the endpoint's response for that subject. */
  fault: (endpoint: Endpoint, subject: string) => OAuthError | undefined = () => undefined;
  /** While set, this error is the response to every request. */
  outage: OAuthError | undefined;
  readonly #codes = new Map<string, { readonly subject: string; readonly request: URLSearchParams }>();
  readonly #accessTokens = new Map<string, string>();
  readonly #refreshTokens = new Map<string, string>();

  private constructor(
    private readonly server: Server,
    readonly issuer: string,
    private readonly profile: ProviderProfile,
  ) {}

  static async start(profile: ProviderProfile): Promise<MockProvider> {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const provider = new MockProvider(server, `http://127.0.0.1:${(server.address() as AddressInfo).port}`, profile);
    server.on('request', (request, response) => void provider.#respond(request, response));
    return provider;
  }

  async close(): Promise<void> {
    this.server.closeAllConnections();
    this.server.close();
    await once(this.server, 'close');
  }

  expireRefreshTokens(subject: string): void {
    for (const [token, owner] of this.#refreshTokens) if (owner === subject) this.#refreshTokens.delete(token);
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { status = 200, json, html, location } = this.#route(request, new URLSearchParams(await text(request)));
    if (location !== undefined) response.writeHead(303, { location }).end();
    else if (html !== undefined) response.writeHead(status, { 'content-type': 'text/html' }).end(html);
    else response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(json));
  }

  #route({ url = '', headers: { authorization = '' } }: IncomingMessage, form: URLSearchParams): Reply {
    if (this.outage) return errorReply(this.outage);
    const { pathname, searchParams } = new URL(url, this.issuer);
    switch (pathname) {
      case '/.well-known/openid-configuration':
        return { json: this.#metadata() };
      case '/jwks':
        return { json: { keys: [{ ...keys.publicKey.export({ format: 'jwk' }), kid: 'one', alg: 'RS256' }] } };
      case '/authorize':
        return this.#authorize(searchParams, form.get('login'));
      case '/token':
        if (!this.#isClient(authorization, form)) return errorReply({ status: 401, error: 'invalid_client' });
        return form.has('code')
          ? this.#exchange(form.get('code') ?? '')
          : this.#refresh(form.get('refresh_token') ?? '');
      case '/userinfo':
        return this.#userinfo(authorization.replace('Bearer ', ''));
      default:
        return errorReply({ status: 404, error: 'not_found' });
    }
  }

  get #clientAuthentication(): readonly string[] {
    return this.profile.clientAuthentication ?? ['client_secret_basic', 'client_secret_post'];
  }

  #metadata(): object {
    const { issuer } = this;
    return {
      issuer,
      authorization_endpoint: `${issuer}/authorize`,
      token_endpoint: `${issuer}/token`,
      userinfo_endpoint: `${issuer}/userinfo`,
      jwks_uri: `${issuer}/jwks`,
      response_types_supported: ['code'],
      id_token_signing_alg_values_supported: ['RS256'],
      scopes_supported: this.profile.scopes,
      token_endpoint_auth_methods_supported: this.#clientAuthentication,
    };
  }

  #isClient(authorization: string, form: URLSearchParams): boolean {
    const basic = Buffer.from(authorization.replace('Basic ', ''), 'base64').toString().split(':')[1];
    const [method, secret] =
      basic === undefined
        ? ['client_secret_post', form.get('client_secret')]
        : ['client_secret_basic', new URLSearchParams(`secret=${basic}`).get('secret')];
    return this.#clientAuthentication.includes(method) && secret === providerClient.secret;
  }

  #authorize(request: URLSearchParams, subject: string | null): Reply {
    const redirect = (parameters: Record<string, string>): Reply => {
      const query = new URLSearchParams({ ...parameters, state: request.get('state') ?? '' });
      return { location: `${request.get('redirect_uri')}?${query.toString()}` };
    };
    const unknown = (request.get('scope') ?? '').split(' ').find((scope) => !this.profile.scopes.includes(scope));
    if (unknown !== undefined) return redirect({ error: 'invalid_scope', error_description: `Unknown: ${unknown}` });
    if (subject === null) {
      this.authorizations.push(request);
      return { html: '<form method="post"><input name="login" aria-label="User"><button>Sign in</button></form>' };
    }
    if (!this.accounts.has(subject)) return redirect({ error: 'access_denied' });
    const code = randomUUID();
    this.#codes.set(code, { subject, request });
    return redirect({ code });
  }

  #exchange(code: string): Reply {
    const grant = this.#codes.get(code);
    this.#codes.delete(code);
    if (!grant) return errorReply({ status: 400, error: 'invalid_grant' });
    const { subject, request } = grant;
    return this.#issue(subject, this.profile.issuesRefreshToken(request), request.get('nonce') ?? undefined);
  }

  #refresh(token: string): Reply {
    const subject = this.#refreshTokens.get(token);
    if (subject === undefined) return errorReply(this.profile.expiredTokenError);
    const error =
      this.fault('token', subject) ?? (this.accounts.has(subject) ? undefined : this.profile.removedUserError);
    if (error) return errorReply(error);
    if (this.profile.rotatesRefreshTokens) this.#refreshTokens.delete(token);
    return this.#issue(subject, this.profile.rotatesRefreshTokens);
  }

  #issue(subject: string, withRefreshToken: boolean, nonce?: string): Reply {
    const [accessToken, refreshToken] = [randomUUID(), randomUUID()];
    this.#accessTokens.set(accessToken, subject);
    if (withRefreshToken) this.#refreshTokens.set(refreshToken, subject);
    const iat = Math.floor(Date.now() / 1000);
    const claims = { iss: this.issuer, aud: providerClient.id, iat, exp: iat + 3600, nonce };
    const unsigned = `${encode({ alg: 'RS256', kid: 'one' })}.${encode({ ...claims, ...this.#claims(subject, 'id_token') })}`;
    return {
      json: {
        token_type: 'Bearer',
        access_token: accessToken,
        id_token: `${unsigned}.${sign('sha256', Buffer.from(unsigned), keys.privateKey).toString('base64url')}`,
        ...(withRefreshToken && { refresh_token: refreshToken }),
      },
    };
  }

  #userinfo(accessToken: string): Reply {
    const subject = this.#accessTokens.get(accessToken);
    if (subject === undefined) return errorReply({ status: 401, error: 'invalid_token' });
    const error = this.fault('userinfo', subject);
    return error ? errorReply(error) : { json: this.#claims(subject, 'userinfo') };
  }

  #claims(subject: string, source: 'id_token' | 'userinfo'): object {
    const { groups = [], ...account } = this.accounts.get(subject) ?? {};
    const { groupsIn, omitsEmptyGroups, maxGroups = Infinity, emailVerified } = this.profile;
    const claims = { sub: subject, email_verified: emailVerified, ...account };
    if (!groupsIn.includes(source) || (groups.length === 0 && omitsEmptyGroups)) return claims;
    if (groups.length <= maxGroups) return { ...claims, groups };
    const overage = { endpoint: `${this.issuer}/users/${subject}/getMemberObjects` };
    return { ...claims, _claim_names: { groups: 'src1' }, _claim_sources: { src1: overage } };
  }
}
