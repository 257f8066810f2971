import type { EventStream } from '../../support/delivery/event-stream';
import { sharedWorld } from '../../support/runner/shared-node';
import { WatchFixture } from '../../support/delivery/watch-fixture';

let staging: WatchFixture;
let production: WatchFixture;

beforeEach(async () => {
  const world = await sharedWorld();
  [staging, production] = [await WatchFixture.forWorld(world), await WatchFixture.forWorld(world)];
  for (const fixture of [staging, production])
    for (const key of ['a', 'b']) await fixture.create(key, fixture === staging ? 1 : 2);
});
afterEach(() => [staging, production].forEach((fixture) => fixture.close()));

/** Returns the position that a client stores in order to resume a stream. */
async function readResumePosition(stream: EventStream): Promise<{ readonly id: string; readonly scope: string }> {
  const id = await stream.until('a position', () => stream.lastEventId);
  return { id, scope: String(stream.response.headers['x-config-scope']) };
}

/** Opens a stream, makes a change, and returns the events received up to that change. */
async function receivedEvents(fixture: WatchFixture, query: string, lastEventId: string): Promise<readonly string[]> {
  const stream = await fixture.watch(query, { lastEventId });
  await fixture.update('a', 'changed');
  await stream.until('the change', () => stream.events.some(({ event }) => event === 'change'));
  return stream.events.map(({ event, data }) =>
    event === 'resync' ? `all ${(data as { items: unknown[] }).items.length}` : event,
  );
}

describe('a client that resumes with an ID and scope', () => {
  it.each([
    ['the same configs', '?keys=a', '?keys=a'],
    ['a subset of its configs', '', '?keys=a'],
  ])('gets only new changes for %s', async (_label, before, after) => {
    const { id, scope } = await readResumePosition(await staging.watch(before));
    expect(await receivedEvents(staging, after, `${id}-${scope}`)).toEqual(['change']);
  });

  it.each([
    ['another project', '', '', () => production],
    ['more configs', '?keys=a', '?keys=a,b', () => staging],
  ])('gets a resync for %s', async (_label, before, after, fixture) => {
    const { id, scope } = await readResumePosition(await staging.watch(before));
    expect(await receivedEvents(fixture(), after, `${id}-${scope}`)).toEqual(['all 2', 'change']);
  });

  it('can also resume with an ID alone, without a scope check', async () => {
    const { id } = await readResumePosition(await staging.watch());
    expect(await receivedEvents(staging, '', id)).toEqual(['change']);
  });
});

it('does not match the ETag of a selection against a larger one', async () => {
  const read = (keys: string, etag = '') =>
    staging.world.http('get', `/v1/read/${staging.project.apiKey}?keys=${keys}`).set('If-None-Match', etag);
  const { headers } = await read('a').expect(200);
  await read('a', String(headers['etag'])).expect(304);
  expect((await read('a,b', String(headers['etag'])).expect(200)).body.items).toHaveLength(2);
});
