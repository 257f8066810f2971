import { systemClock } from '../src/common/clock';

it('starts a timer in an emulated browser, where timers are numbers', () => {
  const setTimer = jest.spyOn(globalThis, 'setTimeout').mockReturnValue(1 as unknown as NodeJS.Timeout);
  try {
    expect(() => systemClock.after(1, () => undefined)).not.toThrow();
  } finally {
    setTimer.mockRestore();
  }
});
