import type { CircuitOptions } from './circuit';
import { Circuit } from './circuit';

const bounds: CircuitOptions = {
  ...{ to: 'a service', use: 'testing', timeoutMs: 100, attempts: 1, failures: 100, restMs: [1_000, 60_000] },
  ...{ atOnce: 100, waiting: 0 },
};
const aCircuit = (given: Partial<CircuitOptions>): Circuit => new Circuit({ ...bounds, ...given });
const away = (): Promise<never> => Promise.reject(new Error('unavailable'));
const noAnswer = (): Promise<never> => new Promise(() => undefined);
const ended = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'ok',
    (error: Error) => error.message,
  );

describe('Circuit', () => {
  beforeEach(() => void jest.useFakeTimers());
  afterEach(() => void jest.useRealTimers());

  it('times out a call that does not return', async () => {
    const circuit = aCircuit({ timeoutMs: 100 });
    let isOver = false;
    const call = ended(circuit.run(noAnswer)).finally(() => (isOver = true));
    await jest.advanceTimersByTimeAsync(99);
    expect(isOver).toBe(false);
    await jest.advanceTimersByTimeAsync(1);
    await call;
    expect(circuit.counts).toEqual({ ok: 0, failed: 0, 'timed-out': 1, refused: 0 });
  });

  it('retries with exponential backoff and jitter', async () => {
    const [attempts, callers] = [7, 50];
    // A deterministic, evenly distributed sequence.
    let chance = 0;
    const random = jest.spyOn(Math, 'random').mockImplementation(() => (chance = (chance + 0.618034) % 1));
    const all = Array.from({ length: callers }, () => {
      const times: number[] = [];
      void ended(aCircuit({ attempts }).run(() => (times.push(Date.now()), away())));
      return times;
    });
    await jest.advanceTimersByTimeAsync(300_000);
    random.mockRestore();
    expect(new Set(all.map(({ length }) => length))).toEqual(new Set([attempts]));
    const pauses = all.map((times) => times.slice(1).map((at, place) => at - (times[place] ?? 0)));
    const ofAll = (place: number): readonly number[] => pauses.map((each) => each[place] ?? 0);
    const sums = Array.from({ length: attempts - 1 }, (_, place) => ofAll(place).reduce((sum, ms) => sum + ms, 0));
    // The delay doubles on average, so it must grow by at least half.
    for (const [place, sum] of sums.slice(2).entries()) expect(sum).toBeGreaterThan(1.5 * (sums[place + 1] ?? 0));
    expect(new Set(ofAll(attempts - 2)).size).toBeGreaterThan(callers / 2);
  });

  it('opens after consecutive failures, allows a trial call after a cooldown, and closes when one succeeds', async () => {
    const circuit = aCircuit({ failures: 3 });
    const call = jest.fn(away);
    for (let n = 0; n < 10; n += 1) await ended(circuit.run(call));
    expect([call.mock.calls.length, circuit.status]).toEqual([3, 'open']);
    expect(circuit.counts).toMatchObject({ failed: 3, refused: 7 });
    await jest.advanceTimersByTimeAsync(60_000);
    expect(await ended(circuit.run(call))).toBe('unavailable');
    expect([call.mock.calls.length, circuit.status]).toEqual([4, 'open']);
    await jest.advanceTimersByTimeAsync(60_000);
    expect(await ended(circuit.run(() => Promise.resolve()))).toBe('ok');
    expect(circuit.status).toBe('closed');
  });

  it('limits concurrent and queued calls, and rejects the rest', async () => {
    const circuit = aCircuit({ atOnce: 2, waiting: 3 });
    const open: (() => void)[] = [];
    const calls = Array.from({ length: 9 }, () =>
      ended(circuit.run(() => new Promise<void>((resolve) => open.push(resolve)))),
    );
    await jest.advanceTimersByTimeAsync(0);
    expect([open.length, circuit.counts.refused]).toEqual([2, 4]);
    for (let n = 0; n < 5; n += 1) {
      open[n]?.();
      await jest.advanceTimersByTimeAsync(0);
    }
    await Promise.all(calls);
    expect(circuit.counts).toEqual({ ok: 5, failed: 0, 'timed-out': 0, refused: 4 });
  });
});
