import { systemClock } from '../src/common/clock';

it('starts a timer in an emulated browser, where timers are numbers', () => {
  const setTimer = jest.spyOn(globalThis, 'setTimeout').mockReturnValue(1 as unknown as NodeJS.Timeout);
  try {
    expect(() => systemClock.after(1, () => undefined)).not.toThrow();
  } finally {
    setTimer.mockRestore();
  }
});

it('starts no timer with a negative delay, which Node would warn about', () => {
  const setTimer = jest.spyOn(globalThis, 'setTimeout');
  try {
    systemClock.after(-5, () => undefined)();
    expect(setTimer).toHaveBeenCalledWith(expect.any(Function), 0);
  } finally {
    setTimer.mockRestore();
  }
});
