import dns from 'node:dns';
import { eventually } from '../../../test/support/common/eventually';
import { aCertificateAuthority } from '../../raft-node/test/test-certificates';
import { findProxy } from '../src/options/proxies';
import { ClientFixture } from './client-fixture';
import { ScriptedProxy } from './scripted-proxy';

describe('findProxy', () => {
  const proxies = { HTTP_PROXY: 'http://plain:3128', HTTPS_PROXY: 'secure:3129' };
  const proxyHostFor = (url: string, environment = {}): string | undefined =>
    findProxy(new URL(url), { ...proxies, ...environment })?.host;

  it("uses the variable for the URL's scheme, preferring lower case", () => {
    expect(proxyHostFor('http://cg.example.com')).toBe('plain:3128');
    expect(proxyHostFor('https://cg.example.com')).toBe('secure:3129');
    expect(proxyHostFor('http://cg.example.com', { http_proxy: 'http://lower:1' })).toBe('lower:1');
    expect(proxyHostFor('http://cg.example.com', { http_proxy: '', HTTP_PROXY: ' ' })).toBeUndefined();
  });

  it.each(['localhost', 'cg.localhost', '127.0.0.1', '127.9.9.9', '[::1]', '[::ffff:127.0.0.1]'])(
    'never proxies the loopback host %s',
    (host) =>
      expect([proxyHostFor(`http://${host}:8080`), proxyHostFor(`https://${host}`)]).toEqual([undefined, undefined]),
  );

  it.each<[string, string, boolean]>([
    ['*', 'http://cg.example.com', true],
    ['example.com', 'http://example.com', true],
    ['other.org, Example.com', 'http://cg.example.com', true],
    ['.example.com', 'http://cg.example.com.', true],
    ['*.example.com', 'http://a.cg.example.com', true],
    ['example.com', 'http://notexample.com', false],
    ['cg.example.com', 'http://example.com', false],
    ['cg.example.com:8080', 'http://cg.example.com:8080', true],
    ['cg.example.com:8080', 'http://cg.example.com', false],
    ['cg.example.com:443', 'https://cg.example.com', true],
    ['10.1.0.0/16', 'http://10.1.2.3', true],
    ['10.1.0.0/16', 'http://10.2.2.3', false],
    ['10.1.0.0/99 10.2.2.3', 'http://10.2.2.3', true],
    ['fd00::/8', 'http://[fd12::1]:80', true],
    ['[fd12::1]:8080', 'http://[fd12::1]:8080', true],
    ['10.1.0.0/16', 'http://10.1.example.com', false],
    ['.', 'http://cg.example.com', false],
  ])('NO_PROXY=%s with %s bypasses the proxy: %s', (exceptions, url, isBypassed) => {
    expect(proxyHostFor(url, { NO_PROXY: exceptions }) === undefined).toBe(isBypassed);
    expect(proxyHostFor(url, { no_proxy: exceptions, NO_PROXY: 'unused' }) === undefined).toBe(isBypassed);
  });

  it('names the variable that has an invalid value', () => {
    expect(() => proxyHostFor('https://cg.example.com', { HTTPS_PROXY: 'socks5://proxy:1080' })).toThrow(
      'HTTPS_PROXY must be the URL of an HTTP proxy, such as http://proxy.example.com:3128',
    );
  });
});

