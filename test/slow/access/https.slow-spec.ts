import { execFile } from 'node:child_process';
import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { connect as connectPlain, type Socket } from 'node:net';
import { join } from 'node:path';
import { connect, type TLSSocket } from 'node:tls';
import { promisify } from 'node:util';
import { connect as connectClient } from '../../../libs/client/src';
import { aCertificateAuthority } from '../../../libs/raft-node/test/test-certificates';
import { eventually, waitTimeoutMs } from '../../support/common/eventually';
import { NodeProcess } from '../../support/node/node-process';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { readResponse } from '../../support/http/raw-http';
import { adminEmail, adminPassword } from '../../support/node/remote-world';

const authority = aCertificateAuthority('clients');

/** Mimics how the kubelet mounts a Secret: symlinks into a directory that is swapped by renaming one symlink. */
class MountedSecret {
  #revision = 0;

  constructor(readonly path: string) {
    mkdirSync(path);
    for (const file of ['tls.crt', 'tls.key']) symlinkSync(join('..data', file), join(path, file));
  }

  put({ cert, key }: { readonly cert: string; readonly key: string }): void {
    const name = `..edition-${++this.#revision}`;
    mkdirSync(join(this.path, name));
    writeFileSync(join(this.path, name, 'tls.crt'), cert);
    writeFileSync(join(this.path, name, 'tls.key'), key);
    symlinkSync(name, join(this.path, '..new'));
    renameSync(join(this.path, '..new'), join(this.path, '..data'));
    if (this.#revision > 1) rmSync(join(this.path, `..edition-${this.#revision - 1}`), { recursive: true });
  }
}

interface HttpsResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: string;
}

