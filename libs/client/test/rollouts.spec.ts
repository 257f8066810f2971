import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../test/support/common/eventually';
import { type ConnectOptions, fromValues, type LiveConfigs } from '../src';
import { ClientFixture } from './client-fixture';
import type { ScriptedNode } from './scripted-node';

let fixture: ClientFixture;
let node: ScriptedNode;
beforeEach(async () => {
  fixture = new ClientFixture();
  node = await fixture.startNode({ a: 1, b: 1 });
  node.rollouts = '[]';
});
afterEach(() => fixture.close());

const connect = (options: Partial<ConnectOptions> = {}) =>
  fixture.connect({ rollouts: true, instance: 'one', ...options });
const rollout = (contents: object, fields: object = {}) => ({
  id: 'r',
  attempt: 1,
  everyone: true,
  cuts: [],
  reportMs: 5_000,
  candidates: Object.entries(contents).map(([key, content]) => ({ key, content: content as unknown })),
  ...fields,
});
const bodies = (path: string, from = node) =>
  from.requestsTo(`/v1/watch/${path}`).map(({ body }) => JSON.parse(body) as Record<string, unknown>);
/** A timer of one second checks for pending restarts. Another takes samples while the process is measured every 200 ms. */
const isWaitingToRetry = (): boolean => fixture.clock.countTimers(1_000) > 1 + fixture.clock.countTimers(200);
const reported = (fields: Record<string, unknown>, path = 'health', from = node) =>
  eventually(
    `a report with ${JSON.stringify(fields)}`,
    (seen) => {
      const report = seen(bodies(path, from)).find((body) => expect.objectContaining(fields).asymmetricMatch(body));
      // If an earlier report failed or timed out, this one waits for the retry delay.
      if (!report && isWaitingToRetry()) fixture.clock.advance(1_000);
      return report;
    },
    20_000,
  );

/** Resolves once the client has handled everything that the node has sent. */
async function caughtUp(config: LiveConfigs): Promise<void> {
  node.index += 1;
  node.sendHeartbeat();
  await eventually(() => config.status.index === node.index);
}

function listen(config: LiveConfigs, key = 'a'): unknown[] {
  const seen: unknown[] = [];
  config.on(key, ({ after }) => seen.push(after));
  return seen;
}

describe('a control', () => {
  const counters = { warmUpMs: 2_000, beforeMs: 60_000 };

  it('sends its group, and reports counts only if the node asks for them', async () => {
    node.offer(JSON.stringify([rollout({})]));
    const config = await connect({ group: 'eu-1/v42' });
    expect(node.requestsTo('/v1/watch')[0]?.headers).toHaveProperty('x-config-group', 'eu-1%2Fv42');
    expect(await reported({ attempt: 1 })).not.toHaveProperty('counters');
    fixture.clock.advance(4_000);
    node.offer(JSON.stringify([rollout({ a: 2 }, { attempt: 2, counters })]));
    expect(await reported({ attempt: 2 })).toMatchObject({
      counters: { before: { seconds: 2 }, since: { seconds: 0 } },
    });
    expect(config.get('a')).toBe(2);
  });

  it('reports no counts with signals: false', async () => {
    node.offer(JSON.stringify([rollout({}, { counters })]));
    await connect({ signals: false });
    expect(await reported({ attempt: 1 })).not.toHaveProperty('counters');
  });
});

describe('the counters', () => {
  const counters = { warmUpMs: 0, beforeMs: 10_000 };

  it("come only from an agent's source if there is one", async () => {
    node.offer([rollout({ a: 2 }, { counters })]);
    const calls = { all: 0, bad: 0 };
    await fixture.connect({ rollouts: true, signals: false }, { read: () => ({ calls }) });
    expect(await reported({ attempt: 1 })).toHaveProperty('counters.before', { seconds: 0, calls });
  });
});

describe('a candidate', () => {
  it('arrives with connect, with all digits, and reaches neither the version, confirm nor the cache file', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'candidates-'));
    const cacheFile = join(folder, 'cache.json');
    node.offer(JSON.stringify([rollout({ a: 'digits' })]).replace('"digits"', '12345678901234567890'));
    const config = await connect({ cacheFile });
    expect([config.text('a'), config.version('a'), await config.confirm('a')]).toEqual(['12345678901234567890', 1, 1]);
    expect(config.publishedText('a')).toBe('1');
    expect([config.isCandidate('a'), config.isCandidate('b')]).toEqual([true, false]);
    fixture.clock.advance(5_000);
    const cached = await eventually(() => (existsSync(cacheFile) ? readFileSync(cacheFile, 'utf8') : undefined));
    expect(cached).not.toContain('12345678901234567890');
    await config.close();
    expect(config.get('a')).toBe(1);
    rmSync(folder, { recursive: true });
  });

  it('is reported as used only after a read or with an active listener', async () => {
    const config = await connect();
    config.on(() => undefined, { passive: true });
    node.offer([rollout({ a: 2 })]);
    await reported({ app: 'test', instance: 'one', rollout: 'r', attempt: 1, status: 'healthy', used: false });
    expect([config.has('a'), config.version('a'), config.get('b')]).toEqual([true, 1, 1]);
    await eventually(() => {
      fixture.clock.advance(1_000);
      node.sendHeartbeat();
      return bodies('health').some(({ healthyMs, used }) => Number(healthyMs) >= 5_000 && used === false);
    });
    config.get('a');
    await reported({ used: true });
  });

  it('is dropped for this attempt after a minute without a stream, even if reads still work', async () => {
    node.offer([rollout({ a: 2 })]);
    const config = await connect();
    await caughtUp(config);
    node.mode = 'buffered';
    fixture.clock.advance(59_000);
    expect(config.get('a')).toBe(2);
    node.change({ b: 2 });
    await config.confirm('b');
    fixture.clock.advance(1_000);
    expect(config.get('a')).toBe(1);
    node.mode = 'healthy';
    await eventually(() => (fixture.clock.advance(1_000), node.streams.size === 1));
    await caughtUp(config);
    expect(config.get('a')).toBe(1);
    await reported({ status: 'dropped' });
  });
});

