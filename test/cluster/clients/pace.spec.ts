import { waitForNextTurn } from './pace';

describe('waitForNextTurn', () => {
  it('measures a delayed operation from when it was due', async () => {
    const longAgo = performance.now() - 1_000;
    expect(await waitForNextTurn(longAgo, { paceMs: 0, everyMs: 100 })).toBe(longAgo + 100);
  });

  it('does not start an operation before it is due', async () => {
    const now = performance.now();
    const due = await waitForNextTurn(now, { paceMs: 0, everyMs: 30 });
    expect(due).toBe(now + 30);
    // Timers only have millisecond precision.
    expect(performance.now()).toBeGreaterThan(due - 2);
  });

  it('measures from now if there is no fixed interval', async () => {
    const now = performance.now();
    expect(await waitForNextTurn(now - 1_000, { paceMs: 0 })).toBeGreaterThanOrEqual(now);
  });
});
