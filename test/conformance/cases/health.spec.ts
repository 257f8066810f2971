import type { ScriptedNode } from '../../../libs/client/test/scripted-node';
import {
  advanceUntil,
  caughtUp,
  now,
  passSeconds,
  reconnect,
  type Report,
  reported,
  reportsTo,
  sdk,
  startNode,
  until,
  writeFile,
} from '../scenario';

// Log indexes exceed 32 bits.
const windowId = 3_822_013_223_260;
const changeIndex = 3_822_013_223_251;

let node: ScriptedNode;
beforeEach(async () => {
  node = await startNode({ a: 1, b: 1, c: 1, d: 1, e: 1 });
  node.offerWindow(null);
});

const aWindow = (fields: object = {}): object => ({
  id: windowId,
  ageMs: 0,
  change: { index: changeIndex, ageMs: 0 },
  keys: ['a'],
  reportMs: 5_000,
  counters: { warmUpMs: 0, beforeMs: 10_000, recentMs: 2_000 },
  fieldOfLaterRelease: true,
  ...fields,
});

const windowReports = (): readonly Report[] => reportsTo(node, 'counters');

async function offerWindow(offered: object | null): Promise<void> {
  node.offerWindow(offered);
  await caughtUp(node);
}

async function offerCandidate(key: string, content: unknown): Promise<void> {
  node.offer([{ id: 'r', attempt: 1, everyone: true, cuts: [], reportMs: 5_000, candidates: [{ key, content }] }]);
  await caughtUp(node);
}

it.each([
  ['by default', () => ({}), '1'],
  ['unless rollouts are off', () => ({ rollouts: false }), undefined],
  ['unless there are local overrides', () => ({ overrides: writeFile('local.json', '{"a":2}') }), undefined],
])('is announced %s', async (_, options, header) => {
  await sdk.connect(options());
  const watch = await until(() => node.requestsTo('/v1/watch')[0]);
  expect(watch.headers['x-config-health']).toBe(header);
});

describe('a window report', () => {
  it('is sent immediately for a new window, then at the interval, however often the window changes', async () => {
    await sdk.connect();
    await passSeconds(node, 3);
    expect(windowReports()).toEqual([]);
    await offerWindow(aWindow({ reportMs: 20_000 }));
    const first = await reported(node, 'counters', { window: windowId, change: changeIndex }, 0);
    const client = node.requestsTo('/v1/watch')[0]?.headers['x-config-client'];
    expect(first).toMatchObject({ app: 'test', instance: 'one', client, uptimeMs: 3_000, used: [] });

    await offerWindow(aWindow({ reportMs: 20_000, change: { index: changeIndex + 1, ageMs: 0 }, keys: ['a', 'b'] }));
    const second = await reported(node, 'counters', { change: changeIndex + 1 }, 2_000);
    expect(second.uptimeMs).toBeGreaterThanOrEqual(23_000);

    await offerWindow(aWindow({ id: windowId + 1 }));
    await reported(node, 'counters', { window: windowId + 1 }, 0);
  });

  it('names the changed configs that were ever read, bound or listened to', async () => {
    await sdk.connect();
    await sdk.get('a');
    await sdk.bind('b');
    await sdk.listen('c');
    await sdk.get('e');
    await expect(sdk.get('new')).rejects.toMatchObject({ code: 'no-config' });
    node.change({ a: undefined, b: 2, c: 2, d: 2, new: 1 });
    await offerWindow(aWindow({ keys: ['a', 'b', 'c', 'd', 'new'] }));
    const { used } = await reported(node, 'counters', {});
    expect((used as string[]).toSorted()).toEqual(['a', 'b', 'c', 'new']);
  });

  it('names a config that was read only as a candidate', async () => {
    await sdk.connect();
    await offerCandidate('a', 2);
    expect(await sdk.get('a')).toBe(2);
    node.change({ a: 2 });
    node.offer([]);
    await offerWindow(aWindow());
    await reported(node, 'counters', { used: ['a'] });
  });

  it('goes to another node if one fails, and otherwise waits for the next interval', async () => {
    const other = await startNode();
    for (const each of [node, other]) each.reportStatus = () => 503;
    await sdk.connect();
    await offerWindow(aWindow());
    await reported(other, 'counters', { window: windowId });
    const second = await advanceUntil(() => windowReports()[1]);
    expect(second.uptimeMs).toBeGreaterThanOrEqual(5_000);
  });

  it.each([
    ['the window closes', () => offerWindow(null)],
    [
      'a new stream states no window',
      () => {
        node.health = { window: null };
        return reconnect(node);
      },
    ],
  ])('is no longer sent once %s', async (_, end) => {
    const startedAt = now();
    node.offerWindow(aWindow());
    await sdk.connect();
    await reported(node, 'counters', {});
    await end();
    const endedAfterMs = now() - startedAt;
    await passSeconds(node, 30);
    await sdk.close();
    // A report that was already due may be built after the clock's next step.
    expect(windowReports().filter(({ uptimeMs }) => Number(uptimeMs) > endedAfterMs).length).toBeLessThan(2);
  });

  it('is sent for a minute without a stream, and again once a stream confirms the window', async () => {
    const startedAt = now();
    const sentAfter = (ms: number): readonly Report[] =>
      windowReports().filter(({ uptimeMs }) => Number(uptimeMs) > ms);
    node.offerWindow(aWindow());
    await sdk.connect();
    await reported(node, 'counters', {}, 0);
    node.mode = 'stopping';
    node.endStreams();
    await advanceUntil(() => sentAfter(5_000).length > 0, 1_000);
    await advanceUntil(() => now() - startedAt > 90_000, 5_000);
    expect(sentAfter(70_000)).toEqual([]);
    node.mode = 'healthy';
    await advanceUntil(() => sentAfter(90_000).length > 0, 1_000);
  });
});