describe('a rejection', () => {
  const fail = (): never => {
    throw new Error('too high');
  };

  it.each([
    ['throws', fail],
    ['rejects', () => Promise.resolve().then(fail)],
    ['returns false', () => false],
  ])('by a validator that %s keeps all candidates of the rollout from the service', async (_, validator) => {
    const config = await connect();
    const seen = listen(config, 'b');
    config.validate('a', validator);
    node.offer([rollout({ a: 2, b: 2 })]);
    await reported({ status: 'rejected', reason: expect.stringMatching(/^a: Validation failed/) });
    expect([seen, config.get('a')]).toEqual([[], 1]);
  });

  it('does not happen if an asynchronous validator passes', async () => {
    const config = await connect();
    config.validate('a', () => Promise.resolve());
    node.offer([rollout({ a: 2 })]);
    await reported({ status: 'healthy' });
    expect(config.get('a')).toBe(2);
  });

  it.each([
    ['throws', fail],
    ['rejects', () => Promise.resolve().then(fail)],
  ])('by a listener that %s leaves every listener at the value, until the next attempt', async (_, listener) => {
    const config = await connect();
    const remove = config.on('a', listener);
    const seen = listen(config);
    node.offer([rollout({ a: 2 })]);
    await reported({ status: 'rejected', reason: 'a: A listener failed: too high' });
    expect(fixture.warnings).toContainEqual(expect.stringContaining('Reason: a: A listener failed: too high'));
    remove();
    node.offer([]);
    node.offer([rollout({ a: 2 })]);
    await caughtUp(config);
    expect(seen).toEqual([2, 1]);
    node.offer([rollout({ a: 2 }, { attempt: 2 })]);
    await caughtUp(config);
    expect(seen).toEqual([2, 1, 2]);
  });

  it('is immediate, and reaches another node with a bounded reason before the goodbye', async () => {
    const other = await fixture.startNode();
    node.reportStatus = () => 503;
    node.offer([rollout({ a: 2 })]);
    const config = await connect();
    expect([config.reject('b', 'no'), config.reject('a', `\0${'😀'.repeat(2_000)}`), config.get('a')]).toEqual([
      false,
      true,
      1,
    ]);
    await config.close();
    expect(bodies('health', other).at(-1)).toMatchObject({
      status: 'rejected',
      reason: `a: \ufffd${'😀'.repeat(998)}`,
    });
    expect(other.requests.at(-1)?.body).toContain('"leaving":true');
  });
});

describe('with reportsApplied', () => {
  it('a candidate is healthy once confirmed, and its publication needs no second confirmation', async () => {
    const config = await connect({ reportsApplied: true });
    const indexes: number[] = [];
    config.on('a', ({ index }) => indexes.push(index));
    node.index += 1;
    node.offer([rollout({ a: 2 })]);
    await reported({ status: 'starting' });
    config.reportApplied(10);
    fixture.clock.advance(5_000);
    await eventually(() => bodies('applied').length > 0);
    expect(bodies('health').map(({ status }) => status)).not.toContain('healthy');
    config.reportApplied(indexes[0]!);
    await reported({ status: 'healthy' });
    node.change({ a: 2 });
    node.offer([]);
    await eventually(() => (fixture.clock.advance(10), bodies('applied').at(-1)?.['index'] === 12));
    expect(indexes).toEqual([11]);
  });

  it('a failure interrupts the health of a confirmed candidate until the next confirmation', async () => {
    node.offer([rollout({ a: 2 })]);
    const config = await connect({ reportsApplied: true });
    config.reportApplied(10);
    await reported({ status: 'healthy' });
    fixture.clock.advance(1_000);
    node.requests.length = 0;
    config.reportFailed('the pool is down');
    await reported({ status: 'starting' });
    config.reportApplied(10);
    expect(await reported({ status: 'healthy' })).toMatchObject({ healthyMs: 0 });
  });
});

describe('connect', () => {
  it('waits two seconds at most for a stream that is buffered', async () => {
    node.mode = 'buffered';
    const connected = connect();
    await fixture.clock.waitForTimer(2_000);
    fixture.clock.advance(2_000);
    expect((await connected).get('a')).toBe(1);
  });
});

it('fromValues has no candidates', () => {
  const config = fromValues({ a: 1 });
  config.validate('a', () => false);
  config.set('a', 2);
  expect([config.reject('a', 'no'), config.isCandidate('a'), config.get('a')]).toEqual([false, false, 2]);
});

it('logs a reported failure once, because the server may withhold its text', async () => {
  const config = await connect({ reportsApplied: true });
  config.reportFailed('no disk space');
  config.reportFailed('no disk space');
  expect(fixture.warnings).toEqual(['The latest changes are not applied: no disk space']);
});
