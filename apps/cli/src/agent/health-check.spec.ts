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
const probe = (seconds: number, error?: string): void => health.record({ startedAt: start + seconds * 1_000, error });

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

describe('with --ready', () => {
  const probeUnready = (seconds: number): void =>
    health.record({ startedAt: start + seconds * 1_000, readyError: 'HTTP 503' });

  it('takes a live service to be starting until it is ready, and gives it the whole timeout', () => {
    for (const seconds of [1, 3, 5, 7, 599]) probeUnready(seconds);
    expect([health.isStarting, health.wasEverGood, reasons]).toEqual([true, false, []]);
    probeUnready(600.1);
    expect(reasons).toEqual(['The service was not ready within 600 s: HTTP 503.']);
    probe(602);
    expect([health.isStarting, health.wasGoodAfter(start)]).toEqual([false, true]);
  });

  it('lets a service that has been ready be unready for any time', () => {
    probe(1);
    for (const seconds of [3, 5, 7, 9, 5_000]) probeUnready(seconds);
    expect([reasons, health.hasDiedSince(start)]).toEqual([[], false]);
  });

  it('gives a service that was never ready the whole timeout again after a change', () => {
    probeUnready(599);
    const now = jest.spyOn(performance, 'now').mockReturnValue(start + 600_000);
    health.expectChange();
    now.mockRestore();
    probeUnready(601);
    expect(reasons).toEqual([]);
  });
});

it('takes a service to have died only if it has been live since its start, however long that start takes', async () => {
  for (let seconds = 1; seconds < 900; seconds += 2) probe(seconds, 'ECONNREFUSED');
  expect(health.hasDiedSince(start)).toBe(false);
  for (const error of [undefined, 'HTTP 500', 'HTTP 500']) probe(900, error);
  expect(health.hasDiedSince(start)).toBe(false);
  probe(906, 'HTTP 500');
  expect(health.hasDiedSince(start)).toBe(true);
  expect(await health.duringRestart(async () => health.hasDiedSince(start))).toBe(false);
  expect(health.hasDiedSince(start + 907_000)).toBe(false);
});

it('ignores another program that passes the probes while the service is held down', () => {
  const listener = { onProbe: jest.fn(), onUnhealthy: jest.fn(), isHeldDown: () => true };
  health = new HealthCheck({ url: 'http://127.0.0.1:1', timeoutMs: 600_000, drainTimeoutMs: 30_000 }, listener);
  probe(1);
  expect(health.wasEverGood).toBe(false);
  expect(listener.onProbe).not.toHaveBeenCalled();
});
