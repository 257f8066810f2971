import type { Response } from 'supertest';
import type { RemoteWorld, TestProject } from './remote-world';

/** The origin that CORS allows on the node under test. */
export const allowedOrigin = 'https://console.example.com';

/**
 * A node that serves simple reads on the fast path, bypassing the route, and the counters that show it did: the
 * responses look the same.
 */
export interface FastPlace {
  readonly world: () => RemoteWorld;
  /** A project whose config `app` is at version 1. */
  readonly project: () => TestProject;
  /** The number of reads served on the fast path. */
  readonly answered: () => Promise<number>;
  /** Resolves with false if a busy machine made the read fall back to the route. Repeat the read in that case. */
  readonly answeredOneMore: (from: number) => Promise<boolean>;
  readonly answeredNoMore: (from: number) => Promise<void>;
}

type Ask = (send: () => PromiseLike<Response>) => Promise<Response>;

/**
 * Returns functions that send a request and assert that it was served by the fast path (`fast`) or by the route
 * (`slow`).
 */
export function counted({ answered, answeredOneMore, answeredNoMore }: FastPlace): { fast: Ask; slow: Ask } {
  const fast: Ask = async (send) => {
    for (let attempt = 1; attempt <= 3; attempt++) {
      const from = await answered();
      const answer = await send();
      if (await answeredOneMore(from)) return answer;
    }
    throw new Error('the read fell back to the route three times');
  };
  const slow: Ask = async (send) => {
    const from = await answered();
    const answer = await send();
    await answeredNoMore(from);
    return answer;
  };
  return { fast, slow };
}

/** Strips the parts of a response that vary between requests. */
export function toComparable({ status, headers, text }: Response) {
  const { date: _date, 'x-request-id': requestId, 'x-config-age': age, ...same } = headers as Record<string, string>;
  expect(requestId).toMatch(/^[0-9a-f-]{36}$/);
  // Only whether there is an age, because it grows between two responses.
  return { status, headers: same, text, hasAge: age !== undefined && /^\d+$/.test(age) };
}

/** The shared tests for every fast-path implementation. */
export function fastReadCases(place: FastPlace): void {
  const { fast, slow } = counted(place);
  const path = (query = ''): string => `/v1/read/${place.project().apiKey}/app${query}`;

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
    const [one, route] = [
      await fast(() => place.world().http(method, path(query)).set(headers)),
      await slow(() => place.world().http(method, path(other)).set(headers)),
    ];
    expect(toComparable(one)).toEqual(toComparable(route));
    expect(toComparable(one).hasAge).toBe(query.includes('local'));
    const { Origin: origin } = headers as { Origin?: string };
    expect(one.headers['access-control-allow-origin']).toBe(origin === allowedOrigin ? origin : undefined);
    expect(one.headers).toMatchObject({
      vary: 'Origin, X-API-Key, Accept-Encoding',
      'access-control-expose-headers': expect.stringContaining('ETag'),
    });
  });

  it("accepts the key in a header, and echoes the caller's request ID", async () => {
    const send = (query: string) =>
      place
        .world()
        .http('get', `/v1/read/app${query}`)
        .set({ 'X-API-Key': place.project().apiKey, 'X-Request-Id': 'mine-1' });
    const answer = await fast(() => send(''));
    expect(answer.body).toMatchObject({ key: 'app', version: 1, content: { port: 8080, text: 'ü😀' } });
    expect(answer.headers['x-request-id']).toBe('mine-1');
    expect((await slow(() => send('?raw=false'))).text).toBe(answer.text);
  });

  it('never returns data older than an acknowledged write, and is counted under its route', async () => {
    const configs = `/v1/projects/${place.project().id}/configs`;
    for (let version = 1; version <= 5; version++) {
      const content = { port: version };
      const { body } = await place.world().asAdmin('put', `${configs}/app`).send({ content, expectedVersion: version });
      const answer = await fast(() => place.world().http('get', path()));
      expect(answer.body).toEqual({ key: 'app', version: version + 1, content });
      expect(answer.headers['etag']).toBe(`"${body.modIndex}"`);
    }
    const { text } = await place.world().http('get', '/metrics');
    expect(text).toMatch(/_count\{method="GET",route="\/v1\/read\/:apiKey\/:key",status="200"\} \d/);
  });

  it.each([
    ['an unknown config key', () => `${path()}-not-there`, 404, 'config-not-found'],
    ['an unknown API key', () => `/v1/read/cfg_${'x'.repeat(43)}/app`, 401, 'invalid-api-key'],
    ['an unknown parameter', () => path('?consistency=local&x=1'), 400, 'validation-failed'],
  ])('falls back to the route for %s', async (_what, wanted, status, code) => {
    const answer = await slow(() => place.world().http('get', wanted()));
    expect(answer.status).toBe(status);
    expect(answer.body.code).toBe(code);
  });

  it('rejects an API key as soon as it is rotated', async () => {
    const other = await place.world().aProject();
    await place.world().aConfig(other, await place.world().aSchema(true), 'app');
    const read = (apiKey: string) => place.world().http('get', `/v1/read/${apiKey}/app`);
    await fast(() => read(other.apiKey).expect(200));
    const regenerated = await place
      .world()
      .asAdmin('post', `/v1/projects/${other.id}/api-key/regenerate`)
      .send({})
      .expect(200);
    await slow(() => read(other.apiKey).expect(401));
    await fast(() => read(regenerated.body.apiKey).expect(200));
  });
}
