import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { sampleUnlessNightly } from '../../support/runner/cases';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { NodeProcess } from '../../support/node/node-process';
import { allOperations, fillPath, type Operation } from '../../support/http/operations';
import { OtlpReceiver } from '../../support/node/otlp-receiver';
import { type PlainRequest, type PlainResponse, send as sendTo } from '../../support/http/plain-request';
import { createNodeDatabase, type TestDatabase } from '../../support/postgres/postgres';
import { sendRaw } from '../../support/http/raw-http';
import { adminEmail, logIn, RemoteWorld, type Session } from '../../support/node/remote-world';
import { type Actor, createMatrixFixture, type MatrixFixture, signingSecret } from '../../e2e/permission-matrix/actors';
import { rows } from '../../e2e/permission-matrix/rows';
import { aDelivery } from '../../e2e/permission-matrix/webhook-rows';
import { canaries, findLeaks, operationsReturningSecrets, type Secrets } from '../../e2e/redaction/secrets';
import { type WrongRequest, wrongRequests } from '../../e2e/redaction/wrong-requests';

/** Operations whose response never ends. */
const streamingOperations = /^watch/;

const directory = mkdtempSync(join(tmpdir(), 'config-guardian-redaction-'));
const operations = allOperations();
let database: TestDatabase;
let receiver: OtlpReceiver;
let node: NodeProcess;
let world: RemoteWorld;
let fixture: MatrixFixture;
let validParameters: Readonly<Record<string, string | number>>;
/** Credentials that the service issued during the test. */
const issuedCredentials = new Map<string, string>();
const responses: { readonly to: string; readonly status: number; readonly text: string; readonly mayShow: boolean }[] =
  [];

const withPassword = (url: string): string =>
  url.replace(/^(postgres(?:ql)?:\/\/)([^:@/]+)(?::[^@/]*)?@/, `$1$2:${canaries.databasePassword}@`);
const secrets = (): Secrets => new Map([...Object.entries(canaries), ...issuedCredentials]);

const send = (sent: PlainRequest, timeoutMs = 5_000): Promise<PlainResponse> => sendTo(node.url, sent, timeoutMs);

function recordCredentials(name: string, text: string): void {
  for (const [n, { groups }] of [
    ...text.matchAll(/"(?<kind>apiKey|accessToken|refreshToken|secret|token)":"(?<secret>[^"]+)"/g),
  ].entries())
    issuedCredentials.set(`${groups?.['kind']} of ${name} ${issuedCredentials.size + n}`, groups?.['secret'] ?? '');
}

async function call(operation: Operation, rowName: string, actor: Actor): Promise<void> {
  const row = rows[rowName];
  if (!row) throw new Error(`there is no row ${rowName}`);
  const { parameters, query = '', body } = await row.call(fixture, actor);
  const { method, operationId } = operation;
  const path = fillPath(operation.path, { ...validParameters, ...parameters }) + query;
  const token = fixture.tokens[actor];
  const headers = {
    ...(token !== null && { Authorization: `Bearer ${token}` }),
    ...(body !== undefined && { 'Content-Type': 'application/json' }),
  };
  const response = await send(
    { method, path, headers, body: body && JSON.stringify(body) },
    streamingOperations.test(operationId) ? 300 : undefined,
  );
  if (operationsReturningSecrets.has(operationId)) recordCredentials(operationId, response.body);
  const mayShow = operationsReturningSecrets.has(operationId) && response.status < 300;
  responses.push({ to: `${rowName} of ${actor}`, status: response.status, text: response.text, mayShow });
}

async function sendWrongRequest(name: string, { method, path, headers, body, what }: WrongRequest): Promise<void> {
  const timeoutMs = streamingOperations.test(name) ? 100 : undefined;
  const { status, text } = await send({ method, path, headers, body }, timeoutMs);
  responses.push({ to: `${name}, ${what}`, status, text, mayShow: status < 300 });
}

/** Takes a user through refresh, login, password change and logout, which the permission matrix does not cover. */
async function runUserLifecycle(): Promise<Session> {
  const user = await world.aUser();
  issuedCredentials.set('password of a user', user.password);
  const first = await send(post('/v1/auth/refresh', { refreshToken: user.refreshToken }));
  recordCredentials('a refreshed session', first.body);
  await send(post('/v1/auth/refresh', { refreshToken: user.refreshToken }));
  await send(post('/v1/auth/login', { email: user.email, password: canaries.wrongPassword }));
  // Reusing the refresh token has ended the session.
  const { accessToken } = await world.logIn(user.email, user.password);
  const change = { password: canaries.newPassword, currentPassword: user.password };
  const changed = { method: 'patch', path: `/v1/users/${user.userId}`, ...bodyOf(change, accessToken) };
  expect((await send(changed)).status).toBe(200);
  const again = await send(post('/v1/auth/login', { email: user.email, password: canaries.newPassword }));
  expect(again.status).toBe(200);
  recordCredentials('a second session', again.body);
  const { refreshToken } = JSON.parse(again.body) as { refreshToken: string };
  expect((await send(post('/v1/auth/logout', { refreshToken }))).status).toBe(204);
  return user;
}

