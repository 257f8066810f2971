import { chatEventTypes } from '@config-guardian/values';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { connect } from '../../../libs/client/src';
import { adminEmail, adminPassword } from '../../cluster/clients/administrator';
import { takeBackup, restoreBackup } from '../../cluster/clients/backups';
import type { ClusterNode } from '../../cluster/processes/cluster-node';
import { ClusterOfProcesses } from '../../cluster/processes/cluster-of-processes';
import { createMatrixFixture, signingSecret } from '../../e2e/permission-matrix/actors';
import { aDelivery } from '../../e2e/permission-matrix/webhook-rows';
import { CommandLine } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { itUnless } from '../../support/runner/skip-reasons';
import { secretsKeys } from '../../support/content/secret-services';
import { OtlpReceiver } from '../../support/node/otlp-receiver';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { sendRaw } from '../../support/http/raw-http';
import { RedisServer, withoutRedis } from '../../support/storage/redis-server';
import { logIn, RemoteWorld, type TestProject } from '../../support/node/remote-world';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';
import { Canary } from './secret-canaries/canary';
import { RecordingClient } from './secret-canaries/recording-client';
import { type ProjectAccess, writeEverywhere } from './secret-canaries/scenario';

/**
 * `secretCanary` appears only in secret values. `publicCanary` appears next to them in public data, as a control that
 * shows the search works.
 */
const [secretCanary, publicCanary] = [new Canary(), new Canary()];
const directory = temporaryDirectory();
const otherOutputs: string[] = [];
let cluster: ClusterOfProcesses;
let node: ClusterNode;
let traces: OtlpReceiver;
let hooks: WebhookReceiver;
let redis: RedisServer | undefined;
let admin: RecordingClient;
let shop: TestProject;
let live: ProjectAccess;

async function listFiles(source: string): Promise<readonly string[]> {
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).map((name) => join(source, name));
  return files.filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile());
}

async function dumpRows(source: ClusterNode): Promise<string> {
  const tables = await source.query("SELECT table_name FROM information_schema.tables WHERE table_schema = 'public'");
  expect(tables.length).toBeGreaterThan(20);
  let text = '';
  for (const { table_name: name } of tables)
    text += JSON.stringify(await source.query(`SELECT each::text FROM "${String(name)}" each`));
  return text;
}

const readAsService = (url: string, { apiKey }: ProjectAccess, key = 'login'): Promise<Response> =>
  fetch(`${url}/v1/read/${key}`, { headers: { 'X-API-Key': apiKey } });

beforeAll(async () => {
  traces = await OtlpReceiver.start();
  hooks = await WebhookReceiver.start();
  if (withoutRedis === undefined) redis = await RedisServer.start();
  const variables = {
    LOG_LEVEL: 'trace',
    REQUEST_TIMEOUT: '5m',
    SECRETS_KEYS: secretsKeys,
    READ_WORKERS: '1',
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    JWT_SECRETS: `${signingSecret.kid}:${signingSecret.secret}`,
    OTEL_EXPORTER_OTLP_ENDPOINT: traces.url,
    OTEL_METRICS_EXPORTER: 'otlp',
    OTEL_METRIC_EXPORT_INTERVAL: '1000',
    OTEL_BSP_SCHEDULE_DELAY: '200',
    ...(redis && { REDIS_URL: redis.url, REDIS_MIRROR: 'true' }),
  };
  cluster = await ClusterOfProcesses.create({ size: 1, databases: 'own', variables });
  await cluster.start();
  node = cluster.nodes[0]!;
  const world = new RemoteWorld(node.url, await logIn(node.url, adminEmail, adminPassword));
  admin = new RecordingClient(node.url, world.admin.accessToken);
  shop = await world.aProject();
  const hook = { url: hooks.url, events: chatEventTypes, includeEnvironments: true };
  await admin.request('post', `/v1/projects/${shop.id}/webhooks`, hook);
  const approver = new RecordingClient(node.url, (await world.aUser({ isAdmin: true })).accessToken);
  live = await writeEverywhere({ admin, shop, approver, secretCanary, publicCanary });

  const fixture = await createMatrixFixture(world);
  for (const value of [secretCanary.value('kept'), secretCanary.value('cast')])
    await admin.request('put', `/v1/projects/${fixture.project.id}/secrets/db`, { value, keepPrevious: true });
  const content = { port: 1, host: { $secret: 'db' } };
  const { key } = await world.aConfig(fixture.project, fixture.schema, 'app', content);
  const validParameters = {
    ...(await aDelivery(fixture)),
    projectId: fixture.project.id,
    schemaId: fixture.schema.id,
    key,
    version: 1,
    userId: fixture.viewer.userId,
    code: 'forbidden',
    nodeId: 'node-1',
    name: 'db',
  };
  await admin.callAllOperations(fixture, validParameters);
  await admin.sendMisplacedSecret(`${secretCanary.word}-confused`, validParameters);
  otherOutputs.push(...approver.responses.map(({ text }) => text), ...(await runCliCommands(world)));

  await node.kill();
  await node.start();
  await admin.request('put', `/v1/projects/${shop.id}/secrets/db`, { value: secretCanary.value('after a crash') });
});

