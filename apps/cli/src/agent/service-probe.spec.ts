import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { probeService } from './service-probe';

const userAgents: unknown[] = [];
const server = createServer((request, response) => {
  userAgents.push(request.headers['user-agent']);
  response.writeHead(Number(request.url?.slice(1))).end();
});
const closedPortUrl = 'http://127.0.0.1:1';
const urlFor = (status: number): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}/${status}`;

beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close());

it('marks its requests as probes, so that an SDK in the service does not count them as work', async () => {
  await probeService({ url: urlFor(200), readyUrl: urlFor(200) });
  expect(userAgents.slice(-2)).toEqual(Array(2).fill(expect.stringMatching(/^HealthCheck\//)));
});

it('takes a service to be live while --health passes, whatever --ready does', async () => {
  const probe = await probeService({ url: urlFor(302), readyUrl: closedPortUrl });
  expect(probe).toMatchObject({ error: undefined, readyError: 'ECONNREFUSED' });
});

it('takes a service without --health to be live until the port of --ready is closed', async () => {
  const probeReadiness = (readyUrl: string) => probeService({ url: undefined, readyUrl });
  expect(await probeReadiness(urlFor(503))).toMatchObject({ error: undefined, readyError: 'HTTP 503' });
  expect(await probeReadiness(closedPortUrl)).toMatchObject({ error: 'ECONNREFUSED' });
});
