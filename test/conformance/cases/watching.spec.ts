import type { ScriptedNode } from '../../../libs/client/test/scripted-node';
import { htmlPage, jsonError } from '../../support/http/gateway';
import {
  advance,
  advanceUntil,
  advanceUntilSettled,
  caughtUp,
  now,
  reported,
  reportsTo,
  sdk,
  startNode,
  until,
  writeFile,
} from '../scenario';

let node: ScriptedNode;
beforeEach(async () => {
  node = await startNode({ a: 1, b: 1 });
});

const changeEvent = (index: number, content: string): string =>
  `id: ${index}\nevent: change\ndata: {"key":"a","version":9,"content":${content}}\n\n`;

async function resumedFrom(other: ScriptedNode): Promise<unknown> {
  const watch = await advanceUntil(() => other.requestsTo('/v1/watch')[0]);
  return watch.headers['last-event-id'];
}

describe('a stream', () => {
  it('applies a changeset completely before it calls a listener', async () => {
    await sdk.connect();
    await sdk.listen('a', 'b');
    await sdk.listen('b', 'a');
    node.change({ a: 2, b: 2 });
    const call = { before: 1, after: 2, alsoRead: 2 };
    expect(await sdk.calls(2)).toMatchObject([call, call]);
  });

  it('ignores a repeated change, and accepts the lower index of a restored backup', async () => {
    await sdk.connect();
    await sdk.listen('a');
    node.change({ a: 2 });
    node.send(changeEvent(11, '9'));
    node.resync();
    await sdk.calls(1);
    node.configs.set('a', { version: 1, content: '0' });
    node.configs.delete('b');
    node.index = 5;
    node.resync();
    expect(await sdk.calls(2)).toMatchObject([{ after: 2 }, { before: 2, after: 0 }]);
    await until(async () => (await sdk.status()).index === 5);
    await expect(sdk.get('b')).rejects.toMatchObject({ code: 'no-config' });
  });

  it('returns a deleted config to its default, if it has one', async () => {
    await sdk.connect({ defaults: { a: 0 } });
    await sdk.listen('a');
    node.change({ a: undefined, b: undefined });
    expect(await sdk.calls(1)).toEqual([{ key: 'a', before: 1, after: 0 }]);
    await expect(sdk.get('b')).rejects.toMatchObject({ code: 'no-config' });
  });

  it('goes on after a listener fails', async () => {
    await sdk.connect();
    await sdk.listen('a');
    await sdk.listen('a');
    node.change({ a: 'harmful' });
    await sdk.calls(2);
    node.change({ a: 2 });
    expect((await sdk.calls(4)).map(({ after }) => after)).toEqual(['harmful', 'harmful', 2, 2]);
    expect(await sdk.warnings()).not.toEqual([]);
  });

  it('keeps large integers exact, and long values whole', async () => {
    await sdk.connect();
    node.send(changeEvent(++node.index, '123456789012345678901234567890'));
    const long = 'é😀\u2028'.repeat(30_000);
    node.change({ b: long });
    await caughtUp(node);
    expect(await sdk.text('a')).toBe('123456789012345678901234567890');
    expect(await sdk.get('b')).toBe(long);
  });

  it('accepts CRLF and any chunks, and ignores unknown events and fields', async () => {
    await sdk.connect();
    node.send('id: 99\nevent: later\ndata: anything\n\n');
    const event = `later: 1\n${changeEvent(++node.index, '"é","later":1')}`;
    for (const byte of Buffer.from(event.replaceAll('\n', '\r\n')))
      for (const stream of node.streams) stream.write(Buffer.of(byte));
    await caughtUp(node);
    expect(await sdk.get('a')).toBe('é');
  });

  it("adds the node's age to the age of the values", async () => {
    await sdk.connect();
    await caughtUp(node);
    await advance(10_000);
    node.ageMs = 700;
    node.sendHeartbeat();
    await until(async (seen) => Math.round(seen(await sdk.status()).ageMs ?? 0) === 700);
    await advance(2_000);
    expect((await sdk.status()).ageMs).toBeCloseTo(2_700, -1);
  });
});

