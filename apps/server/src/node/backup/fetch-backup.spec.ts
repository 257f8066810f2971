import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { htmlPage, jsonError, nodeProblem } from '../../../../../test/support/http/gateway';
import { type BackupRequest, fetchBackup } from './fetch-backup';

const requestedPaths: string[] = [];
let reply = htmlPage(307);
const server = createServer(({ url = '' }, response) => {
  requestedPaths.push(url);
  response.writeHead(reply.status, { 'Content-Type': reply.type, Location: '/elsewhere', Connection: 'close' });
  response.end(reply.body);
});
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterEach(() => {
  requestedPaths.length = 0;
  reply = htmlPage(307);
});
afterAll(() => {
  server.close();
  server.closeAllConnections();
});

const serverUrl = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

const fetchInto = (file: string, request: Partial<BackupRequest> = {}): Promise<unknown> => {
  const credentials = { email: 'ada@example.com', password: 'nine purple lanterns', from: 'ADMIN_PASSWORD' };
  return fetchBackup({
    urls: [serverUrl()],
    credentials,
    file,
    allowStale: false,
    overwrite: true,
    registry: { tables: [], encryptedColumns: [] },
    ...request,
  });
};

it.each([
  [
    'is in a directory that does not exist',
    '/nowhere/backup.gz',
    'Cannot write /nowhere/backup.gz: the directory /nowhere does not exist.',
  ],
  ['is a directory', tmpdir(), `${tmpdir()} is a directory. Specify a file name.`],
])('sends no request if the output path %s', async (_what, file, message) => {
  await expect(fetchInto(file)).rejects.toThrow(message);
  expect(requestedPaths).toEqual([]);
});

it('does not follow redirects, so the password reaches only the node', async () => {
  await expect(fetchInto(join(tmpdir(), 'never-written.gz'))).rejects.toThrow('a redirect to /elsewhere');
  expect(requestedPaths).toEqual(['/v1/auth/login']);
});

it('asks every node for a current backup before it asks any for a stale one', async () => {
  reply = nodeProblem(503, 'no-leader');
  const request = { urls: [serverUrl(), serverUrl()], credentials: { token: 'token' }, allowStale: true };
  await expect(fetchInto(join(tmpdir(), 'never-written.gz'), request)).rejects.toThrow(
    `${serverUrl()}: The node returned 503`,
  );
  expect(requestedPaths.map((path) => path.endsWith('consistency=local'))).toEqual([false, false, true, true]);
});

it('does not repeat a wrong password on other nodes', async () => {
  reply = nodeProblem(401, 'invalid-credentials');
  const urls = [serverUrl(), serverUrl()];
  await expect(fetchInto(join(tmpdir(), 'never-written.gz'), { urls })).rejects.toThrow('password is current');
  expect(requestedPaths).toEqual(['/v1/auth/login']);
});

it.each(['/cfg', '/cfg/'])('sends the password and the token only below the path %s', async (prefix) => {
  const [file, urls] = [join(tmpdir(), 'never-written.gz'), [serverUrl() + prefix]];
  await expect(fetchInto(file, { urls })).rejects.toThrow(prefix);
  await expect(fetchInto(file, { urls, credentials: { token: 'token' } })).rejects.toThrow(prefix);
  expect(requestedPaths).toEqual(['/cfg/v1/auth/login', '/cfg/v1/cluster/backup']);
});

it.each([htmlPage(200), jsonError(200), jsonError(401)])(
  'names the proxy and tries the next node after %j',
  async (response) => {
    reply = response;
    const urls = [serverUrl(), serverUrl()];
    await expect(fetchInto(join(tmpdir(), 'never-written.gz'), { urls })).rejects.toThrow('A proxy');
    expect(requestedPaths).toEqual(['/v1/auth/login', '/v1/auth/login']);
  },
);
