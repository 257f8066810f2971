import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { fullAccess, noAccess, type SsoUser, SsoWorld } from '../../support/access/sso-world';
import { KeycloakServer } from './keycloak-server';

describeUnless(withoutTools('java', 'mvn'), 'SSO with a real Keycloak', () => {
  let sso: SsoWorld<KeycloakServer>;
  beforeAll(async () => (sso = await SsoWorld.start((publicUrl) => KeycloakServer.start(publicUrl))), 900_000);
  afterAll(() => sso?.close());

  async function anAdmin(): Promise<SsoUser> {
    const person = sso.sso.anAccount({ groups: ['operators'] });
    await sso.provider.save(person.login);
    const user = await sso.signIn(person);
    expect(await sso.isAdmin(user)).toBe(true);
    return user;
  }

  it('revokes all access of deleted and disabled users within 20 minutes, without affecting other users', async () => {
    const [deleted, disabled, remaining] = [await anAdmin(), await anAdmin(), await anAdmin()];
    await sso.provider.remove(deleted.login);
    await sso.provider.disable(disabled.login);
    await sso.advanceClock(20);
    expect([await sso.accessOf(deleted), await sso.accessOf(disabled)]).toEqual([noAccess, noAccess]);
    await sso.advanceClock(60, 5);
    expect([await sso.accessOf(remaining), await sso.isAdmin(remaining)]).toEqual([fullAccess, true]);
  });

  it("removes the roles of a user's last group within 20 minutes, or at the next sign-in", async () => {
    const [idle, active] = [await anAdmin(), await anAdmin()];
    for (const { login } of [idle, active]) await sso.provider.leaveGroups(login);
    await sso.sso.newSession(active.login);
    expect(await sso.isAdmin(active)).toBe(false);
    await sso.advanceClock(20);
    expect([await sso.accessOf(idle), await sso.isAdmin(idle)]).toEqual([fullAccess, false]);
  });

  it('suspends the API tokens of a user whose offline token is revoked, until the next sign-in', async () => {
    const user = await anAdmin();
    await sso.provider.revokeOfflineTokens(user.login);
    await sso.advanceClock(20);
    expect(await sso.accessOf(user)).toEqual(noAccess);
    await sso.sso.newSession(user.login);
    expect(await sso.isAdmin(user)).toBe(true);
  });
});
