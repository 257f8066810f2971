import { GivenValues } from '../../../../../test/support/given-values';
import type { RawAnswer } from '../../../../../test/support/raw-http';
import { sendRaw } from '../../../../../test/support/raw-http';
import { refuseWebPages } from './callers';
import { checkAgent } from './check-agent.later';
import type { OpenPort } from './open-port.later';
import { openPort } from './open-port.later';

const exact = '{"id":12345678901234567890,"rate":1.0,"text":"é \\u2028"}';

describe('agent HTTP server', () => {
  let values: GivenValues;
  let port: OpenPort;
  let url: string;
  beforeEach(async () => {
    values = new GivenValues({ checkout: exact, 'payments-stopped': 'false' });
    port = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, values);
    url = `http://${port.address}`;
  });
  afterEach(() => port.close());

  const get = (path: string, init?: RequestInit): Promise<Response> => fetch(`${url}${path}`, init);
  /** Sends a request with exactly these headers on a new connection. */
  const send = (first: string, headers: readonly string[], body = ''): Promise<RawAnswer> =>
    sendRaw(url, [`${first} HTTP/1.1`, 'Connection: close', ...headers, '', body].join('\r\n'));

  it('returns a config with numbers at full precision', async () => {
    const answer = await get('/configs/checkout');
    expect([answer.status, answer.headers.get('content-type')]).toEqual([200, 'application/json']);
    expect(await answer.text()).toBe(exact);
    expect(await (await get('/configs/payments-stopped?now=1')).json()).toBe(false);
  });

  it('returns all configs by key, or an empty object', async () => {
    expect(await (await get('/configs')).text()).toBe(`{"checkout":${exact},"payments-stopped":false}`);
    const empty = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, new GivenValues());
    expect(await (await fetch(`http://${empty.address}/configs`)).text()).toBe('{}');
    await empty.close();
  });

  it('streams a large project', async () => {
    const long = JSON.stringify('x'.repeat(50_000));
    for (let n = 0; n < 40; n++) values.set(`long-${n}`, long);
    const all = (await (await get('/configs')).json()) as Readonly<Record<string, string>>;
    expect(Object.keys(all)).toHaveLength(42);
    expect(all['long-39']).toHaveLength(50_000);
  });

  it.each(['/configs', '/configs/checkout'])('returns 304 for %s until it changes', async (path) => {
    const etag = (await get(path)).headers.get('etag') ?? '';
    expect(etag).toMatch(/^"[\w-]{22}"$/);
    const ask = async (known: string) => {
      const answer = await get(path, { headers: { 'If-None-Match': known } });
      return [answer.status, answer.headers.get('etag') === etag, (await answer.text()) !== ''];
    };
    const unchanged = [304, true, false];
    expect(await Promise.all([etag, `W/${etag}`, `"a", ${etag}`, '*'].map(ask))).toEqual(Array(4).fill(unchanged));
    expect(await ask('"another"')).toEqual([200, true, true]);
    values.set('checkout', '{"id":1}');
    expect(await ask(etag)).toEqual([200, false, true]);
  });

  it('supports HEAD', async () => {
    const answer = await get('/configs/checkout', { method: 'HEAD' });
    const { headers } = await get('/configs/checkout');
    expect(answer.headers.get('etag')).toBe(headers.get('etag'));
    expect(answer.headers.get('content-length')).toBe(String(Buffer.byteLength(exact)));
    expect((await get('/configs', { method: 'HEAD' })).status).toBe(200);
  });

  it('reports the source and age of the values on /health', async () => {
    const answer = await get('/health');
    expect([answer.status, await answer.json()]).toEqual([200, { source: 'live', index: 7, ageMs: 120 }]);
    expect(await checkAgent(port.address)).toBe('{"source":"live","index":7,"ageMs":120}');
  });

  it('returns 503 instead of 404 until the configs are loaded', async () => {
    const early = new GivenValues();
    early.status = { source: 'defaults', index: 0, ageMs: Infinity };
    const { address, close } = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, early);
    const ask = async (path: string) => {
      const answer = await fetch(`http://${address}${path}`);
      return [answer.status, await answer.json()];
    };
    const notReady = [503, { status: 503, code: 'not-ready', detail: 'The agent has not loaded its configs yet.' }];
    expect(await ask('/configs/checkout')).toEqual(notReady);
    expect(await ask('/configs')).toEqual(notReady);
    expect(await ask('/health')).toEqual([503, { source: 'defaults', index: 0, ageMs: null }]);
    await expect(checkAgent(address)).rejects.toThrow(`The agent at ${address} has not loaded its configs yet.`);
    early.set('checkout', '1');
    early.status = { source: 'cache', index: 5, ageMs: 60_000 };
    expect(await ask('/configs/checkout')).toEqual([200, 1]);
    expect((await ask('/health'))[0]).toBe(200);
    await close();
    await expect(checkAgent(address)).rejects.toThrow(`Cannot reach an agent at ${address}: connect ECONNREFUSED`);
  });

  it.each([
    ['GET', '/configs/chekcout', 404, 'config-not-found', 'Config "chekcout" was not found.'],
    ['GET', '/configs/100%', 400, 'malformed-request', 'Invalid path 100%: encode a percent sign in the path as %25.'],
    ['GET', '/config', 404, 'route-not-found', 'The agent serves /configs, /configs/KEY, /health and '],
    ['GET', '/', 404, 'route-not-found', 'Path not found.'],
    ['DELETE', '/configs/checkout', 405, 'method-not-allowed', 'This path only allows GET, HEAD.'],
    ['POST', '/health', 405, 'method-not-allowed', 'This path only allows GET, HEAD.'],
  ])('responds to %s %s with %i %s', async (method, path, status, code, detail) => {
    const answer = await get(path, { method });
    expect(answer.headers.get('content-type')).toBe('application/problem+json');
    expect(await answer.json()).toEqual({ status, code, detail: expect.stringContaining(detail) });
    expect(answer.headers.get('allow')).toBe(status === 405 ? 'GET, HEAD' : null);
  });

  it.each([
    ['a foreign Host, as after DNS rebinding', ['Host: evil.example.com:8016']],
    ['a Host that starts with a loopback address', ['Host: 127.0.0.1.evil.example.com']],
    ['a non-loopback Host', ['Host: 10.0.0.3:8016']],
    ['no Host', []],
    ['an Origin', ['Host: localhost', 'Origin: https://evil.example.com']],
    ['an opaque Origin', ['Host: localhost', 'Origin: null']],
    ['an Origin that matches the agent', ['Host: 127.0.0.1:8016', 'Origin: http://127.0.0.1:8016']],
    ['a cross-site Sec-Fetch-Site', ['Host: localhost', 'Sec-Fetch-Site: cross-site']],
    ['a same-site Sec-Fetch-Site', ['Host: localhost', 'Sec-Fetch-Site: same-site']],
  ])('rejects a request with %s', async (_what, headers) => {
    for (const path of ['/configs/checkout', '/configs', '/health', '/nothing']) {
      const { status, head, body } = await send(`GET ${path}`, headers);
      expect([status, JSON.parse(body)]).toMatchObject([403, { code: 'forbidden' }]);
      expect(head).not.toMatch(/access-control/i);
    }
    const flag = await send('POST /ofrep/v1/evaluate/flags/checkout', [...headers, 'Content-Length: 2'], '{}');
    expect([flag.status, JSON.parse(flag.body)]).toMatchObject([403, { key: 'checkout', errorCode: 'GENERAL' }]);
  });

  it.each([
    ...[['Host: 127.0.0.1'], ['Host: 127.9.8.7:80'], ['Host: LocalHost:8016'], ['Host: [::1]:8016']],
    // The user typed the URL.
    ['Host: localhost:8016', 'Sec-Fetch-Site: none', 'Sec-Fetch-Mode: navigate'],
  ])('accepts %s', async (...headers) => {
    expect(await send('GET /configs/checkout', headers)).toMatchObject({ status: 200, body: exact });
  });

  it('accepts any Host with --allow-remote, but still rejects web pages', () => {
    const host = 'agent.shop.svc:8016';
    expect(() => refuseWebPages({ host }, false)).not.toThrow();
    expect(() => refuseWebPages({ host, origin: `http://${host}` }, false)).toThrow(
      'Requests from web pages are not allowed',
    );
  });

  it('returns a problem response for malformed HTTP', async () => {
    const noHttp = await sendRaw(url, 'PLEASE /configs\r\n\r\n');
    expect([noHttp.status, JSON.parse(noHttp.body)]).toMatchObject([400, { code: 'malformed-request' }]);
    const long = await send('GET /configs', ['Host: localhost', `X-Long: ${'x'.repeat(20_000)}`]);
    expect([long.status, JSON.parse(long.body)]).toMatchObject([431, { code: 'headers-too-large' }]);
  });

  it('fails to start if the port is in use', async () => {
    await expect(openPort({ listen: port.address, allowRemote: false }, values)).rejects.toThrow(
      `Cannot listen on ${port.address}: address already in use. Is another agent running?`,
    );
  });
});
