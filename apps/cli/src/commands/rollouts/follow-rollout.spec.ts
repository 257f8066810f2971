import { describeProgress } from './follow-rollout';
import type { Rollout } from './rollout';

describe('the progress of a rollout', () => {
  const waiting = (waitingFor: string) => ({ stage: 1, apps: [], bystanderCount: 0, waitingFor }) as unknown as Rollout;

  it('repeats the reason for waiting only if more than its counts has changed', () => {
    const previous = waiting('web-1: 9 of 990 responses failed.');
    expect(describeProgress(previous, waiting('web-1: 12 of 1,020 responses failed.'))).toEqual([]);
    expect(describeProgress(previous, waiting('web-2: 9 of 990 responses failed.'))).toHaveLength(1);
    expect(describeProgress(waiting('web: 614 ms per response.'), waiting('web: 1,020 ms per response.'))).toEqual([]);
  });
});
