import { renameSync, writeFileSync } from 'node:fs';
import { request, type RequestOptions } from 'node:https';
import { join } from 'node:path';
import { connect, type TLSSocket } from 'node:tls';
import { aCertificateAuthority } from '../../../../libs/raft-node/test/test-certificates';
import { eventually } from '../../../support/common/eventually';
import { NodeProcess } from '../../../support/node/node-process';
import { temporaryDirectory } from '../../../support/postgres/postgres-directory';
import { readResponse } from '../../../support/http/raw-http';
import { adminEmail, adminPassword } from '../../../support/node/remote-world';

const [serverCa, userCa, untrustedCa] = [
  aCertificateAuthority('servers'),
  aCertificateAuthority('people'),
  aCertificateAuthority('others'),
];
const issueCertificate = (authority = userCa, name = 'laptop') => {
  const { cert, key } = authority.issue(name);
  return { cert, key };
};
const directory = temporaryDirectory();
const caFile = join(directory.path, 'people.crt');
let node: NodeProcess;
let port: number;

interface JsonResponse {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
}

function send(
  path: string,
  { body, ...options }: RequestOptions & { readonly body?: object } = {},
): Promise<JsonResponse> {
  return new Promise((resolve, reject) => {
    const headers = { ...(body && { 'Content-Type': 'application/json' }), ...options.headers };
    const defaults = {
      host: '127.0.0.1',
      port,
      path,
      method: body ? 'POST' : 'GET',
      ca: serverCa.ca,
      agent: false,
    } as const;
    const outgoing = request({ ...defaults, ...options, headers }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      response.on('end', () =>
        resolve({ status: response.statusCode ?? 0, body: (text.startsWith('{') ? JSON.parse(text) : {}) as never }),
      );
    });
    outgoing.on('error', reject);
    outgoing.end(body && JSON.stringify(body));
  });
}

const credentials = { email: adminEmail, password: adminPassword };
const login = (options: RequestOptions, path = '/v1/auth/login') => send(path, { ...options, body: credentials });
const certificateRequired = { status: 403, body: { code: 'client-certificate-required' } };

const isReady = async () => (await send('/ready').catch(() => undefined))?.status === 200 || undefined;

beforeAll(async () => {
  writeFileSync(caFile, userCa.ca);
  const { cert, key } = serverCa.issue('127.0.0.1');
  node = await NodeProcess.onTestServer(join(directory.path, 'data'), {
    ADMIN_PASSWORD: adminPassword,
    LOG_LEVEL: 'info',
    TLS_CERT: cert,
    TLS_KEY: key,
    ADMIN_TLS_CA: caFile,
  });
  port = Number(new URL(node.url).port);
  node.launch();
  await eventually('the node is ready without a client certificate', isReady);
});
afterAll(async () => {
  await node.kill();
  directory.remove();
});

it('requires both a client certificate and the password', async () => {
  expect((await login(issueCertificate())).status).toBe(200);
  expect(await login({})).toMatchObject(certificateRequired);
  expect(await login(issueCertificate(untrustedCa))).toMatchObject(certificateRequired);
  const wrong = await send('/v1/auth/login', { ...issueCertificate(), body: { ...credentials, password: 'another' } });
  expect(wrong).toMatchObject({ status: 401, body: { code: 'invalid-credentials' } });
});

it.each([
  '/V1/auth/login',
  '/v1/auth/login/',
  '/v1//auth/login',
  '/v1/read/../auth/login',
  '/v1/read/%2e%2e/auth/login',
])('cannot be bypassed with the path %s', async (path) => {
  expect((await login({}, path)).status).toBeGreaterThanOrEqual(400);
});

