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
/** The number of requests to the provider during the node's startup. */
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

describe('an unavailable identity provider', () => {
  beforeAll(() => (company.provider.failure = 503));
  afterAll(() => (company.provider.failure = null));

  it('does not delay startup, because it is not contacted then', () => {
    expect(askedAtStart).toBe(0);
  });

  it('is reported in the console to browsers, and as 503 to API clients', async () => {
    const place = await company.signIn(new PlainBrowser(), company.aPerson().login, '/console/projects');
    expect(Object.fromEntries(place.searchParams)).toEqual({
      ...{ refused: 'provider-away', to: '/console/projects' },
      why: expect.stringMatching(/^The request to the identity provider failed: .+\.$/),
    });
    await eventually('the problem is counted even though the browser was redirected', async () =>
      /http_problems_total\{code="provider-away"\} 1$/m.test((await world.http('get', '/metrics')).text),
    );
    const answer = await fetch(start(), { headers: { connection: 'close' } });
    expect([answer.status, answer.headers.get('retry-after')]).toEqual([503, '10']);
    expect(await answer.json()).toMatchObject({ code: 'provider-away' });
  });

  it('does not affect administrator passwords, and works again as soon as it recovers', async () => {
    await world.logIn(world.admin.email, world.admin.password);
    company.provider.failure = null;
    expect((await company.loginOf(company.aPerson({ hd: 'example.com' }).login)).user).not.toBeNull();
  });
});

it('stores the sign-in attempt in a Secure, HttpOnly, host-only cookie over HTTPS', async () => {
  // No request is ever sent to this host.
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

describe('sign-in restrictions', () => {
  it('admit only accounts with the required claim, and apply their groups', async () => {
    const browser = new PlainBrowser();
    const stranger = await company.signIn(browser, company.aPerson({ hd: 'elsewhere.example' }).login);
    expect(stranger.searchParams.get('why')).toBe(
      'Your account must have the claim hd with the value example.com to sign in.',
    );
    expect((await company.sessionOf(browser)).user).toBeNull();
    const { login } = company.aPerson({ hd: 'example.com', groups: ['operators'] });
    expect((await company.loginOf(login)).user).toMatchObject({ isAdmin: true });
  });

  it('allow password login only for administrators, and send a notice each time', async () => {
    const user = { email: 'ada@example.com', password: 'correct horse battery' };
    await world.asAdmin('post', '/v1/users').send(user).expect(201);
    const refused = await world.http('post', '/v1/auth/login').send(user);
    problemIn(refused, 403, 'forbidden');
    expect(refused.body.detail).toBe('Password login is restricted to administrators. Sign in with Example.');
    const [notice] = await mailer.heard(world.admin.userId, 1);
    expect(notice).toMatchObject({ kind: 'password-used', email: world.admin.email });
    expect(mailer.told).not.toContainEqual(expect.objectContaining({ email: user.email }));
    const nobody = await company.sessionOf(new PlainBrowser());
    expect(nobody).toEqual({ user: null, provider: { name: 'Example', passwords: 'administrators' } });
  });
});
