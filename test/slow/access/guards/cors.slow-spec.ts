import request from 'supertest';
import { expectProblem } from '../../../support/http/problem';
import { aWorld, type World } from '../../../support/node/world';

const consoleOrigin = 'https://console.example.com';

describe.each([
  ['with CORS_ORIGINS', { CORS_ORIGINS: `${consoleOrigin},https://other.example.com` }, consoleOrigin],
  ['without CORS_ORIGINS', {}, undefined],
])('cross-origin requests %s', (_label, variables, allowed) => {
  let world: World;
  beforeAll(async () => {
    world = await aWorld(variables);
  });
  afterAll(() => world.close());

  const readFrom = (origin: string) => world.asAdmin('get', '/v1/projects').set('Origin', origin).expect(200);
  const preflight = (origin: string) =>
    request(world.url).options('/v1/projects').set({
      Origin: origin,
      'Access-Control-Request-Method': 'POST',
      'Access-Control-Request-Headers': 'authorization',
    });
  const allowedOriginOf = ({ headers }: { readonly headers: Readonly<Record<string, string>> }) =>
    headers['access-control-allow-origin'];

  it('allow a listed origin', async () => {
    expect(allowedOriginOf(await readFrom(consoleOrigin))).toBe(allowed);
    const response = await preflight(consoleOrigin);
    expect(allowedOriginOf(response)).toBe(allowed);
    expect(response.headers['access-control-max-age']).toBe(allowed && '600');
  });

  it.each(['https://evil.example.com', `${consoleOrigin}.evil.example.com`, 'http://console.example.com', 'null'])(
    'do not allow %s',
    async (origin) => {
      for (const response of [await readFrom(origin), await preflight(origin)])
        expect(allowedOriginOf(response)).toBeUndefined();
    },
  );

  it('use no cookies, and are not authenticated by Origin', async () => {
    const { headers } = await readFrom(consoleOrigin);
    expect(headers['access-control-allow-credentials']).toBeUndefined();
    expect(headers['set-cookie']).toBeUndefined();
    expectProblem(await world.http('get', '/v1/projects').set('Origin', consoleOrigin), 401, 'unauthenticated');
  });

  it('are rejected if a query parameter is repeated', async () => {
    const response = await world.asAdmin('get', '/v1/projects?limit=1&limit=2');
    expect(expectProblem(response, 400, 'validation-failed').errors).toMatchObject([{ parameter: 'limit' }]);
  });
});
