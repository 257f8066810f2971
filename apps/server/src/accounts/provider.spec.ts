import { SigningProvider } from '../../../../test/support/signing-provider';
import type { Attempt } from './provider';
import { Provider } from './provider';

const attempt: Attempt = { state: 'the state', nonce: 'the nonce', verifier: 'v'.repeat(43), to: '/console/' };
const back = '?code=one&state=the+state&session_state=of-its-own';
const minute = 60;

let openId: SigningProvider;
beforeAll(async () => (openId = await SigningProvider.start()));
afterAll(() => openId.close());

const aProvider = (more: Partial<ConstructorParameters<typeof Provider>[0]> = {}): Provider =>
  new Provider(
    {
      ...{ oidcIssuer: openId.issuer, oidcClientId: 'config-guardian', oidcClientSecret: 'a secret' },
      ...{ oidcGroupsClaim: 'groups', oidcRequire: null, oidcScopes: null, publicUrl: 'https://config.example.com' },
      ...more,
    },
    { warn: () => undefined },
  );

function claims(more: object = {}): object {
  const now = Math.floor(Date.now() / 1000);
  return {
    ...{ iss: openId.issuer, aud: 'config-guardian', sub: 'ada', nonce: 'the nonce', iat: now, exp: now + minute },
    ...{ email: 'Ada@Example.com', name: 'Ada', groups: ['shop/developers'], ...more },
  };
}

function answerWith(idToken: string | undefined, more: object = {}): void {
  const body = { access_token: 'access', token_type: 'Bearer', ...(idToken !== undefined && { id_token: idToken }) };
  openId.tokens = () => ({ body: { ...body, ...more } });
}

describe('somebody who comes back from the provider', () => {
  it('is who the provider says', async () => {
    answerWith(openId.idToken(claims()), { refresh_token: 'refresh' });
    await expect(aProvider().finish(back, attempt)).resolves.toEqual({
      ...{ issuer: openId.issuer, subject: 'ada', email: 'ada@example.com', name: 'Ada' },
      ...{ groups: ['shop/developers'], refreshToken: 'refresh' },
    });
  });

  it.each([-4, 4])('is let in although the clocks are %i minutes apart', async (minutes) => {
    const now = Math.floor(Date.now() / 1000) + minutes * minute;
    answerWith(openId.idToken(claims({ iat: now, nbf: now, exp: now + 1 })));
    await expect(aProvider().finish(back, attempt)).resolves.toMatchObject({ subject: 'ada' });
  });

  const now = Math.floor(Date.now() / 1000);
  it.each([
    ['for another client', { aud: 'another' }],
    ['of another provider', { iss: 'https://login.example.com' }],
    ['of another attempt', { nonce: 'another' }],
    ['that has expired', { iat: now - 20 * minute, exp: now - 10 * minute }],
  ])('is refused with a token %s', async (_what, wrong) => {
    answerWith(openId.idToken(claims(wrong)));
    await expect(aProvider().finish(back, attempt)).rejects.toMatchObject({
      ...{ code: 'sign-in-refused', detail: { detail: expect.stringContaining('is not valid for this sign-in') } },
    });
  });

  it('reads of clocks that differ by more than five minutes', async () => {
    answerWith(openId.idToken(claims({ iat: now - 61 * minute, exp: now - 60 * minute })));
    await expect(aProvider().finish(back, attempt)).rejects.toMatchObject({
      detail: { detail: expect.stringContaining("its clock differs from this node's") },
    });
  });

  it('is refused with a token that somebody else has signed', async () => {
    answerWith(openId.idToken(claims(), { isForged: true }));
    await expect(aProvider().finish(back, attempt)).rejects.toMatchObject({ code: 'sign-in-refused' });
  });

  it('is not asked after at a provider that calls itself another', async () => {
    openId.metadata = { issuer: 'https://login.example.com' };
    answerWith(openId.idToken(claims()));
    await expect(aProvider().finish(back, attempt)).rejects.toMatchObject({
      ...{
        code: 'provider-away',
        detail: { detail: expect.stringContaining('issuer is "https://login.example.com"') },
      },
    });
    openId.metadata = {};
  });

  it('reads which address has answered what, if nobody provides accounts there', async () => {
    const oidcIssuer = `${openId.issuer}/realms/misspelt`;
    const answer = `404 from ${oidcIssuer}/.well-known/openid-configuration`;
    await expect(aProvider({ oidcIssuer }).begin('/console/')).rejects.toMatchObject({
      ...{ code: 'provider-away', detail: { detail: expect.stringContaining(answer) } },
    });
  });

  it('is refused without a claim that every account needs, which may be in a list or only in what is asked for', async () => {
    const provider = aProvider({ oidcRequire: [['department', 'shop']] });
    answerWith(openId.idToken(claims()));
    openId.userinfo = { sub: 'ada', department: ['bank', 'shop'] };
    await expect(provider.finish(back, attempt)).resolves.toMatchObject({ subject: 'ada' });
    openId.userinfo = { sub: 'ada', department: 'bank' };
    await expect(provider.finish(back, attempt)).rejects.toMatchObject({
      detail: { detail: 'Accounts need the claim department with the value shop here.' },
    });
  });

  it('is told to come again when the provider fails', async () => {
    openId.tokens = () => ({ status: 502, body: {} });
    await expect(aProvider().finish(back, attempt)).rejects.toMatchObject({ code: 'provider-away' });
  });
});

