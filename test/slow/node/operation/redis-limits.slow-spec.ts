import { setTimeout as wait } from 'node:timers/promises';
import { Circuits } from '../../../../apps/server/src/common/resilience/circuits';
import { createPseudonymizer } from '../../../../apps/server/src/common/settings/shared-secrets';
import { FailureLimits } from '../../../../apps/server/src/access/limits/failure-limit';
import type { RequestLimit } from '../../../../apps/server/src/access/limits/request-limit';
import { RequestLimits } from '../../../../apps/server/src/access/limits/request-limits';
import { RedisConnections } from '../../../../apps/server/src/storage/redis/redis-connections';
import { eventually } from '../../../support/common/eventually';
import { freePort } from '../../../support/common/free-port';
import { describeUnless } from '../../../support/runner/skip-reasons';
import { expectProblem } from '../../../support/http/problem';
import { RedisServer, withoutRedis } from '../../../support/storage/redis-server';
import { unique } from '../../../support/node/remote-world';
import { aWorld } from '../../../support/node/world';

const requestLimit = 200;
/** The share of the limit that a node may use between two calls to Redis. */
const slice = requestLimit / 20;
const secrets = { jwtSecrets: null, clusterSecrets: ['the secret that both nodes have'], dataDir: '/nowhere' };

/** Only the Redis-related parts of a node. */
class LimiterNode {
  readonly logged: string[] = [];
  readonly circuits = new Circuits();
  readonly connections: RedisConnections;
  readonly limit: RequestLimit;

  constructor(url: string, nodeId: string) {
    const logAt = (level: string) => (message: string) => void this.logged.push(`${level}: ${message}`);
    const log = { warn: logAt('warn'), info: logAt('info') };
    this.connections = new RedisConnections(
      { redisUrl: url, redisTlsCa: null, redisMirror: false, nodeId },
      this.circuits,
      log as unknown as ConstructorParameters<typeof RedisConnections>[2],
    );
    this.limit = new RequestLimits(this.connections).perMinute('key', requestLimit);
  }

  get isHealthy(): boolean {
    return this.connections.limits?.isHealthy ?? false;
  }

  /** Redis calls that failed, timed out or were not attempted. */
  get failed(): number {
    return this.circuits.all.reduce((sum, { counts }) => sum + counts.failed + counts.refused + counts['timed-out'], 0);
  }

  async countAllowed(key: string, times: number): Promise<number> {
    const allowances = await Promise.all(Array.from({ length: times }, async () => this.limit.consume(key)));
    return allowances.filter(({ isAllowed }) => isAllowed).length;
  }
}

