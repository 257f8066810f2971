import type { ApiSchemas } from '../../api/api-schemas';
import { formatHealth } from './show-activity.command';

const format = (health: Partial<ApiSchemas['ChangeHealthDto']>): readonly string[] =>
  formatHealth({
    at: '2027-01-01T10:00:00Z',
    health: { state: 'unknown', until: '', suspects: [], apps: [], healthyMs: 0, message: 'Why.', ...health },
  });

describe('formatHealth', () => {
  it('says why the health is unknown, and which change ended a failure', () => {
    expect(format({ reason: 'not-read' })).toEqual(['health: unknown (not-read). Why.']);
    expect(format({ state: 'failing-before', endedFailure: true })).toEqual([
      'health: failing-before (recovered after this change). Why.',
    ]);
  });

  it('measures the distance of a suspect from the restart that first used it, and lists less likely ones', () => {
    const times = { restartedAt: '2027-01-03T10:00:00Z', failedAt: '2027-01-03T10:00:30Z' };
    const app = { app: 'web', projectId: 'shop', state: 'worse', healthyMs: 0, message: 'Why.', ...times } as const;
    expect(format({ state: 'worse', apps: [app], suspects: [7], lessLikely: [5, 3] })).toEqual([
      'health: worse. Why.',
      'first used at a restart 30 seconds before the failure',
      'less likely suspects: 5, 3',
    ]);
  });
});
