import { eventually } from '../../../support/common/eventually';
import { Mailer } from '../../../support/access/mailer';
import { aWorld, type Session, unique, type World } from '../../../support/node/world';

const mailer = new Mailer();
let world: World;
beforeAll(async () => {
  world = await aWorld({ SECURITY_NOTICES_URL: await mailer.url() });
});
afterAll(async () => {
  await world.close();
  mailer.close();
});

const change = (actor: Session, { userId }: Session, body: object) =>
  world.as(actor, 'patch', `/v1/users/${userId}`).send(body);

describe('a security notice', () => {
  it('is sent for a password change by anyone, and does not contain the password', async () => {
    const user = await world.aUser();
    await change(user, user, { password: 'nine purple lanterns', currentPassword: user.password }).expect(200);
    await change(world.admin, user, { password: 'ten purple lanterns' }).expect(200);
    const notices = await mailer.waitForNotices(user.userId, 2);
    const notice = { kind: 'password-changed', userId: user.userId, email: user.email };
    const shape = { ...notice, actorId: expect.any(String), requestId: expect.any(String), at: expect.any(String) };
    expect(notices).toEqual([shape, shape]);
    expect(new Set(notices.map(({ actorId }) => actorId))).toEqual(new Set([user.userId, world.admin.userId]));
    expect(JSON.stringify(mailer.notices)).not.toMatch(/lanterns|\$2/);
  });

  it('is sent to the old address after an email change', async () => {
    const user = await world.aUser();
    await change(user, user, { email: `${unique('moved')}@example.com`, currentPassword: user.password }).expect(200);
    expect(await mailer.waitForNotices(user.userId, 1)).toMatchObject([{ kind: 'email-changed', email: user.email }]);
  });

  it('is sent when a refresh token is reused', async () => {
    const user = await world.aUser();
    const refresh = () => world.http('post', '/v1/auth/refresh').send({ refreshToken: user.refreshToken });
    await refresh().expect(200);
    await refresh().expect(401);
    expect(await mailer.waitForNotices(user.userId, 1)).toMatchObject([
      { kind: 'refresh-token-reused', actorId: null },
    ]);
  });

  it('is sent once for a retried request, and not at all if no credential changed', async () => {
    const user = await world.aUser();
    const set = () =>
      change(world.admin, user, { password: 'nine purple lanterns' }).set('Idempotency-Key', user.userId);
    await change(world.admin, user, { name: 'Ada', email: user.email.toUpperCase() }).expect(200);
    await set().expect(200);
    await set().expect(200);
    await change(world.admin, user, { email: `${unique('last')}@example.com` }).expect(200);
    const kinds = (await mailer.waitForNotices(user.userId, 2)).map(({ kind }) => kind);
    // Notices are sent independently, so they may arrive in any order.
    expect(kinds.sort()).toEqual(['email-changed', 'password-changed']);
  });
});

it('a change does not wait for its notice, which is retried until it is delivered', async () => {
  const user = await world.aUser();
  mailer.isAccepting = false;
  await change(world.admin, user, { password: 'nine purple lanterns' }).expect(200);
  await eventually('the notice has been retried', () => Promise.resolve(mailer.rejectedCount > 1 || undefined));
  expect(mailer.noticesFor(user.userId)).toEqual([]);
  mailer.isAccepting = true;
  await mailer.waitForNotices(user.userId, 1);
  const { text } = await world.http('get', '/metrics');
  expect(text).toMatch(/^config_guardian_outside_calls_total\{to="notices",use="tell",outcome="ok"\} [1-9]/m);
  expect(text).not.toContain('of-the-mailer');
});
