import { createHash, randomBytes } from 'node:crypto';
import { ConsensusNode } from '../../apps/server/src/storage/consensus/consensus-node';
import { SsoSetup } from '../support/access/sso-setup';
import { PlainBrowser } from '../support/access/plain-browser';
import { expectProblem } from '../support/http/problem';
import { aWorld, type World } from '../support/node/world';

let sso: SsoSetup;
let world: World;
beforeAll(async () => {
  sso = await SsoSetup.start();
  world = await aWorld({ ...sso.variables, OIDC_ADMIN_GROUP: 'operators' });
  sso.serve(world);
});
afterAll(async () => {
  await world?.close();
  await sso?.close();
});

const password = 'correct horse battery';

describe('SSO sign-in', () => {
  it('creates a user with no roles, who then gets the current roles of their groups', async () => {
    const browser = new PlainBrowser();
    const { login, email } = sso.anAccount({ name: 'Ada', groups: ['shop/developers'] });
    const redirect = await sso.signIn(browser, login, '/console/projects/x?tab=1');
    expect(`${redirect.pathname}${redirect.search}`).toBe('/console/projects/x?tab=1');
    const session = await sso.sessionOf(browser);
    expect(session.user).toMatchObject({ email, name: 'Ada', isAdmin: false });
    expect((await world.as(session, 'get', '/v1/projects').expect(200)).body.items).toEqual([]);

    const project = await world.aProject();
    const roles = `/v1/projects/${project.id}/group-roles`;
    const developers = { group: 'shop/developers', role: 'editor' };
    await world.asAdmin('post', roles).send(developers).expect(201);
    expectProblem(await world.asAdmin('post', roles).send(developers), 409, 'role-exists');
    const blank = await world.asAdmin('post', roles).send({ group: ' ', role: 'editor' });
    expect(expectProblem(blank, 400, 'validation-failed').detail).toBe('/group: must not be blank');
    expect((await world.as(session, 'get', '/v1/projects').expect(200)).body.items).toMatchObject([{ id: project.id }]);
    const permissions = await world.as(session, 'get', `/v1/projects/${project.id}/permissions`).expect(200);
    expect(permissions.body).toMatchObject({ role: 'editor', group: 'shop/developers' });
    const environments = `/v1/projects/${project.id}/environments`;
    const environment = await world.asAdmin('post', environments).send({ name: 'testing' }).expect(201);
    const inEnvironment = () => world.as(session, 'get', `/v1/projects/${environment.body.id}/permissions`);
    expect((await inEnvironment().expect(200)).body).toMatchObject({ role: 'editor', group: 'shop/developers' });
    const directRole = { email, role: 'viewer' };
    await world.asAdmin('post', `/v1/projects/${project.id}/roles`).send(directRole).expect(201);
    const listed = await world.as(session, 'get', `/v1/projects/${project.id}/roles`).expect(200);
    expect(listed.body.items).toMatchObject([{ ...directRole, higher: { group: 'shop/developers', role: 'editor' } }]);
    await world.asAdmin('delete', `/v1/projects/${project.id}/roles/${session.user?.id}`).expect(204);
    await world.asAdmin('delete', `${roles}?group=shop%2Fdevelopers`).expect(204);
    expectProblem(await world.as(session, 'get', `/v1/projects/${project.id}`), 404, 'project-not-found');
    expectProblem(await inEnvironment(), 404, 'project-not-found');
  });

  it('uses the groups of the latest sign-in (none if the claim is missing), and audits each change', async () => {
    const browser = new PlainBrowser();
    const { login, email } = sso.anAccount({ groups: ['payments'] });
    const isAdmin = async (groups?: readonly string[]): Promise<boolean | undefined> => {
      sso.provider.accounts.set(login, { email, ...(groups && { groups }) });
      await sso.signIn(browser, login);
      return (await sso.sessionOf(browser)).user?.isAdmin;
    };
    expect(await isAdmin(['payments'])).toBe(false);
    expect(await isAdmin(['payments', 'operators'])).toBe(true);
    expect(await isAdmin()).toBe(false);
    const { body } = await world.asAdmin('get', '/v1/audit?command=account.sign-in&limit=2').expect(200);
    expect(body.items.map(({ summary }: { summary: string }) => summary)).toEqual([
      'sign in with the company account, left "operators", "payments"',
      'sign in with the company account, joined "operators"',
    ]);
  });

  it("shows other users the provider's name, not the self-chosen one", async () => {
    const browser = new PlainBrowser();
    const { login, email } = sso.anAccount({ name: 'Ada Lovelace' });
    await sso.signIn(browser, login);
    const session = await sso.sessionOf(browser);
    const id = session.user?.id;
    await world.as(session, 'patch', `/v1/users/${id}`).send({ name: 'Grace Hopper' }).expect(200);
    const project = await world.aProject();
    await world.asAdmin('post', `/v1/projects/${project.id}/roles`).send({ email, role: 'editor' }).expect(201);
    const [colleague, outsider] = [await world.aMember(project, 'viewer'), await world.aUser()];
    const seenBy = async (reader: Pick<typeof colleague, 'accessToken'>) =>
      (await world.as(reader, 'get', `/v1/people?ids=${id},${colleague.userId}`).expect(200)).body.items;
    expect(await seenBy(colleague)).toEqual([{ id, name: 'Ada Lovelace' }]);
    expect(await seenBy(outsider)).toEqual([]);
    sso.provider.accounts.set(login, { email, name: 'Ada King' });
    await sso.signIn(browser, login);
    expect(await seenBy(colleague)).toEqual([{ id, name: 'Ada King' }]);
  });

  it('links an existing user after a password check, and then disables that password', async () => {
    const { login, email } = sso.anAccount();
    const before = await world.aUser({ email });
    const browser = new PlainBrowser();
    expect((await sso.signIn(browser, login)).searchParams.get('link')).toBe(email);
    expect((await sso.sessionOf(browser)).user).toBeNull();
    expect((await sso.link(browser, 'wrong')).status).toBe(401);
    expect((await sso.link(browser, password)).status).toBe(200);
    await sso.signIn(browser, login);
    expect((await sso.sessionOf(browser)).user).toMatchObject({ id: before.userId });
    await expect(world.logIn(email, password)).rejects.toThrow();
  });

  it("keeps a system administrator's password as a fallback for provider outages", async () => {
    const { login, email } = sso.anAccount();
    await world.aUser({ email, isAdmin: true });
    const browser = new PlainBrowser();
    await sso.signIn(browser, login);
    expect((await sso.link(browser, password)).status).toBe(200);
    await world.logIn(email, password);
  });

  it("ends the browser's previous session, and needs no password to rename the user or end their sessions", async () => {
    const browser = new PlainBrowser();
    const [first, other] = [sso.anAccount(), sso.anAccount()];
    await sso.signIn(browser, first.login);
    const previous = await sso.sessionOf(browser);
    await world.as(previous, 'get', '/v1/auth/me').expect(200);
    // A different user on the same machine, so the provider must prompt again.
    browser.clearCookies(sso.provider.issuer);
    await sso.signIn(browser, other.login);
    const current = await sso.sessionOf(browser);
    expect(current.user?.email).toBe(other.email);
    expectProblem(await world.as(previous, 'get', '/v1/auth/me'), 401, 'unauthenticated');
    const renamed = await world.as(current, 'patch', `/v1/users/${current.user?.id}`).send({ name: 'Ada' }).expect(200);
    expect(renamed.body.name).toBe('Ada');
    expect((await world.as(current, 'get', '/v1/auth/sessions')).body.items).toMatchObject([{ kind: 'sso' }]);
    await world.as(current, 'post', '/v1/auth/sessions/end').send({}).expect(204);
    expectProblem(await world.as(current, 'get', '/v1/auth/me'), 401, 'unauthenticated');
    expect((await sso.sessionOf(browser)).user).toBeNull();
  });
});

