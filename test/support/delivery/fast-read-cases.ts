import type { Response } from 'supertest';
import type { RemoteWorld, TestProject } from '../node/remote-world';

/** The origin that CORS allows on the node under test. */
export const allowedOrigin = 'https://console.example.com';

/**
 * A node that serves simple reads on a fast path that bypasses the NestJS route. Both paths return the same response,
 * so tests tell them apart by a counter.
 */
export interface FastPathFixture {
  readonly world: () => RemoteWorld;
  /** A project whose config `app` is at version 1. */
  readonly project: () => TestProject;
  /** The number of reads served on the fast path. */
  readonly servedCount: () => Promise<number>;
  /**
   * Waits for the count to rise by one. Resolves with false if a busy machine made the read fall back to the route.
   * Repeat the read in that case.
   */
  readonly servedOneMore: (countBefore: number) => Promise<boolean>;
  /** Asserts that the count is still `countBefore`. */
  readonly servedNoMore: (countBefore: number) => Promise<void>;
}

type Send = () => PromiseLike<Response>;
type CheckedSend = (send: Send) => Promise<Response>;

/**
 * Returns functions that send a request and assert that it was served by the fast path (`fast`) or by the route
 * (`slow`). `fastLikeSlow` sends one of each, asserts that their responses are equal, and returns the fast one.
 */
export function pathAssertions({ servedCount, servedOneMore, servedNoMore }: FastPathFixture): {
  fast: CheckedSend;
  slow: CheckedSend;
  fastLikeSlow: (sendFast: Send, sendSlow: Send) => Promise<Response>;
} {
  const fast: CheckedSend = async (send) => {
    for (let attempt = 1; attempt <= 3; attempt++) {
      const countBefore = await servedCount();
      const response = await send();
      if (await servedOneMore(countBefore)) return response;
    }
    throw new Error('the read fell back to the route three times');
  };
  const slow: CheckedSend = async (send) => {
    const countBefore = await servedCount();
    const response = await send();
    await servedNoMore(countBefore);
    return response;
  };
  const fastLikeSlow = async (sendFast: Send, sendSlow: Send, attempt = 1): Promise<Response> => {
    const [fastResponse, routeResponse] = [await fast(sendFast), await slow(sendSlow)];
    // The node may have stored the use of an API key in between.
    const hasLogAdvanced = fastResponse.headers['x-config-index'] !== routeResponse.headers['x-config-index'];
    if (hasLogAdvanced && attempt < 3) return fastLikeSlow(sendFast, sendSlow, attempt + 1);
    expect(toComparable(fastResponse)).toEqual(toComparable(routeResponse));
    return fastResponse;
  };
  return { fast, slow, fastLikeSlow };
}

/** Strips the parts of a response that vary between requests. */
export function toComparable({ status, headers, text }: Response) {
  const {
    date: _date,
    'x-request-id': requestId,
    'x-config-age': age,
    ...stableHeaders
  } = headers as Record<string, string>;
  expect(requestId).toMatch(/^[0-9a-f-]{36}$/);
  // Compare only whether the age header is present, because its value grows between two responses.
  return { status, headers: stableHeaders, text, hasAge: age !== undefined && /^\d+$/.test(age) };
}

