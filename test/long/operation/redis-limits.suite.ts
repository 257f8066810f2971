import { setTimeout as wait } from 'node:timers/promises';
import { Circuits } from '../../../apps/server/src/common/resilience/circuits';
import { privateNames } from '../../../apps/server/src/common/settings/shared-secrets';
import { FailureLimits } from '../../../apps/server/src/limits/failure-limit';
import type { RequestLimit } from '../../../apps/server/src/limits/request-limit';
import { RequestLimits } from '../../../apps/server/src/limits/request-limits';
import { RedisConnections } from '../../../apps/server/src/redis/redis-connections';
import { eventually } from '../../support/eventually';
import { freePort } from '../../support/free-port';
import { describeUnless } from '../../support/lacking';
import { problemIn } from '../../support/problem';
import { RedisServer, withoutRedis } from '../../support/redis-server';
import { unique } from '../../support/remote-world';
import { aWorld } from '../../support/world';

const requests = 200;
const slice = requests / 20;
const secrets = { jwtSecrets: null, clusterSecrets: ['the secret that both nodes have'], dataDir: '/nowhere' };

/** Only the Redis-related parts of a node. */
class Node {
  readonly told: string[] = [];
  readonly circuits = new Circuits();
  readonly connections: RedisConnections;
  readonly limit: RequestLimit;

  constructor(url: string, nodeId: string) {
    const tell = (level: string) => (message: string) => void this.told.push(`${level}: ${message}`);
    const log = { warn: tell('warn'), info: tell('info') };
    this.connections = new RedisConnections(
      { redisUrl: url, redisTlsCa: null, redisMirror: false, nodeId },
      this.circuits,
      log as unknown as ConstructorParameters<typeof RedisConnections>[2],
    );
    this.limit = new RequestLimits(this.connections).aMinute('key', requests);
  }

  get isWell(): boolean {
    return this.connections.limits?.isWell ?? false;
  }

  /** Redis calls that failed, timed out or were not attempted. */
  get failed(): number {
    return this.circuits.all.reduce((sum, { counts }) => sum + counts.failed + counts.refused + counts['timed-out'], 0);
  }

  async passed(key: string, times: number): Promise<number> {
    const found = await Promise.all(Array.from({ length: times }, async () => this.limit.consume(key)));
    return found.filter(({ isAllowed }) => isAllowed).length;
  }
}