describe('failover', () => {
  let other: ScriptedNode;
  beforeEach(async () => {
    other = await startNode({ a: 1, b: 1 });
    await sdk.connect();
  });

  it('resumes from the last index, and receives the changes that it missed', async () => {
    node.change({ a: 2 });
    other.change({ a: 2 });
    other.change({ b: 2 });
    node.mode = 'resetting';
    node.endStreams();
    expect(await resumedFrom(other)).toBe('11');
    await advanceUntil(async () => (await sdk.get('b')) === 2);
  });

  it('leaves a stream that is silent for 15 s, but not for 14 s', async () => {
    for (let pause = 0; pause < 2; pause++) {
      await advance(14_000);
      await caughtUp(node);
      // The second heartbeat shows that the SDK has restarted its timer after the first.
      await caughtUp(node);
    }
    await until(async () => {
      await advance(15_000);
      return node.streams.size === 0;
    });
    expect(await resumedFrom(other)).toBe('14');
    expect(await sdk.get('a')).toBe(1);
  });

  it('leaves a node whose state is more than 15 s old', async () => {
    node.ageMs = 15_000;
    await caughtUp(node);
    await caughtUp(node);
    node.ageMs = 15_001;
    node.sendHeartbeat();
    await until(() => node.streams.size === 0);
    expect(await resumedFrom(other)).toBe('12');
  });

  it.each([
    ['is cut off', changeEvent(11, '2').slice(0, -1)],
    ['is not JSON', `${changeEvent(11, '{')}id: 12\n\n`],
    ['has an invalid item', 'id: 11\nevent: changes\ndata: [{"key":"a","version":2,"content":2},{"key":"b"}]\n\n'],
  ])('applies nothing of an event that %s', async (_, event) => {
    node.send(event);
    node.mode = 'stopping';
    node.endStreams();
    expect(await resumedFrom(other)).toBe('10');
    expect(await sdk.get('a')).toBe(1);
  });

  it('pauses for at least a second after each round through the nodes', async () => {
    const startedAt = now();
    node.mode = 'stopping';
    other.mode = 'stopping';
    node.endStreams();
    await advanceUntil(() => other.requestsTo('/v1/watch').length >= 5, 250);
    expect(now() - startedAt).toBeGreaterThanOrEqual(4_000);
  });
});

describe('an outage', () => {
  const warningCount = async (): Promise<number> => (await sdk.warnings()).length;
  const attemptCount = (): number => node.requests.filter(({ method }) => method === 'GET').length;

  /** Ends the stream, and resolves with the time from then until the next warning. */
  async function measureTimeUntilWarning(): Promise<number> {
    const [startedAt, earlierWarnings] = [now(), await warningCount()];
    node.endStreams();
    await advance(55_000);
    await advanceUntil(async () => (await warningCount()) > earlierWarnings, 1_000);
    return now() - startedAt;
  }

  it.each(['partitioned', 'resetting', 'buffered', 'closing'] as const)(
    'causes a warning in its second minute while the node is %s',
    async (mode) => {
      await sdk.connect();
      // If the client handled the first heartbeat after the clock had advanced, the outage would begin only then.
      await caughtUp(node);
      node.mode = mode;
      const elapsedMs = await measureTimeUntilWarning();
      expect(elapsedMs).toBeGreaterThanOrEqual(60_000);
      expect(elapsedMs).toBeLessThan(120_000);
      expect(await sdk.get('a')).toBe(1);
    },
  );

  it('causes one warning although a node without a quorum opens streams, and the next outage another', async () => {
    await sdk.connect();
    node.ageMs = 3_600_000;
    await measureTimeUntilWarning();
    const attempts = attemptCount();
    await advanceUntil(() => attemptCount() > attempts + 3, 2_000);
    expect(await warningCount()).toBe(1);
    node.ageMs = 0;
    await advanceUntil(async () => node.streams.size === 1 && (await sdk.status()).ageMs! < 10_000, 2_000);
    await caughtUp(node);
    node.mode = 'partitioned';
    await measureTimeUntilWarning();
    expect(await warningCount()).toBe(2);
  });
});

