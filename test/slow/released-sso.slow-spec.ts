import { join } from 'node:path';
import { Release, variablesAt } from '../released/release';
import { ApiClient } from '../support/api-client';
import { eventually } from '../support/eventually';
import { providerClient } from '../support/identity-provider';
import { NodeProcess } from '../support/node-process';
import { temporaryDirectory } from '../support/postgres-directory';
import { SigningProvider } from '../support/signing-provider';

/** Checks are due after 10 minutes, but a user without a refresh token is suspended only after 15. */
const laterMs = 15 * 60_000;

describe('SSO users stored by release 0.3.0', () => {
  const release = new Release('0.3.0');
  const directory = temporaryDirectory();
  let provider: SigningProvider;
  let node: NodeProcess | undefined;
  beforeAll(async () => (provider = await SigningProvider.start()));
  afterAll(async () => {
    await node?.kill();
    await provider.close();
    directory.remove();
  });

  it('are checked with their stored refresh tokens, and only the removed user loses access', async () => {
    if (!release.sso) throw new Error('the recording has no SSO users');
    const { apiTokens, refreshTokens } = release.sso;
    const presented: string[] = [];
    provider.userinfo = { sub: 'developer', groups: ['developers'] };
    provider.tokens = (form) => {
      const token = form.get('refresh_token') ?? '';
      presented.push(token);
      return refreshTokens.includes(token)
        ? { body: { access_token: 'access', token_type: 'Bearer' } }
        : { status: 400, body: { error: 'invalid_grant' } };
    };
    const dataDir = join(directory.path, 'data');
    release.unpackTo(dataDir);
    node = await NodeProcess.on(dataDir, {
      ...variablesAt(new Date(Date.parse(release.askedAt) + laterMs).toISOString(), release.secretsKeys),
      OIDC_ISSUER: provider.issuer,
      OIDC_CLIENT_ID: providerClient.id,
      OIDC_CLIENT_SECRET: providerClient.secret,
      PUBLIC_URL: 'https://config.example.com',
    });
    await node.start();
    const api = new ApiClient(node.url);
    const me = (token: string) => api.send('GET', '/v1/auth/me', undefined, { authorization: `Bearer ${token}` });

    // The linked user never signed in after linking, and has no refresh token.
    await eventually('the developer and the operator are checked', (seen) => seen(presented.length) >= 2);
    await eventually('the leaver is suspended', async (seen) => seen((await me(apiTokens.leaver)).status) === 401);
    expect(refreshTokens).toEqual(expect.arrayContaining(presented));
    expect((await me(apiTokens.leaver)).body['detail']).toContain('suspended');
    expect((await me(apiTokens.developer)).status).toBe(200);
  });
});