describe('an invalid SSO sign-in', () => {
  const reasonOf = (redirect: URL): string => {
    expect(redirect.searchParams.get('refused')).toBe('sign-in-refused');
    return redirect.searchParams.get('why') ?? '';
  };

  it('is rejected from another browser, with a forged state, or when replayed', async () => {
    const browser = new PlainBrowser();
    const callback = await sso.authenticate(browser, sso.anAccount().login);
    const rejectionReason = async (client: PlainBrowser, address: string): Promise<string> =>
      reasonOf(await sso.openCallback(client, address));
    expect(await rejectionReason(new PlainBrowser(), callback)).toContain(
      'has expired or was started in another browser',
    );
    expect(await rejectionReason(browser, callback.replace(/state=[^&]+/, 'state=forged'))).toContain(
      'has expired or was started in another browser',
    );
    expect((await sso.openCallback(browser, callback)).search).toBe('');
    expect(await rejectionReason(browser, callback)).toContain('has expired or was started in another browser');
  });

  it('is rejected if the authorization code was already used', async () => {
    const browser = new PlainBrowser();
    const { login } = sso.anAccount();
    const codeIn = (address: string): string => new URL(address).searchParams.get('code') ?? '';
    const first = await sso.authenticate(browser, login);
    await sso.openCallback(browser, first);
    const second = await sso.authenticate(browser, login);
    const redirect = await sso.openCallback(browser, second.replace(codeIn(second), codeIn(first)));
    expect(reasonOf(redirect)).toContain('invalid_grant');
  });

  it('does not take over another user with the same email address without their password', async () => {
    const { email } = sso.anAccount();
    await world.aUser({ email });
    const browser = new PlainBrowser();
    const redirect = await sso.signIn(browser, sso.anAccount({ email, email_verified: false }).login);
    expect(redirect.searchParams.get('link')).toBe(email);
    expect((await sso.sessionOf(browser)).user).toBeNull();
  });

  it('is rejected for a deleted user until an administrator restores them', async () => {
    const { login } = sso.anAccount();
    const path = `/v1/users/${(await sso.newSession(login)).user?.id}`;
    await world.asAdmin('delete', path).expect(204);
    expect(reasonOf(await sso.signIn(new PlainBrowser(), login))).toContain('SSO account was deleted');
    await world.asAdmin('post', `${path}/restore`).expect(200);
    expect((await sso.newSession(login)).user).not.toBeNull();
  });

  it('cannot redirect to another site', async () => {
    const { login } = sso.anAccount();
    const targets = ['https://elsewhere.example/console/', '//elsewhere.example/console/', '/console/../docs'];
    for (const to of targets)
      expect((await sso.signIn(new PlainBrowser(), login, to)).href).toBe(`${sso.url}/console/`);
  });

  it('is redirected to PUBLIC_URL from another host name, but only once', async () => {
    const start = `${world.url}/console/session/provider`;
    const response = await fetch(start, { redirect: 'manual' });
    const redirectUrl = response.headers.get('location') ?? '';
    expect(redirectUrl).toBe(`${sso.url}/console/session/provider?moved=1&to=%2Fconsole%2F`);
    // Simulates a proxy that rewrites Host to the node's own name.
    const proxied = await fetch(`${start}${new URL(redirectUrl).search}`, { redirect: 'manual' });
    expect(proxied.headers.get('location')).toContain(sso.provider.issuer);
  });
});

