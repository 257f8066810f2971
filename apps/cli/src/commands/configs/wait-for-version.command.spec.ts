import type { ApiSchemas } from '../../api/api-schemas';
import type { Rollout } from '../rollouts/rollout';
import {
  describeArrival,
  describeFailingApps,
  describeFailures,
  listBlockers,
  requireNoFailure,
} from './wait-for-version.command';
import { describeRestarts, type Instances } from './pending-restarts';
import { isStopped, selectRestarts, trackProgress } from './restart-turns';
import { hasWorkedFor } from './wait-for-health';

const createInstance = (instance: string, overrides: object = {}): Instances['items'][number] => ({
  app: 'shop',
  instance,
  sdk: 'node/0.4.0',
  node: 'node-1',
  connectedSince: '2026-01-01T00:00:00.000Z',
  appliedIndex: 10,
  lost: false,
  ...overrides,
});
const blockers = (items: Instances['items'], overrides: Partial<Instances> = {}): readonly string[] =>
  listBlockers({ items, index: 10, unreachableNodes: [], startingNodes: [], failingApps: [], ...overrides }, 10);

it('names a failing app only if it uses the config', () => {
  const warnings = describeFailingApps({ items: [createInstance('a')], failingApps: ['mailer', 'shop'] });
  expect(warnings).toEqual(['Warning: Failing now: shop. See cg activity.']);
});

describe('listBlockers', () => {
  it('is empty only if every instance has reported the version', () => {
    expect(blockers([createInstance('a'), createInstance('b', { appliedIndex: 11 })])).toEqual([]);
    expect(blockers([createInstance('a'), createInstance('b', { appliedIndex: 9 })])).toEqual([
      'shop b has an older version',
    ]);
    expect(blockers([])).toEqual(['no running instance has reported yet that it uses this config']);
  });

  it('lists an instance once for all of its workers', () => {
    const worker = createInstance('a', { appliedIndex: 9 });
    expect(blockers([worker, worker])).toEqual(['shop a has an older version']);
  });

  it('lists a lost instance, whatever version it had', () => {
    expect(blockers([createInstance('a'), createInstance('b', { lost: true })])).toEqual([
      expect.stringMatching(/^shop b is lost: /),
    ]);
  });

  it('gives advice about SIGTERM only for a lost instance that does not handle it', () => {
    const lines = blockers([
      createInstance('a', { lost: true }),
      createInstance('b', { lost: true, handlesSigterm: true }),
    ]);
    expect(lines.map((line) => line.includes('SIGTERM'))).toEqual([true, false]);
  });

  it('lists an outdated instance whose API key is rejected', () => {
    const result = blockers([
      createInstance('a', { refused: true }),
      createInstance('b', { refused: true, appliedIndex: 9 }),
    ]);
    expect(result).toEqual(['shop b is stuck on an older version: its API key is rejected, and it needs a new one']);
  });

  it('lists nodes that are unreachable or have just started', () => {
    expect(blockers([createInstance('a')], { unreachableNodes: ['node-2'] })).toEqual([
      'node-2 is unreachable, so its instances are unknown',
    ]);
    expect(blockers([createInstance('a')], { startingNodes: ['node-2'] })).toEqual([
      'node-2 has just started, and instances may still reconnect to it',
    ]);
  });
});

describe('describeFailures', () => {
  it('warns once for all workers of an instance that cannot parse the value', () => {
    const worker = createInstance('a', { failures: [{ key: 'menu', kind: 'parse' }] });
    expect(describeFailures({ items: [worker, worker] }, 'menu')).toEqual([
      'Warning: shop a failed on menu (parse), and may still use an older value. See its log.',
    ]);
  });
});

describe('requireNoFailure', () => {
  it('ignores the failure of an instance that lacks the version, which may be the fix', () => {
    const failed = { ...createInstance('a'), appliedIndex: 7, failures: [{ key: 'menu', kind: 'listener' as const }] };
    const check = (modIndex: number) => () =>
      requireNoFailure({ items: [failed] }, { key: 'menu', modIndex, label: 'it' });
    expect(check(8)).not.toThrow();
    expect(check(7)).toThrow('Not every instance uses it');
  });
});

