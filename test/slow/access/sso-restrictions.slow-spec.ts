import { SsoSetup } from '../../support/access/sso-setup';
import { eventually } from '../../support/common/eventually';
import { Mailer } from '../../support/access/mailer';
import { PlainBrowser } from '../../support/access/plain-browser';
import { expectProblem } from '../../support/http/problem';
import { aWorld, type World } from '../../support/node/world';

let sso: SsoSetup;
let world: World;
const mailer = new Mailer();
/** The number of requests to the provider during the node's startup. */
let requestsAtStartup: number;
beforeAll(async () => {
  sso = await SsoSetup.start();
  sso.provider.failureStatus = 503;
  world = await aWorld({
    ...sso.variables,
    OIDC_REQUIRE: 'hd=example.com',
    OIDC_ADMIN_GROUP: 'operators',
    PASSWORD_LOGIN: 'administrators',
    SECURITY_NOTICES_URL: await mailer.url(),
  });
  requestsAtStartup = sso.provider.requestCount;
  sso.provider.failureStatus = null;
  sso.serve(world);
});
afterAll(async () => {
  await world?.close();
  await sso?.close();
  mailer.close();
});

const start = () => `${sso.url}/console/session/provider`;

describe('an unavailable identity provider', () => {
  beforeAll(() => (sso.provider.failureStatus = 503));
  afterAll(() => (sso.provider.failureStatus = null));

  it('does not delay startup, because it is not contacted then', () => {
    expect(requestsAtStartup).toBe(0);
  });

  it('is reported in the console to browsers, and as 503 to API clients', async () => {
    const redirect = await sso.signIn(new PlainBrowser(), sso.anAccount().login, '/console/projects');
    expect(Object.fromEntries(redirect.searchParams)).toEqual({
      refused: 'provider-away',
      to: '/console/projects',
      why: expect.stringMatching(/^The request to the identity provider failed: .+\.$/),
    });
    await eventually('the problem is counted even though the browser was redirected', async () =>
      /http_problems_total\{code="provider-away"\} 1$/m.test((await world.http('get', '/metrics')).text),
    );
    const response = await fetch(start(), { headers: { connection: 'close' } });
    expect([response.status, response.headers.get('retry-after')]).toEqual([503, '10']);
    expect(await response.json()).toMatchObject({ code: 'provider-away' });
  });

  it('does not affect administrator passwords, and works again as soon as it recovers', async () => {
    await world.logIn(world.admin.email, world.admin.password);
    sso.provider.failureStatus = null;
    expect((await sso.newSession(sso.anAccount({ hd: 'example.com' }).login)).user).not.toBeNull();
  });
});

describe('sign-in restrictions', () => {
  it('admit only accounts with the required claim, and apply their groups', async () => {
    const browser = new PlainBrowser();
    const outsider = await sso.signIn(browser, sso.anAccount({ hd: 'elsewhere.example' }).login);
    expect(outsider.searchParams.get('why')).toBe(
      'Your account must have the claim hd with the value example.com to sign in.',
    );
    expect((await sso.sessionOf(browser)).user).toBeNull();
    const { login } = sso.anAccount({ hd: 'example.com', groups: ['operators'] });
    expect((await sso.newSession(login)).user).toMatchObject({ isAdmin: true });
  });

  it('allow password login only for administrators, and send a notice each time', async () => {
    const user = { email: 'ada@example.com', password: 'correct horse battery' };
    await world.asAdmin('post', '/v1/users').send(user).expect(201);
    const rejected = await world.http('post', '/v1/auth/login').send(user);
    expectProblem(rejected, 403, 'forbidden');
    expect(rejected.body.detail).toBe('Password login is restricted to administrators. Sign in with Example.');
    const [notice] = await mailer.waitForNotices(world.admin.userId, 1);
    expect(notice).toMatchObject({ kind: 'password-used', email: world.admin.email });
    expect(mailer.notices).not.toContainEqual(expect.objectContaining({ email: user.email }));
    const anonymous = await sso.sessionOf(new PlainBrowser());
    expect(anonymous).toEqual({ user: null, provider: { name: 'Example', passwords: 'administrators' } });
  });
});