describe('a revoked API key', () => {
  it('leaves the values, causes a warning and rare attempts, and is replaced from its file', async () => {
    await sdk.connect({}, { CG_API_KEY_FILE: writeFile('key', 'cfg_old') });
    node.acceptedKey = 'cfg_new';
    node.endStreams();
    const revokedAt = now();
    await advanceUntil(async () => (await sdk.warnings()).length > 0);
    const attempts = node.requestsTo('/v1/watch').length;
    await advanceUntil(() => node.requestsTo('/v1/watch').length > attempts, 2_000);
    expect(now() - revokedAt).toBeGreaterThanOrEqual(30_000);
    expect(await sdk.get('a')).toBe(1);
    writeFile('key', 'cfg_new');
    node.change({ a: 2 });
    await advanceUntil(async () => (await sdk.get('a')) === 2, 2_000);
    expect(await sdk.warnings()).toEqual([expect.not.stringContaining('cfg_old')]);
  });

  it.each([
    ['the same project resumes from the same index', 'aaaaaaaaaaaa', '10'],
    ['another project requests a snapshot', 'bbbbbbbbbbbb', '0'],
  ])('that is replaced by a key of %s', async (_, project, lastEventId) => {
    // The first key does not name its project, so the node reports it.
    node.scope = 'aaaaaaaaaaaa-cccccccccccc';
    await sdk.connect({}, { CG_API_KEY_FILE: writeFile('key', 'cfg_old') });
    node.scope = project;
    node.acceptedKey = `cfg_${project}_new`;
    writeFile('key', node.acceptedKey);
    node.endStreams();
    const watch = await advanceUntil(() =>
      node.requestsTo('/v1/watch').find(({ headers }) => headers['x-api-key'] === node.acceptedKey),
    );
    expect(watch.headers['last-event-id']).toBe(lastEventId);
    node.change({ a: 2 });
    await advanceUntil(async () => (await sdk.get('a')) === 2);
  });
});

describe('behind a reverse proxy, the client', () => {
  it.each([htmlPage(200), htmlPage(502), jsonError(401), jsonError(404)])(
    'keeps its values and recovers after $status as $type',
    async (response) => {
      await sdk.connect();
      node.gatewayResponse = response;
      node.endStreams();
      await advanceUntil(() => node.requestsTo('/v1/watch').length > 3);
      expect(await sdk.get('a')).toBe(1);
      // A short outage causes no warning, unlike a revoked key.
      expect(await sdk.warnings()).toEqual([]);
      node.gatewayResponse = undefined;
      node.change({ a: 2 });
      await advanceUntil(async () => (await sdk.get('a')) === 2);
    },
  );

  it('warns once its values are stale', async () => {
    await sdk.connect();
    node.gatewayResponse = htmlPage(200);
    node.endStreams();
    await advanceUntil(async () => (await sdk.warnings()).length > 0, 20_000);
    expect(await sdk.get('a')).toBe(1);
  });

  it('starts and polls while streams are buffered, and streams again afterwards', async () => {
    node.mode = 'buffered';
    await advanceUntilSettled(sdk.connect());
    node.change({ a: 2 });
    await advance(120_000);
    await advanceUntil(async () => (await sdk.get('a')) === 2, 2_000);
    await reported(node, 'applied', { index: 11 }, 500);
    node.mode = 'healthy';
    await advance(300_000);
    await advanceUntil(() => node.streams.size === 1, 2_000);
  });
});

describe('applied reports', () => {
  it('follow a change, and name the client of the stream', async () => {
    await sdk.connect({ app: 'shop é' });
    node.change({ a: 2 });
    const client = node.requestsTo('/v1/watch')[0]?.headers['x-config-client'];
    expect(await reported(node, 'applied', { index: 11 })).toEqual({
      app: 'shop é',
      instance: 'one',
      client,
      index: 11,
    });
    expect(node.requestsTo('/v1/watch/applied')[0]?.headers).toMatchObject({
      'x-api-key': 'cfg_test',
      'content-type': 'application/json',
    });
  });

  it.each([200, 404, 503])("are repeated after a proxy's %d", async (status) => {
    await sdk.connect();
    node.reportStatus = () => status;
    node.change({ a: 2 });
    await advanceUntil(() => reportsTo(node, 'applied').filter(({ index }) => index === 11).length > 1, 2_000);
  });

  it('end with one goodbye, after which the stream is closed and the values stay readable', async () => {
    await sdk.connect();
    await caughtUp(node);
    await sdk.close();
    await sdk.close();
    expect(reportsTo(node, 'applied').filter(({ leaving }) => leaving)).toMatchObject([{ index: 11 }]);
    await until(() => node.openRequestCount === 0);
    expect(await sdk.get('a')).toBe(1);
  });

  it('take the goodbye to another node if necessary', async () => {
    const other = await startNode();
    await sdk.connect();
    node.reportStatus = () => 503;
    await sdk.close();
    expect(reportsTo(other, 'applied').at(-1)).toMatchObject({ leaving: true });
  });
});
