import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Configuration } from 'oidc-provider';

export interface ProviderAccount {
  readonly email?: string;
  readonly email_verified?: boolean;
  readonly name?: string;
  readonly groups?: readonly string[];
  readonly [claim: string]: unknown;
}

export const providerClient = { id: 'config-guardian', secret: 'a secret between two servers' };

/** Suppresses the library's warnings about settings that are fine in a test. */
async function withoutWarnings<Result>(make: () => Promise<Result>): Promise<Result> {
  const { warn } = console;
  console.warn = () => undefined;
  try {
    return await make();
  } finally {
    console.warn = warn;
  }
}

/** A local, certified OpenID provider whose accounts a test can change. */
export class IdentityProvider {
  /** Keyed by login name. A removed account is rejected from then on. */
  readonly accounts = new Map<string, ProviderAccount>();
  /** The refresh tokens issued so far. */
  readonly refreshTokens: string[] = [];
  /** The number of requests received. */
  requestCount = 0;
  /** If set, every request gets this status code, to simulate an outage. */
  failureStatus: number | null = null;

  private constructor(
    readonly server: Server,
    readonly issuer: string,
  ) {}

  /**
   * `publicUrl` is the node's. The provider keeps its default behaviour: a refresh token needs `prompt=consent`, and
   * groups are in the userinfo response only.
   */
  static async start(publicUrl: string, customIssuer?: string): Promise<IdentityProvider> {
    const server = createServer();
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    const issuer = customIssuer ?? `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const instance = new IdentityProvider(server, issuer);
    const configuration: Configuration = {
      clients: [
        {
          client_id: providerClient.id,
          client_secret: providerClient.secret,
          redirect_uris: [`${publicUrl}/console/session/callback`],
          grant_types: ['authorization_code', 'refresh_token'],
        },
      ],
      claims: { openid: ['sub'], email: ['email', 'email_verified'], profile: ['name'], groups: ['groups', 'hd'] },
      scopes: ['openid', 'email', 'profile', 'groups', 'offline_access'],
      pkce: { required: () => true },
      cookies: { keys: ['keys of a test'] },
      jwks: { keys: [{ ...generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' }) }] },
      ttl: {
        Interaction: 600,
        Session: 3600,
        Grant: 3600,
        AccessToken: 600,
        RefreshToken: 86_400,
        IdToken: 600,
      },
      findAccount: (_context, sub) => {
        const account = instance.accounts.get(sub);
        return account && { accountId: sub, claims: async () => ({ sub, ...account }) };
      },
    };
    const provider = await withoutWarnings(
      async () => new (await import('oidc-provider')).default(issuer, configuration),
    );
    provider.on('refresh_token.saved', ({ jti }) => instance.refreshTokens.push(jti));
    const handle = provider.callback();
    server.on('request', (request, response) => {
      instance.requestCount++;
      if (instance.failureStatus === null) void handle(request, response);
      else response.writeHead(instance.failureStatus).end();
    });
    return instance;
  }

  async close(): Promise<void> {
    this.server.closeAllConnections();
    this.server.close();
    await once(this.server, 'close');
  }
}
