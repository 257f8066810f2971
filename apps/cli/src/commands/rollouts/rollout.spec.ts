import { type Rollout, describeEnd, describeRollout } from './rollout';

describe('a halted rollout whose recovery is not known yet', () => {
  const message = 'Waiting up to two minutes.';
  const hint = 'To see whether they have recovered, run: cg rollout status 3f52a41e';
  const rollout = {
    requestId: '3f52a41e-0000-4000-8000-000000000000',
    state: 'halted',
    startedAt: '2026-01-01T09:00:00Z',
    keys: ['routing'],
    stages: [{ percent: 100, seconds: 60 }],
    checks: [],
    apps: [{ app: 'web', holders: 1, instances: [{ instance: 'a', state: 'former' }] }],
    recovery: { state: 'watching', message },
  } as unknown as Rollout;

  it('points to the status command when it ends', () => {
    expect(describeEnd(rollout, '')).toContain(hint);
  });

  it('shows the state of the recovery in the status command', () => {
    const lines = describeRollout(rollout, 'shop', '');
    expect(lines).toContain(message);
    expect(lines).not.toContain(hint);
  });
});
