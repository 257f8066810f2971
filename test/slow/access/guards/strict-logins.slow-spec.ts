import { expectProblem } from '../../../support/http/problem';
import { adminEmail, adminPassword, aWorld, type Session, unique, type World } from '../../../support/node/world';

let world: World;
beforeAll(async () => {
  world = await aWorld({ AUTH_RULES: 'strict', PASSWORD_PEPPERS: `2026:${'p'.repeat(32)}` });
});
afterAll(() => world.close());

const me = (session: Pick<Session, 'accessToken'>) => world.as(session, 'get', '/v1/auth/me');
const listSessions = async (session: Session): Promise<readonly { id: string; isCurrent: boolean }[]> =>
  (await world.as(session, 'get', '/v1/auth/sessions').expect(200)).body.items;
const endSessions = (session: Session, body: object) => world.as(session, 'post', '/v1/auth/sessions/end').send(body);

describe('a password', () => {
  const create = (password: string) =>
    world.asAdmin('post', '/v1/users').send({ email: `${unique('user')}@example.com`, password });

  it.each(['eleven char', 'qwertyuiop123', 'Password-2026', 'Config-Guardian-1', 'user.example.com'])(
    'is rejected if it is %j',
    async (password) => {
      const { errors } = expectProblem(await create(password), 400, 'validation-failed');
      expect(errors).toMatchObject([{ pointer: '/password' }]);
    },
  );

  it('can have up to 128 characters of any kind', async () => {
    const longest = `ねこ 🐈 ${'x'.repeat(128 - 5)}`;
    const { email } = (await create(longest).expect(201)).body as { email: string };
    await world.logIn(email, longest);
    expectProblem(
      await world.http('post', '/v1/auth/login').send({ email, password: longest.slice(0, -1) }),
      401,
      'invalid-credentials',
    );
    expectProblem(await create(`${longest}x`), 400, 'validation-failed');
  });

  it('can be changed only with the current password and to a strong one, which ends all sessions immediately', async () => {
    const user = await world.aUser();
    const otherSession = await world.logIn(user.email, user.password);
    const change = (body: object) => world.as(user, 'patch', `/v1/users/${user.userId}`).send(body);
    expectProblem(
      await change({ password: 'iloveyou12345', currentPassword: user.password }),
      400,
      'validation-failed',
    );
    expectProblem(await change({ password: 'nine purple lanterns' }), 400, 'validation-failed');
    expectProblem(
      await change({ password: 'nine purple lanterns', currentPassword: 'wrong' }),
      401,
      'invalid-credentials',
    );
    await me(otherSession).expect(200);
    await change({ password: 'nine purple lanterns', currentPassword: user.password }).expect(200);
    for (const session of [user, otherSession]) expectProblem(await me(session), 401, 'unauthenticated');
    await me(await world.logIn(user.email, 'nine purple lanterns')).expect(200);
  });
});

describe("a user's sessions", () => {
  it('are listed in pages, without tokens', async () => {
    const user = await world.aUser();
    await world.logIn(user.email, user.password);
    const { body } = await world.as(user, 'get', '/v1/auth/sessions?limit=1').expect(200);
    const next = await world.as(user, 'get', `/v1/auth/sessions?limit=1&cursor=${body.nextCursor}`).expect(200);
    expect(next.body.nextCursor).toBeNull();
    const both = [...body.items, ...next.body.items] as { id: string; isCurrent: boolean }[];
    expect(new Set(both.map(({ id }) => id)).size).toBe(2);
    expect(both.map(({ isCurrent }) => isCurrent).sort()).toEqual([false, true]);
    const fields = ['id', 'isCurrent', 'createdAt', 'expiresAt', 'kind', 'machine', 'lastUsedAt'];
    for (const session of both) expect(Object.keys(session)).toEqual(fields);
  });

  it('were last used when they were renewed', async () => {
    const user = await world.aUser();
    await world.http('post', '/v1/auth/refresh').send({ refreshToken: user.refreshToken }).expect(200);
    const { body } = await world.asAdmin('get', '/v1/audit?command=session.renew&limit=1').expect(200);
    expect(await listSessions(user)).toMatchObject([{ kind: 'api', machine: null, lastUsedAt: body.items[0].at }]);
  });

  it('can be ended individually or all at once, with the password', async () => {
    const user = await world.aUser();
    const [second, third] = [
      await world.logIn(user.email, user.password),
      await world.logIn(user.email, user.password),
    ];
    const secondId = (await listSessions(second)).find(({ isCurrent }) => isCurrent)?.id;
    const currentPassword = user.password;
    expectProblem(await endSessions(user, { sessionId: secondId }), 400, 'validation-failed');
    expectProblem(
      await endSessions(user, { sessionId: secondId, currentPassword: 'wrong' }),
      401,
      'invalid-credentials',
    );
    await me(second).expect(200);
    await endSessions(user, { sessionId: secondId, currentPassword }).expect(204);
    expectProblem(await me(second), 401, 'unauthenticated');
    expect(await listSessions(user)).toHaveLength(2);
    await endSessions(user, { currentPassword }).expect(204);
    for (const session of [user, third]) expectProblem(await me(session), 401, 'unauthenticated');
  });

  it('cannot be ended by another user', async () => {
    const [user, other] = [await world.aUser(), await world.aUser()];
    const [userSession] = await listSessions(user);
    await endSessions(other, { sessionId: userSession?.id, currentPassword: other.password }).expect(204);
    await me(user).expect(200);
  });
});

it('records ended sessions in the audit log, without passwords', async () => {
  const { accessToken } = await world.logIn(adminEmail, adminPassword);
  const { body } = await world.as({ accessToken }, 'get', '/v1/audit?command=session.end@1').expect(200);
  expect(body.items.length).toBeGreaterThan(0);
  expect(JSON.stringify(body)).not.toContain(adminPassword);
});
