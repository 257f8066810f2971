import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { HealthCheck } from './health-check';

let reasons: string[];
let health: HealthCheck;
let start: number;
beforeEach(() => {
  reasons = [];
  const listener = { onProbe: () => undefined, onUnhealthy: (reason: string) => void reasons.push(reason) };
  health = new HealthCheck({ url: 'http://127.0.0.1:1', timeoutMs: 600_000, drainTimeoutMs: 30_000 }, listener);
  start = performance.now();
});
const probe = (seconds: number, error?: string): void => health.record(start + seconds * 1_000, error);

it('is unhealthy after three failures in a row, once it was good', () => {
  for (const error of [undefined, 'HTTP 500', 'HTTP 500', undefined, 'HTTP 500', 'HTTP 500']) probe(100, error);
  expect(reasons).toEqual([]);
  probe(100, 'HTTP 503');
  expect(reasons).toEqual(['The health check failed 3 times in a row: HTTP 503.']);
});

it.each([
  ['the drain timeout', 133, 'ECONNREFUSED', 'refused connections for 30 s'],
  ['it reopens', 112, undefined, 'closed its port and opened it again'],
  ['it reopens with errors', 112, 'HTTP 500', 'HTTP 500'],
])('excuses a closed port until %s', (_, seconds, error, reason) => {
  probe(100);
  for (const at of [102, 104, 106, 108, 110]) probe(at, 'ECONNREFUSED');
  expect(reasons).toEqual([]);
  probe(seconds, error);
  expect(reasons).toEqual([expect.stringContaining(reason)]);
});

it('accepts a port that opens late, or closes only briefly', () => {
  const refused = 'ECONNREFUSED';
  for (const error of [refused, refused, refused, undefined, refused, refused, undefined]) probe(100, error);
  expect(reasons).toEqual([]);
});

it('gives a starting service the whole timeout', () => {
  for (const seconds of [1, 2, 3, 4, 500]) probe(seconds, 'ECONNREFUSED');
  expect(reasons).toEqual([]);
  probe(600, 'ECONNREFUSED');
  expect(reasons).toEqual([expect.stringMatching(/not healthy within .*ECONNREFUSED/)]);
});

it('ignores failures during a restart', async () => {
  probe(100);
  await health.duringRestart(async () => [1, 2, 3, 4].forEach((n) => probe(1_000 + n, 'ECONNREFUSED')));
  expect(reasons).toEqual([]);
});

it('does not let reloads extend the timeout of a service that was already failing', async () => {
  const now = jest.spyOn(performance, 'now');
  probe(100);
  probe(102, 'HTTP 500');
  for (const seconds of [103, 400, 701]) {
    expect(reasons).toEqual([]);
    now.mockReturnValue(start + seconds * 1_000);
    await health.duringRestart(() => Promise.resolve());
    probe(seconds + 2, 'HTTP 500');
  }
  now.mockRestore();
  expect(reasons).toEqual([expect.stringMatching(/not healthy within .*HTTP 500/)]);
});

it('does not count a probe that began right after a change', () => {
  probe(0.1);
  expect(health.wasGoodAfter(start)).toBe(false);
  probe(1);
  expect(health.wasGoodAfter(start)).toBe(true);
});

it.each([
  ['rejects after three errors that follow a reload', 'duringReload', [], 1],
  ['waits for a service whose reload closed its port', 'duringReload', ['ECONNREFUSED'], 0],
  ['waits for a restarted service that returns errors', 'duringRestart', [], 0],
] as const)('%s', async (_, method, firstErrors, rejections) => {
  probe(100);
  const now = jest.spyOn(performance, 'now').mockReturnValue(start + 102_000);
  await health[method](async () => probe(101, 'HTTP 503'));
  now.mockRestore();
  for (const error of [...firstErrors, 'no response within 2 s', 'HTTP 503', 'HTTP 503']) probe(104, error);
  expect(reasons).toEqual([]);
  probe(106, 'HTTP 503');
  expect(reasons).toHaveLength(rejections);
  expect(health.isStarting).toBe(rejections === 0);
});

it('marks its requests as probes, so that an SDK in the service does not count them as work', async () => {
  const userAgents: unknown[] = [];
  const server = createServer((request, response) => {
    userAgents.push(request.headers['user-agent']);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/health`;
  const stop = new AbortController();
  const listener = { onProbe: () => stop.abort(), onUnhealthy: () => undefined };
  await new HealthCheck({ url, timeoutMs: 600_000, drainTimeoutMs: 30_000 }, listener).run(stop.signal);
  server.close();
  expect(userAgents).toEqual([expect.stringMatching(/^HealthCheck\//)]);
});
