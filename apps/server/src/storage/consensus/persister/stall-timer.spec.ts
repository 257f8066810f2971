import { StallTimer } from './stall-timer';

describe('StallTimer', () => {
  let now: number;
  let stall: StallTimer;
  beforeEach(() => {
    now = 1_000;
    stall = new StallTimer({ monotonic: () => now });
  });

  it('is zero while nothing is waiting', () => {
    now += 60_000;
    expect(stall.ms).toBe(0);
  });

  it('measures from the oldest waiting write', () => {
    stall.begin();
    now += 300;
    stall.begin();
    now += 200;
    expect(stall.ms).toBe(500);
  });

  it('resets when the database accepts a write, and restarts if more is waiting', () => {
    stall.begin();
    now += 500;
    stall.end(true);
    now += 40;
    expect(stall.ms).toBe(40);
    stall.end(false);
    now += 60_000;
    expect(stall.ms).toBe(0);
  });
});
