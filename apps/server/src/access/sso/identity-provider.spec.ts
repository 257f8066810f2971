import { ScriptedProxy } from '../../../../../libs/client/test/scripted-proxy';
import { SigningProvider } from '../../../../../test/support/access/signing-provider';
import { IdentityProvider, type SignInAttempt } from './identity-provider';

const attempt: SignInAttempt = { state: 'the state', nonce: 'the nonce', verifier: 'v'.repeat(43), to: '/console/' };
const callbackQuery = '?code=one&state=the+state&session_state=of-its-own';
const minute = 60;

let openId: SigningProvider;
beforeAll(async () => (openId = await SigningProvider.start()));
afterAll(() => openId.close());

const aProvider = (overrides: Partial<ConstructorParameters<typeof IdentityProvider>[0]> = {}): IdentityProvider =>
  new IdentityProvider(
    {
      oidcIssuer: openId.issuer,
      oidcClientId: 'config-guardian',
      oidcClientSecret: 'a secret',
      oidcGroupsClaim: 'groups',
      oidcRequire: null,
      oidcScopes: null,
      publicUrl: 'https://config.example.com',
      ...overrides,
    },
    { warn: () => undefined },
  );

function claims(overrides: object = {}): object {
  const now = Math.floor(Date.now() / 1000);
  return {
    iss: openId.issuer,
    aud: 'config-guardian',
    sub: 'ada',
    nonce: 'the nonce',
    iat: now,
    exp: now + minute,
    email: 'Ada@Example.com',
    name: 'Ada',
    groups: ['shop/developers'],
    ...overrides,
  };
}

function respondWith(idToken: string | undefined, overrides: object = {}): void {
  const body = { access_token: 'access', token_type: 'Bearer', ...(idToken !== undefined && { id_token: idToken }) };
  openId.tokens = () => ({ body: { ...body, ...overrides } });
}

describe('completing a sign-in', () => {
  it('returns the identity from the ID token', async () => {
    respondWith(openId.idToken(claims()), { refresh_token: 'refresh' });
    await expect(aProvider().finish(callbackQuery, attempt)).resolves.toEqual({
      issuer: openId.issuer,
      subject: 'ada',
      email: 'ada@example.com',
      name: 'Ada',
      groups: ['shop/developers'],
      refreshToken: 'refresh',
    });
  });

  it.each([-4, 4])('tolerates a clock skew of %i minutes', async (minutes) => {
    const now = Math.floor(Date.now() / 1000) + minutes * minute;
    respondWith(openId.idToken(claims({ iat: now, nbf: now, exp: now + 1 })));
    await expect(aProvider().finish(callbackQuery, attempt)).resolves.toMatchObject({ subject: 'ada' });
  });

  const now = Math.floor(Date.now() / 1000);
  it.each([
    ['for another client', { aud: 'another' }],
    ['from another issuer', { iss: 'https://login.example.com' }],
    ['from another attempt', { nonce: 'another' }],
    ['that has expired', { iat: now - 20 * minute, exp: now - 10 * minute }],
  ])('rejects a token %s', async (_label, invalidClaims) => {
    respondWith(openId.idToken(claims(invalidClaims)));
    await expect(aProvider().finish(callbackQuery, attempt)).rejects.toMatchObject({
      code: 'sign-in-refused',
      detail: { detail: expect.stringContaining('is not valid for this sign-in') },
    });
  });

  it('reports a clock skew of more than five minutes', async () => {
    respondWith(openId.idToken(claims({ iat: now - 61 * minute, exp: now - 60 * minute })));
    await expect(aProvider().finish(callbackQuery, attempt)).rejects.toMatchObject({
      detail: { detail: expect.stringContaining("its clock differs from this node's") },
    });
  });

  it('rejects a token signed with an unknown key', async () => {
    respondWith(openId.idToken(claims(), { isForged: true }));
    await expect(aProvider().finish(callbackQuery, attempt)).rejects.toMatchObject({ code: 'sign-in-refused' });
  });

  it('fails if discovery returns a different issuer', async () => {
    openId.metadata = { issuer: 'https://login.example.com' };
    respondWith(openId.idToken(claims()));
    await expect(aProvider().finish(callbackQuery, attempt)).rejects.toMatchObject({
      code: 'provider-away',
      detail: { detail: expect.stringContaining('issuer is "https://login.example.com"') },
    });
    openId.metadata = {};
  });

  it('reports the URL and status code if there is no discovery document', async () => {
    const oidcIssuer = `${openId.issuer}/realms/misspelt`;
    const expectedDetail = `404 from ${oidcIssuer}/.well-known/openid-configuration`;
    await expect(aProvider({ oidcIssuer }).begin('/console/')).rejects.toMatchObject({
      code: 'provider-away',
      detail: { detail: expect.stringContaining(expectedDetail) },
    });
  });

  it('enforces required claims, including list claims and claims that only userinfo returns', async () => {
    const provider = aProvider({ oidcRequire: [['department', 'shop']] });
    respondWith(openId.idToken(claims()));
    openId.userinfo = { sub: 'ada', department: ['bank', 'shop'] };
    await expect(provider.finish(callbackQuery, attempt)).resolves.toMatchObject({ subject: 'ada' });
    openId.userinfo = { sub: 'ada', department: 'bank' };
    await expect(provider.finish(callbackQuery, attempt)).rejects.toMatchObject({
      detail: { detail: 'Your account must have the claim department with the value shop to sign in.' },
    });
  });

  it('reports the provider as unavailable if the token endpoint fails', async () => {
    openId.tokens = () => ({ status: 502, body: {} });
    await expect(aProvider().finish(callbackQuery, attempt)).rejects.toMatchObject({ code: 'provider-away' });
  });
});

