import { connect } from 'node:net';
import { Readiness } from '../../../../apps/server/src/common/readiness';
import { Watchers } from '../../../../apps/server/src/delivery/read/watch/watchers';
import { EventStream } from '../../../support/delivery/event-stream';
import { eventually } from '../../../support/common/eventually';
import { sharedWorld } from '../../../support/runner/shared-node';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import { aWorld, unique, type World } from '../../../support/node/world';

let world: World;
let fixture: WatchFixture;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (fixture = await WatchFixture.forWorld(world)));
afterEach(() => fixture.close());

describe('a watch ends', () => {
  it('when its API key is rotated, without further events', async () => {
    const stream = await fixture.watch();
    await fixture.regenerateKey();
    await fixture.create('app');
    await stream.ended();
    expect(stream.events).toEqual([]);
    expect((await fixture.watch()).status).toBe(401);
  });

  it('when the grace period of a rotated API key is over', async () => {
    const stream = await fixture.watch();
    const apiKey = await fixture.regenerateKey({ gracePeriodSeconds: 3600 });
    await fixture.create('in-time');
    await stream.first(1);
    const next = await EventStream.open(`${world.url}/v1/watch/${apiKey}`);
    await fixture.regenerateKey({ gracePeriodSeconds: 1 });
    await next.ended();
  });

  it('when its project is deleted', async () => {
    const stream = await fixture.watch('', { lastEventId: '0' });
    await stream.first(1);
    await world.asAdmin('delete', `/v1/projects/${fixture.project.id}?accept=deletes-followed-config`).expect(204);
    await stream.ended();
  });

  it('when the node becomes unready', async () => {
    const stream = await fixture.watch();
    const readiness = world.app.get(Readiness, { strict: false });
    readiness.wait('for the test');
    try {
      await stream.ended();
    } finally {
      readiness.open();
    }
    expect(stream.events).toEqual([]);
  });

  it('for a client that does not read, without affecting others', async () => {
    const reading = await fixture.watch('?keys=large');
    const cutOffs = fixture.watchers.slowClientCloses;
    const before = fixture.watchers.counts.stream;
    const { hostname, port } = new URL(world.url);
    const socket = connect(Number(port), hostname);
    socket.on('error', () => undefined);
    socket.pause();
    socket.write(`GET /v1/watch/${fixture.project.apiKey} HTTP/1.1\r\nHost: node\r\n\r\n`);
    await eventually('the stream is registered', () => fixture.watchers.counts.stream === before + 1);
    const text = 'x'.repeat(1_900_000);
    await fixture.create('large', text);
    let version = 1;
    while (fixture.watchers.slowClientCloses === cutOffs && version < 30) {
      ({ version } = await fixture.update('large', `${version}${text}`));
      await reading.until('this version', () => reading.events.length === version);
    }
    expect(fixture.watchers.slowClientCloses).toBe(cutOffs + 1);
    await eventually('the stream is removed', () => fixture.watchers.counts.stream === before);
    expect(reading.events.map(({ data }) => (data as { version: number }).version)).toEqual(
      Array.from({ length: version }, (_, n) => n + 1),
    );
    socket.destroy();
  });

  it('without leaking watchers', async () => {
    await eventually('the streams of other tests have closed', () => fixture.watchers.counts.stream === 0);
    const opened = await Promise.all(Array.from({ length: 50 }, () => fixture.watch()));
    expect(fixture.watchers.counts.stream).toBe(50);
    expect((await world.http('get', '/metrics')).text).toContain('config_guardian_watchers{kind="stream"} 50');
    for (const stream of opened) stream.close();
    await eventually('the streams are removed', () => fixture.watchers.counts.stream === 0);
  });
});

it('ends all streams and long polls when the node stops', async () => {
  const node = await aWorld();
  const project = await node.aProject();
  const stream = await EventStream.open(`${node.url}/v1/watch/${project.apiKey}`);
  const waiting = node
    .http('get', `/v1/read/${project.apiKey}/${unique('key')}?waitIndex=0&wait=5m`)
    .then((response) => response);
  const watchers = node.app.get(Watchers, { strict: false });
  await eventually('the poll is waiting', () => watchers.counts.poll > 0);
  const closed = node.close();
  await stream.ended();
  expect((await waiting).body).toMatchObject({ code: 'not-ready', status: 503 });
  await closed;
});