it('requires a certificate with an access token or API token too', async () => {
  const { body } = await login(issueCertificate());
  const headers = { Authorization: `Bearer ${String(body['accessToken'])}` };
  expect((await send('/v1/auth/me', { ...issueCertificate(), headers })).status).toBe(200);
  expect(await send('/v1/auth/me', { headers })).toMatchObject(certificateRequired);
  const { id } = (await send('/v1/auth/me', { ...issueCertificate(), headers })).body;
  const created = await send(`/v1/users/${String(id)}/tokens`, {
    ...issueCertificate(),
    headers,
    body: { name: 'ci' },
  });
  const tokenHeaders = { Authorization: `Bearer ${String(created.body['token'])}` };
  expect((await send('/v1/projects', { ...issueCertificate(), headers: tokenHeaders })).status).toBe(200);
  expect(await send('/v1/projects', { headers: tokenHeaders })).toMatchObject(certificateRequired);
});

it('accepts a certificate that names a user only for that user', async () => {
  const { body } = await login(issueCertificate(userCa, adminEmail));
  const headers = { Authorization: `Bearer ${String(body['accessToken'])}` };
  const otherUser = issueCertificate(userCa, 'somebody@example.com');
  expect(await login(otherUser)).toMatchObject(certificateRequired);
  expect(await send('/v1/auth/me', { ...otherUser, headers })).toMatchObject(certificateRequired);
  const refreshToken = { refreshToken: body['refreshToken'] };
  expect(await send('/v1/auth/refresh', { ...otherUser, body: refreshToken })).toMatchObject(certificateRequired);
  expect((await send('/v1/auth/refresh', { ...issueCertificate(userCa, adminEmail), body: refreshToken })).status).toBe(
    200,
  );
});

it('does not require a certificate for services and probes', async () => {
  const { body } = await login(issueCertificate());
  const headers = { Authorization: `Bearer ${String(body['accessToken'])}` };
  const created = await send('/v1/projects', { ...issueCertificate(), headers, body: { name: 'read by services' } });
  const key = { 'X-API-Key': String(created.body['apiKey']) };
  expect((await send('/v1/read', { headers: key })).status).toBe(200);
  expect((await send('/v1/read/app', { headers: key })).status).toBe(404);
  await eventually('the node is ready', isReady);
  for (const path of [
    '/health',
    '/metrics',
    '/docs',
    '/downloads/',
    '/openapi.json',
    '/problems/forbidden',
    '/console',
  ])
    expect([path, (await send(path)).status]).toEqual([path, 200]);
  // The console's pages need no certificate, but its session does.
  expect(await send('/console/session')).toMatchObject(certificateRequired);
});

it('keeps the certificate status of a resumed TLS session', async () => {
  const connectAndRequest = async (
    options: object,
  ): Promise<{ readonly session: Buffer; readonly status: number; readonly reused: boolean }> => {
    let session: Buffer = Buffer.alloc(0);
    let reused = false;
    const socket: TLSSocket = connect({ host: '127.0.0.1', port, ca: serverCa.ca, ...options });
    socket.once('secureConnect', () => (reused = socket.isSessionReused()));
    socket.on('session', (ticket) => (session = ticket));
    socket.write('GET /v1/auth/me HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n');
    const { status } = await readResponse(socket);
    return { session, status, reused };
  };
  const anonymous = await connectAndRequest({});
  expect(anonymous.status).toBe(403);
  expect(await connectAndRequest({ session: anonymous.session })).toMatchObject({ reused: true, status: 403 });
  const certifiedUser = await connectAndRequest(issueCertificate());
  expect(certifiedUser.status).toBe(401);
  expect(await connectAndRequest({ session: certifiedUser.session })).toMatchObject({ reused: true, status: 401 });
});

it('changes the CA through a file with both CAs, without a restart', async () => {
  const [old, current] = [issueCertificate(), issueCertificate(untrustedCa)];
  const replaceCaFile = (text: string): void => {
    writeFileSync(`${caFile}.new`, text);
    renameSync(`${caFile}.new`, caFile);
  };
  replaceCaFile(userCa.ca + untrustedCa.ca);
  await eventually('the new CA is trusted', async () => (await login(current)).status === 200);
  expect((await login(old)).status).toBe(200);
  replaceCaFile(untrustedCa.ca);
  await eventually('the old CA is no longer trusted', async () => (await login(old)).status !== 200);
  expect(await login(old)).toMatchObject(certificateRequired);
  expect((await login(current)).status).toBe(200);
});
