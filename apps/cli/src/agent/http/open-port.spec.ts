import { FakeAgentValues } from '../../../../../test/support/cli/fake-agent-values';
import { type RawResponse, sendRaw } from '../../../../../test/support/http/raw-http';
import { rejectWebPages } from './browser-guard';
import { checkAgent } from './check-agent';
import type { OpenPort } from './listener';
import { openPort } from './open-port';

const checkoutJson = '{"id":12345678901234567890,"rate":1.0,"text":"é \\u2028"}';

describe('agent HTTP server', () => {
  let values: FakeAgentValues;
  let port: OpenPort;
  let url: string;
  beforeEach(async () => {
    values = new FakeAgentValues({ checkout: checkoutJson, 'payments-stopped': 'false' });
    port = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, values);
    url = `http://${port.address}`;
  });
  afterEach(() => port.close());

  const get = (path: string, init?: RequestInit): Promise<Response> => fetch(`${url}${path}`, init);
  /** Sends a request with exactly these headers on a new connection. */
  const send = (requestLine: string, headers: readonly string[], body = ''): Promise<RawResponse> =>
    sendRaw(url, [`${requestLine} HTTP/1.1`, 'Connection: close', ...headers, '', body].join('\r\n'));

  it('returns a config with numbers at full precision', async () => {
    const response = await get('/configs/checkout');
    expect([response.status, response.headers.get('content-type')]).toEqual([200, 'application/json']);
    expect(await response.text()).toBe(checkoutJson);
    expect(await (await get('/configs/payments-stopped?now=1')).json()).toBe(false);
  });

  it('returns the exact bytes of a text config with format=text, under another ETag', async () => {
    const text = '\ufeff<b>é</b>\r\nlast';
    values.set('page', JSON.stringify(text));
    const etag = (await get('/configs/page')).headers.get('etag') ?? '';
    const response = await get('/configs/page?format=text', { headers: { 'If-None-Match': etag } });
    expect(Buffer.from(await response.arrayBuffer())).toEqual(Buffer.from(text));
    expect(Object.fromEntries(response.headers)).toMatchObject({
      'content-type': 'text/plain; charset=utf-8',
      'x-content-type-options': 'nosniff',
    });
  });

  it.each(['{"a":"b"}', '1', '"\\ud800"'])('rejects format=text for the content %s', async (json) => {
    values.set('page', json);
    const response = await get('/configs/page?format=text');
    expect([response.status, await response.json()]).toMatchObject([422, { code: 'config-not-text' }]);
  });

  it('returns all configs by key, or an empty object', async () => {
    expect(await (await get('/configs')).text()).toBe(`{"checkout":${checkoutJson},"payments-stopped":false}`);
    const empty = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, new FakeAgentValues());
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
    const probe = async (ifNoneMatch: string) => {
      const response = await get(path, { headers: { 'If-None-Match': ifNoneMatch } });
      return [response.status, response.headers.get('etag') === etag, (await response.text()) !== ''];
    };
    const unchanged = [304, true, false];
    expect(await Promise.all([etag, `W/${etag}`, `"a", ${etag}`, '*'].map(probe))).toEqual(Array(4).fill(unchanged));
    expect(await probe('"another"')).toEqual([200, true, true]);
    values.set('checkout', '{"id":1}');
    expect(await probe(etag)).toEqual([200, false, true]);
  });

  it('supports HEAD', async () => {
    const response = await get('/configs/checkout', { method: 'HEAD' });
    const { headers } = await get('/configs/checkout');
    expect(response.headers.get('etag')).toBe(headers.get('etag'));
    expect(response.headers.get('content-length')).toBe(String(Buffer.byteLength(checkoutJson)));
    expect((await get('/configs', { method: 'HEAD' })).status).toBe(200);
  });

  it('reports the source and age of the values on /health', async () => {
    const response = await get('/health');
    expect([response.status, await response.json()]).toEqual([200, { source: 'live', index: 7, ageMs: 120 }]);
    expect(await checkAgent(port.address)).toBe('{"source":"live","index":7,"ageMs":120}');
  });

  it('returns 503 instead of 404 until the configs are loaded', async () => {
    const unloaded = new FakeAgentValues();
    unloaded.status = { source: 'defaults', index: 0, ageMs: Infinity };
    const { address, close } = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, unloaded);
    const probe = async (path: string) => {
      const response = await fetch(`http://${address}${path}`);
      return [response.status, await response.json()];
    };
    const notReady = [503, { status: 503, code: 'not-ready', detail: 'The agent has not loaded its configs yet.' }];
    expect(await probe('/configs/checkout')).toEqual(notReady);
    expect(await probe('/configs')).toEqual(notReady);
    expect(await probe('/health')).toEqual([503, { source: 'defaults', index: 0, ageMs: null }]);
    await expect(checkAgent(address)).rejects.toThrow(`The agent at ${address} has not loaded its configs yet.`);
    unloaded.set('checkout', '1');
    unloaded.status = { source: 'cache', index: 5, ageMs: 60_000 };
    expect(await probe('/configs/checkout')).toEqual([200, 1]);
    expect((await probe('/health'))[0]).toBe(200);
    await close();
    await expect(checkAgent(address)).rejects.toThrow(`Cannot reach an agent at ${address}: connect ECONNREFUSED`);
  });

  it.each([
    ['GET', '/configs/chekcout', 404, 'config-not-found', 'Config "chekcout" was not found or not permitted.'],
    ['GET', '/configs/100%', 400, 'malformed-request', 'Invalid path 100%: encode a percent sign in the path as %25.'],
    ['GET', '/config', 404, 'route-not-found', 'The agent serves /configs, /configs/KEY, /health'],
    ['GET', '/', 404, 'route-not-found', 'Path not found.'],
    ['DELETE', '/configs/checkout', 405, 'method-not-allowed', 'This path only allows GET, HEAD.'],
    ['POST', '/health', 405, 'method-not-allowed', 'This path only allows GET, HEAD.'],
  ])('responds to %s %s with %i %s', async (method, path, status, code, detail) => {
    const response = await get(path, { method });
    expect(response.headers.get('content-type')).toBe('application/problem+json');
    expect(await response.json()).toEqual({ status, code, detail: expect.stringContaining(detail) });
    expect(response.headers.get('allow')).toBe(status === 405 ? 'GET, HEAD' : null);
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
  ])('rejects a request with %s', async (_description, headers) => {
    for (const path of ['/configs/checkout', '/configs', '/health', '/nothing']) {
      const { status, head, body } = await send(`GET ${path}`, headers);
      expect([status, JSON.parse(body)]).toMatchObject([403, { code: 'forbidden' }]);
      expect(head).not.toMatch(/access-control/i);
    }
    const flag = await send('POST /ofrep/v1/evaluate/flags/checkout', [...headers, 'Content-Length: 2'], '{}');
    expect([flag.status, JSON.parse(flag.body)]).toMatchObject([403, { key: 'checkout', errorCode: 'GENERAL' }]);
  });

  it.each([
    ['Host: 127.0.0.1'],
    ['Host: 127.9.8.7:80'],
    ['Host: LocalHost:8016'],
    ['Host: [::1]:8016'],
    // The user typed the URL.
    ['Host: localhost:8016', 'Sec-Fetch-Site: none', 'Sec-Fetch-Mode: navigate'],
  ])('accepts %s', async (...headers) => {
    expect(await send('GET /configs/checkout', headers)).toMatchObject({ status: 200, body: checkoutJson });
  });

  it('accepts any Host with --allow-remote, but still rejects web pages', () => {
    const host = 'agent.shop.svc:8016';
    expect(() => rejectWebPages({ host }, false)).not.toThrow();
    expect(() => rejectWebPages({ host, origin: `http://${host}` }, false)).toThrow(
      'Requests from web pages are not allowed',
    );
  });

  it('returns a problem response for malformed HTTP', async () => {
    const malformed = await sendRaw(url, 'PLEASE /configs\r\n\r\n');
    expect([malformed.status, JSON.parse(malformed.body)]).toMatchObject([400, { code: 'malformed-request' }]);
    const oversized = await send('GET /configs', ['Host: localhost', `X-Long: ${'x'.repeat(20_000)}`]);
    expect([oversized.status, JSON.parse(oversized.body)]).toMatchObject([431, { code: 'headers-too-large' }]);
  });

  it('fails to start if the port is in use', async () => {
    await expect(openPort({ listen: port.address, allowRemote: false }, values)).rejects.toThrow(
      `Cannot listen on ${port.address}: address already in use. Is another agent running?`,
    );
  });
});
