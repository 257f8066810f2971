import { blockingReasonOf } from './request-problem';

const time = '2026-07-01T12:30:00.000Z';

it.each(['open', 'approved', 'failed'] as const)(
  "converts timestamps in the node's reason to local time: %s",
  (state) => {
    const problem = blockingReasonOf({ state, problem: `It waits until ${time}.` });
    expect(problem).toMatch(/^It waits until .*2026.*\.$/);
    expect(problem).not.toContain(time);
  },
);

it.each(['rejected', 'withdrawn'] as const)("leaves a user's reason unchanged: %s", (state) =>
  expect(blockingReasonOf({ state, problem: `The log of ${time} says why.` })).toBe(`The log of ${time} says why.`),
);

it('returns null if nothing blocks the change request', () =>
  expect(blockingReasonOf({ state: 'open', problem: null })).toBeNull());