describe('a renewal', () => {
  const renew = (more?: Parameters<typeof aProvider>[0]) => aProvider(more).renew('refresh');
  beforeEach(() => (openId.userinfo = { sub: 'ada', email: 'ada@example.com' }));
  afterEach(() => {
    openId.metadata = {};
    openId.unavailablePath = undefined;
  });

  it('reads the groups from userinfo if there is no ID token', async () => {
    openId.userinfo = { sub: 'ada', email: 'ada@example.com', groups: ['payments'] };
    answerWith(undefined);
    await expect(renew()).resolves.toEqual({ outcome: 'confirmed', groups: ['payments'], refreshToken: 'refresh' });
  });

  it('takes a missing groups claim for no groups only if there is an ID token', async () => {
    answerWith(undefined, { refresh_token: 'next' });
    await expect(renew()).resolves.toEqual({ outcome: 'confirmed', groups: null, refreshToken: 'next' });
    answerWith(openId.idToken(claims({ groups: undefined })));
    await expect(renew()).resolves.toMatchObject({ outcome: 'confirmed', groups: [] });
  });

  it('is rejected by invalid_grant, and by a required claim that has changed or is gone', async () => {
    openId.tokens = () => ({ status: 400, body: { error: 'invalid_grant' } });
    await expect(renew()).resolves.toMatchObject({ outcome: 'rejected' });
    for (const hd of ['elsewhere.example', undefined]) {
      answerWith(openId.idToken(claims({ hd })));
      await expect(renew({ oidcRequire: [['hd', 'example.com']] })).resolves.toMatchObject({ outcome: 'rejected' });
    }
  });

  it('does not require claims about how the user authenticated', async () => {
    answerWith(openId.idToken(claims({ acr: '0' })));
    await expect(renew({ oidcRequire: [['acr', 'mfa']] })).resolves.toMatchObject({ outcome: 'confirmed' });
  });

  it.each([
    [400, 'temporarily_unavailable', true],
    [503, undefined, true],
    [500, 'unknown_error', true],
    [500, 'invalid_request', false],
    [400, 'invalid_request', false],
    [400, 'interaction_required', false],
  ])('fails on status %i with %s; an outage: %s', async (status, error, isOutage) => {
    openId.tokens = () => ({ status, body: { error } });
    await expect(renew()).resolves.toMatchObject({ outcome: 'failed', failure: { error, isOutage } });
  });

  it('returns the rotated refresh token even if the signing keys cannot be loaded', async () => {
    openId.metadata = { jwks_uri: `${openId.issuer}/missing` };
    answerWith(openId.idToken(claims()), { refresh_token: 'next' });
    await expect(renew()).resolves.toMatchObject({ outcome: 'failed', refreshToken: 'next' });
  });

  it.each([
    ['/jwks', 'rotated', { refresh_token: 'next' }, 'next'],
    ['/jwks', 'unchanged', {}, 'refresh'],
    ['/me', 'rotated', { refresh_token: 'next' }, 'next'],
  ])('reports unreadable groups if %s is unavailable and the token is %s', async (path, _how, more, refreshToken) => {
    openId.unavailablePath = path;
    answerWith(openId.idToken(claims({ groups: undefined })), more);
    const expected = { outcome: 'confirmed', refreshToken, groups: null, areGroupsUnreadable: true };
    await expect(renew()).resolves.toMatchObject(expected);
  });

  it.each([
    ['the groups', { email: undefined }, ['shop/developers']],
    ['an overage pointer', { groups: undefined, _claim_names: { groups: 'src1' } }, null],
  ])('relies on an ID token with %s if userinfo is unavailable', async (_what, more, groups) => {
    openId.unavailablePath = '/me';
    answerWith(openId.idToken(claims(more)));
    await expect(renew()).resolves.toMatchObject({ outcome: 'confirmed', groups, areGroupsUnreadable: false });
  });

  it('does not take a 404 or another issuer in discovery for an outage', async () => {
    openId.metadata = { issuer: 'https://login.example.com' };
    for (const settings of [{}, { oidcIssuer: `${openId.issuer}/realms/misspelt` }]) {
      await expect(renew(settings)).resolves.toMatchObject({ outcome: 'failed', failure: { isOutage: false } });
      await expect(aProvider(settings).detectOutage()).resolves.toBeUndefined();
    }
  });

  it('takes a 503 in discovery for an outage', async () => {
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
