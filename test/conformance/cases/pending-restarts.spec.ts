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
} from '../scenario';

const afterStartupSeconds = 70;

let node: ScriptedNode;
let lastWindowId = 0;
beforeEach(async () => {
  node = await startNode({ a: 1, b: 1, c: 1, d: 1 });
  node.offerWindow(null);
});

async function read(...keys: readonly string[]): Promise<void> {
  for (const key of keys) await sdk.get(key);
}

async function change(values: Readonly<Record<string, unknown>>): Promise<void> {
  node.change(values);
  await caughtUp(node);
}

/** Starts a service that reads `a`, and waits until it reports a change of it as pending. */
async function startWithPendingChange(): Promise<void> {
  await sdk.connect();
  await read('a');
  await change({ a: 2 });
  await appliedWith(['a']);
}

const appliedWith = (unreadKeys: readonly string[]): Promise<Report> => reported(node, 'applied', { unreadKeys }, 500);

/** Returns the first applied report that the action causes. */
async function appliedAfter(action: () => unknown, stepMs = 500): Promise<Report> {
  const count = reportsTo(node, 'applied').length;
  await action();
  return advanceUntil(() => reportsTo(node, 'applied')[count], stepMs);
}

const untilNoneIsReported = (): Promise<unknown> =>
  advanceUntil(() => reportsTo(node, 'applied').at(-1)?.unreadKeys === undefined);

/** Opens a window, and returns its first report. The clock does not move. */
function windowReport(keys: readonly string[] = ['a', 'b', 'c', 'd']): Promise<Report> {
  const id = ++lastWindowId;
  const counters = { warmUpMs: 0, beforeMs: 10_000, recentMs: 2_000 };
  node.offerWindow({ id, ageMs: 0, change: { index: node.index, ageMs: 0 }, keys, reportMs: 600_000, counters });
  return reported(node, 'counters', { window: id }, 0);
}

const pendingKeys = async (keys?: readonly string[]): Promise<unknown> => (await windowReport(keys)).unreadKeys;

const rollout = (contents: Readonly<Record<string, unknown>>, fields: object = {}): object => ({
  id: 'r',
  attempt: 1,
  everyone: true,
  cuts: [],
  reportMs: 5_000,
  candidates: Object.entries(contents).map(([key, content]) => ({ key, content })),
  ...fields,
});

async function offer(...rollouts: readonly object[]): Promise<void> {
  node.offer(rollouts);
  await caughtUp(node);
}

async function goodbye(): Promise<Report> {
  await sdk.close();
  return reported(node, 'applied', { leaving: true });
}

function expectNoRestartFields(): void {
  const bodies = node.requests.map(({ body }) => body);
  expect(bodies.filter((body) => /"(unreadKeys|startupKeys|baseline)"/.test(body))).toEqual([]);
}

describe('a config that was read at startup', () => {
  it('is pending once it is changed, deleted or created', async () => {
    await sdk.connect();
    await read('a', 'b', 'c');
    await expect(sdk.get('new')).rejects.toMatchObject({ code: 'no-config' });
    await passSeconds(node, afterStartupSeconds);
    await change({ a: 2, b: undefined, d: 2, new: 1 });
    expect(await pendingKeys(['a', 'b', 'c', 'd', 'new'])).toEqual(['a', 'b', 'new']);
  });

  it('is compared with its default while it is missing', async () => {
    await sdk.connect({ defaults: { same: 1, other: 1 } });
    await read('same', 'other');
    await change({ same: 1, other: 2 });
    expect(await pendingKeys(['other', 'same'])).toEqual(['other']);
  });

  it('is not pending after an undo, or a new version with the same text', async () => {
    await sdk.connect();
    await read('a', 'b', 'c');
    await change({ a: 2, b: 1, c: 2 });
    await change({ a: 1 });
    expect(await pendingKeys()).toEqual(['c']);
  });

  it('is not pending if it has a listener', async () => {
    await sdk.connect();
    await read('a', 'b');
    await sdk.listen('a');
    await change({ a: 2, b: 2 });
    expect(await pendingKeys()).toEqual(['b']);
  });

  it('is compared with the last read of the first minute', async () => {
    await sdk.connect();
    await read('a');
    await passSeconds(node, 50);
    await change({ a: 2 });
    await read('a');
    expect(await pendingKeys()).toBeUndefined();
    await passSeconds(node, 20);
    await change({ a: 1 });
    expect(await pendingKeys()).toEqual(['a']);
  });

  it('is never pending again after one read past the first minute, even of an unchanged value', async () => {
    await sdk.connect();
    await sdk.bind('b');
    await sdk.bound('b');
    await read('a', 'c');
    await passSeconds(node, afterStartupSeconds);
    await read('a', 'd');
    await sdk.bound('b');
    await change({ a: 2, b: 2, c: 2, d: 2 });
    expect(await windowReport()).toMatchObject({ unreadKeys: ['c'], startupKeys: ['c'] });
  });
});