afterAll(async () => {
  await cluster?.close();
  for (const server of [traces, hooks]) await server?.stop();
  await redis?.close();
  directory.remove();
});

async function runCliCommands(world: RemoteWorld): Promise<readonly string[]> {
  const user = new CommandLine({ CG_URL: world.url, CG_TOKEN: world.admin.accessToken, CG_PROJECT: shop.name });
  try {
    const results = [
      await user.cg('get', 'login'),
      await user.cg('list'),
      await user.cg('history', 'login'),
      await user.cg('pull', 'files'),
    ];
    const files = (await listFiles(user.folder)).map((file) => readFileSync(file, 'utf8'));
    expect(files.join('')).toContain(publicCanary.word);
    return [...results.flatMap(({ out, err }) => [out, err]), ...files];
  } finally {
    user.remove();
  }
}

it("services get the secret values, and so does the SDK's cache file, which only its owner can read", async () => {
  for (const project of [shop, live]) {
    const { content } = (await (await readAsService(node.url, project)).json()) as {
      readonly content: { readonly password: string; readonly template: string };
    };
    expect(content.password).toBe(secretCanary.value(project === shop ? 'after a crash' : 'unapproved'));
    expect(content.template.startsWith(`${content.password}\n`)).toBe(true);
    // The search must be able to find each filtered form.
    for (const form of content.template.split('\n').slice(-4)) expect(secretCanary.foundIn(form)).not.toEqual([]);
  }
  const cacheFile = join(directory.path, 'cache.json');
  const warnings: string[] = [];
  const service = await connect<Record<string, { readonly password: string }>>({
    urls: node.url,
    apiKey: shop.apiKey,
    app: 'shop',
    cacheFile,
    waitMs: 60_000,
    warn: (warning) => warnings.push(String(warning)),
  });
  expect(service.get('login').password).toBe(secretCanary.value('after a crash'));
  await service.close();
  expect(secretCanary.foundIn(readFileSync(cacheFile))).not.toEqual([]);
  expect(statSync(cacheFile).mode & 0o077).toBe(0);
  expect(warnings).toEqual([]);
});