describeUnless(withoutRedis, 'limits shared through Redis', () => {
  let redis: RedisServer;
  const nodes: Node[] = [];
  beforeAll(async () => {
    redis = await RedisServer.start();
  });
  afterAll(() => redis.close());
  afterEach(() => nodes.splice(0).forEach(({ connections }) => connections.onModuleDestroy()));

  async function nodesOf(count: number): Promise<readonly Node[]> {
    for (let n = 1; n <= count; n += 1) nodes.push(new Node(redis.url, `node-${n}`));
    nodes.forEach(({ connections }) => connections.onApplicationBootstrap());
    await eventually(() => nodes.every(({ isWell }) => isWell));
    return nodes;
  }
  const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

  it('hold across three nodes, within one slice per node', async () => {
    const three = await nodesOf(3);
    const answered = (): number => sum(three.map(({ circuits }) => circuits.all[0]?.counts.ok ?? 0));
    let [key, passed, calls] = ['', 0, 0];
    await eventually(async () => {
      if (!three.every(({ isWell }) => isWell)) return false;
      key = unique('key');
      const answeredBefore = answered();
      const before = sum(three.map(({ failed }) => failed));
      passed = sum(await Promise.all(three.map((node) => node.passed(key, requests))));
      calls = answered() - answeredBefore;
      // On a busy machine a reply may time out, which loosens the bound, so try again.
      return sum(three.map(({ failed }) => failed)) === before;
    });
    expect(passed).toBeGreaterThanOrEqual(requests);
    expect(passed).toBeLessThanOrEqual(requests + 3 * slice);
    const refused = await three[0]?.limit.consume(key);
    expect(refused).toMatchObject({ isAllowed: false });
    console.log(
      `3 nodes allowed ${passed} of ${3 * requests} requests with a limit of ${requests}, using ${calls} Redis calls`,
    );
    expect(calls).toBeLessThan(requests);
  });

  it('apply per node while Redis is down, which is logged once, and are shared again when it recovers', async () => {
    const [one, other] = (await nodesOf(2)) as [Node, Node];
    await redis.kill();
    await eventually(() => nodes.every(({ isWell }) => !isWell));
    const key = unique('key');
    expect([await one.passed(key, requests + 20), await other.passed(key, requests + 20)]).toEqual([
      requests,
      requests,
    ]);
    await redis.start();
    await eventually(() => nodes.every(({ isWell }) => isWell));
    const away = expect.stringMatching(
      /^warn: Redis is unavailable \((?:the connection closed|timed out|.*ECONNREFUSED.*)\); rate limits/,
    ) as unknown;
    for (const { told } of nodes) {
      await eventually(() => told.length > 1);
      expect(told).toEqual([away, 'info: Redis is available again']);
    }
    await eventually(async () => {
      const after = unique('key');
      const before = sum(nodes.map(({ failed }) => failed));
      const passed = sum([await one.passed(after, requests), await other.passed(after, requests)]);
      return sum(nodes.map(({ failed }) => failed)) === before && passed <= requests + 2 * slice;
    });
  });

  it('apply per node while Redis rejects writes, and its error is logged once', async () => {
    const [node] = (await nodesOf(1)) as [Node];
    await redis.client.replicaof('127.0.0.1', String(await freePort()));
    try {
      expect(await node.passed(unique('key'), requests + 20)).toBe(requests);
      await eventually(async () => {
        await node.passed(unique('key'), 1);
        return node.told.length > 0 && node.connections.refusal.startsWith('READONLY');
      });
      // On a busy machine, a timeout may come before the READONLY error.
      expect(node.told).toEqual([expect.stringMatching(/^warn: Redis is unavailable \((READONLY [^)]*|timed out)\)/)]);
    } finally {
      await redis.client.replicaof('NO', 'ONE');
    }
    await eventually(async () => {
      await node.passed(unique('key'), 1);
      return node.told.at(-1) === 'info: Redis is available again';
    });
    expect(node.told).toHaveLength(2);
  });

  it('do not wait for a hung Redis: after three timeouts, no more calls are made', async () => {
    const [node] = (await nodesOf(1)) as [Node];
    await node.passed('before', 30);
    redis.pause();
    const timeouts = (): number => node.circuits.all[0]?.counts['timed-out'] ?? 0;
    const before = timeouts();
    for (let n = 0; n < 10; n += 1) expect(await node.passed(unique('key'), 2 * slice)).toBe(2 * slice);
    await eventually(() => node.circuits.all[0]?.status !== 'closed');
    expect(timeouts()).toBeGreaterThanOrEqual(3);
    expect(timeouts() - before).toBeLessThanOrEqual(5);
    expect(await node.passed(unique('key'), requests + 1)).toBe(requests);
    redis.resume();
    await eventually(() => node.isWell);
    await eventually(() => node.told.length > 1);
    expect(node.told).toEqual([expect.stringMatching(/^warn: .*\(timed out\)/), expect.stringMatching(/^info: /)]);
  });

  it('count resent requests only once when a hung Redis receives them late', async () => {
    const [node] = (await nodesOf(1)) as [Node];
    const key = unique('key');
    redis.pause();
    expect(await node.passed(key, 3 * slice)).toBe(3 * slice);
    await eventually(() => (node.circuits.all[0]?.counts['timed-out'] ?? 0) >= 3);
    redis.resume();
    await eventually(() => node.isWell);
    const answered = node.circuits.all[0]?.counts.ok ?? 0;
    expect(await node.passed(key, slice)).toBe(slice);
    await eventually(() => (node.circuits.all[0]?.counts.ok ?? 0) > answered);
    await eventually(async () => Number(await redis.client.get(`limit:key:${key}`)) >= 4 * slice);
    expect(await redis.client.get(`limit:key:${key}`)).toBe(String(4 * slice));
  });

  it('keep the new connection after a Redis restart, despite commands pending on the old one', async () => {
    const [node] = (await nodesOf(1)) as [Node];
    redis.pause();
    await node.passed(unique('key'), 2 * slice);
    await redis.kill();
    await redis.start();
    await eventually(async () => {
      await node.passed(unique('key'), 2 * slice);
      return node.isWell;
    });
    let ends = 0;
    node.connections.limits?.client.on('close', () => (ends += 1));
    // Longer than the reply timeout.
    await wait(3_500);
    expect(ends).toBe(0);
    await eventually(() => node.isWell && node.told.length > 1);
    expect(node.told).toEqual([expect.stringMatching(/^warn: /), expect.stringMatching(/^info: /)]);
  });

  it('keep working after Redis loses its scripts', async () => {
    const [node] = (await nodesOf(1)) as [Node];
    await node.passed(unique('key'), 50);
    await redis.client.script('FLUSH');
    const key = unique('key');
    await node.passed(key, 50);
    await eventually(async () => (await redis.client.get(`limit:key:${key}`)) === '50');
  });

  it('count failures across nodes without storing names in Redis', async () => {
    const [one, other] = (await nodesOf(2)).map(({ connections }) =>
      new FailureLimits(connections, privateNames(secrets)).of({ name: 'login', failures: 4, windowSeconds: 60 }),
    );
    if (!one || !other) throw new Error('expected two limits');
    let ada = '';
    let refused: readonly PromiseSettledResult<void>[] = [];
    await eventually(async () => {
      ada = `${unique('ada')}@example.com`;
      const before = sum(nodes.map(({ failed }) => failed));
      for (const limit of [one, one, other, other]) await limit.count(ada);
      refused = await Promise.allSettled([one.refuseExhausted(ada), other.count(ada)]);
      // As above: after a timeout, each node knows only its own count.
      return sum(nodes.map(({ failed }) => failed)) === before;
    });
    expect(refused).toMatchObject(Array(2).fill({ status: 'rejected', reason: { code: 'rate-limited' } }));
    await expect(other.refuseExhausted('bob@example.com')).resolves.toBeUndefined();
    expect((await redis.client.keys('*')).filter((key) => key.includes('ada'))).toEqual([]);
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
      expect(await redis.client.keys('limit:*127*')).toEqual([]);
      await redis.kill();
      await eventually(() => isReadyWith('unavailable'));
      for (let n = 0; n < 4; n += 1) await read().expect(200);
      const refused = await read();
      problemIn(refused, 429, 'rate-limited');
      expect(refused.headers['ratelimit-remaining']).toBe('0');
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
