import { PasswordReset } from '../../../apps/server/src/access/password-changes/password-reset';
import { MockProvider } from '../../support/access/mock-provider';
import { PlainBrowser } from '../../support/access/plain-browser';
import { expectProblem } from '../../support/http/problem';
import { providerProfiles } from '../../support/access/provider-profiles';
import { type SsoUser, SsoWorld } from '../../support/access/sso-world';

let sso: SsoWorld<MockProvider>;
const password = 'correct horse battery';

beforeAll(async () => (sso = await SsoWorld.start(() => MockProvider.start(providerProfiles.keycloak))));
afterAll(() => sso?.close());

describe('a system administrator who was removed at the identity provider', () => {
  async function aRemovedAdmin(): Promise<SsoUser> {
    const person = sso.sso.anAccount();
    await sso.world.aUser({ email: person.email, isAdmin: true });
    const browser = new PlainBrowser();
    await sso.sso.signIn(browser, person.login);
    expect((await sso.sso.link(browser, password)).status).toBe(200);
    const user = await sso.signIn(person);
    sso.provider.accounts.delete(user.login);
    await sso.advanceClock(20);
    return user;
  }

  it('does not count a suspended administrator in the last-admin check', async () => {
    await aRemovedAdmin();
    const { id } = (await sso.world.asAdmin('get', '/v1/auth/me').expect(200)).body;
    const demoted = await sso.world.asAdmin('patch', `/v1/users/${id}`).send({ isAdmin: false });
    expect(expectProblem(demoted, 409, 'last-admin').detail).toContain('suspended');
    expectProblem(await sso.world.asAdmin('delete', `/v1/users/${id}`), 409, 'last-admin');
  });

  it('rejects the password of a removed system administrator', async () => {
    const { email } = await aRemovedAdmin();
    const response = await sso.world.http('post', '/v1/auth/login').send({ email, password });
    expect(expectProblem(response, 403, 'forbidden').detail).toContain('suspended');
  });

  it.each<[string, (user: SsoUser, password: string) => Promise<unknown>]>([
    ['an admin', ({ id }, password) => sso.world.asAdmin('patch', `/v1/users/${id}`).send({ password }).expect(200)],
    [
      'reset-password',
      ({ email }, password) => sso.world.app.get(PasswordReset).reset({ email, password, revokeTokens: false }),
    ],
  ])(
    'unlinks a suspended user and deletes their API tokens when %s sets a new password',
    async (_label, setPassword) => {
      const user = await aRemovedAdmin();
      await setPassword(user, 'a brand new passphrase');
      await sso.advanceClock(20, 5);
      const session = await sso.world.logIn(user.email, 'a brand new passphrase');
      await sso.world.as(session, 'get', '/v1/users').expect(200);
      expect(await sso.accessOf(user)).toMatchObject({ apiToken: 401 });
      const { body } = await sso.world.as(session, 'get', `/v1/users/${user.id}/tokens`).expect(200);
      expect(body.items).toEqual([]);
    },
  );
});

it('lists the admin group in the access review, because its members need not have signed in', async () => {
  const { id } = await sso.world.aProject();
  const { body } = await sso.world.asAdmin('get', `/v1/access-review?project=${id}`).expect(200);
  expect(body.items[0].access).toContainEqual({ kind: 'group', name: 'operators', role: 'admin', via: 'system-admin' });
});
