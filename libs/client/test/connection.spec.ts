import { eventually } from '../../../test/support/common/eventually';
import { htmlPage, jsonError } from '../../../test/support/http/gateway';
import { ClientFixture } from './client-fixture';
import type { ScriptedNode } from './scripted-node';

let fixture: ClientFixture;
beforeEach(() => void (fixture = new ClientFixture()));
afterEach(() => fixture.close());

const second = 1_000;
const waitForStream = (node: ScriptedNode): Promise<true> => eventually('a stream', () => node.streams.size === 1);

/** Advances the clock in small steps, letting socket I/O run in between. */
async function advance(ms: number, onStep: () => void = () => undefined): Promise<void> {
  for (let remaining = ms; remaining > 0; remaining -= 500) {
    fixture.clock.advance(500);
    onStep();
    for (let turn = 0; turn < 10; turn += 1) await new Promise((resolve) => setImmediate(resolve));
  }
}

describe('watch stream', () => {
  it('delivers changes, deletions and snapshots, each exactly once', async () => {
    const node = await fixture.startNode({ a: 1, b: 1 });
    const config = await fixture.connect();
    await waitForStream(node);
    const notifications: unknown[] = [];
    config.on((changes) =>
      notifications.push(changes.map(({ key, before, after, index }) => [key, before, after, index])),
    );
    node.change({ a: 2, b: undefined });
    node.send(`id: 11\nevent: change\ndata: {"key":"a","version":9,"content":9}\n\n`);
    node.change({ a: 3 });
    node.configs.set('c', { version: 1, content: '1' });
    // Simulates a restored backup: the index goes backwards, and the client must accept it.
    node.index = 5;
    node.resync();
    await eventually('all notifications arrive', () => notifications.length === 3);
    expect(notifications).toEqual([
      [
        ['a', 1, 2, 11],
        ['b', 1, undefined, 11],
      ],
      [['a', 2, 3, 12]],
      [['c', undefined, 1, 5]],
    ]);
    expect(config.status.index).toBe(5);
  });

  it('fails over after 15 s without data, and resumes from the same index', async () => {
    const [silent, other] = [await fixture.startNode({ a: 1 }), await fixture.startNode({ a: 1 })];
    await fixture.connect();
    await waitForStream(silent);
    silent.change({ a: 2 });
    await eventually('the idle timer is set', () => fixture.clock.hasTimer(15 * second));
    await advance(14 * second);
    expect(silent.streams.size).toBe(1);
    await advance(3 * second);
    await waitForStream(other);
    expect(silent.streams.size).toBe(0);
    expect(other.requestsTo('/v1/watch').map(({ headers }) => headers['last-event-id'])).toEqual(['11']);
  });

  it('reports the age of the values, and enforces maxAgeMs', async () => {
    const node = await fixture.startNode({ stop: false });
    const config = await fixture.connect();
    await waitForStream(node);
    await advance(10 * second);
    expect(config.status.ageMs).toBeGreaterThanOrEqual(9 * second);
    expect(config.get('stop', { maxAgeMs: 15 * second })).toBe(false);
    node.ageMs = 700;
    node.sendHeartbeat();
    await eventually('it was confirmed', () => config.status.ageMs === 700);
    node.mode = 'stopping';
    node.endStreams();
    await advance(20 * second);
    expect(() => config.get('stop', { maxAgeMs: 15 * second })).toThrow(
      /The values \(live\) may be \d+ ms old, but maxAgeMs is 15000/,
    );
    expect(config.get('stop')).toBe(false);
  });

  it('waits between one and ten seconds after each round through all nodes', async () => {
    const nodes = [await fixture.startNode({ a: 1 }), await fixture.startNode({ a: 1 })];
    await fixture.connect();
    await waitForStream(nodes[0] as ScriptedNode);
    for (const node of nodes) node.mode = 'stopping';
    fixture.randomValue = 1;
    const rounds: number[] = [];
    let previousCount = nodes[1]?.requestsTo('/v1/watch').length;
    nodes[0]?.endStreams();
    await advance(60 * second, () => {
      const requestCount = nodes[1]?.requestsTo('/v1/watch').length;
      if (requestCount !== previousCount) rounds.push(fixture.clock.now());
      previousCount = requestCount;
    });
    const delays = rounds.slice(1).map((at, n) => at - (rounds[n] ?? 0));
    expect(delays.length).toBeGreaterThan(4);
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(second);
    expect(Math.max(...delays)).toBeLessThanOrEqual(11 * second);
    expect(delays.at(-1)).toBeGreaterThanOrEqual(9.5 * second);
    expect(fixture.sentRequests.maxOpen).toBe(1);
  });

  it('warns without delay if the API key does not permit the configs', async () => {
    const node = await fixture.startNode({ a: 1 });
    await fixture.connect();
    await waitForStream(node);
    node.mode = 'forbidden';
    node.endStreams();
    await advance(10 * second);
    await eventually('it warns', () => fixture.warnings.length > 0);
    expect(fixture.warnings).toEqual([expect.stringMatching(/API key was rejected.*HTTP 403/)]);
  });

  it.each([htmlPage(200), jsonError(401)])('keeps the values and names the proxy that returns %j', async (response) => {
    const node = await fixture.startNode({ a: 1 });
    const config = await fixture.connect();
    await waitForStream(node);
    node.gatewayResponse = response;
    node.endStreams();
    await eventually('it warns', () => {
      // Advancing the clock during a request would make it time out.
      if (fixture.sentRequests.open === 0) fixture.clock.advance(30 * second);
      return fixture.warnings.length > 0;
    });
    expect(fixture.warnings).toEqual([expect.stringMatching(/^Cannot watch any node.*HTTP \d+: a proxy/)]);
    expect(config.get('a')).toBe(1);
  });
});

