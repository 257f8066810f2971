import { Rejected } from '../../../../apps/server/src/common/problems/rejected';
import { ConsensusNode } from '../../../../apps/server/src/storage/consensus/consensus-node';
import { expectProblem } from '../../../support/http/problem';
import { aWorld, type World } from '../../../support/node/world';

const userLimit = 12;
const keyLimit = 5;
const healthReport = {
  app: 'shop',
  instance: 'one',
  client: '0123456789abcdef',
  rollout: '00000000-0000-4000-8000-000000000000',
  attempt: 1,
  status: 'healthy',
  used: true,
  uptimeMs: 1,
  healthyMs: 1,
};

let world: World;
beforeAll(async () => {
  world = await aWorld({ RATE_LIMIT_ADMIN: String(userLimit), RATE_LIMIT_READ: String(keyLimit) });
});
afterAll(() => world.close());

const runConcurrently = <T>(count: number, action: () => PromiseLike<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, () => action()));
const statuses = (responses: readonly { status: number }[]): number[] => responses.map(({ status }) => status).sort();

const reportApplied = (apiKey: string, fields: object) =>
  world
    .http('post', '/v1/watch/applied')
    .set('X-API-Key', apiKey)
    .send({ app: 'shop', instance: 'one', index: 1, ...fields });

describe('a node that cannot confirm reads', () => {
  afterEach(() => jest.restoreAllMocks());

  it('accepts health reports and goodbyes, but no other reports', async () => {
    const { apiKey } = await world.aProject();
    jest
      .spyOn(world.app.get(ConsensusNode).barrier, 'confirm')
      .mockRejectedValue(new Rejected('no-leader', { retryAfterSeconds: 1 }));
    expectProblem(await reportApplied(apiKey, { leaving: false }), 503, 'no-leader');
    await reportApplied(apiKey, { leaving: true }).expect(204);
    await world.http('post', '/v1/watch/health').set('X-API-Key', apiKey).send(healthReport).expect(204);
  });
});

describe('rate limits', () => {
  it('apply per API key', async () => {
    const [project, other] = [await world.aProject(), await world.aProject()];
    const read = (apiKey: string) => world.http('get', '/v1/read').set('X-API-Key', apiKey);
    const responses = await runConcurrently(keyLimit + 1, () => read(project.apiKey));
    expect(statuses(responses)).toEqual([...Array<number>(keyLimit).fill(200), 429]);
    expectProblem(await world.http('get', `/v1/read/${project.apiKey}/app`), 429, 'rate-limited');
    await read(other.apiKey).expect(200);
  });

  it('neither count nor reject the health reports of a rollout', async () => {
    const { apiKey } = await world.aProject();
    const report = () => world.http('post', '/v1/watch/health').set('X-API-Key', apiKey).send(healthReport).expect(204);
    await runConcurrently(keyLimit + 1, report);
    const reads = await runConcurrently(keyLimit + 1, () => world.http('get', '/v1/read').set('X-API-Key', apiKey));
    expect(statuses(reads)).toEqual([...Array<number>(keyLimit).fill(200), 429]);
    await report();
  });

  it('neither count nor reject the reports of instances that wait for a restart', async () => {
    const { apiKey } = await world.aProject();
    await runConcurrently(keyLimit + 1, () => reportApplied(apiKey, { unreadKeys: ['db'] }).expect(204));
    await runConcurrently(keyLimit, () => world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200));
  });

  it('let the goodbye of an instance through, but not its other reports', async () => {
    const { apiKey } = await world.aProject();
    await runConcurrently(keyLimit, () => world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200));
    await reportApplied(apiKey, { leaving: false }).expect(429);
    await reportApplied(apiKey, { leaving: true }).expect(204);
  });

  it('apply per user', async () => {
    const [ada, bob] = [await world.aUser(), await world.aUser()];
    const responses = await runConcurrently(userLimit + 2, () => world.as(ada, 'get', '/v1/auth/me'));
    expect(statuses(responses)).toEqual([...Array<number>(userLimit).fill(200), 429, 429]);
    const { headers } = await world.as(ada, 'get', '/v1/projects').expect(429);
    expect(Number(headers['retry-after'])).toBeLessThanOrEqual(60);
    await world.as(bob, 'get', '/v1/auth/me').expect(200);
    await world.http('get', '/health').expect(200);
  });
});

describe('the rate limit per IP address', () => {
  const requests = 30;
  let limited: World;
  let apiKey: string;
  beforeAll(async () => {
    limited = await aWorld({ RATE_LIMIT_ADDRESS: String(requests), TRUST_PROXY: 'loopback', CORS_ORIGINS: '*' });
    const project = await limited.aProject();
    apiKey = project.apiKey;
    await limited.aConfig(project, await limited.aSchema(true), 'app');
  });
  afterAll(() => limited.close());

  const getFrom = (address: string, path: string) => limited.http('get', path).set('X-Forwarded-For', address);

  it.each([
    ['without credentials', '192.0.2.1', '/problems'],
    ['for unknown routes', '192.0.2.2', '/v1/nowhere'],
    ['on the fast read path', '192.0.2.3', '/v1/read/{apiKey}/app'],
    ['from a whole IPv6 network together', '2001:db8::1', '/problems'],
  ])('counts requests %s', async (_label, address, template) => {
    const path = template.replace('{apiKey}', apiKey);
    const responses = await runConcurrently(requests + 2, () => getFrom(address, path));
    expect(responses.filter(({ status }) => status === 429)).toHaveLength(2);
    const rejected = await getFrom(address === '2001:db8::1' ? '2001:db8::2' : address, '/problems');
    expectProblem(rejected, 429, 'rate-limited');
    expect(rejected.headers).toMatchObject({
      'access-control-allow-origin': '*',
      'ratelimit-limit': String(requests),
      'ratelimit-remaining': '0',
      'retry-after': rejected.headers['ratelimit-reset'],
    });
    await getFrom(address, '/health').expect(200);
    await getFrom('192.0.2.99', path).expect(template === '/v1/nowhere' ? 404 : 200);
  });

  it('neither counts nor rejects the health reports of a rollout', async () => {
    const headers = { 'X-Forwarded-For': '192.0.2.4', 'X-API-Key': apiKey };
    const report = () => limited.http('post', '/v1/watch/health').set(headers).send(healthReport).expect(204);
    await report();
    const responses = await runConcurrently(requests + 1, () => getFrom('192.0.2.4', '/problems'));
    expect(responses.filter(({ status }) => status === 429)).toHaveLength(1);
    await report();
  });
});

describe('guessing API keys', () => {
  it('is rate limited per address, while valid keys keep working', async () => {
    const { apiKey } = await world.aProject();
    const guesses = await runConcurrently(110, () => world.http('get', '/v1/read/app').set('X-API-Key', 'cfg_guess'));
    expect(new Set(statuses(guesses))).toEqual(new Set([401, 429]));
    const rejected = guesses.filter(({ status }) => status === 429);
    for (const response of rejected) expectProblem(response, 429, 'rate-limited');
    expect(rejected).toHaveLength(10);
    await world.http('get', '/v1/read').set('X-API-Key', apiKey).expect(200);
  });
});
