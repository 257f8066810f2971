import { createHash, randomBytes } from 'node:crypto';
import { ConsensusNode } from '../../apps/server/src/consensus/consensus-node';
import { CompanyAccounts } from '../support/company-accounts';
import { PlainBrowser } from '../support/plain-browser';
import { problemIn } from '../support/problem';
import type { World } from '../support/world';
import { aWorld } from '../support/world';

let company: CompanyAccounts;
let world: World;
beforeAll(async () => {
  company = await CompanyAccounts.start();
  world = await aWorld({ ...company.variables, OIDC_ADMIN_GROUP: 'operators' });
  company.serve(world);
});
afterAll(async () => {
  await world?.close();
  await company?.close();
});

const password = 'correct horse battery';

describe('SSO sign-in', () => {
  it('creates a user with no roles, who then gets the current roles of their groups', async () => {
    const browser = new PlainBrowser();
    const { login, email } = company.aPerson({ name: 'Ada', groups: ['shop/developers'] });
    const place = await company.signIn(browser, login, '/console/projects/x?tab=1');
    expect(`${place.pathname}${place.search}`).toBe('/console/projects/x?tab=1');
    const person = await company.sessionOf(browser);
    expect(person.user).toMatchObject({ email, name: 'Ada', isAdmin: false });
    expect((await world.as(person, 'get', '/v1/projects').expect(200)).body.items).toEqual([]);

    const project = await world.aProject();
    const roles = `/v1/projects/${project.id}/group-roles`;
    const developers = { group: 'shop/developers', role: 'editor' };
    await world.asAdmin('post', roles).send(developers).expect(201);
    problemIn(await world.asAdmin('post', roles).send(developers), 409, 'role-exists');
    const blank = await world.asAdmin('post', roles).send({ group: ' ', role: 'editor' });
    expect(problemIn(blank, 400, 'validation-failed').detail).toBe('/group: must not be blank');
    expect((await world.as(person, 'get', '/v1/projects').expect(200)).body.items).toMatchObject([{ id: project.id }]);
    const rights = await world.as(person, 'get', `/v1/projects/${project.id}/permissions`).expect(200);
    expect(rights.body).toMatchObject({ role: 'editor', group: 'shop/developers' });
    const environments = `/v1/projects/${project.id}/environments`;
    const environment = await world.asAdmin('post', environments).send({ name: 'testing' }).expect(201);
    const inEnvironment = () => world.as(person, 'get', `/v1/projects/${environment.body.id}/permissions`);
    expect((await inEnvironment().expect(200)).body).toMatchObject({ role: 'editor', group: 'shop/developers' });
    const own = { email, role: 'viewer' };
    await world.asAdmin('post', `/v1/projects/${project.id}/roles`).send(own).expect(201);
    const listed = await world.as(person, 'get', `/v1/projects/${project.id}/roles`).expect(200);
    expect(listed.body.items).toMatchObject([{ ...own, higher: { group: 'shop/developers', role: 'editor' } }]);
    await world.asAdmin('delete', `/v1/projects/${project.id}/roles/${person.user?.id}`).expect(204);
    await world.asAdmin('delete', `${roles}?group=shop%2Fdevelopers`).expect(204);
    problemIn(await world.as(person, 'get', `/v1/projects/${project.id}`), 404, 'project-not-found');
    problemIn(await inEnvironment(), 404, 'project-not-found');
  });

  it('uses the groups of the latest sign-in (none if the claim is missing), and audits each change', async () => {
    const browser = new PlainBrowser();
    const { login, email } = company.aPerson({ groups: ['payments'] });
    const isAdmin = async (groups?: readonly string[]): Promise<boolean | undefined> => {
      company.provider.accounts.set(login, { email, ...(groups && { groups }) });
      await company.signIn(browser, login);
      return (await company.sessionOf(browser)).user?.isAdmin;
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
    const { login, email } = company.aPerson({ name: 'Ada Lovelace' });
    await company.signIn(browser, login);
    const person = await company.sessionOf(browser);
    const id = person.user?.id;
    await world.as(person, 'patch', `/v1/users/${id}`).send({ name: 'Grace Hopper' }).expect(200);
    const project = await world.aProject();
    await world.asAdmin('post', `/v1/projects/${project.id}/roles`).send({ email, role: 'editor' }).expect(201);
    const [colleague, stranger] = [await world.aMember(project, 'viewer'), await world.aUser()];
    const seenBy = async (reader: Pick<typeof colleague, 'accessToken'>) =>
      (await world.as(reader, 'get', `/v1/people?ids=${id},${colleague.userId}`).expect(200)).body.items;
    expect(await seenBy(colleague)).toEqual([{ id, name: 'Ada Lovelace' }]);
    expect(await seenBy(stranger)).toEqual([]);
    company.provider.accounts.set(login, { email, name: 'Ada King' });
    await company.signIn(browser, login);
    expect(await seenBy(colleague)).toEqual([{ id, name: 'Ada King' }]);
  });

  it('signs in a user whose email address is not verified', async () => {
    const { login, email } = company.aPerson({ email_verified: false });
    expect((await company.loginOf(login)).user).toMatchObject({ email });
  });

  it('works in two tabs at once, and returns each to its own page', async () => {
    const browser = new PlainBrowser();
    const { login } = company.aPerson();
    const pages = ['/console/projects/one', '/console/projects/other'];
    const back: string[] = [];
    for (const page of pages) back.push(await company.comeBack(browser, login, page));
    const arrived: string[] = [];
    for (const address of back) arrived.push((await company.arrive(browser, address)).pathname);
    expect(arrived).toEqual(pages);
  });

  it('links an existing user after a password check, and then disables that password', async () => {
    const { login, email } = company.aPerson();
    const before = await world.aUser({ email });
    const browser = new PlainBrowser();
    expect((await company.signIn(browser, login)).searchParams.get('link')).toBe(email);
    expect((await company.sessionOf(browser)).user).toBeNull();
    expect((await company.link(browser, 'wrong')).status).toBe(401);
    expect((await company.link(browser, password)).status).toBe(200);
    await company.signIn(browser, login);
    expect((await company.sessionOf(browser)).user).toMatchObject({ id: before.userId });
    await expect(world.logIn(email, password)).rejects.toThrow();
  });

  it("keeps a system administrator's password as a fallback for provider outages", async () => {
    const { login, email } = company.aPerson();
    await world.aUser({ email, isAdmin: true });
    const browser = new PlainBrowser();
    await company.signIn(browser, login);
    expect((await company.link(browser, password)).status).toBe(200);
    await world.logIn(email, password);
  });

  it("ends the browser's previous session, and needs no password to rename the user or end their sessions", async () => {
    const browser = new PlainBrowser();
    const [one, other] = [company.aPerson(), company.aPerson()];
    await company.signIn(browser, one.login);
    const former = await company.sessionOf(browser);
    await world.as(former, 'get', '/v1/auth/me').expect(200);
    // A different user on the same machine, so the provider must prompt again.
    browser.forget(company.provider.issuer);
    await company.signIn(browser, other.login);
    const present = await company.sessionOf(browser);
    expect(present.user?.email).toBe(other.email);
    problemIn(await world.as(former, 'get', '/v1/auth/me'), 401, 'unauthenticated');
    const renamed = await world.as(present, 'patch', `/v1/users/${present.user?.id}`).send({ name: 'Ada' }).expect(200);
    expect(renamed.body.name).toBe('Ada');
    await world.as(present, 'post', '/v1/auth/sessions/end').send({}).expect(204);
    problemIn(await world.as(present, 'get', '/v1/auth/me'), 401, 'unauthenticated');
    expect((await company.sessionOf(browser)).user).toBeNull();
  });
});

describe('an invalid SSO sign-in', () => {
  const whyOf = (place: URL): string => {
    expect(place.searchParams.get('refused')).toBe('sign-in-refused');
    return place.searchParams.get('why') ?? '';
  };

  it('is rejected from another browser, with a forged state, or when replayed', async () => {
    const browser = new PlainBrowser();
    const back = await company.comeBack(browser, company.aPerson().login);
    const arrive = async (who: PlainBrowser, address: string): Promise<string> =>
      whyOf(await company.arrive(who, address));
    expect(await arrive(new PlainBrowser(), back)).toContain('has expired or was started in another browser');
    expect(await arrive(browser, back.replace(/state=[^&]+/, 'state=forged'))).toContain(
      'has expired or was started in another browser',
    );
    expect((await company.arrive(browser, back)).search).toBe('');
    expect(await arrive(browser, back)).toContain('has expired or was started in another browser');
  });

  it('is rejected if the authorization code was already used', async () => {
    const browser = new PlainBrowser();
    const { login } = company.aPerson();
    const codeIn = (address: string): string => new URL(address).searchParams.get('code') ?? '';
    const first = await company.comeBack(browser, login);
    await company.arrive(browser, first);
    const second = await company.comeBack(browser, login);
    const place = await company.arrive(browser, second.replace(codeIn(second), codeIn(first)));
    expect(whyOf(place)).toContain('invalid_grant');
  });

  it('does not take over another user with the same email address without their password', async () => {
    const { email } = company.aPerson();
    await world.aUser({ email });
    const browser = new PlainBrowser();
    const place = await company.signIn(browser, company.aPerson({ email, email_verified: false }).login);
    expect(place.searchParams.get('link')).toBe(email);
    expect((await company.sessionOf(browser)).user).toBeNull();
  });

  it('is rejected for a deleted user until an administrator restores them', async () => {
    const { login } = company.aPerson();
    const path = `/v1/users/${(await company.loginOf(login)).user?.id}`;
    await world.asAdmin('delete', path).expect(204);
    expect(whyOf(await company.signIn(new PlainBrowser(), login))).toContain('was deleted here');
    await world.asAdmin('post', `${path}/restore`).expect(200);
    expect((await company.loginOf(login)).user).not.toBeNull();
  });

  it('cannot redirect to another site', async () => {
    const { login } = company.aPerson();
    const wanted = [
      'https://elsewhere.example/console/',
      '//elsewhere.example/console/',
      '/console/../docs',
      'x:y',
      '',
    ];
    for (const to of wanted)
      expect((await company.signIn(new PlainBrowser(), login, to)).href).toBe(`${company.url}/console/`);
  });

  it('is redirected to PUBLIC_URL from another host name, but only once', async () => {
    const start = `${world.url}/console/session/provider`;
    const sent = await fetch(start, { redirect: 'manual' });
    const right = sent.headers.get('location') ?? '';
    expect(right).toBe(`${company.url}/console/session/provider?moved=1&to=%2Fconsole%2F`);
    // Simulates a proxy that rewrites Host to the node's own name.
    const behind = await fetch(`${start}${new URL(right).search}`, { redirect: 'manual' });
    expect(behind.headers.get('location')).toContain(company.provider.issuer);
  });
});

it('shows the sign-in page instead of starting a sign-in requested by another site', async () => {
  const start = `${company.url}/console/session/provider?to=/console/projects`;
  const sent = await fetch(start, {
    headers: { 'sec-fetch-site': 'cross-site', connection: 'close' },
    redirect: 'manual',
  });
  expect(sent.headers.get('location')).toBe(`${company.url}/console/?to=%2Fconsole%2Fprojects`);
});

describe('browser-based CLI login', () => {
  function aProgram() {
    const secret = randomBytes(32).toString('base64url');
    const code = createHash('sha256').update(secret).digest('hex').slice(0, 15);
    return {
      code,
      fetchLogin: (more: object = {}) => world.http('post', '/v1/auth/exchange').send({ secret, ...more }),
    };
  }

  it('creates a session once, after a user has authorized it', async () => {
    const { code, fetchLogin } = aProgram();
    problemIn(await fetchLogin(), 403, 'login-not-granted');
    const granted = await world.asAdmin('post', '/v1/auth/grants').send({ code, machine: 'laptop', isLocal: true });
    problemIn(await fetchLogin(), 403, 'login-not-granted');
    const taken = await fetchLogin({ answer: granted.body.answer }).expect(200);
    expect(taken.body.user.id).toBe(world.admin.userId);
    await world.as(taken.body, 'get', '/v1/auth/me').expect(200);
    problemIn(await fetchLogin({ answer: granted.body.answer }), 403, 'login-not-granted');
    const { body } = await world.asAdmin('get', '/v1/audit?command=login-grant.take').expect(200);
    expect(body.items.map(({ outcome }: { outcome: string }) => outcome)).toEqual(['applied', 'rejected']);
  });

  it('expires after five minutes', async () => {
    const { code, fetchLogin } = aProgram();
    await world.asAdmin('post', '/v1/auth/grants').send({ code, machine: 'laptop' }).expect(200);
    const { clock } = world.app.get(ConsensusNode);
    clock.follow(clock.now + 5 * 60_000);
    problemIn(await fetchLogin(), 403, 'login-not-granted');
  });
});
