import { eventually } from '../../../test/support/eventually';
import { Pace } from './pace';

describe('Throttle', () => {
  it('pauses only while the event loop is busy', async () => {
    const pace = new Pace(5, 0.5);
    expect(pace.ms).toBe(0);
    for (const until = performance.now() + 50; performance.now() < until;);
    pace.tick();
    expect(pace.ms).toBe(5);
    await eventually('the event loop is idle', () => {
      pace.tick();
      return pace.ms === 0;
    });
  });
});
