import { eventually } from '../../../test/support/common/eventually';
import { Throttle } from './throttle';

describe('Throttle', () => {
  it('pauses only while the event loop is busy', async () => {
    const throttle = new Throttle(5, 0.5);
    expect(throttle.pauseMs).toBe(0);
    for (const until = performance.now() + 50; performance.now() < until;);
    throttle.tick();
    expect(throttle.pauseMs).toBe(5);
    await eventually('the event loop is idle', () => {
      throttle.tick();
      return throttle.pauseMs === 0;
    });
  });
});
