import { eventually } from '../../../../../test/support/common/eventually';
import { RequestLimit } from './request-limit';
import { RequestLimits } from './request-limits';
import type { SharedWindow, SharedWindows, NewRequests } from './shared-windows';

const windowMs = 60_000;

/** An in-memory stand-in for Redis that can be made unavailable. */
class FakeSharedWindows implements SharedWindows {
  isUsable = true;
  isReachable = true;
  addCount = 0;
  readonly totals = new Map<string, number>();

  /** Waits until the counter for "ada" reaches `count`. */
  async waitForCount(count: number): Promise<void> {
    await eventually(`${count} requests are reported`, () => (this.totals.get('ada') ?? 0) >= count);
  }

  async add(counts: ReadonlyMap<string, NewRequests>): Promise<ReadonlyMap<string, SharedWindow>> {
    this.addCount += 1;
    await new Promise((resolve) => setImmediate(resolve));
    if (!this.isReachable) throw new Error('unavailable');
    for (const [key, { count }] of counts) this.totals.set(key, (this.totals.get(key) ?? 0) + count);
    return new Map([...counts.keys()].map((key) => [key, { total: this.totals.get(key) ?? 0, resetMs: windowMs }]));
  }
}

const countAllowed = async (limit: RequestLimit, key: string, times: number): Promise<number> => {
  const allowances = await Promise.all(Array.from({ length: times }, async () => limit.consume(key)));
  return allowances.filter(({ isAllowed }) => isAllowed).length;
};

describe('RequestLimit', () => {
  it('rejects a request over the limit, with a reset time, and allows other keys', async () => {
    const limit = new RequestLimit({ requests: 2, windowMs });
    expect(await countAllowed(limit, 'ada', 2)).toBe(2);
    const rejected = await limit.consume('ada');
    expect(rejected).toMatchObject({ isAllowed: false, limit: 2, used: 2 });
    expect(Math.ceil(rejected.resetMs / 1000)).toBe(60);
    expect(await limit.consume('bob')).toMatchObject({ isAllowed: true, used: 1 });
  });

  it('resets when the window ends', async () => {
    jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] });
    const limit = new RequestLimit({ requests: 1, windowMs });
    expect(await countAllowed(limit, 'ada', 2)).toBe(1);
    jest.advanceTimersByTime(windowMs + 1);
    expect(await countAllowed(limit, 'ada', 2)).toBe(1);
    jest.useRealTimers();
  });

  it('is disabled when no limit is configured', () => {
    expect(new RequestLimits().perMinute('user', null)).toBeUndefined();
  });
});

describe('a limit shared among nodes', () => {
  const requests = 200;
  const slice = requests / 20;

  it.each([1, 2, 3, 5])('with %i nodes, is exceeded by at most one slice per node', async (nodes) => {
    const shared = new FakeSharedWindows();
    const limits = Array.from({ length: nodes }, () => new RequestLimit({ requests, windowMs, shared }));
    const allowedCounts = await Promise.all(limits.map((limit) => countAllowed(limit, 'ada', requests + 50)));
    const total = allowedCounts.reduce((sum, count) => sum + count, 0);
    expect(total).toBeGreaterThanOrEqual(requests);
    expect(total).toBeLessThanOrEqual(requests + nodes * slice);
  });

  it('batches its calls to Redis, and decides without waiting', async () => {
    // Freeze timers: on a slow machine, the periodic flush would add calls.
    jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask', 'performance'] });
    const shared = new FakeSharedWindows();
    const limit = new RequestLimit({ requests: 2_000, windowMs, shared });
    let waitCount = 0;
    for (let n = 0; n < 1_000; n += 1) {
      const allowance = limit.consume('ada');
      if (allowance instanceof Promise) waitCount += 1;
      await allowance;
      if (n % 10 === 0) await new Promise((resolve) => setImmediate(resolve));
    }
    jest.useRealTimers();
    expect(shared.addCount).toBeLessThanOrEqual(1_000 / 50 + 1);
    expect(waitCount).toBe(0);
  });

  it("accounts for other nodes' usage, even with a small limit", async () => {
    const shared = new FakeSharedWindows();
    const [one, other] = [1, 2].map(() => new RequestLimit({ requests: 5, windowMs, shared }));
    expect(await countAllowed(one!, 'ada', 10)).toBe(5);
    await shared.waitForCount(5);
    expect(await countAllowed(other!, 'ada', 10)).toBe(1);
  });

  it('counts locally while Redis is unavailable, and reports the counts afterwards', async () => {
    const shared = new FakeSharedWindows();
    const limit = new RequestLimit({ requests, windowMs, shared });
    Object.assign(shared, { isUsable: false, isReachable: false });
    expect(await countAllowed(limit, 'ada', requests - slice)).toBe(requests - slice);
    expect(shared.totals.get('ada')).toBeUndefined();
    Object.assign(shared, { isUsable: true, isReachable: true });
    expect(await countAllowed(limit, 'ada', 100)).toBe(slice);
    await shared.waitForCount(requests);
  });

  it('resolves requests that are still waiting when their window ends', async () => {
    const shared = new FakeSharedWindows();
    const limit = new RequestLimit({ requests: 20, windowMs: 1, shared });
    for (let n = 0; n < 50; n += 1) {
      const allowances = await Promise.all([1, 2, 3].map(async () => limit.consume('ada')));
      expect(allowances).toHaveLength(3);
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
  });

  it('falls back to local counting when Redis times out', async () => {
    const shared: SharedWindows = { isUsable: true, add: () => new Promise((_, fail) => setTimeout(fail, 60)) };
    const limit = new RequestLimit({ requests: 20, windowMs, shared });
    expect(await countAllowed(limit, 'ada', 30)).toBe(20);
  });
});
