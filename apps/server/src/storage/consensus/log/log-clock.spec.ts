import os from 'node:os';
import { LogClock } from './log-clock';

const minute = 60_000;

describe('LogClock', () => {
  const warnings: number[] = [];
  let clock: LogClock;
  beforeEach(() => {
    jest.useFakeTimers({ now: 1_000_000 });
    warnings.splice(0);
    clock = new LogClock((aheadMs) => warnings.push(aheadMs));
  });
  afterEach(() => jest.useRealTimers());

  it('reports no lead when log time is not ahead of the system clock', () => {
    expect(clock.aheadMs).toBe(0);
    clock.follow(Date.now() - 5_000);
    expect(clock.aheadMs).toBe(0);
    clock.follow(Date.now() + 1_500);
    expect([clock.aheadMs, warnings]).toEqual([1_500, []]);
  });

  it('warns periodically while ahead, and gradually converges with the system clock', () => {
    clock.follow(Date.now() + 20 * minute);
    jest.advanceTimersByTime(minute);
    clock.follow(clock.now);
    expect([clock.aheadMs, warnings]).toEqual([19.9 * minute, [20 * minute]]);
    jest.advanceTimersByTime(9 * minute);
    clock.follow(clock.now);
    expect(warnings).toEqual([20 * minute, 19 * minute]);
    jest.advanceTimersByTime(190 * minute);
    expect([clock.aheadMs, clock.now]).toEqual([0, Date.now()]);
  });

  it('accepts a jump of days only if it persists, and ignores one that is corrected', () => {
    const startedAt = Date.now();
    const jumped = startedAt + 2 * 24 * 60 * minute;
    jest.setSystemTime(jumped);
    expect(clock.now).toBe(startedAt);
    jest.advanceTimersByTime(30_000);
    expect([clock.now, clock.aheadMs]).toEqual([startedAt + 30_000, 0]);
    jest.setSystemTime(startedAt + 30_000);
    expect(clock.now).toBe(startedAt + 30_000);
    jest.advanceTimersByTime(minute);
    jest.setSystemTime(jumped);
    expect(clock.now).toBe(startedAt + minute + 30_000);
    jest.advanceTimersByTime(minute);
    expect(clock.now).toBe(jumped + minute);
    // A jump of up to an hour is accepted immediately: it is typical of a manual correction or a daylight saving
    // change.
    jest.setSystemTime(Date.now() + 59 * minute);
    expect(clock.now).toBe(Date.now());
  });

  it('accepts the new time when a suspended machine resumes', () => {
    const [startedAt, uptimeSeconds] = [Date.now(), os.uptime()];
    const sleepMs = 9 * 60 * minute;
    const uptime = jest.spyOn(os, 'uptime').mockReturnValue(uptimeSeconds + sleepMs / 1_000);
    jest.setSystemTime(startedAt + sleepMs);
    expect(clock.now).toBe(process.platform === 'linux' ? startedAt + sleepMs : startedAt);
    uptime.mockRestore();
  });

  it("keeps advancing while ahead, even if the leader's timestamps stall or the system clock is set back", () => {
    const ahead = Date.now() + 60 * minute;
    clock.follow(ahead);
    jest.advanceTimersByTime(10_000);
    clock.follow(ahead);
    expect(clock.now).toBe(ahead + 9_000);
    const correctClock = new LogClock(() => undefined);
    correctClock.follow(Date.now());
    const before = correctClock.now;
    jest.setSystemTime(Date.now() - 60 * minute);
    jest.advanceTimersByTime(10_000);
    expect(correctClock.now).toBe(before + 9_000);
  });
});
