import type { Clock } from '../clock';
import { Ticker } from './ticker';

/** A fake clock whose timers can fire late. */
function aClock(): { clock: Clock; advance(ms: number): void } {
  let [now, work] = [500, (): void => undefined];
  const clock: Clock = {
    wall: () => now,
    monotonic: () => now,
    after: (_ms, next) => {
      work = next;
      return () => (work = () => undefined);
    },
  };
  return {
    clock,
    advance: (ms) => {
      now += ms;
      work();
    },
  };
}

describe('Ticker', () => {
  it('catches up after a late timer up to its limit, and drops the ticks beyond it', () => {
    const { clock, advance } = aClock();
    const ticks: number[] = [];
    const ticker = new Ticker(clock, 25, (count) => ticks.push(count));
    ticker.start();
    for (const ms of [10, 9, 1, 47, 13, 5_000, 10]) advance(ms);
    ticker.stop();
    advance(100);
    expect(ticks).toEqual([1, 1, 4, 2, 25, 1]);
  });
});