describe('a freshly installed node that rejects the API key', () => {
  it('is skipped at startup and on failover', async () => {
    const [freshNode, healthy] = [await fixture.startNode(), await fixture.startNode({ a: 1 })];
    freshNode.acceptedKey = 'cfg_of_another_cluster';
    const config = await fixture.connect();
    expect(config.get('a')).toBe(1);
    await waitForStream(healthy);
    healthy.mode = 'stopping';
    healthy.endStreams();
    await advance(20 * second);
    healthy.mode = 'healthy';
    await advance(90 * second, () => healthy.sendHeartbeat());
    await waitForStream(healthy);
    expect(fixture.warnings).toEqual([]);
  });
});

describe('polling fallback', () => {
  it('polls every ten seconds after two minutes without a stream, retries streaming every five minutes, and switches back', async () => {
    const node = await fixture.startNode({ a: 1 });
    node.mode = 'buffered';
    const config = await fixture.connect();
    await advance(118 * second);
    expect(node.requestsTo('/v1/read')).toHaveLength(1);
    await advance(60 * second);
    node.change({ a: 2 });
    await advance(15 * second);
    expect(config.get('a')).toBe(2);
    expect(fixture.warnings).toEqual([
      expect.stringMatching(/^Cannot watch any node.* sends nothing on the stream$/),
      expect.stringContaining('Watch streams are not getting through'),
    ]);
    const [polls, streams] = [node.requestsTo('/v1/read').length, node.requestsTo('/v1/watch').length];
    await advance(600 * second);
    expect(node.requestsTo('/v1/watch').length - streams).toBe(2);
    expect(node.requestsTo('/v1/read').length - polls).toBeGreaterThan(55);
    expect(node.requestsTo('/v1/read').at(-1)?.headers['if-none-match']).toBe('"11"');
    expect(JSON.parse(node.requestsTo('/v1/watch/applied').at(-1)?.body ?? '{}')).toMatchObject({
      app: 'test',
      index: 11,
    });
    expect(config.status.ageMs).toBeLessThan(15 * second);
    node.mode = 'healthy';
    await advance(320 * second, () => node.sendHeartbeat());
    expect(node.streams.size).toBe(1);
    expect(fixture.sentRequests.maxOpen).toBe(1);
    expect(fixture.warnings).toHaveLength(2);
  });

  it('does not mistake a long outage for blocked streams', async () => {
    const node = await fixture.startNode({ a: 1 });
    await fixture.connect();
    await waitForStream(node);
    node.mode = 'stopping';
    node.endStreams();
    await advance(75 * second);
    expect(fixture.warnings).toEqual([expect.stringMatching(/^Cannot watch any node.*HTTP 503/)]);
    await advance(105 * second);
    node.mode = 'healthy';
    await advance(25 * second, () => node.sendHeartbeat());
    expect(node.streams.size).toBe(1);
    expect(fixture.warnings).toHaveLength(1);
  });

  /** Advancing the clock during a request would make it time out. */
  const advanceUntil = (description: string, isDone: () => boolean): Promise<true> =>
    eventually(description, () => {
      if (!isDone() && fixture.sentRequests.open === 0) fixture.clock.advance(5 * second);
      return isDone();
    });

  it('loads a restored backup that has the ETag of its last read, after a stream has changed the values', async () => {
    const node = await fixture.startNode({ a: 1 });
    const config = await fixture.connect();
    await waitForStream(node);
    node.change({ a: 2 });
    await eventually('the change arrives', () => config.get('a') === 2);
    node.mode = 'stopping';
    node.endStreams();
    await advanceUntil('it polls', () => node.requestsTo('/v1/read').length > 1);
    node.configs.set('a', { version: 1, content: '1' });
    node.etagIndex = 10;
    node.index = 1_000;
    node.mode = 'buffered';
    await advanceUntil('it has the index of the new cluster', () => config.status.index === 1_000);
    expect(config.get('a')).toBe(1);
  });
});

