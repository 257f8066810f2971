import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { WatchFixture } from '../../support/delivery/watch-fixture';
import type { World } from '../../support/node/world';

let world: World;
let fixture: WatchFixture;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (fixture = await WatchFixture.forWorld(world)));
afterEach(() => fixture.close());

describe('a long poll', () => {
  const path = (key: string, query: string): string => `/v1/read/${fixture.project.apiKey}/${key}?${query}`;
  const waitForPendingPoll = (): Promise<unknown> =>
    eventually('the poll is waiting', () => fixture.watchers.counts.poll > 0);

  /** Sends the request immediately. supertest would otherwise wait until it is awaited. */
  const startPoll = (key: string, query: string) => world.http('get', path(key, query)).then((response) => response);

  it('returns immediately if the config changed after the index', async () => {
    const { modIndex } = await fixture.create('app', 'value');
    const { body, headers } = await world.http('get', path('app', `waitIndex=${modIndex - 1}&wait=5m`)).expect(200);
    expect(body).toEqual({ key: 'app', version: 1, content: 'value' });
    expect(headers['etag']).toBe(`"${modIndex}"`);
  });

  it('is counted under a separate route in the duration metrics', async () => {
    const { modIndex } = await fixture.create('app');
    await world.http('get', path('app', `waitIndex=${modIndex}&wait=300ms`)).expect(304);
    const { text } = await world.http('get', '/metrics').expect(200);
    expect(text).toMatch(
      /duration_seconds_count{method="GET",route="\/v1\/read\/:apiKey\/:key\?waitIndex",status="\d+"}/,
    );
  });

  it('returns when its config changes, and not on other changes', async () => {
    const { modIndex } = await fixture.create('app');
    const poll = startPoll('app', `waitIndex=${modIndex}&wait=20s&raw=true`);
    await waitForPendingPoll();
    await fixture.create('other');
    await wait(100);
    expect(fixture.watchers.counts.poll).toBe(1);
    const changed = await fixture.update('app', { n: 2 });
    const response = await poll;
    expect([response.status, response.text]).toEqual([200, '{"n":2}']);
    expect(Number(response.headers['x-config-index'])).toBeGreaterThanOrEqual(changed.modIndex);
  });

  it('returns 304 with the usual headers on timeout', async () => {
    const { modIndex } = await fixture.create('app');
    await fixture.create('other');
    const query = `waitIndex=${modIndex}&wait=300ms`;
    const { headers, text } = await world.http('get', path('app', query)).expect(304);
    expect(text).toBe('');
    expect(headers).toMatchObject({ etag: `"${modIndex}"`, 'x-config-index': `${fixture.appliedIndex}` });
    expect((await world.http('get', path('app', `${query}&raw=true`)).expect(304)).headers['etag']).toBe(
      `"${modIndex}-raw"`,
    );
  });

  it('waits for a missing config, and returns 404 if it is not created in time', async () => {
    const { body } = await world.http('get', path('missing', 'waitIndex=0&wait=300ms')).expect(404);
    expect(body.code).toBe('config-not-found');
    const poll = startPoll('missing', 'waitIndex=0&wait=20s');
    await waitForPendingPoll();
    await fixture.create('missing');
    expect((await poll).body).toMatchObject({ key: 'missing', version: 1 });
  });

  it('treats a deletion as a change', async () => {
    const { modIndex } = await fixture.create('app');
    const poll = startPoll('app', `waitIndex=${modIndex}&wait=20s`);
    await waitForPendingPoll();
    await fixture.remove('app');
    const response = await poll;
    expect([response.status, response.body.code]).toEqual([404, 'config-not-found']);
    const index = Number(response.headers['x-config-index']);
    expect(index).toBe(fixture.appliedIndex);
    await world.http('get', path('app', `waitIndex=${modIndex}&wait=20s`)).expect(404);
    const next = startPoll('app', `waitIndex=${index}&wait=20s`);
    await waitForPendingPoll();
    await fixture.create('app');
    expect((await next).body).toMatchObject({ version: 3 });
  });

  it('is rejected as soon as its API key is rotated', async () => {
    const { modIndex } = await fixture.create('app');
    const poll = startPoll('app', `waitIndex=${modIndex}&wait=20s`);
    await waitForPendingPoll();
    await fixture.regenerateKey();
    const response = await poll;
    expect([response.status, response.body.code]).toEqual([401, 'invalid-api-key']);
  });

  it.each([`waitIndex=1&wait=301s`, 'wait=1s', 'waitIndex=x'])('rejects ?%s', async (query) => {
    await fixture.create('app');
    const { body } = await world.http('get', path('app', query)).expect(400);
    expect(body.code).toBe('validation-failed');
  });

  it('is rejected for a read of all configs', async () => {
    const { body } = await world.http('get', `/v1/read/${fixture.project.apiKey}?waitIndex=1`).expect(400);
    expect(body.errors).toMatchObject([{ parameter: 'waitIndex' }]);
  });
});