describe('a binding', () => {
  it('is read only when its value is', async () => {
    await sdk.connect();
    await sdk.bind('a');
    await sdk.bind('b');
    await sdk.bound('b');
    await change({ a: 2, b: 2 });
    expect(await pendingKeys()).toEqual(['b']);
    await sdk.bound('b');
    expect(await pendingKeys()).toBeUndefined();
  });

  it('that is added later does not end a pending restart', async () => {
    await sdk.connect();
    await read('a');
    await passSeconds(node, afterStartupSeconds);
    await change({ a: 2 });
    await sdk.bind('a');
    expect(await pendingKeys()).toEqual(['a']);
  });
});

describe('an applied report', () => {
  it('names a config only once it has been pending for 3 s, and so does the goodbye', async () => {
    await sdk.connect();
    await read('b', 'a');
    await passSeconds(node, 5);
    await change({ b: 2, a: 2 });
    await passSeconds(node, 2);
    node.change({ d: 2 });
    await reported(node, 'applied', { index: node.index }, 1);
    expectNoRestartFields();
    await appliedWith(['a', 'b']);
    node.change({ d: 3 });
    expect(await reported(node, 'applied', { index: node.index })).toMatchObject({ unreadKeys: ['a', 'b'] });
    expect(await goodbye()).toMatchObject({ unreadKeys: ['a', 'b'] });
  });

  it.each([
    ['a read', () => read('a')],
    ['an undo', () => change({ a: 1 })],
    ['a new listener', () => sdk.listen('a')],
  ])('is sent without the fields after %s', async (_, end) => {
    await startWithPendingChange();
    await end();
    await untilNoneIsReported();
    expect(reportsTo(node, 'applied').at(-1)).not.toHaveProperty('baseline');
  });

  it('is repeated for a new stream, and every five minutes', async () => {
    await startWithPendingChange();
    await passSeconds(node, 20);
    const reconnectedAt = now();
    expect(await appliedAfter(() => reconnect(node))).toMatchObject({ unreadKeys: ['a'] });
    expect(now() - reconnectedAt).toBeLessThan(200_000);
    await passSeconds(node, 20);
    const count = reportsTo(node, 'applied').length;
    await passSeconds(node, 120);
    expect(reportsTo(node, 'applied')).toHaveLength(count);
    const repeated = await appliedAfter(() => passSeconds(node, 170));
    expect(repeated).toMatchObject({ unreadKeys: ['a'] });
    expect(repeated.uptimeMs).toBeGreaterThanOrEqual(300_000);
  });

  it('has a baseline of the last ten minutes, without the first 30 s', async () => {
    const jobs = (all: number, bad: number): object => ({ outcomes: { jobs: { all, bad } } });
    await sdk.connect();
    await read('a');
    await passSeconds(node, 25);
    await sdk.record('jobs', false, 100);
    await passSeconds(node, 10);
    await sdk.record('jobs', true, 5);
    await sdk.record('jobs', false, 1);
    await change({ a: 2 });
    expect((await appliedWith(['a'])).baseline).toMatchObject(jobs(6, 1));
    await passSeconds(node, 610);
    await sdk.record('jobs', true, 2);
    await passSeconds(node, 2);
    expect((await goodbye()).baseline).toMatchObject({ seconds: expect.closeTo(600, -1), ...jobs(2, 0) });
  });

  it.each([
    ['200 keys', 201, 10, 200],
    ['8 KiB of keys', 40, 250, 32],
  ])('has the first %s', async (_, keyCount, keyLength, expectedCount) => {
    const keys = Array.from({ length: keyCount }, (_key, n) => String(n).padStart(keyLength, '0'));
    const setAll = (value: number): Record<string, number> => Object.fromEntries(keys.map((key) => [key, value]));
    node.change(setAll(1));
    await sdk.connect();
    await read(...keys.toReversed());
    await change(setAll(2));
    await appliedWith(keys.slice(0, expectedCount));
  });
});