describe('confirm', () => {
  it("returns the quorum's value, and applies everything that changed with it", async () => {
    const node = await fixture.startNode({ a: 1, b: 1 });
    const config = await fixture.connect();
    await waitForStream(node);
    node.send('id: 1');
    for (const stream of node.streams) node.streams.delete(stream);
    node.change({ a: 2, b: 2 });
    expect([config.get('a'), await config.confirm('a'), config.get('b')]).toEqual([1, 2, 2]);
    node.requests.length = 0;
    expect(await config.confirm('a')).toBe(2);
    expect(node.requests.map(({ path }) => path)).toEqual(['/v1/read/a']);
    node.change({ a: undefined });
    await expect(config.confirm('a')).rejects.toThrow('Config "a" does not exist');
    node.mode = 'partitioned';
    await expect(config.confirm('b')).rejects.toThrow('Could not confirm b with a quorum of nodes: ');
  });
});

describe('applied-index reports', () => {
  it('are sent within two seconds, batched, and once more on close', async () => {
    const node = await fixture.startNode({ a: 1 });
    const config = await fixture.connect({ app: 'shop é', instance: 'one' });
    await waitForStream(node);
    // Use the maximum report delay.
    fixture.randomValue = 1;
    for (let value = 2; value < 9; value += 1) node.change({ a: value });
    await eventually('all changes arrive', () => config.get('a') === 8);
    await advance(2 * second);
    const reports = () => node.requestsTo('/v1/watch/applied').map(({ body }) => JSON.parse(body));
    await eventually('it was reported', () => reports().length > 0);
    expect(reports()).toEqual([{ app: 'shop é', instance: 'one', client: expect.any(String), index: 17 }]);
    expect(node.requestsTo('/v1/watch')[0]?.headers['x-config-app']).toBe('shop%20%C3%A9');
    await config.close();
    expect(reports().at(-1)).toMatchObject({ index: 17, leaving: true });
    await eventually('the stream is closed', () => node.streams.size === 0);
    expect(node.openRequestCount).toBe(0);
  });

  it('are repeated after a resync that changes no value, because the node then forgets the index', async () => {
    const node = await fixture.startNode({ a: 1 });
    const config = await fixture.connect({ reportsApplied: true });
    await waitForStream(node);
    const waitForReport = (index: number): Promise<true> =>
      eventually(`index ${index} was reported`, async () => {
        await advance(second);
        return node.requestsTo('/v1/watch/applied').some(({ body }) => JSON.parse(body).index === index);
      });
    config.reportApplied(10);
    await waitForReport(10);
    node.index = 15;
    node.resync();
    await waitForReport(15);
    expect(config.status.index).toBe(15);
  });

  it('follow reportApplied if reportsApplied is set', async () => {
    const node = await fixture.startNode({ a: 1 });
    const config = await fixture.connect({ reportsApplied: true });
    await waitForStream(node);
    const reported = () => node.requestsTo('/v1/watch/applied').map(({ body }) => JSON.parse(body).index);
    const appliedHeaders = () => node.requestsTo('/v1/watch').map(({ headers }) => headers['x-config-applied']);
    const confirm = async (index: number): Promise<void> => {
      const before = reported().length;
      config.reportApplied(index);
      await eventually('it was reported', async () => {
        await advance(second);
        return reported().length > before;
      });
    };
    expect(appliedHeaders()).toEqual(['0']);
    await confirm(10);
    node.change({ a: 2 });
    await eventually('the change arrives', () => config.get('a') === 2);
    await advance(3 * second);
    await confirm(10);
    await confirm(11);
    // Indexes that only affect other configs need no confirmation.
    node.index = 15;
    node.sendHeartbeat();
    await eventually('the index advances', () => config.status.index === 15);
    await confirm(11);
    // After a backup is restored, earlier confirmations belong to a different history.
    node.index = 7;
    node.configs.set('a', { version: 1, content: '0' });
    node.resync();
    await eventually('the restored state arrives', () => config.get('a') === 0);
    await confirm(15);
    await confirm(7);
    expect(reported()).toEqual([10, 10, 11, 15, 0, 7]);
    const defaultClient = await fixture.connect();
    expect(() => defaultClient.reportApplied(7)).toThrow(
      'reportApplied requires the reportsApplied option of connect.',
    );
  });
});