describe('an account check', () => {
  const renew = (overrides?: Parameters<typeof aProvider>[0]) => aProvider(overrides).renew('refresh');
  beforeEach(() => (openId.userinfo = { sub: 'ada', email: 'ada@example.com' }));
  afterEach(() => {
    openId.metadata = {};
    openId.unavailablePath = undefined;
  });

  it('reads the groups from userinfo if there is no ID token', async () => {
    openId.userinfo = { sub: 'ada', email: 'ada@example.com', groups: ['payments'] };
    respondWith(undefined);
    await expect(renew()).resolves.toEqual({ outcome: 'confirmed', groups: ['payments'], refreshToken: 'refresh' });
  });

  it('treats a missing groups claim as no groups only if there is an ID token', async () => {
    respondWith(undefined, { refresh_token: 'next' });
    await expect(renew()).resolves.toEqual({ outcome: 'confirmed', groups: 'not-sent', refreshToken: 'next' });
    respondWith(openId.idToken(claims({ groups: undefined })));
    await expect(renew()).resolves.toMatchObject({ outcome: 'confirmed', groups: [] });
  });

  it('rejects the account on invalid_grant, or if a required claim has changed or is missing', async () => {
    openId.tokens = () => ({ status: 400, body: { error: 'invalid_grant' } });
    await expect(renew()).resolves.toMatchObject({ outcome: 'rejected' });
    for (const hd of ['elsewhere.example', undefined]) {
      respondWith(openId.idToken(claims({ hd })));
      await expect(renew({ oidcRequire: [['hd', 'example.com']] })).resolves.toMatchObject({ outcome: 'rejected' });
    }
  });

  it('does not let groups that cannot be read satisfy a required claim', async () => {
    const settings = { oidcRequire: [['groups', 'shop']] } as const;
    respondWith(openId.idToken(claims({ groups: undefined, _claim_names: { groups: 'src1' } })));
    await expect(renew(settings)).resolves.toMatchObject({ outcome: 'rejected' });
    await expect(aProvider(settings).finish(callbackQuery, attempt)).rejects.toThrow(/groups cannot be read/);
  });

  it('does not require claims about how the user authenticated', async () => {
    respondWith(openId.idToken(claims({ acr: '0' })));
    await expect(renew({ oidcRequire: [['acr', 'mfa']] })).resolves.toMatchObject({ outcome: 'confirmed' });
  });

  it.each([
    [400, 'temporarily_unavailable', true],
    [503, undefined, true],
    [500, 'unknown_error', true],
    [500, 'invalid_request', false],
    [400, 'invalid_request', false],
    [400, 'interaction_required', false],
  ])('fails on status %i with error %s (outage: %s)', async (status, error, isOutage) => {
    openId.tokens = () => ({ status, body: { error } });
    await expect(renew()).resolves.toMatchObject({ outcome: 'failed', failure: { error, isOutage } });
  });

  it('returns the rotated refresh token even if the signing keys cannot be loaded', async () => {
    openId.metadata = { jwks_uri: `${openId.issuer}/missing` };
    respondWith(openId.idToken(claims()), { refresh_token: 'next' });
    await expect(renew()).resolves.toMatchObject({ outcome: 'failed', refreshToken: 'next' });
  });

  it.each([
    ['/jwks', 'rotated', { refresh_token: 'next' }, 'next'],
    ['/jwks', 'unchanged', {}, 'refresh'],
    ['/me', 'rotated', { refresh_token: 'next' }, 'next'],
  ])(
    'reports unreadable groups if %s is unavailable and the token is %s',
    async (path, _label, overrides, refreshToken) => {
      openId.unavailablePath = path;
      respondWith(openId.idToken(claims({ groups: undefined })), overrides);
      const expected = { outcome: 'confirmed', refreshToken, groups: 'unavailable' };
      await expect(renew()).resolves.toMatchObject(expected);
    },
  );

  it.each([
    ['the groups', { email: undefined }, ['shop/developers']],
    ['an overage pointer', { groups: undefined, _claim_names: { groups: 'src1' } }, 'too-many'],
  ])('relies on an ID token with %s if userinfo is unavailable', async (_label, overrides, groups) => {
    openId.unavailablePath = '/me';
    respondWith(openId.idToken(claims(overrides)));
    await expect(renew()).resolves.toMatchObject({ outcome: 'confirmed', groups });
  });

  it('does not treat a 404 or a different issuer in discovery as an outage', async () => {
    openId.metadata = { issuer: 'https://login.example.com' };
    for (const settings of [{}, { oidcIssuer: `${openId.issuer}/realms/misspelt` }]) {
      await expect(renew(settings)).resolves.toMatchObject({ outcome: 'failed', failure: { isOutage: false } });
      await expect(aProvider(settings).detectOutage()).resolves.toBeUndefined();
    }
  });

  it('treats a 503 in discovery as an outage', async () => {
    openId.unavailablePath = '/.well-known/openid-configuration';
    await expect(renew()).resolves.toMatchObject({ outcome: 'failed', failure: { isOutage: true } });
  });

  it('reports an outage if the provider is unreachable', async () => {
    const stopped = await SigningProvider.start();
    await stopped.close();
    openId.metadata = { token_endpoint: `${stopped.issuer}/token` };
    for (const settings of [{}, { oidcIssuer: stopped.issuer }])
      await expect(renew(settings)).resolves.toMatchObject({ outcome: 'failed', failure: { isOutage: true } });
  });
});

it("takes the outbound proxy's refusal for an outage, so that no account is suspended", async () => {
  const proxy = await ScriptedProxy.start();
  proxy.mode = 'refusing';
  const provider = aProvider({ oidcIssuer: 'https://login.test', outboundProxy: `http://ada:secret@${proxy.host}` });
  const renewal = await provider.renew('token');
  const message = expect.stringContaining(
    `through the proxy http://${proxy.host}: the proxy refused the connection: 407`,
  );
  await proxy.close();
  expect(renewal).toMatchObject({ outcome: 'failed', failure: { isOutage: true, message } });
});