const bodyOf = (body: object, token?: string) => ({
  body: JSON.stringify(body),
  headers: { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) },
});
const post = (path: string, body: object): PlainRequest => ({ method: 'post', path, ...bodyOf(body) });

beforeAll(async () => {
  receiver = await OtlpReceiver.start();
  database = await createNodeDatabase();
  const [raftPort, redisPort] = [await freePort(), await freePort()];
  const databaseUrl = withPassword(database.url);
  expect(databaseUrl).toContain(canaries.databasePassword);
  node = await NodeProcess.on(join(directory, 'data'), {
    LOG_LEVEL: 'trace',
    // The nightly run can outlast the default lifetime of an access token.
    ACCESS_TOKEN_TTL: '1d',
    ADMIN_EMAIL: adminEmail,
    ADMIN_PASSWORD: canaries.adminPassword,
    DATABASE_URL: databaseUrl,
    JWT_SECRETS: `${signingSecret.kid}:${signingSecret.secret}`,
    SECRETS_KEYS: `a:${canaries.secretsKey}`,
    PASSWORD_PEPPERS: `known:${canaries.passwordPepper}`,
    CLUSTER_PEERS: `node-1=127.0.0.1:${raftPort}`,
    RAFT_LISTEN: `127.0.0.1:${raftPort}`,
    CLUSTER_SECRET: canaries.clusterSecret,
    // Nothing listens here: the connection errors are what could leak the secrets.
    REDIS_URL: `redis://user:${canaries.redisPassword}@127.0.0.1:${redisPort}/0`,
    REDIS_MIRROR: 'true',
    SECURITY_NOTICES_URL: `http://127.0.0.1:${redisPort}/?${canaries.noticesToken}`,
    OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url,
    OTEL_EXPORTER_OTLP_HEADERS: `authorization=${canaries.otlpHeader}`,
    OTEL_METRICS_EXPORTER: 'otlp',
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    // The receiver keeps every export in one string, whose length is limited.
    OTEL_METRIC_EXPORT_INTERVAL: '5000',
    OTEL_BSP_SCHEDULE_DELAY: '200',
  });
  await node.start();
  world = new RemoteWorld(node.url, await logIn(node.url, adminEmail, canaries.adminPassword));
  fixture = await createMatrixFixture(world);
  for (const [who, token] of Object.entries(fixture.tokens))
    if (token !== null) issuedCredentials.set(`access token of ${who}`, token);
  for (const [who, session] of Object.entries({ admin: world.admin, viewer: fixture.viewer, guest: fixture.guest }))
    issuedCredentials.set(`refresh token of ${who}`, session.refreshToken);
  issuedCredentials.set('API key', fixture.project.apiKey);
  const schema = await world.aSchema({});
  const { key } = await world.aConfig(fixture.project, schema, 'app', { password: canaries.content });
  const { webhookId, deliveryId, secret } = await aDelivery(fixture);
  issuedCredentials.set('secret of a webhook', secret);
  validParameters = {
    webhookId,
    deliveryId,
    projectId: fixture.project.id,
    schemaId: fixture.schema.id,
    userId: fixture.viewer.userId,
    key,
    version: 1,
    code: 'forbidden',
    nodeId: 'node-1',
    apiKey: fixture.project.apiKey,
    apiKeyOrKey: fixture.project.apiKey,
  };
});

afterAll(async () => {
  await node.stop();
  await receiver.stop();
  await database.drop();
  rmSync(directory, { recursive: true, force: true });
});

