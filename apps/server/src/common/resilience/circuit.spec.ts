import { Circuit, type CircuitOptions } from './circuit';

const defaults: CircuitOptions = {
  to: 'a service',
  use: 'testing',
  timeoutMs: 100,
  attempts: 1,
  failures: 100,
  cooldownMs: [1_000, 60_000],
  maxConcurrent: 100,
  maxQueued: 0,
};
const createCircuit = (overrides: Partial<CircuitOptions>): Circuit => new Circuit({ ...defaults, ...overrides });
const failingCall = (): Promise<never> => Promise.reject(new Error('unavailable'));
const hangingCall = (): Promise<never> => new Promise(() => undefined);
const outcomeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'ok',
    (error: Error) => error.message,
  );

describe('Circuit', () => {
  beforeEach(() => void jest.useFakeTimers());
  afterEach(() => void jest.useRealTimers());

  it('times out a call that does not return', async () => {
    const circuit = createCircuit({ timeoutMs: 100 });
    let isSettled = false;
    const call = outcomeOf(circuit.run(hangingCall)).finally(() => (isSettled = true));
    await jest.advanceTimersByTimeAsync(99);
    expect(isSettled).toBe(false);
    await jest.advanceTimersByTimeAsync(1);
    await call;
    expect(circuit.counts).toEqual({ ok: 0, failed: 0, 'timed-out': 1, refused: 0 });
  });

  it('retries with exponential backoff and jitter', async () => {
    const [attempts, callers] = [7, 50];
    // A deterministic, evenly distributed sequence.
    let value = 0;
    const random = jest.spyOn(Math, 'random').mockImplementation(() => (value = (value + 0.618034) % 1));
    const attemptTimes = Array.from({ length: callers }, () => {
      const times: number[] = [];
      void outcomeOf(createCircuit({ attempts }).run(() => (times.push(Date.now()), failingCall())));
      return times;
    });
    await jest.advanceTimersByTimeAsync(300_000);
    random.mockRestore();
    expect(new Set(attemptTimes.map(({ length }) => length))).toEqual(new Set([attempts]));
    const delays = attemptTimes.map((times) => times.slice(1).map((at, index) => at - (times[index] ?? 0)));
    const delaysAt = (index: number): readonly number[] => delays.map((each) => each[index] ?? 0);
    const sums = Array.from({ length: attempts - 1 }, (_, index) => delaysAt(index).reduce((sum, ms) => sum + ms, 0));
    // The delay doubles on average, so it must grow by at least half.
    for (const [index, sum] of sums.slice(2).entries()) expect(sum).toBeGreaterThan(1.5 * (sums[index + 1] ?? 0));
    expect(new Set(delaysAt(attempts - 2)).size).toBeGreaterThan(callers / 2);
  });

  it('opens after consecutive failures, allows a trial call after a cooldown, and closes when one succeeds', async () => {
    const circuit = createCircuit({ failures: 3 });
    const call = jest.fn(failingCall);
    for (let n = 0; n < 10; n += 1) await outcomeOf(circuit.run(call));
    expect([call.mock.calls.length, circuit.status]).toEqual([3, 'open']);
    expect(circuit.counts).toMatchObject({ failed: 3, refused: 7 });
    await jest.advanceTimersByTimeAsync(60_000);
    expect(await outcomeOf(circuit.run(call))).toBe('unavailable');
    expect([call.mock.calls.length, circuit.status]).toEqual([4, 'open']);
    await jest.advanceTimersByTimeAsync(60_000);
    expect(await outcomeOf(circuit.run(() => Promise.resolve()))).toBe('ok');
    expect(circuit.status).toBe('closed');
  });

  it('limits concurrent and queued calls, and rejects the rest', async () => {
    const circuit = createCircuit({ maxConcurrent: 2, maxQueued: 3 });
    const resolvers: (() => void)[] = [];
    const calls = Array.from({ length: 9 }, () =>
      outcomeOf(circuit.run(() => new Promise<void>((resolve) => resolvers.push(resolve)))),
    );
    await jest.advanceTimersByTimeAsync(0);
    expect([resolvers.length, circuit.counts.refused]).toEqual([2, 4]);
    for (let n = 0; n < 5; n += 1) {
      resolvers[n]?.();
      await jest.advanceTimersByTimeAsync(0);
    }
    await Promise.all(calls);
    expect(circuit.counts).toEqual({ ok: 5, failed: 0, 'timed-out': 0, refused: 4 });
  });
});