describe('secret values do not appear', () => {
  it("in the errors, log or traces of Spring's protocol, and neither does the password", async () => {
    const credentials = btoa(`any:${shop.apiKey}`);
    const traceId = '5bf92f3577b34da6a3ce929d0e0e4736';
    const read = async (path: string, authorization = `Basic ${credentials}`) => {
      const headers = { authorization, traceparent: `00-${traceId}-b7ad6b7169203331-01` };
      const response = await fetch(`${node.url}/spring/${path}`, { headers });
      return { status: response.status, hasSecret: secretCanary.foundIn(await response.text()).length > 0 };
    };
    const world = new RemoteWorld(node.url, await logIn(node.url, adminEmail, adminPassword));
    const schema = await world.aSchema(true);
    await world.aConfig(shop, schema, 'application', { db: { $secret: 'db' }, loop: '${db}${loop}' });
    await world.aConfig(shop, schema, 'good.txt', '${db}');
    await world.aConfig(shop, schema, 'loop.txt', '${loop}');

    for (const path of ['orders/default', 'orders/default/main/good.txt'])
      expect(await read(path)).toEqual({ status: 200, hasSecret: true });
    const failures = [
      await read('orders/default/main/loop.txt'),
      await read('orders/default/main/application'),
      await read('orders/default', `Basic ${btoa(`any:${secretCanary.word}`)}`),
      await read('orders/default', `Basic ${btoa(`${shop.apiKey}:`)}`),
    ];
    expect(failures).toEqual([422, 422, 401, 401].map((status) => ({ status, hasSecret: false })));
    // A client that uses a proxy sends the whole URL, which may include the credentials.
    const target = `${node.url.replace('//', `//any:${shop.apiKey}@`)}/spring/orders/default/in-url`;
    await sendRaw(node.url, `GET ${target} HTTP/1.1\r\nHost: ${new URL(node.url).host}\r\nConnection: close\r\n\r\n`);
    await read('orders/default/last-label');

    await eventually('the requests are logged', () => node.log.includes('/spring/orders/default/last-label'));
    await eventually('the requests are traced', () => traces.text.includes('"/spring/:names/:profiles/:label"'));
    for (const text of [node.log, traces.text]) {
      expect(secretCanary.foundIn(text)).toEqual([]);
      expect([shop.apiKey, credentials].filter((password) => text.includes(password))).toEqual([]);
    }
  });

  it('in any response to a user', () => {
    const { responses } = admin;
    expect(responses.length).toBeGreaterThan(300);
    expect(responses.filter(({ status }) => status >= 400).length).toBeGreaterThan(100);
    expect(responses.filter(({ text }) => publicCanary.foundIn(text).length > 0).length).toBeGreaterThan(10);
    const leaks = responses.flatMap(({ to, status, text }) =>
      secretCanary.foundIn(text).map((found) => `${to} ${status}: ${found}`),
    );
    expect(leaks).toEqual([]);
    expect(secretCanary.foundIn(otherOutputs.join('\n'))).toEqual([]);
  });

  it('in the log at any level, in traces or in metrics', async () => {
    await eventually('metrics were pushed', () => traces.metrics.length > 0);
    const metrics = await (await fetch(`${node.url}/metrics`)).text();
    expect([node.log, traces.text, metrics].map((text) => text.length > 10_000)).toEqual([true, true, true]);
    expect([node.log, traces.text, metrics].flatMap((text) => secretCanary.foundIn(text))).toEqual([]);
  });

  it('in webhooks', async () => {
    await eventually('several deliveries arrive', () => hooks.received.length > 5);
    expect(secretCanary.foundIn(JSON.stringify(hooks.received.map(({ headers, body }) => [headers, body])))).toEqual(
      [],
    );
  });

  itUnless(withoutRedis, 'in Redis', async () => {
    const client = redis!.client;
    const text = await eventually('the mirror is complete', async () => {
      const keys = await client.keys('cfg:*');
      const all = JSON.stringify(await Promise.all(keys.map((key) => client.hgetall(key))));
      return all.includes(publicCanary.word) && all;
    });
    expect(secretCanary.foundIn(text)).toEqual([]);
  });

  it('in a backup, which restores without the key only on request, and serves the values once it has the key', async () => {
    const { bytes } = await takeBackup(cluster, node);
    const text = gunzipSync(bytes);
    expect(publicCanary.foundIn(text)).not.toEqual([]);
    expect(secretCanary.foundIn(text)).toEqual([]);
    const other = await ClusterOfProcesses.create({ size: 1 });
    try {
      await other.start();
      const [restored] = other.nodes as [ClusterNode];
      expect(await restoreBackup(other, restored, bytes)).toMatchObject({
        status: 422,
        body: { code: 'backup-keys-missing' },
      });
      expect(await restoreBackup(other, restored, bytes, '?withoutSecrets=true')).toMatchObject({ status: 200 });
      await restored.untilReady();
      const rejected = await readAsService(restored.url, shop);
      expect(rejected.status).toBe(503);
      expect(await rejected.json()).toMatchObject({
        code: 'secrets-key-missing',
        detail: 'The secret db is encrypted with the key "a", which is missing from SECRETS_KEYS on this node.',
      });
      await restored.stop();
      await restored.start({ SECRETS_KEYS: secretsKeys });
      expect(secretCanary.foundIn(await (await readAsService(restored.url, shop)).text())).not.toEqual([]);
    } finally {
      await other.close();
    }
  });

  it('in PostgreSQL, the Raft log, or any file of the first or a joined node', async () => {
    const second = await cluster.join('node-2');
    await second.start();
    await cluster.waitForConvergence();
    for (const member of [node, second]) {
      const rows = await dumpRows(member);
      expect(publicCanary.foundIn(rows)).not.toEqual([]);
      expect(secretCanary.foundIn(rows)).toEqual([]);
    }
    await Promise.all([node, second].map((member) => member.stop()));
    for (const member of [node, second]) {
      const files = await listFiles(member.dataDir);
      const filesWith = (canary: Canary): readonly string[] =>
        files.filter((file) => canary.foundIn(readFileSync(file)).length > 0);
      // The Raft log, and PostgreSQL's data files and WAL.
      expect(filesWith(publicCanary).length).toBeGreaterThan(1);
      expect(filesWith(secretCanary)).toEqual([]);
      expect(secretCanary.foundIn(member.log)).toEqual([]);
    }
  });
});