describe('a client behind a proxy', () => {
  const authority = aCertificateAuthority('servers');
  let fixture: ClientFixture;
  let proxy: ScriptedProxy;
  const environment = { ...process.env };
  beforeEach(async () => {
    fixture = new ClientFixture();
    proxy = await ScriptedProxy.start();
    // Resolve every name to loopback, so that no traffic leaves this machine.
    jest.spyOn(dns, 'lookup').mockImplementation(((_name: string, ...rest: readonly unknown[]) => {
      const callback = rest.at(-1) as (error: null, address: unknown, family?: number) => void;
      if ((rest[0] as dns.LookupOptions).all) callback(null, [{ address: '127.0.0.1', family: 4 }]);
      else callback(null, '127.0.0.1', 4);
    }) as never);
    process.env['HTTP_PROXY'] = process.env['HTTPS_PROXY'] = `http://ada:p%40ss@${proxy.host}`;
  });
  afterEach(async () => {
    process.env = { ...environment };
    jest.restoreAllMocks();
    await fixture.close();
    await proxy.close();
  });

  it.each(['http', 'https'])('reads, watches and reports over %s', async (scheme) => {
    const tls = scheme === 'https' ? { ca: authority.ca } : {};
    const node = await fixture.startNode({ app: 1 }, scheme === 'https' ? authority.issue('cg.test') : undefined);
    const config = await fixture.connect({ urls: `${scheme}://cg.test:${node.port}`, tls });
    await eventually('a stream', () => node.streams.size === 1);
    node.change({ app: 2 });
    await eventually('the change arrives', () => config.get('app') === 2);
    await config.close();
    expect(node.requestsTo('/v1/watch/applied')).toHaveLength(1);
    const { port } = node;
    expect(proxy.requests).toEqual(
      scheme === 'https'
        ? Array(3).fill(`CONNECT cg.test:${port}`)
        : [
            `GET http://cg.test:${port}/v1/read`,
            `GET http://cg.test:${port}/v1/watch`,
            `POST http://cg.test:${port}/v1/watch/applied`,
          ],
    );
    expect([...proxy.credentials]).toEqual([`Basic ${Buffer.from('ada:p@ss').toString('base64')}`]);
    expect(node.requests.filter(({ headers }) => scheme === 'https' && 'proxy-authorization' in headers)).toEqual([]);
  });

  it('connects to loopback directly, unless the proxy option is set', async () => {
    const node = await fixture.startNode({ app: 1 });
    await fixture.connect();
    await eventually('a stream', () => node.streams.size === 1);
    expect(proxy.requests).toEqual([]);
    await fixture.connect({ proxy: proxy.host });
    expect(proxy.requests[0]).toBe(`GET ${node.url}/v1/read`);
  });

  it('connects directly if the proxy option is null', async () => {
    const node = await fixture.startNode({ app: 1 });
    const config = await fixture.connect({ urls: `http://cg.test:${node.port}`, proxy: null });
    expect([config.get('app'), proxy.requests]).toEqual([1, []]);
  });

  it.each([
    ['http', 'refusing', 'http://cg.test:9 (through the proxy http://HOST) returned HTTP 403'],
    ['https', 'refusing', 'https://cg.test:9 (through the proxy http://HOST): the proxy refused the connection: 407'],
    ['http', 'frozen', 'http://cg.test:9 (through the proxy http://HOST) did not respond within'],
    ['https', 'frozen', 'https://cg.test:9 (through the proxy http://HOST) did not accept the connection within'],
  ] as const)('names the proxy in the error over %s when it is %s', async (scheme, mode, message) => {
    proxy.mode = mode;
    const starting = fixture.connect({ urls: `${scheme}://cg.test:9` });
    const rejection = expect(starting).rejects.toThrow(message.replace('HOST', proxy.host));
    let isSettled = false;
    void rejection.finally(() => (isSettled = true)).catch(() => undefined);
    // Do not advance the clock while the proxy is about to respond.
    for (let seenRequests = 0; !isSettled; await new Promise((resolve) => setImmediate(resolve)))
      if (mode === 'frozen' || proxy.requests.length === seenRequests) fixture.clock.advance(100);
      else seenRequests = proxy.requests.length;
    await rejection;
  });

  it('warns about an invalid proxy variable and connects directly', async () => {
    process.env['HTTP_PROXY'] = 'socks5://127.0.0.1:1';
    const node = await fixture.startNode({ app: 1 });
    const config = await fixture.connect({ urls: `http://cg.test:${node.port}` });
    expect(config.get('app')).toBe(1);
    expect(fixture.warnings).toEqual([
      `Connecting to http://cg.test:${node.port} without a proxy: HTTP_PROXY must be the URL of an HTTP proxy, ` +
        'such as http://proxy.example.com:3128.',
    ]);
  });
});
