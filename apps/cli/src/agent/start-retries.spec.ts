import { StartRetries } from './start-retries';

let startTimes: number[];
let hasNewValues: boolean;
let retries: StartRetries;
let shutdown: AbortController;
let finished: Promise<void>;

/** Every start fails immediately. */
beforeEach(() => {
  jest.useFakeTimers();
  [startTimes, hasNewValues, shutdown] = [[], false, new AbortController()];
  const service = { isHeldDown: true, hasNewValues: () => hasNewValues, stopLeftovers: () => Promise.resolve(true) };
  const start = async (): Promise<void> => {
    hasNewValues = false;
    startTimes.push(performance.now());
  };
  retries = new StartRetries(service, start, { info: jest.fn() });
  finished = retries.run(shutdown.signal);
});
afterEach(() => {
  shutdown.abort();
  jest.useRealTimers();
});

it('waits longer after each failed start, up to a minute', async () => {
  await jest.advanceTimersByTimeAsync(600_000);
  const delays = startTimes.map((time, n) => time - (startTimes[n - 1] ?? 0));
  expect(delays[0]).toBeLessThanOrEqual(1_000);
  expect(Math.min(...delays.slice(6))).toBeGreaterThanOrEqual(30_000);
  expect(Math.max(...delays)).toBeLessThanOrEqual(60_000);
});

it('starts immediately when the values change, and then begins with a short delay again', async () => {
  await jest.advanceTimersByTimeAsync(600_000);
  startTimes = [];
  retries.notify();
  await jest.advanceTimersByTimeAsync(0);
  expect(startTimes).toEqual([]);
  hasNewValues = true;
  retries.notify();
  await jest.advanceTimersByTimeAsync(1_000);
  expect(startTimes).toEqual([600_000, expect.any(Number)]);
});

it('ends without waiting for its delay when the agent stops', async () => {
  await jest.advanceTimersByTimeAsync(600_000);
  startTimes = [];
  shutdown.abort();
  await finished;
  expect(startTimes).toEqual([]);
});
