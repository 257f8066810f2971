import { sendRaw } from '../../support/http/raw-http';
import { SsoSetup } from '../../support/access/sso-setup';
import { aWorld, type World } from '../../support/node/world';

const routes = [
  'GET /',
  'GET /health',
  'GET /ready',
  'GET /metrics',
  'GET /problems',
  'GET /problems/forbidden',
  'GET /docs',
  'GET /docs/index.css',
  'HEAD /openapi.json',
  'GET /downloads/',
  'HEAD /downloads/config-guardian-client.tgz',
  'GET /console/',
  'GET /console/assets/index.js',
  'GET /console/session',
  'POST /console/session',
  'PUT /console/session',
  'DELETE /console/session',
  'GET /console/session/provider',
  'GET /console/session/callback',
  'POST /console/session/link',
  'POST /v1/auth/login',
  'POST /v1/auth/refresh',
  'POST /v1/auth/logout',
  'POST /v1/auth/exchange',
  'GET /v1/projects',
  'GET /v1/read/app',
  'GET /v1/watch',
  'POST /v1/watch/applied',
  'POST /v1/watch/counters',
  'POST /v1/watch/health',
  'POST /v1/watch/turns',
  'POST /v1/watch/turns/results',
  'GET /spring/app/default',
];

const suffixes = [
  '%',
  '%00',
  '%ff',
  '/constructor',
  '/..%2f..',
  'x'.repeat(5_000),
  '?to=%ff&state=%00&moved',
  '?to=a&to=b&state=a&state=b',
  '?minIndex=999999999',
  '?consistency=local&maxStaleness=0ms',
];

const badHeaders: readonly Readonly<Record<string, string>>[] = [
  { Range: 'bytes=999999999-' },
  { Range: 'bytes=a-b', 'If-Range': 'never' },
  { 'If-Match': '"other"' },
  { 'If-Unmodified-Since': 'Thu, 01 Jan 1970 00:00:00 GMT' },
  { Accept: ';;', 'Accept-Encoding': '*;q=0' },
  { Host: '[' },
  { Cookie: 'config-guardian-link=%; =; config-guardian-attempt-=a.b.c' },
  { Authorization: 'Basic %' },
  { Authorization: 'Bearer a.b.c' },
  { 'Content-Type': 'application/json; charset=unknown' },
  { 'Content-Encoding': 'gzip' },
  { 'Idempotency-Key': 'ü', 'X-Request-Id': 'ü', 'X-Config-App': '%', traceparent: '-' },
];

const bodies = [
  '',
  'null',
  '[]',
  '{',
  '{"constructor":1}',
  '{"refreshToken":"."}',
  '{"password":"wrong"}',
  String.raw`{"email":"\u0000","password":"\ud800"}`,
];

let sso: SsoSetup;
let world: World;
beforeAll(async () => {
  sso = await SsoSetup.start();
  world = await aWorld(sso.variables);
});
afterAll(async () => {
  await world.close();
  await sso.close();
});

const unknownToken = `cgt_${'a'.repeat(43)}`;

function aRequest(route: string, extraHeaders: object = {}, body = route.startsWith('POST') ? '{}' : ''): string {
  const headers = {
    Host: new URL(sso.url).host,
    Connection: 'close',
    'Sec-Fetch-Site': 'same-origin',
    'X-API-Key': 'cfg_unknown',
    Authorization: route.includes('/spring/') ? `Basic ${btoa('app:cfg_unknown')}` : `Bearer ${unknownToken}`,
    'Content-Type': 'application/json',
    'Content-Length': body.length,
    ...extraHeaders,
  };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
  return [`${route} HTTP/1.1`, ...lines, '', body].join('\r\n');
}

async function findServerErrors(requests: readonly string[]): Promise<readonly string[]> {
  const errors: string[] = [];
  for (const request of requests) {
    const { status, body } = await sendRaw(world.url, request);
    if (!(status < 500)) errors.push(`${status} ${body} for ${request}`);
  }
  return errors;
}

// Server errors feed a critical alert, which a caller without credentials must not be able to trigger.
describe('a request without valid credentials causes no server error', () => {
  it.each(routes)('with bad input for %s', async (route) => {
    const requests = [
      aRequest(route.replace(' ', ` ${world.url}`)),
      ...suffixes.map((suffix) => aRequest(route + suffix)),
      ...badHeaders.map((headers) => aRequest(route, headers)),
      ...(route.startsWith('POST') ? bodies.map((body) => aRequest(route, {}, body)) : []),
    ];
    expect(await findServerErrors(requests)).toEqual([]);
  });

  it('with a malformed end of an SSO sign-in', async () => {
    const { headers } = await fetch(`${world.url}/console/session/provider?moved=1`, { redirect: 'manual' });
    const state = new URL(headers.get('location') ?? '').searchParams.get('state');
    const cookie = headers.get('set-cookie')?.split(';')[0];
    const queries = [
      '',
      'code=wrong',
      'code=a&code=b',
      'id_token=a',
      'error=server_error',
      'error=temporarily_unavailable',
    ];
    const requests = queries
      .flatMap((query) => [query, `${query}&iss=${encodeURIComponent(sso.provider.issuer)}`])
      .map((query) => aRequest(`GET /console/session/callback?state=${state}&${query}`, { Cookie: cookie }));
    expect(await findServerErrors(requests)).toEqual([]);
  });
});
