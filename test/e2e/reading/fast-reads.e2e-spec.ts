import type { Server } from 'node:http';
import { SampledReads } from '../../../apps/server/src/delivery/read/fast/sampled-reads';
import { Readiness } from '../../../apps/server/src/common/readiness';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { eventually } from '../../support/common/eventually';
import {
  type FastPathFixture,
  fastReadCases,
  pathAssertions,
  toComparable,
} from '../../support/delivery/fast-read-cases';
import { sharedWorld } from '../../support/runner/shared-node';
import type { TestProject, World } from '../../support/node/world';

let world: World;
let project: TestProject;
let fastReadSpy: jest.SpyInstance;

beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  await world.aConfig(project, await world.aSchema(true), 'app', { port: 8080, text: 'ü😀' });
});
beforeEach(() => (fastReadSpy = jest.spyOn(world.app.get(SampledReads, { strict: false }), 'onResponse')));
afterEach(() => fastReadSpy.mockRestore());

const fastPath: FastPathFixture = {
  world: () => world,
  project: () => project,
  servedCount: () => Promise.resolve(fastReadSpy.mock.calls.length),
  servedOneMore: (from) => Promise.resolve(fastReadSpy.mock.calls.length === from + 1),
  servedNoMore: (from) => Promise.resolve(expect(fastReadSpy.mock.calls.length).toBe(from)),
};
const { fast, slow } = pathAssertions(fastPath);

const path = (query = ''): string => `/v1/read/${project.apiKey}/app${query}`;

describe('a read on the fast path', () => {
  it('is not also passed to Express', () => {
    const server = world.app.getHttpServer() as Server;
    expect(server.listeners('request')).not.toContain(world.app.getHttpAdapter().getInstance());
  });

  fastReadCases(fastPath);

  it.each(['gzip', 'br', 'gzip;q=0.5, br;q=0.4', '*'])(
    "matches the route's response for Accept-Encoding %s",
    async (codings) => {
      const key = `large-${codings.replace(/[^a-z]/g, '.')}x`;
      await world.aConfig(project, await world.aSchema(true), key, { text: 'ü😀'.repeat(1_000) });
      const read = (method: 'get' | 'head', query: string, headers: object = {}) =>
        world.http(method, `/v1/read/${project.apiKey}/${key}${query}`).set({ 'Accept-Encoding': codings, ...headers });
      const first = await fast(() => read('get', ''));
      expect(first.headers['content-encoding']).toBeUndefined();
      let response = first;
      while (response.headers['content-encoding'] === undefined) response = await fast(() => read('get', ''));
      expect(response.text).toBe(first.text);
      expect(response.headers['etag']).toMatch(/^"\d+-(gzip|br)"$/);
      for (const method of ['get', 'head'] as const)
        expect(toComparable(await fast(() => read(method, '')))).toEqual(
          toComparable(await slow(() => read(method, '?raw=false'))),
        );
      for (const etag of [first.headers['etag'], response.headers['etag'], `${first.headers['etag']}, *`, '*']) {
        const notModified = await fast(() => read('get', '', { 'If-None-Match': etag }));
        expect(notModified.status).toBe(304);
        expect(toComparable(notModified)).toEqual(
          toComparable(await slow(() => read('get', '?raw=false', { 'If-None-Match': etag }))),
        );
      }
    },
  );

  it('falls through to the route if the client rejects identity and no compressed body is ready', async () => {
    const response = await slow(() => world.http('get', path()).set('Accept-Encoding', 'gzip, identity;q=0'));
    expect(response.headers['content-encoding']).toBe('gzip');
    await fast(() => world.http('get', path()).set('Accept-Encoding', 'gzip, identity;q=0').expect(200, response.text));
  });

  it('is rejected while the node is not ready', async () => {
    const readiness = world.app.get(Readiness, { strict: false });
    readiness.wait('for the test');
    try {
      expect((await slow(() => world.http('get', path()))).status).toBe(503);
    } finally {
      readiness.open();
    }
    await fast(() => world.http('get', path()).expect(200));
  });
});

describe('reading all configs of a project', () => {
  it.each(['get', 'head'] as const)('serves %s on the fast path once the response is cached', async (method) => {
    const ownProject = await world.aProject();
    const schema = await world.aSchema(true);
    await world.aConfig(ownProject, schema, 'one', { port: 1 });
    const read = (query = '') => world.http(method, `/v1/read/${ownProject.apiKey}${query}`);
    const byHeader = () => world.http(method, '/v1/read').set('X-API-Key', ownProject.apiKey);
    const first = await slow(() => read());
    const { body } = await fast(() => read());
    if (method === 'get') expect(body).toMatchObject({ items: [{ key: 'one' }] });
    expect(toComparable(await fast(() => read()))).toEqual(toComparable(first));
    expect(toComparable(await fast(() => byHeader()))).toEqual(toComparable(first));
    expect(toComparable(await fast(() => read('?consistency=local')))).toMatchObject({ hasAge: true });
    await fast(() => read().set('If-None-Match', String(first.headers['etag'])).expect(304));
    await world.aConfig(ownProject, schema, 'two', { port: 2 });
    const later = await slow(() => read());
    expect(later.headers['etag']).not.toBe(first.headers['etag']);
    expect(toComparable(await fast(() => read()))).toEqual(toComparable(later));
  });
});

describe('a read with a minIndex that has not been reached', () => {
  it('falls through to the route, which waits for it', async () => {
    const { headers } = await fast(() => world.http('get', path()));
    const next = Number(headers['x-config-index']) + 1;
    const barrier = jest.spyOn(world.app.get(ConsensusService, { strict: false }), 'barrier');
    const waiting = slow(() => world.http('get', path(`?minIndex=${next}`)));
    await eventually('the route waits', () => barrier.mock.calls.some(([read]) => read.minIndex === next));
    barrier.mockRestore();
    await world.aProject();
    expect(Number((await waiting).headers['x-config-index'])).toBeGreaterThanOrEqual(next);
    await fast(() => world.http('get', path(`?minIndex=${next}`)).expect(200));
  });
});
