import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { Circuits } from '../../apps/server/src/common/resilience/circuits';
import { RedisConnections } from '../../apps/server/src/storage/redis/redis-connections';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { eventually } from '../support/common/eventually';
import { describeUnless } from '../support/runner/skip-reasons';
import { freePort } from '../support/common/free-port';
import { NodeProcess } from '../support/node/node-process';
import { OtlpReceiver } from '../support/node/otlp-receiver';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { RedisServer, withoutRedis } from '../support/storage/redis-server';
import { adminEmail, adminPassword, logIn, RemoteWorld, unique } from '../support/node/remote-world';

const guide = readFileSync(join(__dirname, '..', '..', 'docs', 'operate', 'redis.md'), 'utf8');
const exampleProject = '109d5019-f6d1-41e6-8aa3-86a851b49041';
const [password, readerPassword] = [randomBytes(12).toString('hex'), randomBytes(12).toString('hex')];

/** The documented ACL rule for a user, with this password and project filled in. */
function documentedRule(user: string, secret: string, projectId = exampleProject): readonly string[] {
  const rule = new RegExp(`^user ${user} (.+)$`, 'm').exec(guide)?.[1];
  if (rule === undefined) throw new Error(`docs/operate/redis.md has no user ${user}`);
  return rule.replace('>...', `>${secret}`).replaceAll(exampleProject, projectId).split(' ');
}