describeUnless(withoutRedis, 'limits shared through Redis', () => {
  let redis: RedisServer;
  const nodes: LimiterNode[] = [];
  beforeAll(async () => {
    redis = await RedisServer.start();
  });
  afterAll(() => redis.close());
  afterEach(() => nodes.splice(0).forEach(({ connections }) => connections.onModuleDestroy()));

  async function startNodes(count: number): Promise<readonly LimiterNode[]> {
    for (let n = 1; n <= count; n += 1) nodes.push(new LimiterNode(redis.url, `node-${n}`));
    nodes.forEach(({ connections }) => connections.onApplicationBootstrap());
    await eventually(() => nodes.every(({ isHealthy }) => isHealthy));
    return nodes;
  }
  const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

  it('hold across three nodes, within one slice per node', async () => {
    const three = await startNodes(3);
    const successfulCalls = (): number => sum(three.map(({ circuits }) => circuits.all[0]?.counts.ok ?? 0));
    let [key, passed, calls] = ['', 0, 0];
    await eventually(async () => {
      if (!three.every(({ isHealthy }) => isHealthy)) return false;
      key = unique('key');
      const callsBefore = successfulCalls();
      const before = sum(three.map(({ failed }) => failed));
      passed = sum(await Promise.all(three.map((node) => node.countAllowed(key, requestLimit))));
      calls = successfulCalls() - callsBefore;
      // On a busy machine a reply may time out, which loosens the bound, so try again.
      return sum(three.map(({ failed }) => failed)) === before;
    });
    expect(passed).toBeGreaterThanOrEqual(requestLimit);
    expect(passed).toBeLessThanOrEqual(requestLimit + 3 * slice);
    const rejected = await three[0]?.limit.consume(key);
    expect(rejected).toMatchObject({ isAllowed: false });
    console.log(
      `3 nodes allowed ${passed} of ${3 * requestLimit} requests with a limit of ${requestLimit}, using ${calls} Redis calls`,
    );
    expect(calls).toBeLessThan(requestLimit);
  });

  it('apply per node while Redis is down, which is logged once, and are shared again when it recovers', async () => {
    const [one, other] = (await startNodes(2)) as [LimiterNode, LimiterNode];
    await redis.kill();
    await eventually(() => nodes.every(({ isHealthy }) => !isHealthy));
    const key = unique('key');
    expect([await one.countAllowed(key, requestLimit + 20), await other.countAllowed(key, requestLimit + 20)]).toEqual([
      requestLimit,
      requestLimit,
    ]);
    await redis.start();
    await eventually(() => nodes.every(({ isHealthy }) => isHealthy));
    const outageWarning = expect.stringMatching(
      /^warn: Redis is unavailable \((?:the connection closed|timed out|.*ECONNREFUSED.*)\); rate limits/,
    ) as unknown;
    for (const { logged } of nodes) {
      await eventually(() => logged.length > 1);
      expect(logged).toEqual([outageWarning, 'info: Redis is available again']);
    }
    await eventually(async () => {
      const after = unique('key');
      const before = sum(nodes.map(({ failed }) => failed));
      const passed = sum([await one.countAllowed(after, requestLimit), await other.countAllowed(after, requestLimit)]);
      return sum(nodes.map(({ failed }) => failed)) === before && passed <= requestLimit + 2 * slice;
    });
  });

  it('apply per node while Redis rejects writes, and its error is logged once', async () => {
    const [node] = (await startNodes(1)) as [LimiterNode];
    await redis.client.replicaof('127.0.0.1', String(await freePort()));
    try {
      expect(await node.countAllowed(unique('key'), requestLimit + 20)).toBe(requestLimit);
      await eventually(async () => {
        await node.countAllowed(unique('key'), 1);
        return node.logged.length > 0 && node.connections.lastError.startsWith('READONLY');
      });
      // On a busy machine, a timeout may come before the READONLY error.
      expect(node.logged).toEqual([
        expect.stringMatching(/^warn: Redis is unavailable \((READONLY [^)]*|timed out)\)/),
      ]);
    } finally {
      await redis.client.replicaof('NO', 'ONE');
    }
    await eventually(async () => {
      await node.countAllowed(unique('key'), 1);
      return node.logged.at(-1) === 'info: Redis is available again';
    });
    expect(node.logged).toHaveLength(2);
  });

  it('do not wait for a hung Redis: after three timeouts, no more calls are made', async () => {
    const [node] = (await startNodes(1)) as [LimiterNode];
    await node.countAllowed('before', 30);
    redis.pause();
    const timeouts = (): number => node.circuits.all[0]?.counts['timed-out'] ?? 0;
    const before = timeouts();
    for (let n = 0; n < 10; n += 1) expect(await node.countAllowed(unique('key'), 2 * slice)).toBe(2 * slice);
    await eventually(() => node.circuits.all[0]?.status !== 'closed');
    expect(timeouts()).toBeGreaterThanOrEqual(3);
    expect(timeouts() - before).toBeLessThanOrEqual(5);
    expect(await node.countAllowed(unique('key'), requestLimit + 1)).toBe(requestLimit);
    redis.resume();
    await eventually(() => node.isHealthy);
    await eventually(() => node.logged.length > 1);
    expect(node.logged).toEqual([expect.stringMatching(/^warn: .*\(timed out\)/), expect.stringMatching(/^info: /)]);
  });

  it('count resent requests only once when a hung Redis receives them late', async () => {
    const [node] = (await startNodes(1)) as [LimiterNode];
    const key = unique('key');
    redis.pause();
    expect(await node.countAllowed(key, 3 * slice)).toBe(3 * slice);
    await eventually(() => (node.circuits.all[0]?.counts['timed-out'] ?? 0) >= 3);
    redis.resume();
    await eventually(() => node.isHealthy);
    const successfulCalls = node.circuits.all[0]?.counts.ok ?? 0;
    expect(await node.countAllowed(key, slice)).toBe(slice);
    await eventually(() => (node.circuits.all[0]?.counts.ok ?? 0) > successfulCalls);
    await eventually(async () => Number(await redis.client.get(`limit:key:${key}`)) >= 4 * slice);
    expect(await redis.client.get(`limit:key:${key}`)).toBe(String(4 * slice));
  });

  it('keep the new connection after a Redis restart, despite commands pending on the old one', async () => {
    const [node] = (await startNodes(1)) as [LimiterNode];
    redis.pause();
    await node.countAllowed(unique('key'), 2 * slice);
    await redis.kill();
    await redis.start();
    await eventually(async () => {
      await node.countAllowed(unique('key'), 2 * slice);
      return node.isHealthy;
    });
    let closes = 0;
    node.connections.limits?.client.on('close', () => (closes += 1));
    // Longer than the reply timeout.
    await wait(3_500);
    expect(closes).toBe(0);
    await eventually(() => node.isHealthy && node.logged.length > 1);
    expect(node.logged).toEqual([expect.stringMatching(/^warn: /), expect.stringMatching(/^info: /)]);
  });

  it('keep working after Redis loses its scripts', async () => {
    const [node] = (await startNodes(1)) as [LimiterNode];
    await node.countAllowed(unique('key'), 50);
    await redis.client.script('FLUSH');
    const key = unique('key');
    await node.countAllowed(key, 50);
    await eventually(async () => (await redis.client.get(`limit:key:${key}`)) === '50');
  });

  it('count failures across nodes without storing names in Redis', async () => {
    const [one, other] = (await startNodes(2)).map(({ connections }) =>
      new FailureLimits(connections, createPseudonymizer(secrets)).create({
        name: 'login',
        failures: 4,
        windowSeconds: 60,
      }),
    );
    if (!one || !other) throw new Error('expected two limits');
    let ada = '';
    let rejected: readonly PromiseSettledResult<void>[] = [];
    await eventually(async () => {
      ada = `${unique('ada')}@example.com`;
      const before = sum(nodes.map(({ failed }) => failed));
      for (const limit of [one, one, other, other]) await limit.count(ada);
      rejected = await Promise.allSettled([one.requireNotExhausted(ada), other.count(ada)]);
      // As above: after a timeout, each node knows only its own count.
      return sum(nodes.map(({ failed }) => failed)) === before;
    });
    expect(rejected).toMatchObject(Array(2).fill({ status: 'rejected', reason: { code: 'rate-limited' } }));
    await expect(other.requireNotExhausted('bob@example.com')).resolves.toBeUndefined();
    expect((await redis.client.keys('*')).filter((key) => key.includes(ada))).toEqual([]);
    await one.clear(ada);
    await redis.kill();
    await expect(one.count(ada)).resolves.toBeUndefined();
    await redis.start();
  });
});

