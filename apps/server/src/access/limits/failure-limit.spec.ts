import { RateLimiterMemory } from 'rate-limiter-flexible';
import { FailureLimit } from './failure-limit';

const createLimit = () => new FailureLimit(new RateLimiterMemory({ points: 2, duration: 900 }));

describe('FailureLimit', () => {
  beforeEach(() => jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] }));
  afterEach(() => jest.useRealTimers());

  it('rejects a key with too many failures, with a retry delay, and allows other keys', async () => {
    const limit = createLimit();
    await limit.count('ada');
    await expect(limit.requireNotExhausted('ada')).resolves.toBeUndefined();
    await limit.count('ada');
    jest.advanceTimersByTime(600_500);
    const rejection = { code: 'rate-limited', detail: { retryAfterSeconds: 300 } };
    await expect(limit.requireNotExhausted('ada')).rejects.toMatchObject(rejection);
    await expect(limit.count('ada')).rejects.toMatchObject(rejection);
    await expect(limit.count('bob')).resolves.toBeUndefined();
  });

  it('allows the key again after the window', async () => {
    const limit = createLimit();
    await limit.count('ada');
    await limit.count('ada');
    jest.advanceTimersByTime(900_001);
    await expect(limit.requireNotExhausted('ada')).resolves.toBeUndefined();
    await expect(limit.count('ada')).resolves.toBeUndefined();
  });

  it('can forgive one failure or clear all', async () => {
    const limit = createLimit();
    await limit.count('ada');
    await limit.count('ada');
    await limit.forgive('ada');
    await expect(limit.requireNotExhausted('ada')).resolves.toBeUndefined();
    await limit.count('ada');
    await expect(limit.requireNotExhausted('ada')).rejects.toMatchObject({ code: 'rate-limited' });
    await limit.clear('ada');
    await limit.count('ada');
    await expect(limit.requireNotExhausted('ada')).resolves.toBeUndefined();
  });

  it('divides the limit among the nodes when they count separately', async () => {
    const limit = new FailureLimit(new RateLimiterMemory({ points: 10, duration: 900 }), undefined, () => 3);
    for (let n = 0; n < 3; n++) await limit.count('ada');
    await limit.forgive('ada');
    await limit.count('ada');
    await expect(limit.count('ada')).rejects.toMatchObject({ code: 'rate-limited' });
    await expect(limit.requireNotExhausted('ada')).rejects.toMatchObject({ code: 'rate-limited' });
  });

  it('applies the full limit when the nodes share a counter', async () => {
    const shared = {
      counter: new RateLimiterMemory({ points: 10, duration: 900 }),
      nameOf: (key: string) => `private ${key}`,
      run: <T>(call: () => Promise<T>) => call(),
    };
    const limit = new FailureLimit(new RateLimiterMemory({ points: 10, duration: 900 }), shared, () => 3);
    for (let n = 0; n < 10; n++) await limit.count('ada');
    await expect(limit.count('ada')).rejects.toMatchObject({ code: 'rate-limited' });
  });
});
