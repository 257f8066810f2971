import { PinoLogger } from 'nestjs-pino';
import { MockProvider } from '../../support/access/mock-provider';
import { PlainBrowser } from '../../support/access/plain-browser';
import { type ProviderProfile, providerProfiles } from '../../support/access/provider-profiles';
import { fullAccess, noAccess, SsoWorld } from '../../support/access/sso-world';

let sso: SsoWorld<MockProvider>;

function useProvider(profile: ProviderProfile, variables: Readonly<Record<string, string>> = {}): void {
  beforeAll(async () => (sso = await SsoWorld.start(() => MockProvider.start(profile), variables)));
  afterEach(() => jest.restoreAllMocks());
  afterAll(() => sso?.close());
}

describe('with a provider that never issues refresh tokens', () => {
  useProvider({ ...providerProfiles.okta, issuesRefreshToken: () => false });

  it('retries once with a consent prompt, then warns administrators', async () => {
    const warn = jest.spyOn(PinoLogger.prototype, 'warn');
    const browser = new PlainBrowser();
    const { login } = sso.sso.anAccount({ groups: ['operators'] });
    await sso.sso.signIn(browser, login);
    await sso.sso.signIn(browser, login);
    expect(sso.provider.authorizations.map((request) => request.get('prompt'))).toEqual([null, 'consent', null]);
    expect(warn).toHaveBeenCalledWith(expect.anything(), expect.stringContaining('no refresh token'));
    expect(await sso.sso.sessionOf(browser)).toMatchObject({ shortSessions: 1, renewIn: expect.any(Number) });
    expect(await sso.sso.newSession(sso.sso.anAccount().login)).not.toHaveProperty('shortSessions');
  });

  it('ends a session within 20 minutes unless the user signs in again', async () => {
    const [leaver, stayer] = [await sso.aUser(), await sso.aUser()];
    await sso.advanceClock(12);
    await sso.sso.newSession(stayer.login);
    await sso.advanceClock(8);
    expect([await sso.accessOf(leaver), await sso.accessOf(stayer)]).toEqual([noAccess, fullAccess]);
  });
});

describe('without OIDC_REQUIRE', () => {
  useProvider(providerProfiles.okta, { OIDC_REQUIRE: '' });

  it('creates no user, and names the setting', async () => {
    const { login, email } = sso.sso.anAccount();
    const redirect = await sso.sso.signIn(new PlainBrowser(), login);
    expect(redirect.searchParams.get('why')).toMatch(
      /^Only existing users can sign in, because OIDC_REQUIRE is not set/,
    );
    expect((await sso.world.asAdmin('get', `/v1/users?q=${email}`)).body.items).toEqual([]);
  });

  it('lets an existing user link their account and sign in', async () => {
    const { login, email } = sso.sso.anAccount();
    const { userId, password } = await sso.world.aUser({ email });
    const browser = new PlainBrowser();
    await sso.sso.signIn(browser, login);
    expect((await sso.sso.link(browser, password)).status).toBe(200);
    expect((await sso.sso.newSession(login)).user).toMatchObject({ id: userId });
  });
});

describe('with Entra', () => {
  useProvider(providerProfiles.entra, { OIDC_REQUIRE: 'roles=user' });

  it('grants nothing for groups that are too many for the token, and tells the user why', async () => {
    const user = await sso.aUser({ roles: ['user'], groups: ['operators'] });
    const setGroups = (groups: readonly string[]) =>
      sso.provider.accounts.set(user.login, { email: user.email, roles: ['user'], groups });
    const me = async () => (await sso.world.as(user.cli, 'get', '/v1/auth/me').expect(200)).body;
    const withoutGroups = { isAdmin: false, groupsWarning: expect.stringContaining('You are in more groups') };
    const tooMany = Array.from({ length: 201 }, (_, index) => `group-${index}`);
    setGroups(tooMany);
    await sso.advanceClock(12);
    expect(await me()).toMatchObject(withoutGroups);

    setGroups(['operators']);
    await sso.advanceClock(12);
    expect(await me()).toMatchObject({ isAdmin: true });
    expect(await me()).not.toHaveProperty('groupsWarning');

    setGroups(tooMany);
    await sso.sso.newSession(user.login);
    expect(await me()).toMatchObject(withoutGroups);
  });

  it('suspends a user whose required claim is no longer sent', async () => {
    const user = await sso.aUser({ roles: ['user'] });
    sso.provider.accounts.set(user.login, { email: user.email });
    await sso.advanceClock(20);
    expect((await sso.accessOf(user)).console).toBe(401);
  });
});

describe('with a provider that accepts the client secret only by HTTP Basic', () => {
  const profile = { ...providerProfiles.dex, clientAuthentication: ['client_secret_basic'] };
  useProvider(profile, { OIDC_SCOPES: 'email, offline_access' });

  it('follows the discovery document, and requests the scopes of OIDC_SCOPES', async () => {
    const user = await sso.aUser();
    expect(sso.provider.authorizations[0]?.get('scope')).toBe('openid email offline_access');
    await sso.advanceClock(20, 5);
    expect(await sso.accessOf(user)).toEqual(fullAccess);
  });
});

describe('with a scope that the provider rejects', () => {
  useProvider(providerProfiles.gitlab, { OIDC_SCOPES: 'openid email offline_access' });

  it('shows the error code, and logs the description', async () => {
    const warn = jest.spyOn(PinoLogger.prototype, 'warn');
    const redirect = await sso.sso.signIn(new PlainBrowser(), sso.sso.anAccount().login);
    expect(redirect.searchParams.get('why')).toMatch(/invalid_scope.*OIDC_SCOPES/);
    expect(redirect.href).not.toContain('Unknown');
    const logged = expect.objectContaining({ error: 'invalid_scope', description: 'Unknown: offline_access' });
    expect(warn).toHaveBeenCalledWith(logged, expect.any(String));
  });
});
