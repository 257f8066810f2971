import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export interface ProviderResponse {
  readonly status?: number;
  readonly body: object;
}

const aKey = () => generateKeyPairSync('rsa', { modulusLength: 2048 });
const encode = (part: object): string => Buffer.from(JSON.stringify(part)).toString('base64url');

/** A mock OpenID provider that returns whatever a test specifies, including invalid responses. */
export class SigningProvider {
  readonly #key = aKey();
  readonly #foreignKey = aKey();
  /** The token endpoint's response to a login or a refresh. */
  tokens: (form: URLSearchParams) => ProviderResponse = () => ({ status: 500, body: {} });
  userinfo: object = {};
  /** Overrides for the discovery document. */
  metadata: object = {};
  /** Requests for this path get a 503. */
  unavailablePath: string | undefined;

  private constructor(
    private readonly server: Server,
    readonly issuer: string,
  ) {}

  static async start(): Promise<SigningProvider> {
    const server = createServer();
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    const provider = new SigningProvider(server, `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    server.on('request', (request, response) => void provider.#respond(request, response));
    return provider;
  }

  async close(): Promise<void> {
    this.server.closeAllConnections();
    this.server.close();
    await once(this.server, 'close');
  }

  /** With `isForged`, signs the token with a key that does not belong to this provider. */
  idToken(claims: object, { isForged = false } = {}): string {
    return signJwt(claims, (isForged ? this.#foreignKey : this.#key).privateKey);
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const form = new URLSearchParams(await text(request));
    const { issuer } = this;
    const jwk = { ...this.#key.publicKey.export({ format: 'jwk' }), kid: 'one', alg: 'RS256', use: 'sig' };
    const metadata = {
      issuer,
      authorization_endpoint: `${issuer}/auth`,
      token_endpoint: `${issuer}/token`,
      jwks_uri: `${issuer}/jwks`,
      userinfo_endpoint: `${issuer}/me`,
      response_types_supported: ['code'],
      subject_types_supported: ['public'],
      id_token_signing_alg_values_supported: ['RS256'],
      ...this.metadata,
    };
    const routes: Readonly<Record<string, () => ProviderResponse>> = {
      '/.well-known/openid-configuration': () => ({ body: metadata }),
      '/jwks': () => ({ body: { keys: [jwk] } }),
      '/me': () => ({ body: this.userinfo }),
      '/token': () => this.tokens(form),
      ...(this.unavailablePath !== undefined && { [this.unavailablePath]: () => ({ status: 503, body: {} }) }),
    };
    const { status = 200, body } = routes[request.url ?? '']?.() ?? { status: 404, body: {} };
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  }
}

function signJwt(claims: object, key: KeyObject): string {
  const text = `${encode({ alg: 'RS256', kid: 'one' })}.${encode(claims)}`;
  return `${text}.${sign('sha256', Buffer.from(text), key).toString('base64url')}`;
}