describe('describeArrival', () => {
  const haltOf = (instance: string, failing: readonly string[] = [], final = false) =>
    ({
      requestId: '3f0b3c0e',
      apps: [{ app: 'shop', instances: [{ instance }] }],
      recovery: { failing, final },
    }) as unknown as Rollout;

  it('reports all instances once those of a halted rollout are back', () => {
    expect(describeArrival('it', [createInstance('a')], [haltOf('a')])).toEqual([
      'All instances have it (1 instance).',
    ]);
  });

  it('counts the workers of an instance once', () => {
    const items = [createInstance('a'), createInstance('a'), createInstance('b')];
    expect(describeArrival('it', items, [])).toEqual(['All instances have it (2 instances).']);
  });

  it('names a rollout that is still in progress', () => {
    const lines = describeArrival('it', [createInstance('a')], [{ ...haltOf('b'), state: 'running' }]);
    expect(lines.slice(1)).toEqual([expect.stringContaining('rollout 3f0b3c0e has not finished')]);
  });

  it('does not call an instance failing once the watch after the halt has ended', () => {
    expect(describeArrival('it', [createInstance('a')], [haltOf('a', ['shop/a'], true)])).toHaveLength(1);
  });

  it('names the instances whose fallback file has a problem, once for each kind', () => {
    const missing = ['a', 'a', 'b'].map((name) => createInstance(name, { fallbackProblem: 'missing' }));
    const items = [...missing, createInstance('c'), createInstance('d', { fallbackProblem: 'invalid' })];
    expect(describeArrival('version 2 of app', items, []).slice(1)).toEqual([
      expect.stringMatching(/^Warning: The fallback file of shop a(,| and) shop b is missing, /),
      expect.stringMatching(/^Warning: The fallback file of shop d is invalid, /),
    ]);
  });

  it('names connected instances that have not recovered, or report a problem', () => {
    const items = [createInstance('a'), createInstance('b', { problem: '--health fails' })];
    expect(describeArrival('it', items, [haltOf('a', ['shop/a'])])).toEqual([
      'The connected instances have it (2 instances).',
      expect.stringContaining('Still failing after the halt of rollout 3f0b3c0e: shop/a.'),
      'shop b reports a problem: --health fails',
    ]);
  });
});

describe('describeRestarts', () => {
  it('names the instances of each app', () => {
    const pendingRestarts = [
      { key: 'db', app: 'web', pendingCount: 12, instanceCount: 12, instances: ['a', 'b'] },
      { key: 'db', app: 'jobs', pendingCount: 1, instanceCount: 2, instances: ['c'] },
    ];
    expect(describeRestarts({ pendingRestarts }, 'db')).toEqual([
      'Waiting for a restart on 13 of 14 instances, which read db only at startup and still use an older value:',
      '  web: a, b and 10 more',
      '  jobs: c',
    ]);
  });
});

describe('trackProgress', () => {
  const paused = { app: 'web', state: 'restarting', instances: [] } as unknown as ApiSchemas['AppRestartsDto'];

  it('counts a pause between turns as progress, for up to 15 minutes after the last turn', () => {
    const isProgressing = trackProgress(0);
    expect(isProgressing([], 0)).toBe(false);
    expect(isProgressing([paused], 120_000)).toBe(true);
    expect(isProgressing([{ ...paused, instances: ['a'] }], 600_000)).toBe(true);
    expect(isProgressing([paused], 1_400_000)).toBe(true);
    expect(isProgressing([paused], 1_500_000)).toBe(false);
  });

  it('does not count the turn of an instance that has failed', () => {
    const failed = { ...paused, instances: ['a'], blockers: [{ instance: 'a', reason: 'failed' as const }] };
    expect(trackProgress(0)([failed], 900_000)).toBe(false);
  });
});

describe('selectRestarts', () => {
  const candidate = { state: 'restarting', instances: ['a'], changes: [] } as unknown as ApiSchemas['AppRestartsDto'];

  it("ignores the turn for a rollout's candidate, and waits without advice if that turn has failed", () => {
    const failed = { ...candidate, state: 'stopped' as const };
    expect(selectRestarts({ restarts: [candidate, failed] })).toEqual([failed]);
    expect(isStopped(failed)).toBe(false);
  });
});

describe('hasWorkedFor', () => {
  it('does not let one app vouch for another that waits for a restart', () => {
    const web = { app: 'web', projectId: 'shop', state: 'watching', healthyMs: 60_000, message: '' } as const;
    const jobs = { ...web, app: 'jobs', healthyMs: 0, reason: 'not-read' };
    const health = { ...web, until: '', suspects: [], apps: [] };
    expect(hasWorkedFor(60_000, health, [web])).toBe(true);
    expect(hasWorkedFor(60_000, health, [web, jobs])).toBe(false);
  });
});
