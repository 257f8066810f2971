import { get } from 'node:http';
import { DomainEvents } from '../../../apps/server/src/storage/consensus/domain-events';
import { projectCreated } from '../../../apps/server/src/access/projects/project.events';
import { ReadAdmission } from '../../../apps/server/src/delivery/read/read-admission';
import { EventStream } from '../../support/delivery/event-stream';
import { eventually } from '../../support/common/eventually';
import { allowedOrigin } from '../../support/delivery/fast-read-cases';
import { sharedWorld } from '../../support/runner/shared-node';
import { WatchFixture } from '../../support/delivery/watch-fixture';
import type { World } from '../../support/node/world';

let world: World;
let fixture: WatchFixture;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (fixture = await WatchFixture.forWorld(world)));
afterEach(() => fixture.close());

describe('a watch', () => {
  it('streams every later change in the project in order, with its log index as the ID', async () => {
    await fixture.create('before');
    const stream = await fixture.watch();
    expect(stream.status).toBe(200);
    expect(stream.response.headers).toMatchObject({
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'private, no-store',
    });
    const created = await fixture.create('app', { text: 'ü😀\n\u2028' });
    const changed = await fixture.update('app', [1]);
    const { body: rolledBack } = await world
      .asAdmin('post', fixture.path('configs/app/rollback'))
      .send({ targetVersion: 1, expectedVersion: 2 })
      .expect(200);
    await fixture.remove('app');
    expect(await stream.first(4)).toEqual([
      {
        id: `${created.modIndex}`,
        event: 'change',
        data: { key: 'app', version: 1, content: { text: 'ü😀\n\u2028' } },
      },
      { id: `${changed.modIndex}`, event: 'change', data: { key: 'app', version: 2, content: [1] } },
      {
        id: `${rolledBack.modIndex}`,
        event: 'change',
        data: { key: 'app', version: 3, content: { text: 'ü😀\n\u2028' } },
      },
      { id: expect.stringMatching(/^\d+$/), event: 'change', data: { key: 'app', version: 4, deleted: true } },
    ]);
  });

  it("sends a changeset's changes to the project as one event", async () => {
    await fixture.create('old', 1);
    const [all, selected] = [await fixture.watch(), await fixture.watch('?keys=a')];
    const other = await world.aProject();
    const create = ({ id: projectId }: { readonly id: string }, key: string) => ({
      projectId,
      key,
      operation: 'create',
      schemaId: fixture.schema.id,
      content: key,
    });
    const deletion = { projectId: fixture.project.id, key: 'old', operation: 'delete' };
    const items = [create(fixture.project, 'b'), create(other, 'elsewhere'), deletion, create(fixture.project, 'a')];
    const { body } = await world.asAdmin('post', '/v1/changesets').send({ title: 'Together', items }).expect(201);
    const [a, b] = ['a', 'b'].map((key) => ({ key, version: 1, content: key }));
    const id = String(body.index);
    const data = [b, { key: 'old', version: 2, deleted: true }, a];
    expect(await all.first(1)).toEqual([{ id, event: 'changes', data }]);
    expect(await selected.first(1)).toEqual([{ id, event: 'change', data: a }]);
  });

  it('accepts the API key in the header, but not in both the header and the path', async () => {
    const headers = { 'X-API-Key': fixture.project.apiKey };
    const stream = await EventStream.open(`${world.url}/v1/watch?keys=app`, { headers });
    await fixture.create('app');
    expect(await stream.first(1)).toMatchObject([{ data: { key: 'app' } }]);
    const { body } = await world.http('get', `/v1/watch/${fixture.project.apiKey}`).set(headers).expect(400);
    expect(body.code).toBe('validation-failed');
  });

  it('leaves no stream behind for a client that disconnects while its request is being admitted', async () => {
    const outgoing = get(`${world.url}/v1/watch/${fixture.project.apiKey}?consistency=linearizable`, { agent: false });
    outgoing.on('error', () => undefined);
    const admitSpy = jest.spyOn(ReadAdmission.prototype, 'admit').mockImplementationOnce(async ({ socket }) => {
      const closed = new Promise((resolve) => socket.once('close', resolve));
      outgoing.destroy();
      await closed;
    });
    const addSpy = jest.spyOn(fixture.watchers, 'add');
    try {
      await eventually(() => admitSpy.mock.calls.length > 0);
      await admitSpy.mock.results[0]?.value;
      await fixture.watch();
      expect(addSpy).toHaveBeenCalledTimes(1);
    } finally {
      admitSpy.mockRestore();
      addSpy.mockRestore();
    }
  });

  it.each(['path', 'header'])(
    'opens on the fast path with the key in the %s, with the same headers as the route',
    async (keyLocation) => {
      const routeSpy = jest.spyOn(ReadAdmission.prototype, 'admit');
      try {
        const headers: Record<string, string> = {
          Origin: allowedOrigin,
          ...(keyLocation === 'header' && { 'X-API-Key': fixture.project.apiKey }),
        };
        const path = `/v1/watch${keyLocation === 'header' ? '' : `/${fixture.project.apiKey}`}?keys=app`;
        const headersOf = async (query: string) => {
          const { response } = await EventStream.open(`${world.url}${path}${query}`, { headers });
          const { date: _date, 'x-request-id': id, ...rest } = response.headers;
          expect(id).toMatch(/^[\w-]{36}$/);
          return rest;
        };
        const fast = await headersOf('');
        expect(routeSpy).not.toHaveBeenCalled();
        expect(fast['access-control-allow-origin']).toBe(allowedOrigin);
        expect(fast).toEqual(await headersOf('&consistency=linearizable'));
        expect(routeSpy).toHaveBeenCalledTimes(1);
      } finally {
        routeSpy.mockRestore();
      }
      const { text } = await world.http('get', '/metrics');
      expect(text).not.toContain(fixture.project.apiKey);
    },
  );

  it.each([
    ['?keys=', 400, 'validation-failed'],
    ['?keys=a,,b', 400, 'validation-failed'],
    ['?keys=a&keys=b', 400, 'validation-failed'],
    ['?key=a', 400, 'validation-failed'],
    ['?consistency=eventual', 400, 'validation-failed'],
  ])('rejects %s', async (query, status, code) => {
    const { body } = await world.http('get', `/v1/watch/${fixture.project.apiKey}${query}`).expect(status);
    expect(body.code).toBe(code);
  });

  it('rejects an unknown or missing API key', async () => {
    for (const path of [`/v1/watch/cfg_${'x'.repeat(43)}`, '/v1/watch'])
      expect((await world.http('get', path).expect(401)).body.code).toBe('invalid-api-key');
  });

  it('responds to HEAD with headers only', async () => {
    const { headers } = await world.http('head', `/v1/watch/${fixture.project.apiKey}`).expect(200);
    expect(headers['content-type']).toBe('text/event-stream; charset=utf-8');
  });

  it('streams only the selected keys of its own project, including keys that do not exist yet', async () => {
    const stream = await fixture.watch('?keys=wanted,later');
    const other = await world.aProject();
    await world.aConfig(other, fixture.schema, 'wanted');
    await fixture.create('unwanted');
    await fixture.create('wanted');
    await fixture.create('later');
    expect((await stream.first(2)).map(({ data }) => (data as { key: string }).key)).toEqual(['wanted', 'later']);
  });

  it('resumes after Last-Event-ID without gaps or duplicates', async () => {
    const first = await fixture.watch();
    await fixture.create('app');
    for (let n = 2; n <= 10; n += 1) await fixture.update('app', n);
    const all = await first.first(10);
    for (const position of [0, 4, 9]) {
      const resumed = await fixture.watch('', { lastEventId: all[position]?.id });
      const last = await fixture.update('app', 'again');
      const received = await resumed.until(
        'the last',
        () => resumed.events.at(-1)?.id === `${last.modIndex}` && resumed.events,
      );
      expect(received.slice(0, 9 - position)).toEqual(all.slice(position + 1));
    }
  });

  it('resumes from the X-Config-Index of an earlier read', async () => {
    await fixture.create('app');
    const read = await world.http('get', `/v1/read/${fixture.project.apiKey}`).expect(200);
    const { modIndex } = await fixture.update('app', 2);
    const stream = await fixture.watch('', { lastEventId: read.headers['x-config-index'] });
    expect(await stream.first(1)).toMatchObject([{ id: `${modIndex}`, data: { version: 2 } }]);
  });

  it('sends its position before the first event, so that an early disconnect loses nothing', async () => {
    const stream = await fixture.watch();
    await stream.until('a position', () => stream.lastEventId);
    stream.close();
    const { modIndex } = await fixture.create('app');
    const resumed = await fixture.watch('', { lastEventId: stream.lastEventId });
    expect(await resumed.first(1)).toMatchObject([{ id: `${modIndex}` }]);
  });

  it.each(['', '?consistency=local'])('starts with a resync if the ID is ahead of all nodes %s', async (query) => {
    await fixture.create('app');
    const stream = await fixture.watch(query, { lastEventId: `${fixture.appliedIndex + 2}` });
    expect(await stream.first(1)).toMatchObject([{ id: `${fixture.appliedIndex}`, event: 'resync' }]);
    for (let n = 2; n <= 4; n += 1) await fixture.update('app', n);
    expect((await stream.first(4)).slice(1)).toMatchObject([2, 3, 4].map((version) => ({ data: { version } })));
  });

  it.each(['0', 'unknown', '-1', '1e3'])('starts with a resync if Last-Event-ID is %s', async (lastEventId) => {
    await fixture.create('b', 2);
    await fixture.create('a', { n: 1 });
    const stream = await fixture.watch('', { lastEventId });
    const [event] = await stream.first(1);
    const snapshot = await world.http('get', `/v1/read/${fixture.project.apiKey}`).expect(200);
    expect(event).toEqual({ id: snapshot.headers['x-config-index'], event: 'resync', data: snapshot.body });
    await fixture.update('b', 3);
    expect((await stream.first(2))[1]).toMatchObject({ event: 'change', data: { key: 'b', version: 2 } });
  });

  it('resyncs only the watched keys', async () => {
    await fixture.create('a');
    await fixture.create('b', 'value');
    const stream = await fixture.watch('?keys=b,missing', { lastEventId: '0' });
    expect(await stream.first(1)).toMatchObject([
      { event: 'resync', data: { items: [{ key: 'b', version: 1, content: 'value' }] } },
    ]);
  });

  it('resyncs open and reconnecting streams when the state is replaced', async () => {
    await fixture.create('app', 'value');
    const stream = await fixture.watch();
    const behind = await stream.until('a position', () => stream.lastEventId);
    // Replace the state as the index advances. Otherwise a heartbeat could move the open stream to that index first.
    const events = world.app.get(DomainEvents, { strict: false });
    const stopListening = events.on(projectCreated, ({ index }) => events.emitReplaced(index));
    await world.aProject().finally(stopListening);
    const late = await fixture.watch('', { lastEventId: behind });
    for (const each of [stream, late])
      expect(await each.first(1)).toMatchObject([
        { event: 'resync', data: { items: [{ key: 'app', content: 'value' }] } },
      ]);
    await fixture.update('app', 'next');
    expect((await stream.first(2))[1]).toMatchObject({ event: 'change', data: { content: 'next' } });
  });
});
