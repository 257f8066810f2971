import { SampledReads } from '../../../../apps/server/src/delivery/read/fast/sampled-reads';
import { EventStream } from '../../../support/delivery/event-stream';
import { type FastPathFixture, pathAssertions, toComparable } from '../../../support/delivery/fast-read-cases';
import { sharedWorld } from '../../../support/runner/shared-node';
import { aWorld, type TestProject, type World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let fastReadSpy: jest.SpyInstance;

beforeAll(async () => {
  world = await sharedWorld();
  project = await world.aProject();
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

describe('reading a project that is too large for a single buffer', () => {
  it('returns 304 on the fast path if the ETag matches', async () => {
    const ownProject = await world.aProject();
    const schema = await world.aSchema(true);
    for (let n = 0; n < 5; n++) await world.aConfig(ownProject, schema, `large-${n}`, 'x'.repeat(1.9 * 1024 ** 2));
    const read = (method: 'get' | 'head', query = '') => world.http(method, `/v1/read/${ownProject.apiKey}${query}`);
    const { headers } = await slow(() => read('head').expect(200));
    for (const method of ['get', 'head'] as const) {
      const notModified = (query?: string) =>
        read(method, query).set('If-None-Match', String(headers['etag'])).expect(304);
      expect(toComparable(await fast(() => notModified()))).toEqual(
        toComparable(await slow(() => notModified('?consistency=linearizabl%65'))),
      );
    }
    const { headers: later } = await world.asAdmin(
      'delete',
      `/v1/projects/${ownProject.id}/configs/large-0?expectedVersion=1`,
    );
    await fast(() => read('get').set('If-None-Match', `"${later['x-config-index']}-gzip"`).expect(304));
  });
});

async function withNode(
  variables: Readonly<Record<string, string>>,
  check: (node: World, key: string) => Promise<void>,
) {
  const node = await aWorld(variables);
  try {
    const ownProject = await node.aProject();
    await node.aConfig(ownProject, await node.aSchema(true), 'app');
    await check(node, ownProject.apiKey);
  } finally {
    await node.close();
  }
}
const spyOnFastReads = (node: World) => jest.spyOn(node.app.get(SampledReads, { strict: false }), 'onResponse');

describe('a node with a read rate limit', () => {
  it('counts fast and routed reads together, and rejects on the route', () =>
    withNode({ RATE_LIMIT_READ: '6' }, async (node, apiKey) => {
      const fastReadSpy = spyOnFastReads(node);
      const read = (query = '') => node.http('get', `/v1/read/${apiKey}/app${query}`);
      const remaining: (string | undefined)[] = [];
      for (const query of ['', '?raw=false', '', '', '?raw=false']) {
        const { headers } = await read(query).expect(200);
        expect(headers['ratelimit-limit']).toBe('6');
        expect(Number(headers['ratelimit-reset'])).toBeGreaterThan(0);
        remaining.push(headers['ratelimit-remaining'] as string | undefined);
      }
      expect(remaining).toEqual(['5', '4', '3', '2', '1']);
      expect(fastReadSpy).toHaveBeenCalledTimes(3);
      const stream = await EventStream.open(`${node.url}/v1/watch/${apiKey}`);
      expect([stream.status, stream.response.headers['ratelimit-remaining']]).toEqual([200, '0']);
      stream.close();
      expect((await read()).body).toMatchObject({ code: 'rate-limited' });
      expect(fastReadSpy).toHaveBeenCalledTimes(3);
    }));

  it("counts Spring's requests toward the same limit, with CONSENSUS=database", () =>
    withNode(
      { RATE_LIMIT_READ: '3', CONSENSUS: 'database', JWT_SECRETS: `test:${'x'.repeat(32)}` },
      async (node, apiKey) => {
        const read = (path: string) => node.http('get', `/spring/app/${path}`).auth('any', apiKey);
        await node.http('get', `/v1/read/${apiKey}/app`).expect(200);
        // An encoded label takes the route instead of the fast path.
        for (const path of ['default', 'default/mai%6e'])
          expect((await read(path).expect(200)).body.propertySources).toMatchObject([{ name: 'app' }]);
        expect((await read('default').expect(429)).body).toMatchObject({ code: 'rate-limited' });
      },
    ));
});

describe('a cross-origin read', () => {
  it.each([
    ['*', '*', 'X-API-Key, Accept-Encoding'],
    [undefined, undefined, 'X-API-Key, Accept-Encoding'],
  ])("matches the route's response with CORS_ORIGINS=%s", async (origins, allowOrigin, vary) => {
    await withNode(origins === undefined ? {} : { CORS_ORIGINS: origins }, async (node, apiKey) => {
      const fastReadSpy = spyOnFastReads(node);
      for (const headers of [{ Origin: 'https://console.example.com' }, {}]) {
        const read = (query: string) => node.http('get', `/v1/read/${apiKey}/app${query}`).set(headers).expect(200);
        const [fastResponse, routeResponse] = [await read(''), await read('?raw=false')];
        expect([fastResponse.headers['access-control-allow-origin'], fastResponse.headers['vary']]).toEqual([
          allowOrigin,
          vary,
        ]);
        expect(toComparable(fastResponse)).toEqual(toComparable(routeResponse));
      }
      expect(fastReadSpy).toHaveBeenCalledTimes(2);
    });
  });
});

describe('a node behind a proxy', () => {
  const hstsHeader = 'strict-transport-security';

  it('trusts X-Forwarded-Proto from a trusted proxy', () =>
    withNode({ TRUST_PROXY: 'loopback' }, async (node, apiKey) => {
      const fastReadSpy = spyOnFastReads(node);
      for (const [proto, isSecure] of [
        ['https', true],
        ['https, http', true],
        ['http', false],
        [undefined, false],
      ] as const) {
        const read = (query: string) => {
          const request = node.http('get', `/v1/read/${apiKey}/app${query}`);
          return proto === undefined ? request : request.set('X-Forwarded-Proto', proto);
        };
        const [fastResponse, routeResponse] = [await read(''), await read('?raw=false')];
        expect(hstsHeader in fastResponse.headers).toBe(isSecure);
        expect(toComparable(fastResponse)).toEqual(toComparable(routeResponse));
      }
      expect(fastReadSpy).toHaveBeenCalledTimes(4);
    }));

  it('ignores X-Forwarded-Proto from any other address', () =>
    withNode({ TRUST_PROXY: '192.0.2.1' }, async (node, apiKey) => {
      const { headers } = await node.http('get', `/v1/read/${apiKey}/app`).set('X-Forwarded-Proto', 'https');
      expect(hstsHeader in headers).toBe(false);
    }));
});
