import { randomUUID } from 'node:crypto';
import type { RawRequest } from '../raw-client';
import { type LimitCases, long, quick, testedIn } from './limit-case';
import { get, type LimitScene, password, post, put, times } from './limit-scene';

interface Login {
  readonly accessToken: string;
  readonly refreshToken: string;
}

/** Returns a request that creates an API token, as a new user. */
async function tokenCreatorOf(scene: LimitScene): Promise<(body: object) => RawRequest> {
  const [user] = await scene.createUsers(1);
  const { accessToken } = await scene.accepts<Login>(post('/v1/auth/login', { email: user?.email, password }));
  const headers = { authorization: `Bearer ${accessToken}` };
  return (body) => ({ ...post(`/v1/users/${user?.id}/tokens`, { name: randomUUID(), ...body }), headers });
}

const createTeams = (scene: LimitScene, count: number): Promise<readonly { readonly id: string }[]> =>
  scene.acceptsAll(times(count, () => post('/v1/teams', { name: randomUUID() })));

const regenerate = ({ project }: LimitScene, gracePeriodSeconds: number): RawRequest =>
  post(`${project.path}/api-key/regenerate`, { gracePeriodSeconds });

/** The node trusts this test as its proxy, so the header sets the caller's address. */
const failLogin = (email: string, address: string): RawRequest => ({
  ...post('/v1/auth/login', { email, password: 'a wrong password' }),
  headers: { 'x-forwarded-for': address },
});

/** Failures are counted in fixed windows, so one that ends in between allows up to twice the limit. */
async function expectLockout(scene: LimitScene, limit: number, attempt: (n: number) => RawRequest): Promise<void> {
  const statuses: number[] = [];
  for (let n = 0; n <= 2 * limit && !statuses.includes(429); n++)
    statuses.push((await scene.sendCapped(attempt(n))).status);
  expect(statuses.slice(0, limit)).toEqual(times(limit, () => 401));
  expect(statuses.at(-1)).toBe(429);
}

export const accessCases: LimitCases = {
  'Sessions per user': long(async (scene, limit) => {
    const [user] = await scene.createUsers(1);
    const logins: Login[] = [];
    for (let n = 0; n <= limit; n++)
      logins.push(await scene.accepts<Login>(post('/v1/auth/login', { email: user?.email, password })));
    const refresh = (n: number): RawRequest => post('/v1/auth/refresh', { refreshToken: logins[n]?.refreshToken });
    await scene.refuses(refresh(0), 401, 'token');
    await scene.accepts(refresh(1));
  }),
  'API tokens per user': long(async (scene, limit) => {
    const createToken = await tokenCreatorOf(scene);
    await scene.allowsCount(limit, () => createToken({}), 409, 'too-many-tokens');
  }),
  'API token lifetime': quick(async (scene, limit) => {
    const createToken = await tokenCreatorOf(scene);
    await scene.allowsSize(limit, (expiresInDays) => createToken({ expiresInDays }), 400, '/expiresInDays');
  }),
  'Named API keys per project; patterns per key': long(async (scene, keys, patterns) => {
    const create = (count: number): RawRequest =>
      post(`${scene.project.path}/api-keys`, { name: randomUUID(), configs: times(count, (n) => `c${n}*`) });
    await scene.refuses(create(patterns + 1), 400, '/configs');
    await scene.allowsCount(keys, () => create(patterns), 409, 'too-many-api-keys');
  }),
  'Grace period of a replaced API key': quick((scene, days) =>
    scene.allowsSize(days * 86_400, (seconds) => regenerate(scene, seconds), 400, '/gracePeriodSeconds'),
  ),
  'Replaced API keys in their grace period, per project': quick(async (scene, limit) => {
    const readWithFirstKey = get(`/v1/read/${scene.project.apiKey}`);
    for (let n = 0; n < limit; n++) await scene.accepts(regenerate(scene, 3_600 + n));
    await scene.accepts(readWithFirstKey);
    await scene.accepts(regenerate(scene, 3_600 + limit));
    await scene.refuses(readWithFirstKey, 401, 'key');
  }),
  'Group roles per project': long((scene, limit) => {
    const grant = (n: number): RawRequest =>
      post(`${scene.project.path}/group-roles`, { group: `g${n}`, role: 'viewer' });
    return scene.allowsCount(limit, grant, 400, `At most ${limit} groups`);
  }),
  'Team roles per project': long(async (scene, limit) => {
    const teams = await createTeams(scene, limit + 1);
    const grant = (n: number): RawRequest =>
      post(`${scene.project.path}/team-roles`, { teamId: teams[n]?.id, role: 'viewer' });
    await scene.allowsCount(limit, grant, 400, `At most ${limit} teams`);
  }),
  'Members per team': long(async (scene, limit) => {
    const [team] = await createTeams(scene, 1);
    const users = await scene.createUsers(limit + 1);
    await scene.allowsCount(
      limit,
      (n) => put(`/v1/teams/${team?.id}/members/${users[n]?.id}`),
      400,
      `at most ${limit}`,
    );
  }),
  'Roles that `--like` copies, in a project and its environments together': long(async (scene, limit) => {
    const { id, path } = scene.project;
    const environments = await scene.acceptsAll(times(40, (n) => post(`${path}/environments`, { name: `e${n}` })));
    const users = await scene.createUsers(limit / environments.length + 1);
    for (const environment of environments)
      await scene.acceptsAll(
        users.map((user) => post(`/v1/projects/${environment.id}/roles`, { userId: user.id, role: 'viewer' })),
      );
    await scene.refuses(post('/v1/projects', { name: randomUUID(), like: id }), 400, `at most ${limit} can be copied`);
  }),
  'SSO groups read per user': testedIn('apps/server/src/access/sso/claims.spec.ts'),
  'Failed logins per account from one network (IPv4 address or IPv6 /64)': quick((scene, limit) =>
    expectLockout(scene, limit, () => failLogin('pair@example.com', '192.0.2.1')),
  ),
  'Failed logins from one network': long((scene, limit) =>
    expectLockout(scene, limit, (n) => failLogin(`user${n}@example.com`, '192.0.2.2')),
  ),
  'Failed logins per account': long((scene, limit) =>
    expectLockout(scene, limit, (n) => failLogin('account@example.com', `198.51.100.${n + 1}`)),
  ),
};