describe.each([0, 2])('a node with a certificate and %d read workers', (workers) => {
  const directory = temporaryDirectory();
  const secret = new MountedSecret(join(directory.path, 'tls'));
  let node: NodeProcess;
  let port: number;
  let apiKey = '';
  let projectId = '';
  let token = '';
  /** The data received by the clients with a stalled handshake. They wait while the other tests run. */
  let stalledHandshakes: Promise<readonly string[]>;

  const send = (
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = {},
  ): Promise<HttpsResponse> =>
    new Promise((resolve, reject) => {
      const extraHeaders = { ...(token !== '' && { Authorization: `Bearer ${token}` }), ...headers };
      const json = body === undefined ? {} : { 'Content-Type': 'application/json' };
      const options = {
        host: '127.0.0.1',
        port,
        path,
        method,
        headers: { ...json, ...extraHeaders },
        ca: authority.ca,
      };
      const outgoing = request({ ...options, agent: false }, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
        response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, body: text }));
      });
      outgoing.on('error', reject);
      outgoing.end(body === undefined ? undefined : JSON.stringify(body));
    });
  const create = async (path: string, body: unknown): Promise<Record<string, never>> => {
    const response = await send('POST', path, body);
    expect([response.status, response.body]).toEqual([expect.any(Number), expect.not.stringContaining('/problems/')]);
    return JSON.parse(response.body) as Record<string, never>;
  };
  const openTls = (options: object = {}): Promise<TLSSocket> =>
    new Promise((resolve, reject) => {
      const socket = connect({ host: '127.0.0.1', port, ca: authority.ca, ...options }, () => resolve(socket));
      socket.once('error', reject);
    });
  /** The server may close a connection with a reset. */
  const openPlain = (): Socket => connectPlain(port, '127.0.0.1').on('error', () => undefined);
  const readUntilClose = (socket: Socket): Promise<string> =>
    new Promise((resolve) => {
      let text = '';
      socket.on('data', (chunk: Buffer) => (text += chunk.toString('latin1')));
      socket.once('close', () => resolve(text));
    });
  const servedFingerprint = async (): Promise<string> => {
    const socket = await openTls();
    const { fingerprint256 } = socket.getPeerCertificate();
    socket.destroy();
    return fingerprint256;
  };

  beforeAll(async () => {
    secret.put(authority.issue('127.0.0.1'));
    node = await NodeProcess.onTestServer(join(directory.path, 'data'), {
      ADMIN_PASSWORD: adminPassword,
      READ_WORKERS: String(workers),
      REQUIRE_HTTPS: 'true',
      LOG_LEVEL: 'info',
      TLS_CERT: join(secret.path, 'tls.crt'),
      TLS_KEY_FILE: join(secret.path, 'tls.key'),
    });
    port = Number(new URL(node.url).port);
    node.launch();
    const isReady = async () => (await send('GET', '/ready').catch(() => undefined))?.status === 200 || undefined;
    await eventually('the node is ready', isReady);
    const partialHandshake = openPlain();
    partialHandshake.write(Buffer.from('160301020001', 'hex'));
    stalledHandshakes = Promise.all([readUntilClose(openPlain()), readUntilClose(partialHandshake)]);
    token = (await create('/v1/auth/login', { email: adminEmail, password: adminPassword }))['accessToken'] ?? '';
    const schema = await create('/v1/schemas', { name: 'any', content: {} });
    const project = await create('/v1/projects', { name: 'secure' });
    apiKey = project['apiKey'] ?? '';
    projectId = project['id'] ?? '';
    await create(`/v1/projects/${projectId}/configs`, {
      key: 'app',
      schemaId: schema['id'],
      content: { port: 1 },
    });
  });

  afterAll(async () => {
    await node.kill();
    directory.remove();
  });

  it('serves fast-path reads and all other routes over TLS, with HSTS', async () => {
    for (const path of [`/v1/read/${apiKey}/app`, `/v1/read/${apiKey}/app?raw=true&minIndex=1`, '/v1/projects']) {
      const { status, headers } = await send('GET', path);
      expect([path, status]).toEqual([path, 200]);
      expect(headers['strict-transport-security']).toMatch(/^max-age=\d+/);
    }
  });

  it('works with the SDK, given the private CA as an option or in NODE_EXTRA_CA_CERTS', async () => {
    const options = { urls: node.url.replace('http:', 'https:'), apiKey, app: 'secure', waitMs: waitTimeoutMs };
    const config = await connectClient({ ...options, tls: { ca: authority.ca } });
    expect(config.get('app')).toEqual({ port: 1 });
    const changed = new Promise((resolve) => config.on('app', ({ after }) => resolve(after)));
    const path = `/v1/projects/${projectId}/configs/app`;
    expect((await send('PUT', path, { content: { port: 2 } }, { 'If-Match': '*' })).status).toBe(200);
    expect(await changed).toEqual({ port: 2 });
    await config.close();

    const ca = join(directory.path, 'ca.crt');
    writeFileSync(ca, authority.ca);
    // The program does not close the client: an open connection must not keep the process alive.
    const program = `require(process.argv[1]).connect(JSON.parse(process.argv[2]))
      .then((config) => console.log(config.get('app').port, config.status.source));`;
    const library = join(process.cwd(), 'dist', 'libs', 'client');
    const run = (env: NodeJS.ProcessEnv, overrides: object = {}) =>
      promisify(execFile)(process.execPath, ['-e', program, library, JSON.stringify({ ...options, ...overrides })], {
        env,
        timeout: waitTimeoutMs,
      });
    expect((await run({ NODE_EXTRA_CA_CERTS: ca })).stdout).toBe('2 live\n');
    await expect(run({}, { waitMs: 3_000 })).rejects.toThrow(/Could not load the configs from any node/);
  });

  it('accepts only TLS 1.2 and later', async () => {
    const socket = await openTls({ minVersion: 'TLSv1.2', maxVersion: 'TLSv1.2' });
    expect(socket.getProtocol()).toBe('TLSv1.2');
    socket.destroy();
    // Security level 0, or the client itself would refuse these versions.
    const old = { minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT@SECLEVEL=0' };
    await expect(openTls(old)).rejects.toThrow();
  });

  it('closes a connection that sends plain HTTP, and keeps serving', async () => {
    const socket = openPlain();
    socket.write('GET /health HTTP/1.1\r\nHost: a\r\n\r\n');
    expect(await readUntilClose(socket)).not.toMatch(/HTTP/);
    expect((await send('GET', '/health')).status).toBe(200);
  });

  it.each([
    ['both lengths', 'Content-Length: 4\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n'],
    ['two lengths', 'Content-Length: 4\r\nContent-Length: 5\r\n\r\nabcde'],
    ['a folded header', 'X-A: b\r\n c\r\nTransfer-Encoding:\r\n chunked\r\nContent-Length: 1\r\n\r\na'],
    ['an unknown coding', 'Transfer-Encoding: gzip, identity\r\n\r\n'],
    ['a space before the colon', 'Content-Length : 4\r\n\r\nabcd'],
    ['headers over 16 KiB', `X-A: ${'a'.repeat(20_000)}\r\n\r\n`],
  ])('rejects a request with %s over TLS, and closes the connection', async (_what, rest) => {
    const socket = await openTls();
    socket.write(`POST /v1/auth/login HTTP/1.1\r\nHost: a\r\n${rest}GET /v1/smuggled HTTP/1.1\r\nHost: a\r\n\r\n`);
    const { status, head, body } = await readResponse(socket);
    // 415 if the headers alone get it rejected, before any body is read.
    expect([400, 415, 431]).toContain(status);
    expect(head).toMatch(/connection: close/i);
    // Only one response: the smuggled request gets none.
    expect(body.match(/HTTP\/1\.1/g)).toBeNull();
  });

  it('reloads its certificate without a restart, and logs one error and keeps the current pair if the new one is invalid', async () => {
    const existingSocket = await openTls();
    const first = await servedFingerprint();
    const next = authority.issue('127.0.0.1');
    secret.put(next);
    const second = await eventually('the new certificate is served', async () => {
      const now = await servedFingerprint();
      return now === first ? undefined : now;
    });
    existingSocket.write('GET /health HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n');
    expect((await readResponse(existingSocket)).status).toBe(200);

    secret.put({ cert: authority.issue('127.0.0.1').cert, key: next.key });
    const rejectionLines = () => node.output.split('\n').filter((line) => line.includes('keeping the current ones'));
    await eventually('the pair is rejected', async () => rejectionLines().length > 0);
    expect(await servedFingerprint()).toBe(second);
    expect(rejectionLines()).toHaveLength(1);
    expect(rejectionLines()[0]).toMatch(/^\{"level":50,/);
    expect(rejectionLines()[0]).not.toContain('BEGIN');
    const rejectedMetric = async () =>
      /^config_guardian_certificate_refused\{use="api"\} (\S+)$/m.exec((await send('GET', '/metrics')).body)?.[1];
    expect(await rejectedMetric()).toBe('1');
    secret.put(authority.issue('127.0.0.1'));
    await eventually('the next valid certificate is served', async () => (await servedFingerprint()) !== second);
    expect(await rejectedMetric()).toBe('0');
  });

  it('closes a connection that does not finish the handshake', async () => {
    for (const received of await stalledHandshakes) expect(received).not.toMatch(/HTTP/);
  });

  it("reports its certificate's expiry as a metric", async () => {
    const { body } = await send('GET', '/metrics');
    const [, seconds] = /^config_guardian_certificate_expiry_seconds\{use="api"\} (\S+)$/m.exec(body) ?? [];
    expect(Number(seconds) * 1000).toBe(Date.parse('2099-12-31T23:59:59Z'));
    expect(body).not.toContain('use="peers"');
  });
});