describe('every operation of the API', () => {
  it('is called correctly, by both authorized and unauthorized users', async () => {
    const called = new Set<string>();
    for (const rowName of Object.keys(rows)) {
      const operation = operations.find(({ operationId }) => operationId === rowName.split(' ')[0]);
      if (!operation) throw new Error(`openapi.yaml has no operation ${rowName}`);
      for (const actor of ['system admin', 'stranger', 'expired token'] as const) await call(operation, rowName, actor);
      called.add(operation.operationId);
    }
    await runUserLifecycle();
    expect([...called].sort()).toEqual(operations.map(({ operationId }) => operationId).sort());
  });

  it.each([
    ['a password', () => canaries.wrongPassword, false, 0],
    ['an API key', () => fixture.project.apiKey, true, 3],
    ['an access token', () => world.admin.accessToken, true, 6],
    ['a refresh token', () => fixture.guest.refreshToken, true, 9],
  ])('is called with %s in every wrong place', async (_what, secretOf, hasKnownFormat, shard) => {
    const secret = secretOf();
    const from = {
      validParameters: { ...validParameters, userId: fixture.guest.userId },
      accessToken: fixture.tokens.stranger ?? '',
      secret,
    };
    const all = operations.flatMap((operation) =>
      wrongRequests(operation, { ...from, hasKnownFormat }).map(
        (wrongRequest) => [operation.operationId, wrongRequest] as const,
      ),
    );
    // Each secret covers a different thirteenth of the requests, or all of them in the nightly run.
    const called = sampleUnlessNightly(all, (_each, index) => index % 13 === shard);
    for (const [name, wrongRequest] of called) await sendWrongRequest(name, wrongRequest);
  });

  it('is called with secrets in malformed HTTP', async () => {
    const { apiKey } = fixture.project;
    for (const text of [
      `${apiKey}\r\n\r\n`,
      `GET /v1/read/${apiKey} HTTP/9.9\r\n\r\n`,
      `GET /v1/read/${apiKey}/app HTTP/1.1\r\nX-API-Key\0: ${apiKey}\r\n\r\n`,
      `GET /v1/read/app HTTP/1.1\r\nHost: ${apiKey} x\r\nX-API-Key: ${apiKey}\r\n\r\n`,
      `CONNECT ${apiKey}:1 HTTP/1.1\r\nHost: x\r\n\r\n`,
      `POST /v1/auth/login HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n${apiKey}`,
    ]) {
      const { status, head, body } = await sendRaw(node.url, text);
      responses.push({ to: text, status, text: head + body, mayShow: false });
    }
  });
});

describe('no secret appears', () => {
  beforeAll(async () => {
    expect(responses.length).toBeGreaterThan(operations.length * 10);
    expect(responses.filter(({ status }) => status >= 400).length).toBeGreaterThan(1000);
    // Log lines, spans and metrics are buffered before they are sent.
    await wait(2_500);
    const exportCount = receiver.metrics.length;
    await eventually('the final metrics are pushed', () => receiver.metrics.length > exportCount);
  });

  it('in responses, except those that return one on purpose', () => {
    const all = secrets();
    const leaks = responses
      .filter(({ mayShow }) => !mayShow)
      .map(({ to, status, text }) => ({
        to,
        status,
        leaked: findLeaks(text, all).filter((name) => name !== 'content'),
      }))
      .filter(({ leaked: names }) => names.length > 0);
    expect(leaks).toEqual([]);
  });

  it('in error responses, and neither does config content', () => {
    const errorResponses = responses.filter(({ status }) => status >= 400);
    const leaks = errorResponses.filter(({ text }) => text.includes(canaries.content)).map(({ to }) => to);
    expect(leaks).toEqual([]);
  });

  it('in the log, at any level', () => {
    const lines = node.output.split('\n').filter((line) => findLeaks(line, secrets()).length > 0);
    expect(node.output.split('\n').length).toBeGreaterThan(responses.length);
    expect(lines.slice(0, 10)).toEqual([]);
  });

  it('in spans and pushed metrics', () => {
    expect(receiver.spans.length).toBeGreaterThan(100);
    expect(receiver.metrics.length).toBeGreaterThan(0);
    expect(findLeaks(receiver.text, secrets())).toEqual([]);
    expect(receiver.headers.some(({ authorization }) => authorization === canaries.otlpHeader)).toBe(true);
  });

  it('in metrics', async () => {
    const { text } = await send({ method: 'get', path: '/metrics' });
    expect(text).toContain('config_guardian_');
    expect(findLeaks(text, secrets())).toEqual([]);
  });

  it('in audit records', async () => {
    const bearer = { Authorization: `Bearer ${world.admin.accessToken}` };
    let [text, cursor]: [string, string | null] = ['', ''];
    for (; cursor !== null;) {
      const page: string = `/v1/audit?limit=200${cursor && `&cursor=${encodeURIComponent(cursor)}`}`;
      const { status, text: items, body } = await send({ method: 'get', path: page, headers: bearer });
      expect(status).toBe(200);
      text += items;
      cursor = (JSON.parse(body) as { nextCursor: string | null }).nextCursor;
    }
    expect(text).toContain('user.update');
    expect(findLeaks(text, secrets())).toEqual([]);
  });
});