describe('the counters of a window', () => {
  const jobs = (all: number, bad = 0): object => ({ outcomes: { jobs: { all, bad } } });

  /** Records 1, 2, 4… jobs in consecutive seconds, so that a sum identifies the seconds that it covers. */
  async function work(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      await sdk.record('jobs', true, 2 ** second);
      await passSeconds(node, 1);
    }
  }

  it('are split at the last sample before the window, and keep that split', async () => {
    const counters = { warmUpMs: 0, beforeMs: 3_000, recentMs: 2_000 };
    await sdk.connect();
    await work(8);
    await offerWindow(aWindow({ counters, ageMs: 2_500, change: { index: 1, ageMs: 1_000 } }));
    const before = { seconds: 3, ...jobs(4 + 8 + 16) };
    const recent = { seconds: 2, ...jobs(32 + 64) };
    const first = await reported(node, 'counters', {}, 0);
    expect(first.counters).toMatchObject({ before, recent, since: { seconds: 3, ...jobs(32 + 64 + 128) } });

    await sdk.record('jobs', false, 5);
    await passSeconds(node, 1);
    await offerWindow(null);
    await offerWindow(aWindow({ counters, change: { index: 2, ageMs: 0 } }));
    const expected = { before, recent: jobs(128 + 5, 5), since: jobs(32 + 64 + 128 + 5, 5) };
    expect((await reported(node, 'counters', { change: 2 }, 1_000)).counters).toMatchObject(expected);

    await reconnect(node);
    const count = windowReports().length;
    expect((await advanceUntil(() => windowReports()[count], 1_000)).counters).toMatchObject(expected);
  });

  it('omit the warm-up, except just before the change', async () => {
    await sdk.connect();
    await work(6);
    const counters = { warmUpMs: 4_000, beforeMs: 10_000, recentMs: 2_000 };
    await offerWindow(aWindow({ counters, ageMs: 3_000, change: { index: 1, ageMs: 3_000 } }));
    expect((await reported(node, 'counters', {}, 0)).counters).toMatchObject({
      before: { seconds: 0 },
      recent: jobs(2 + 4),
      since: { seconds: 2, ...jobs(16 + 32) },
    });
  });

  it('begin with a client that is younger than the window, and outlast its history', async () => {
    await sdk.connect();
    await work(2);
    await offerWindow(aWindow({ ageMs: 60_000, change: { index: 1, ageMs: 60_000 }, reportMs: 620_000 }));
    const expected = { before: { seconds: 0 }, recent: { seconds: 0 }, since: jobs(1 + 2) };
    expect((await reported(node, 'counters', {}, 0)).counters).toMatchObject(expected);
    await passSeconds(node, 620);
    expect((await advanceUntil(() => windowReports()[1], 5_000)).counters).toMatchObject(expected);
  });
});

