import { SharedConfirmation } from './shared-confirmation';

const timeoutMs = 100;

interface Deferred {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

function deferred(): Deferred {
  let [resolve, reject]: [() => void, (error: Error) => void] = [() => undefined, () => undefined];
  const promise = new Promise<void>((onResolve, onReject) => ([resolve, reject] = [onResolve, onReject]));
  return { promise, resolve, reject };
}

describe('SharedConfirmation', () => {
  let round: Deferred;
  let events: string[];
  let confirmation: SharedConfirmation<string>;

  beforeEach(() => {
    jest.useFakeTimers();
    round = deferred();
    events = [];
    confirmation = new SharedConfirmation<string>({
      confirm: () => round.promise,
      onConfirmed: (waiter) => events.push(`${waiter} confirmed`),
      onFailed: (waiter) => events.push(`${waiter} failed`),
      timeoutMs,
    });
  });
  afterEach(() => {
    jest.restoreAllMocks();
    jest.useRealTimers();
  });

  it('notifies each waiter when its own round completes', async () => {
    // Connections left by earlier suites may set timers too, so check only the timers of the rounds.
    const [set, cleared] = [jest.spyOn(globalThis, 'setTimeout'), jest.spyOn(globalThis, 'clearTimeout')];
    confirmation.add('a');
    confirmation.add('b');
    const first = round;
    round = deferred();
    confirmation.add('c');
    first.resolve();
    await jest.advanceTimersByTimeAsync(0);
    expect(events).toEqual(['a confirmed', 'b confirmed']);
    confirmation.add('d');
    round.resolve();
    await jest.advanceTimersByTimeAsync(0);
    expect(events.slice(2)).toEqual(['c confirmed', 'd confirmed']);
    const timers = set.mock.results.filter((_, call) => set.mock.calls[call]?.[1] === timeoutMs);
    expect(timers).toHaveLength(2);
    for (const { value } of timers) expect(cleared).toHaveBeenCalledWith(value);
  });

  it('reports a failed round', async () => {
    confirmation.add('a');
    round.reject(new Error('no leader'));
    await jest.advanceTimersByTimeAsync(0);
    expect(events).toEqual(['a failed']);
  });

  it('fails after the timeout, and notifies each waiter only once', async () => {
    confirmation.add('a');
    await jest.advanceTimersByTimeAsync(99);
    expect(events).toEqual([]);
    await jest.advanceTimersByTimeAsync(1);
    round.resolve();
    await jest.advanceTimersByTimeAsync(0);
    expect(events).toEqual(['a failed']);
  });

  it('restarts the timeout for a waiter that joins a round after it timed out', async () => {
    confirmation.add('a');
    await jest.advanceTimersByTimeAsync(100);
    confirmation.add('b');
    round.resolve();
    await jest.advanceTimersByTimeAsync(0);
    expect(events).toEqual(['a failed', 'b confirmed']);
  });
});