it('shows the sign-in page instead of starting a sign-in requested by another site', async () => {
  const start = `${sso.url}/console/session/provider?to=/console/projects`;
  const response = await fetch(start, {
    headers: { 'sec-fetch-site': 'cross-site', connection: 'close' },
    redirect: 'manual',
  });
  expect(response.headers.get('location')).toBe(`${sso.url}/console/?to=%2Fconsole%2Fprojects`);
});

describe('browser-based CLI login', () => {
  function aCliLogin() {
    const secret = randomBytes(32).toString('base64url');
    const code = createHash('sha256').update(secret).digest('hex').slice(0, 15);
    return {
      code,
      exchange: (fields: object = {}) => world.http('post', '/v1/auth/exchange').send({ secret, ...fields }),
    };
  }

  it('creates a session once, after a user has authorized it', async () => {
    const { code, exchange } = aCliLogin();
    expectProblem(await exchange(), 403, 'login-not-granted');
    const granted = await world.asAdmin('post', '/v1/auth/grants').send({ code, machine: 'laptop', isLocal: true });
    expectProblem(await exchange(), 403, 'login-not-granted');
    const exchanged = await exchange({ answer: granted.body.answer }).expect(200);
    expect(exchanged.body.user.id).toBe(world.admin.userId);
    await world.as(exchanged.body, 'get', '/v1/auth/me').expect(200);
    expectProblem(await exchange({ answer: granted.body.answer }), 403, 'login-not-granted');
    const { body } = await world.asAdmin('get', '/v1/audit?command=login-grant.take').expect(200);
    expect(body.items.map(({ outcome }: { outcome: string }) => outcome)).toEqual(['applied', 'rejected']);
  });

  it('does not outlive a new password, even if the user has logged in again', async () => {
    const { code, exchange } = aCliLogin();
    const user = await world.aUser();
    await world.as(user, 'post', '/v1/auth/grants').send({ code, machine: 'laptop' }).expect(200);
    const password = 'nine purple lanterns';
    await world.asAdmin('patch', `/v1/users/${user.userId}`).send({ password }).expect(200);
    await world.logIn(user.email, password);
    expectProblem(await exchange(), 403, 'login-not-granted');
  });

  it('expires after five minutes', async () => {
    const { code, exchange } = aCliLogin();
    await world.asAdmin('post', '/v1/auth/grants').send({ code, machine: 'laptop' }).expect(200);
    const { clock } = world.app.get(ConsensusNode);
    clock.follow(clock.now + 5 * 60_000);
    expectProblem(await exchange(), 403, 'login-not-granted');
  });
});