describe('a failure of a published value', () => {
  const failures = [{ key: 'a', kind: 'listener' }];

  async function failListener(): Promise<void> {
    await sdk.connect();
    await sdk.listen('a');
    node.change({ a: 'harmful' });
    await sdk.calls(1);
  }

  async function goodbye(): Promise<Report> {
    await sdk.close();
    return reported(node, 'applied', { leaving: true });
  }

  it('is reported by key and kind in every report, without holding back the index', async () => {
    await failListener();
    expect(await reported(node, 'applied', { failures, index: node.index })).not.toHaveProperty('problem');
    node.change({ b: 2 });
    await reported(node, 'applied', { failures, index: node.index });
    expect(await goodbye()).toMatchObject({ failures });
    expect(JSON.stringify(node.requests)).not.toContain('harmful');
  });

  it('is reported if parsing fails, until a value can be parsed', async () => {
    await sdk.connect();
    await sdk.bind('a');
    node.change({ a: 'invalid' });
    await reported(node, 'applied', { failures: [{ key: 'a', kind: 'parse' }], index: node.index });
    node.change({ a: 2 });
    expect(await reported(node, 'applied', { index: node.index })).not.toHaveProperty('failures');
  });

  it('is reported if the value is already invalid when it is bound', async () => {
    node.change({ a: 'invalid' });
    await sdk.connect();
    // Only an SDK with bindings returns an error.
    await sdk.bind('a').catch(() => undefined);
    await reported(node, 'applied', { failures: [{ key: 'a', kind: 'parse' }] });
  });

  it('is cleared by a candidate, which is healthy, and returns if its rollout halts', async () => {
    await failListener();
    await reported(node, 'applied', { failures });
    await offerCandidate('a', 2);
    await reported(node, 'health', { status: 'healthy' });
    await advanceUntil(() => reportsTo(node, 'applied').at(-1)?.failures === undefined);
    node.offer([]);
    expect(await advanceUntil(() => reportsTo(node, 'applied').at(-1)?.failures)).toEqual(failures);
  });

  it('is not caused by a failing candidate', async () => {
    await sdk.connect();
    await sdk.listen('a');
    await offerCandidate('a', 'harmful');
    await reported(node, 'health', { status: 'rejected' });
    await goodbye();
    expect(reportsTo(node, 'applied').filter((report) => 'failures' in report)).toEqual([]);
  });

  it('is repeated for a new stream', async () => {
    await failListener();
    await reported(node, 'applied', { failures });
    const count = reportsTo(node, 'applied').length;
    await reconnect(node);
    expect(await advanceUntil(() => reportsTo(node, 'applied')[count])).toMatchObject({ failures });
  });

  it('is reported for at most 20 configs', async () => {
    const keys = Array.from({ length: 21 }, (_, n) => `key-${n}`);
    const setAll = (value: unknown): void => node.change(Object.fromEntries(keys.map((key) => [key, value])));
    setAll(1);
    await sdk.connect();
    for (const key of keys) await sdk.listen(key);
    setAll('harmful');
    await sdk.calls(keys.length);
    await reported(node, 'applied', { index: node.index });
    expect((await goodbye()).failures).toHaveLength(20);
  });
});
