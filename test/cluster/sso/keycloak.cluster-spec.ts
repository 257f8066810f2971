import { describeUnless, withoutTools } from '../../support/lacking';
import type { SsoUser } from '../../support/sso-world';
import { fullAccess, noAccess, SsoWorld } from '../../support/sso-world';
import { KeycloakServer } from './keycloak-server';

describeUnless(withoutTools('java', 'mvn'), 'SSO with a real Keycloak', () => {
  let sso: SsoWorld<KeycloakServer>;
  beforeAll(async () => (sso = await SsoWorld.start((publicUrl) => KeycloakServer.start(publicUrl))), 900_000);
  afterAll(() => sso?.close());

  async function anAdmin(): Promise<SsoUser> {
    const person = sso.company.aPerson({ groups: ['operators'] });
    await sso.provider.save(person.login);
    const user = await sso.signIn(person);
    expect(await sso.isAdmin(user)).toBe(true);
    return user;
  }

  it('revokes all access of deleted and disabled users within 20 minutes, without affecting other users', async () => {
    const [deleted, disabled, stayer] = [await anAdmin(), await anAdmin(), await anAdmin()];
    await sso.provider.remove(deleted.login);
    await sso.provider.disable(disabled.login);
    await sso.pass(20);
    expect([await sso.accessOf(deleted), await sso.accessOf(disabled)]).toEqual([noAccess, noAccess]);
    await sso.pass(60, 5);
    expect([await sso.accessOf(stayer), await sso.isAdmin(stayer)]).toEqual([fullAccess, true]);
  });

  it("removes the roles of a user's last group within 20 minutes, or at the next sign-in", async () => {
    const [idle, active] = [await anAdmin(), await anAdmin()];
    for (const { login } of [idle, active]) await sso.provider.leaveGroups(login);
    await sso.company.loginOf(active.login);
    expect(await sso.isAdmin(active)).toBe(false);
    await sso.pass(20);
    expect([await sso.accessOf(idle), await sso.isAdmin(idle)]).toEqual([fullAccess, false]);
  });

  it('suspends the API tokens of a user whose offline token is revoked, until the next sign-in', async () => {
    const user = await anAdmin();
    await sso.provider.revokeOfflineTokens(user.login);
    await sso.pass(20);
    expect(await sso.accessOf(user)).toEqual(noAccess);
    await sso.company.loginOf(user.login);
    expect(await sso.isAdmin(user)).toBe(true);
  });
});