describeUnless(withoutRedis, 'a node with Redis', () => {
  it("enforces limits, stays ready and reports Redis's status, whether Redis is up or down", async () => {
    const redis = await RedisServer.start();
    const world = await aWorld({
      REDIS_URL: redis.url,
      RATE_LIMIT_READ: '5',
      RATE_LIMIT_ADMIN: '100',
      RATE_LIMIT_ADDRESS: '1000',
    });
    try {
      const isReadyWith = async (redisStatus: string): Promise<boolean> => {
        const { status, body } = await world.http('get', '/ready');
        return status === 200 && body.checks.redis.status === redisStatus;
      };
      await eventually(() => isReadyWith('ok'));
      const project = await world.aProject();
      const read = () => world.http('get', '/v1/read').set('X-API-Key', project.apiKey);
      const first = await read().expect(200);
      expect(first.headers).toMatchObject({ 'ratelimit-limit': '5', 'ratelimit-remaining': '4' });
      expect(Number(first.headers['ratelimit-reset'])).toBeGreaterThan(50);
      await eventually(async () => (await redis.client.keys('limit:key:*')).length === 1);
      await eventually(async () => (await redis.client.keys('limit:address:*')).length === 1);
      expect(await redis.client.keys('limit:*127.0.0.1*')).toEqual([]);
      await redis.kill();
      await eventually(() => isReadyWith('unavailable'));
      for (let n = 0; n < 4; n += 1) await read().expect(200);
      const rejected = await read();
      expectProblem(rejected, 429, 'rate-limited');
      expect(rejected.headers['ratelimit-remaining']).toBe('0');
      const me = await world.asAdmin('get', '/v1/auth/me').expect(200);
      expect(me.headers).toMatchObject({ 'ratelimit-limit': '100' });
      const { text } = await world.http('get', '/metrics').expect(200);
      expect(text).toMatch(/^config_guardian_circuit_state\{to="redis",use="limits"\} [12]$/m);
      expect(text).toMatch(/^config_guardian_outside_calls_total\{to="redis",use="limits",outcome="refused"\} [1-9]/m);
      await redis.start();
      await eventually(() => isReadyWith('ok'));
    } finally {
      await world.close();
      await redis.close();
    }
  });
});
