import { CompanyAccounts } from '../support/company-accounts';
import { eventually } from '../support/eventually';
import { Mailer } from '../support/mailer';
import { PlainBrowser } from '../support/plain-browser';
import { problemIn } from '../support/problem';
import type { World } from '../support/world';
import { aWorld } from '../support/world';

let company: CompanyAccounts;
let world: World;
const mailer = new Mailer();
/** How often the provider was asked while the node started. */
let askedAtStart: number;
beforeAll(async () => {
  company = await CompanyAccounts.start();
  company.provider.failure = 503;
  world = await aWorld({
    ...{ ...company.variables, OIDC_REQUIRE: 'hd=example.com', OIDC_ADMIN_GROUP: 'operators' },
    ...{ PASSWORD_LOGIN: 'administrators', SECURITY_NOTICES_URL: await mailer.url() },
  });
  askedAtStart = company.provider.asked;
  company.provider.failure = null;
  company.serve(world);
});
afterAll(async () => {
  await world?.close();
  await company?.close();
  mailer.close();
});

const start = () => `${company.url}/console/session/provider`;

describe('a provider that is away', () => {
  beforeAll(() => (company.provider.failure = 503));
  afterAll(() => (company.provider.failure = null));

  it('delays no start, because nobody asks it then', () => {
    expect(askedAtStart).toBe(0);
  });

  it('is told in a sentence: to people in the console, to programs as 503', async () => {
    const place = await company.signIn(new PlainBrowser(), company.aPerson().login, '/console/projects');
    expect(Object.fromEntries(place.searchParams)).toEqual({
      ...{ refused: 'provider-away', to: '/console/projects' },
      why: expect.stringMatching(/^The request to the identity provider failed: .+\.$/),
    });
    await eventually('it is counted, although the browser was only sent on', async () =>
      /http_problems_total\{code="provider-away"\} 1$/m.test((await world.http('get', '/metrics')).text),
    );
    const answer = await fetch(start(), { headers: { connection: 'close' } });
    expect([answer.status, answer.headers.get('retry-after')]).toEqual([503, '10']);
    expect(await answer.json()).toMatchObject({ code: 'provider-away' });
  });

  it('leaves administrators their passwords, and is asked again as soon as it is there', async () => {
    await world.logIn(world.admin.email, world.admin.password);
    company.provider.failure = null;
    expect((await company.loginOf(company.aPerson({ hd: 'example.com' }).login)).user).not.toBeNull();
  });
});

it('over HTTPS, browsers keep an attempt for this host alone, where no script reads it', async () => {
  // Only a name: nothing is sent there.
  const other = await aWorld({ ...company.variables, PUBLIC_URL: 'https://config.example.com' });
  try {
    const sent = await fetch(`${other.url}/console/session/provider?moved=1`, { redirect: 'manual' });
    expect(sent.headers.get('location')).toContain(company.provider.issuer);
    const [cookie] = sent.headers.getSetCookie();
    expect(cookie).toMatch(
      /^__Secure-config-guardian-attempt-\w{8}=[^;]+; Path=\/console\/session; Max-Age=900; Secure; HttpOnly; SameSite=Lax$/,
    );
  } finally {
    await other.close();
  }
});

describe('who may sign in', () => {
  it('are accounts with the claim that all need, and the groups that the provider names when it is asked', async () => {
    const browser = new PlainBrowser();
    const stranger = await company.signIn(browser, company.aPerson({ hd: 'elsewhere.example' }).login);
    expect(stranger.searchParams.get('why')).toBe('Accounts need the claim hd with the value example.com here.');
    expect((await company.sessionOf(browser)).user).toBeNull();
    const { login } = company.aPerson({ hd: 'example.com', groups: ['operators'] });
    expect((await company.loginOf(login)).user).toMatchObject({ isAdmin: true });
  });

  it('with a password are administrators alone, and each time is told', async () => {
    const user = { email: 'ada@example.com', password: 'correct horse battery' };
    await world.asAdmin('post', '/v1/users').send(user).expect(201);
    const refused = await world.http('post', '/v1/auth/login').send(user);
    problemIn(refused, 403, 'forbidden');
    expect(refused.body.detail).toBe('Passwords are for administrators here: sign in with Example.');
    const [notice] = await mailer.heard(world.admin.userId, 1);
    expect(notice).toMatchObject({ kind: 'password-used', email: world.admin.email });
    expect(mailer.told).not.toContainEqual(expect.objectContaining({ email: user.email }));
    const nobody = await company.sessionOf(new PlainBrowser());
    expect(nobody).toEqual({ user: null, provider: { name: 'Example', passwords: 'administrators' } });
  });
});