describeUnless(withoutRedis, 'Redis with TLS and the documented ACL users', () => {
  const directory = temporaryDirectory();
  const authority = aCertificateAuthority('of Redis');
  let redis: RedisServer;
  let receiver: OtlpReceiver;
  let node: NodeProcess;
  let world: RemoteWorld;
  let port: number;
  const url = (user: string, secret: string): string => `rediss://${user}:${secret}@127.0.0.1:${port}/0`;

  beforeAll(async () => {
    const file = (name: string, text: string): string => {
      writeFileSync(join(directory.path, name), text);
      return join(directory.path, name);
    };
    const { cert, key, ca } = authority.issue('127.0.0.1');
    port = await freePort();
    const serverTls = ['--tls-cert-file', file('cert.pem', cert), '--tls-key-file', file('key.pem', key)];
    const clientTls = ['--tls-ca-cert-file', file('ca.pem', ca), '--tls-auth-clients', 'no'];
    redis = await RedisServer.start('--tls-port', String(port), ...serverTls, ...clientTls);
    await redis.client.acl('SETUSER', 'config-guardian', ...documentedRule('config-guardian', password));
    receiver = await OtlpReceiver.start();
    node = await NodeProcess.onTestServer(join(directory.path, 'node'), {
      ADMIN_EMAIL: adminEmail,
      ADMIN_PASSWORD: adminPassword,
      LOG_LEVEL: 'debug',
      RATE_LIMIT_READ: '5',
      REDIS_URL: url('config-guardian', password),
      REDIS_TLS_CA: join(directory.path, 'ca.pem'),
      REDIS_MIRROR: 'true',
      OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url,
      OTEL_BSP_SCHEDULE_DELAY: '200',
    });
    await node.start();
    world = new RemoteWorld(node.url, await logIn(node.url, adminEmail, adminPassword));
  });
  afterAll(async () => {
    await node.stop();
    await receiver.stop();
    await redis.close();
  });

  const mirror = async () => (await world.asAdmin('get', '/v1/cluster/mirror').expect(200)).body;

  it('allows the node to mirror, rebuild and rate limit, and the reader to read only one project', async () => {
    const [project, other] = [await world.aProject(), await world.aProject()];
    const schema = await world.aSchema();
    await world.aConfig(project, schema, 'app', { port: 8080 });
    await world.aConfig(other, schema, 'app', { port: 9090 });
    await eventually(async () => (await mirror()).behindMs === 0);
    const { rebuilds } = (await world.asAdmin('post', '/v1/cluster/mirror/rebuild').expect(200)).body;
    await eventually(async () => (await mirror()).rebuilds > rebuilds);
    await world.http('get', '/v1/read').set('X-API-Key', project.apiKey).expect(200);
    await eventually(async () => (await redis.client.keys('limit:key:*')).length === 1);

    await redis.client.acl('SETUSER', 'reader', ...documentedRule('reader', readerPassword, project.id));
    const reader = new Redis(url('reader', readerPassword), { tls: { ca: authority.ca }, disableClientInfo: true });
    expect(await reader.hget(`cfg:${project.id}:app`, 'content')).toBe('{"port":8080}');
    await expect(reader.hget(`cfg:${other.id}:app`, 'content')).rejects.toThrow(/NOPERM/);
    await expect(reader.hset(`cfg:${project.id}:app`, 'content', '0')).rejects.toThrow(/NOPERM/);
    await expect(reader.subscribe(`cfg:changes:${other.id}`)).rejects.toThrow(/NOPERM/);
    reader.disconnect();
    for (const secret of [password, project.apiKey]) expect(node.output).not.toContain(secret);
  });

  it('records a span when a request waits for Redis', async () => {
    // On a busy machine the node may briefly consider Redis down and skip the call, so retry.
    const spans = await eventually('a request has called Redis', () => {
      const [trace, parent] = [randomBytes(16).toString('hex'), randomBytes(8).toString('hex')];
      const wrong = { email: `${unique('nobody')}@example.com`, password: 'not the password' };
      const headers = { traceparent: `00-${trace}-${parent}-01` };
      return world
        .http('post', '/v1/auth/login')
        .set(headers)
        .send(wrong)
        .expect(401)
        .then(() => receiver.trace(trace, ['POST /v1/auth/login', 'redis limits'], 10_000))
        .catch(() => undefined);
    });
    const [request, call] = ['POST /v1/auth/login', 'redis limits'].map((of) => spans.find(({ name }) => name === of));
    expect(call).toMatchObject({ parent: request?.id, attributes: { 'db.system.name': 'redis' } });
  });

  it('logs the reason for a rejected write, but not the config content', async () => {
    const [project, schema] = [await world.aProject(), await world.aSchema({})];
    await redis.client.config('SET', 'maxmemory', '1');
    try {
      await world.aConfig(project, schema, 'app', 'a content that no log may hold');
      await eventually(() => /OOM .*could not write the Redis mirror/.test(node.output));
      expect(node.output).not.toContain('a content that no log may hold');
    } finally {
      await redis.client.config('SET', 'maxmemory', '0');
    }
  });

  it('causes no process warning when Redis hangs under concurrent requests', async () => {
    const wrong = (n: number) => ({ email: `${n}@example.com`, password: 'not the password' });
    redis.pause();
    try {
      await Promise.all(Array.from({ length: 12 }, (_, n) => world.http('post', '/v1/auth/login').send(wrong(n))));
    } finally {
      redis.resume();
    }
    expect(node.errors).not.toContain('Warning');
    await eventually(async () => (await world.http('get', '/ready')).body.checks.redis.status === 'ok');
  });

  it.each([
    ['a certificate from an unknown CA', () => ({ redisTlsCa: aCertificateAuthority('another').ca })],
    ['a wrong password', () => ({ redisUrl: url('config-guardian', 'wrong') })],
    ['a disabled user', () => ({ redisUrl: url('nobody', password) })],
  ])('fails to connect with %s, and does not log the password', async (_, wrong) => {
    const logLines: unknown[] = [];
    const log = {
      warn: (...line: unknown[]) => logLines.push(line),
      info: (...line: unknown[]) => logLines.push(line),
    };
    const settings = { redisUrl: url('config-guardian', password), redisTlsCa: authority.ca, redisMirror: false };
    const connections = new RedisConnections(
      { ...settings, nodeId: 'node-9', ...wrong() },
      new Circuits(),
      log as unknown as ConstructorParameters<typeof RedisConnections>[2],
    );
    connections.onApplicationBootstrap();
    await eventually(() => connections.limits?.isUnavailable === true && logLines.length > 0);
    connections.onModuleDestroy();
    expect(JSON.stringify(logLines)).toMatch(/Redis is unavailable/);
    expect(JSON.stringify(logLines)).not.toContain(password);
  });
});