describe('a window report', () => {
  it('names only offered configs, and the startup configs only after the first minute', async () => {
    await sdk.connect();
    await read('a', 'b', 'c', 'd');
    await sdk.listen('c');
    await change({ a: 2, d: 2 });
    const early = await windowReport(['a', 'b', 'c']);
    expect(early.unreadKeys).toEqual(['a']);
    expect(early).not.toHaveProperty('startupKeys');
    await passSeconds(node, afterStartupSeconds);
    const late = await windowReport(['a', 'b', 'c']);
    expect(late).toMatchObject({ used: ['a', 'b', 'c'], unreadKeys: ['a'], startupKeys: ['a', 'b'] });
  });
});

describe('a candidate', () => {
  it('is pending in a holder that has not read it, which names no other config', async () => {
    await sdk.connect();
    await read('a', 'b', 'c');
    await change({ b: 2 });
    await offer(rollout({ a: 2, c: 1, d: 2 }));
    expect(await reported(node, 'health', { status: 'healthy' }, 0)).toMatchObject({ used: false, unreadKeys: ['a'] });
    await appliedWith(['a', 'b']);
    await read('a');
    expect(await reported(node, 'health', { used: true }, 500)).not.toHaveProperty('unreadKeys');
  });

  it('is not named by a control', async () => {
    await startWithPendingChange();
    await offer(rollout({}));
    expect(await reported(node, 'health', { rollout: 'r' })).not.toHaveProperty('unreadKeys');
  });

  it('that was read at startup is tried, and is not pending once it is published', async () => {
    node.offer([rollout({ a: 2 })]);
    await sdk.connect();
    expect(await sdk.get('a')).toBe(2);
    await reported(node, 'health', { used: true }, 500);
    await change({ a: 2 });
    await offer();
    await passSeconds(node, 10);
    await windowReport();
    await goodbye();
    expectNoRestartFields();
  });

  it('that was read at startup is pending after a halt, when reports name every pending config', async () => {
    node.offer([rollout({ a: 2 })]);
    await sdk.connect();
    await read('a', 'b');
    await change({ b: 2 });
    await offer();
    await offer(rollout({}, { halted: true }));
    await reported(node, 'health', { unreadKeys: ['a', 'b'] }, 0);
  });

  it('is replaced by the published value when that is read again after a halt', async () => {
    await sdk.connect();
    await read('a');
    await offer(rollout({ a: 2 }));
    await read('a');
    await offer();
    expect(await pendingKeys()).toEqual(['a']);
    await read('a');
    expect(await pendingKeys()).toBeUndefined();
  });
});

describe('the fields about pending restarts', () => {
  async function sendEveryKindOfReport(): Promise<void> {
    await passSeconds(node, 10);
    await offer(rollout({ a: 3 }));
    await reported(node, 'health', { status: 'healthy' });
    await windowReport();
    await goodbye();
  }

  it('are not sent by a service that reads on every request', async () => {
    await sdk.connect();
    await read('a');
    await passSeconds(node, afterStartupSeconds);
    await read('a');
    await change({ a: 2 });
    await sendEveryKindOfReport();
    expectNoRestartFields();
  });

  it('are not sent with rollouts: false', async () => {
    await sdk.connect({ rollouts: false });
    await read('a');
    await change({ a: 2 });
    await passSeconds(node, 10);
    expect(await goodbye()).not.toHaveProperty('unreadKeys');
  });

  it('are still sent while there is no stream', async () => {
    await startWithPendingChange();
    const watchCount = node.requestsTo('/v1/watch').length;
    node.mode = 'buffered';
    node.endStreams();
    await advanceUntil(() => node.requestsTo('/v1/watch').length > watchCount);
    expect(await goodbye()).toMatchObject({ unreadKeys: ['a'] });
  });
});
