import { SharedConfirmation } from './shared-confirmation';

const patienceMs = 100;

interface Settling {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

function settling(): Settling {
  let [resolve, reject]: [() => void, (error: Error) => void] = [() => undefined, () => undefined];
  const promise = new Promise<void>((yes, no) => ([resolve, reject] = [yes, no]));
  return { promise, resolve, reject };
}

describe('SharedConfirmation', () => {
  let round: Settling;
  let told: string[];
  let together: SharedConfirmation<string>;

  beforeEach(() => {
    jest.useFakeTimers();
    round = settling();
    told = [];
    together = new SharedConfirmation<string>({
      confirm: () => round.promise,
      onConfirmed: (waiting) => told.push(`${waiting} confirmed`),
      onFailed: (waiting) => told.push(`${waiting} failed`),
      patienceMs,
    });
  });
  afterEach(() => {
    jest.restoreAllMocks();
    jest.useRealTimers();
  });

  it('notifies each waiter when its own round completes', async () => {
    // Connections left by earlier suites may set timers too, so check only the timers of the rounds.
    const [set, cleared] = [jest.spyOn(globalThis, 'setTimeout'), jest.spyOn(globalThis, 'clearTimeout')];
    together.add('a');
    together.add('b');
    const first = round;
    round = settling();
    together.add('c');
    first.resolve();
    await jest.advanceTimersByTimeAsync(0);
    expect(told).toEqual(['a confirmed', 'b confirmed']);
    together.add('d');
    round.resolve();
    await jest.advanceTimersByTimeAsync(0);
    expect(told.slice(2)).toEqual(['c confirmed', 'd confirmed']);
    const timers = set.mock.results.filter((_, call) => set.mock.calls[call]?.[1] === patienceMs);
    expect(timers).toHaveLength(2);
    for (const { value } of timers) expect(cleared).toHaveBeenCalledWith(value);
  });

  it('reports a failed round', async () => {
    together.add('a');
    round.reject(new Error('no leader'));
    await jest.advanceTimersByTimeAsync(0);
    expect(told).toEqual(['a failed']);
  });

  it('fails after the timeout, and notifies each waiter only once', async () => {
    together.add('a');
    await jest.advanceTimersByTimeAsync(99);
    expect(told).toEqual([]);
    await jest.advanceTimersByTimeAsync(1);
    round.resolve();
    await jest.advanceTimersByTimeAsync(0);
    expect(told).toEqual(['a failed']);
  });

  it('restarts the timeout for a waiter that joins a round after it timed out', async () => {
    together.add('a');
    await jest.advanceTimersByTimeAsync(100);
    together.add('b');
    round.resolve();
    await jest.advanceTimersByTimeAsync(0);
    expect(told).toEqual(['a failed', 'b confirmed']);
  });
});