/** The shared tests for every fast-path implementation. */
export function fastReadCases(fixture: FastPathFixture): void {
  const { fast, slow, fastLikeSlow } = pathAssertions(fixture);
  const path = (query = ''): string => `/v1/read/${fixture.project().apiKey}/app${query}`;

  it.each([
    ['get', '', '?raw=false', {}],
    ['head', '', '?raw=false', {}],
    ['get', '?minIndex=1', '?minIndex=1&raw=false', {}],
    ['get', '?raw=true', '?raw=tru%65', {}],
    ['get', '?consistency=local', '?consistency=local&raw=false', {}],
    ['get', '?minIndex=1&consistency=local', '?minIndex=1&consistency=local&raw=false', {}],
    ['get', '', '?raw=false', { 'If-None-Match': '"1", *' }],
    ['head', '', '?raw=false', { 'If-None-Match': '*' }],
    ['get', '', '?raw=false', { 'If-None-Match': '"1"' }],
    ['get', '', '?raw=false', { Origin: allowedOrigin }],
    ['get', '?consistency=local', '?consistency=local&raw=false', { Origin: allowedOrigin }],
    ['get', '', '?raw=false', { Origin: allowedOrigin, 'If-None-Match': '*' }],
    ['head', '', '?raw=false', { Origin: allowedOrigin }],
    ['get', '', '?raw=false', { Origin: 'https://elsewhere.example.com' }],
    ['get', '', '?raw=false', { Origin: 'null' }],
  ] as const)("%s %s matches the route's response to %s %j", async (method, query, other, headers) => {
    const fastResponse = await fastLikeSlow(
      () => fixture.world().http(method, path(query)).set(headers),
      () => fixture.world().http(method, path(other)).set(headers),
    );
    expect(toComparable(fastResponse).hasAge).toBe(query.includes('local'));
    const { Origin: origin } = headers as { Origin?: string };
    expect(fastResponse.headers['access-control-allow-origin']).toBe(origin === allowedOrigin ? origin : undefined);
    expect(fastResponse.headers).toMatchObject({
      vary: 'Origin, X-API-Key, Accept-Encoding',
      'access-control-expose-headers': expect.stringContaining('ETag'),
    });
  });

  it("matches the route's response in Spring's protocol, after each change to the sources", async () => {
    const world = fixture.world();
    const [project, schema] = [await world.aProject(), await world.aSchema(true)];
    const read = (url: string) => world.http('get', `/spring/${url}`).auth('user', project.apiKey);
    const expectSources = async (...sources: readonly object[]): Promise<void> => {
      const response = await fastLikeSlow(
        () => read('orders/docker%2Ceu/main'),
        () => read('orders/docker,eu/mai%6e'),
      );
      expect(response.body.propertySources).toEqual(sources);
    };
    const configs = `/v1/projects/${project.id}/configs`;
    await expectSources();
    await world.aConfig(project, schema, 'orders', { port: 1 });
    await expectSources({ name: 'orders', source: { port: 1 } });
    await world
      .asAdmin('put', `${configs}/orders`)
      .send({ content: { port: 2 }, expectedVersion: 1 })
      .expect(200);
    await expectSources({ name: 'orders', source: { port: 2 } });
    await world.asAdmin('delete', `${configs}/orders?expectedVersion=2`).expect(({ ok }) => expect(ok).toBe(true));
    await expectSources();
  });

  it("includes a source with large secrets in Spring's protocol, although workers do not hold it", async () => {
    const world = fixture.world();
    const project = await world.aProject();
    const value = 'x'.repeat(20_000);
    await world.asAdmin('put', `/v1/projects/${project.id}/secrets/key`).send({ value }).expect(200);
    await world.aConfig(project, await world.aSchema(true), 'application', { key: { $secret: 'key' } });
    for (let n = 0; n < 4; n++) {
      const { body } = await world.http('get', '/spring/orders/default').auth('user', project.apiKey);
      expect(body.propertySources).toEqual([{ name: 'application', source: { key: value } }]);
    }
  });

  it("accepts the key in a header, and echoes the caller's request ID", async () => {
    const send = (query: string) =>
      fixture
        .world()
        .http('get', `/v1/read/app${query}`)
        .set({ 'X-API-Key': fixture.project().apiKey, 'X-Request-Id': 'mine-1' });
    const response = await fast(() => send(''));
    expect(response.body).toMatchObject({ key: 'app', version: 1, content: { port: 8080, text: 'ü😀' } });
    expect(response.headers['x-request-id']).toBe('mine-1');
    expect((await slow(() => send('?raw=false'))).text).toBe(response.text);
  });

  it('never returns data older than an acknowledged write, and is counted under its route', async () => {
    const configs = `/v1/projects/${fixture.project().id}/configs`;
    for (let version = 1; version <= 5; version++) {
      const content = { port: version };
      const { body } = await fixture
        .world()
        .asAdmin('put', `${configs}/app`)
        .send({ content, expectedVersion: version });
      const response = await fast(() => fixture.world().http('get', path()));
      expect(response.body).toEqual({ key: 'app', version: version + 1, content });
      expect(response.headers['etag']).toBe(`"${body.modIndex}"`);
    }
    const { text } = await fixture.world().http('get', '/metrics');
    expect(text).toMatch(/_count\{method="GET",route="\/v1\/read\/:apiKey\/:key",status="200"\} \d/);
  });

  it.each([
    ['an unknown config key', () => `${path()}-not-there`, 404, 'config-not-found'],
    ['an unknown API key', () => `/v1/read/cfg_${'x'.repeat(43)}/app`, 401, 'invalid-api-key'],
    ['an unknown parameter', () => path('?consistency=local&x=1'), 400, 'validation-failed'],
  ])('falls back to the route for %s', async (_what, pathOf, status, code) => {
    const response = await slow(() => fixture.world().http('get', pathOf()));
    expect(response.status).toBe(status);
    expect(response.body.code).toBe(code);
  });

  it('rejects an API key as soon as it is rotated', async () => {
    const other = await fixture.world().aProject();
    await fixture.world().aConfig(other, await fixture.world().aSchema(true), 'app');
    const read = (apiKey: string) => fixture.world().http('get', `/v1/read/${apiKey}/app`);
    await fast(() => read(other.apiKey).expect(200));
    const regenerated = await fixture
      .world()
      .asAdmin('post', `/v1/projects/${other.id}/api-key/regenerate?accept=key-in-use`)
      .send({})
      .expect(200);
    await slow(() => read(other.apiKey).expect(401));
    await fast(() => read(regenerated.body.apiKey).expect(200));
  });
}
