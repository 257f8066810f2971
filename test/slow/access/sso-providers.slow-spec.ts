import type { TestProvider } from '../../support/access/sso-setup';
import { sampleUnlessNightly } from '../../support/runner/cases';
import { IdentityProvider } from '../../support/access/identity-provider';
import { MockProvider } from '../../support/access/mock-provider';
import { providerProfiles } from '../../support/access/provider-profiles';
import { fullAccess, noAccess, SsoWorld } from '../../support/access/sso-world';

interface Case {
  readonly name: string;
  readonly start: (publicUrl: string) => Promise<TestProvider>;
  readonly hasGroups: boolean;
}

const cases: readonly Case[] = [
  { name: 'oidc-provider', start: (publicUrl) => IdentityProvider.start(publicUrl), hasGroups: true },
  ...Object.entries(providerProfiles).map(([name, profile]) => ({
    name: `a mock of ${name}`,
    start: () => MockProvider.start(profile),
    hasGroups: profile.groupsIn.length > 0,
  })),
];

// Google has its own way to issue refresh tokens, and Dex reports a removed user with status 500.
const sample = sampleUnlessNightly(cases, ({ name }) => /oidc-provider|google|dex/.test(name));

describe.each(sample)('SSO with $name', ({ start, hasGroups }) => {
  let sso: SsoWorld<TestProvider>;
  beforeAll(async () => (sso = await SsoWorld.start(start)));
  afterAll(() => sso?.close());

  it('revokes all access of a removed user within 20 minutes, without affecting other users', async () => {
    const [leaver, stayer] = [await sso.aUser({ groups: ['operators'] }), await sso.aUser({ groups: ['operators'] })];
    sso.provider.accounts.delete(leaver.login);
    await sso.advanceClock(20);
    expect(await sso.accessOf(leaver)).toEqual(noAccess);
    await sso.advanceClock(40, 5);
    expect(await sso.accessOf(leaver)).toEqual(noAccess);
    expect(await sso.accessOf(stayer)).toEqual(fullAccess);
    expect(await sso.isAdmin(stayer)).toBe(hasGroups);
  });

  if (!hasGroups) return;

  it("removes the roles of a user's last group within 20 minutes, or at the next sign-in", async () => {
    const [idle, active] = [await sso.aUser({ groups: ['operators'] }), await sso.aUser({ groups: ['operators'] })];
    for (const { login, email } of [idle, active]) sso.provider.accounts.set(login, { email });
    await sso.sso.newSession(active.login);
    expect([await sso.isAdmin(idle), await sso.isAdmin(active)]).toEqual([true, false]);
    await sso.advanceClock(20);
    expect(await sso.isAdmin(idle)).toBe(false);
    expect(await sso.accessOf(idle)).toEqual(fullAccess);
  });
});
