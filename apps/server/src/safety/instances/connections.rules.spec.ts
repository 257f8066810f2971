import { lastUseOf, mayHaveForgottenRecentUse, mergeConnections, toNodeConnections } from './connections.rules';
import type { SeenInstance } from './instance';

const seen = (app: string, presence: SeenInstance['presence'] = 'streaming'): SeenInstance => ({
  app,
  instance: 'pod',
  client: '',
  sdk: '',
  connectedSince: '',
  appliedIndex: 0,
  presence,
  silentMs: 0,
});

describe('the connections of a project', () => {
  it('count an instance once across nodes, and leave out those that receive no updates', () => {
    const views = [
      toNodeConnections([seen('web', 'polling'), seen('cart', 'lost'), seen('old', 'refused')], 2_000),
      toNodeConnections([seen('web', 'polling'), seen('cart'), seen('gone', 'lost')], 1_000),
    ];
    expect(mergeConnections(views)).toEqual({
      instanceCount: 2,
      appCount: 2,
      apps: ['cart', 'web'],
      apiKeyUsedAt: '1970-01-01T00:00:02.000Z',
    });
  });

  it('count an agent and its service as one instance, even on different nodes', () => {
    const views = ['agent', 'service'].map((client) => toNodeConnections([{ ...seen('web'), client }], 0));
    expect(mergeConnections(views).instanceCount).toBe(1);
  });

  it('name ten services and count all', () => {
    const { apps, appCount } = mergeConnections([
      toNodeConnections(
        Array.from({ length: 12 }, (_, n) => seen(`app-${n}`)),
        0,
      ),
    ]);
    expect([apps.length, appCount]).toEqual([10, 12]);
  });
});

const aKey = (name: string, storedDay?: string) => ({ name, hash: `${name}-hash`, storedDay });

it('counts an API key as recently used for an hour after its last use on any node', () => {
  const uses = [2_000, 1_000].map((usedAtMs) => ({ name: 'orders', usedAtMs }));
  const lastUsedAt = '1970-01-01T00:00:02.000Z';
  const lastUsedOn = '1970-01-01';
  expect(lastUseOf([aKey('orders')], uses, 3_601_999)).toEqual({ lastUsedAt, lastUsedOn, recentlyUsed: true });
  expect(lastUseOf([aKey('orders')], uses, 3_602_000)).toEqual({ lastUsedAt, lastUsedOn, recentlyUsed: false });
  expect(lastUseOf([aKey('billing')], uses, 2_000)).toEqual({
    lastUsedAt: null,
    lastUsedOn: null,
    recentlyUsed: false,
  });
});

it('takes the day of the last use from the nodes or the stored days, whichever is later', () => {
  const uses = [{ name: 'orders', usedAtMs: Date.parse('2026-06-02T12:00Z') }];
  expect(lastUseOf([aKey('orders', '2026-06-01')], uses, 0).lastUsedOn).toBe('2026-06-02');
  expect(lastUseOf([aKey('orders', '2026-06-03'), aKey('orders', '2026-06-01')], uses, 0).lastUsedOn).toBe(
    '2026-06-03',
  );
});

it.each([
  ['2026-06-02', '2026-06-02T11:01Z', '2026-06-02T12:00Z', true],
  ['2026-06-02', '2026-06-02T11:00Z', '2026-06-02T12:00Z', false],
  ['2026-06-01', '2026-06-02T00:30Z', '2026-06-02T00:59Z', true],
  ['2026-06-01', '2026-06-02T00:30Z', '2026-06-02T01:00Z', false],
  [null, '2026-06-02T11:59Z', '2026-06-02T12:00Z', false],
])('a use on %s, with a restart at %s, may be recent and forgotten at %s: %s', (day, startedAt, now, expected) => {
  expect(mayHaveForgottenRecentUse(day, Date.parse(startedAt), Date.parse(now))).toBe(expected);
});
