import { hash, randomBytes } from 'node:crypto';
import { ApiClient } from '../../support/http/api-client';
import type { SsoSetup } from '../../support/access/sso-setup';
import { eventually } from '../../support/common/eventually';
import { PlainBrowser } from '../../support/access/plain-browser';
import type { Created, Seeder } from './seeder';

interface SsoUser {
  readonly id: string;
  readonly authorization: string;
  readonly apiToken: string;
}

export interface SsoCredentials {
  /** Each user's API token, by their subject at the identity provider. */
  readonly apiTokens: { readonly developer: string; readonly operator: string; readonly leaver: string };
  /** Every refresh token that the identity provider has issued. */
  readonly refreshTokens: readonly string[];
}

export interface SeededSso {
  readonly projectId: string;
  readonly users: readonly string[];
  readonly credentials: SsoCredentials;
}

async function signIn(sso: SsoSetup, login: string, browser = new PlainBrowser()): Promise<SsoUser> {
  await sso.signIn(browser, login);
  const { user, accessToken } = await sso.sessionOf(browser);
  if (!user) throw new Error(`${login} could not sign in with SSO`);
  const authorization = `Bearer ${accessToken}`;
  const body = { name: `CI of ${login}`, expiresInDays: 365 };
  const created = await new ApiClient(sso.url).send<{ token: string }>('POST', `/v1/users/${user.id}/tokens`, body, {
    authorization,
  });
  if (created.status !== 201) throw new Error(`${login} got no API token: ${JSON.stringify(created.body)}`);
  return { id: user.id, authorization, apiToken: created.body.token };
}

/** Seeds a user who signs in two days before the rest of the scenario, and is then removed at the identity provider. */
export async function seedLeaver(sso: SsoSetup): Promise<SsoUser> {
  sso.provider.accounts.set('leaver', { email: 'leaver@example.com', name: 'Lee Ver', groups: ['developers'] });
  const leaver = await signIn(sso, 'leaver');
  sso.provider.accounts.delete('leaver');
  return leaver;
}

/** Seeds SSO users with group roles: a new user, a system administrator, a linked user, and one who has left. */
export async function seedSso(seeder: Seeder, sso: SsoSetup, leaver: SsoUser): Promise<SeededSso> {
  const { admin } = seeder;
  await eventually('the node has noticed the removed user', async () => {
    const { items } = await admin.call<{ items: readonly unknown[] }>('GET', '/v1/audit?command=account.suspend');
    return items.length > 0;
  });

  const { id: projectId } = await seeder.project('intranet');
  const groupRoles = `/v1/projects/${projectId}/group-roles`;
  for (const group of ['developers', 'Büro / 営業', 'contractors'])
    await seeder.change('POST', groupRoles, { group, role: 'viewer' });
  await seeder.change('PATCH', `${groupRoles}?group=developers`, { role: 'editor' });
  await seeder.change('DELETE', `${groupRoles}?group=contractors`);

  const { accounts } = sso.provider;
  accounts.set('developer', { email: 'dev@example.com', name: 'Dev 🛠', groups: ['developers', 'Büro / 営業'] });
  accounts.set('operator', { email: 'operator@example.com', groups: ['operators'] });
  accounts.set('linked', { email: 'linked@example.com', email_verified: true, groups: ['Büro / 営業'] });
  const developer = await signIn(sso, 'developer');
  const operator = await signIn(sso, 'operator');

  const password = 'a password from before SSO';
  const linked = await admin.call<Created>('POST', '/v1/users', { email: 'linked@example.com', password });
  const browser = new PlainBrowser();
  await sso.signIn(browser, 'linked');
  const link = await sso.link(browser, password);
  if (!link.ok) throw new Error(`the account was not linked: ${await link.text()}`);

  // One `cg login` has completed, and another has been authorized but not redeemed.
  const allowLogin = async (machine: string, isLocal = false): Promise<string> => {
    const secret = randomBytes(32).toString('base64url');
    const code = hash('sha256', secret, 'hex').slice(0, 15);
    await seeder.change(
      'POST',
      '/v1/auth/grants',
      { code, machine, isLocal },
      { authorization: developer.authorization },
    );
    return secret;
  };
  await admin.call('POST', '/v1/auth/exchange', { secret: await allowLogin('laptop') });
  await allowLogin('desktop', true);

  return {
    projectId,
    users: [developer, operator, leaver, linked].map(({ id }) => id),
    credentials: {
      apiTokens: { developer: developer.apiToken, operator: operator.apiToken, leaver: leaver.apiToken },
      refreshTokens: sso.provider.refreshTokens,
    },
  };
}
