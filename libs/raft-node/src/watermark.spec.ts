import { setImmediate as turn } from 'node:timers/promises';
import { Watermark } from './watermark';

describe('Watermark', () => {
  it('resolves only the waiters whose value has been reached', async () => {
    const mark = new Watermark(3);
    const reached: number[] = [];
    for (const value of [7, 5, 9, 5]) void mark.untilReached(value)?.then(() => reached.push(value));
    expect(mark.untilReached(3)).toBeUndefined();
    mark.raise(6);
    await turn();
    expect(reached).toEqual([5, 5]);
    mark.raise(4);
    expect(mark.value).toBe(6);
    mark.raise(9);
    await turn();
    expect(reached).toEqual([5, 5, 7, 9]);
    expect(mark.waiterCount).toBe(0);
  });

  it('removes a cancelled waiter', async () => {
    const mark = new Watermark();
    const [one, two] = [mark.untilReached(5)!, mark.untilReached(5)!];
    mark.cancel(one);
    mark.cancel(one);
    expect(mark.waiterCount).toBe(1);
    mark.raise(5);
    await two;
    await expect(Promise.race([one, turn('still waits')])).resolves.toBe('still waits');
  });
});
