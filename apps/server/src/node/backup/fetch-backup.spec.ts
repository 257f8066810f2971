import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fetchBackup } from './fetch-backup';

const requestedPaths: string[] = [];
const server = createServer(({ url = '' }, response) => {
  requestedPaths.push(url);
  response.writeHead(307, { Location: '/elsewhere', Connection: 'close' }).end();
});
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => {
  server.close();
  server.closeAllConnections();
});

const fetchInto = (file: string): Promise<unknown> => {
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const credentials = { email: 'ada@example.com', password: 'nine purple lanterns', from: 'ADMIN_PASSWORD' };
  return fetchBackup({ url, credentials, file, overwrite: true, tables: [] });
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
  await expect(fetchInto(join(tmpdir(), 'never-written.gz'))).rejects.toThrow('cannot be reached');
  expect(requestedPaths).toEqual(['/v1/auth/login']);
});
