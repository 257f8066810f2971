import { FakeAgentValues } from '../../../../../test/support/cli/fake-agent-values';
import type { OpenPort } from './listener';
import { openPort } from './open-port';

describe("Spring's protocol on the agent's port", () => {
  let values: FakeAgentValues;
  let port: OpenPort;
  beforeEach(async () => {
    values = new FakeAgentValues({ orders: '{"db":{"pool":4}}', 'page.html': '"<b>${db.pool}</b>"' });
    port = await openPort({ listen: '127.0.0.1:0', allowRemote: false }, values);
  });
  afterEach(() => port.close());

  const get = (path: string, headers = {}) => fetch(`http://${port.address}/spring/${path}`, { headers });
  const read = async (path: string): Promise<[number, Record<string, unknown>]> => {
    const response = await get(path);
    return [response.status, (await response.json()) as Record<string, unknown>];
  };

  it('returns properties, with a version that depends on the versions of the sources and not on their values', async () => {
    const [, first] = await read('orders/default');
    expect(first['propertySources']).toEqual([{ name: 'orders', source: { 'db.pool': 4 } }]);
    values.set('orders', '{"password":"s3cret"}');
    expect((await read('orders/default'))[1]['version']).toBe(first['version']);
    values.set('orders', '{}', 4);
    expect((await read('orders/default'))[1]['version']).not.toBe(first['version']);
  });

  it('returns a text resource that a browser does not render', async () => {
    const response = await get('orders/default/page.html?useDefaultLabel');
    expect(await response.text()).toBe('<b>4</b>');
    expect(Object.fromEntries(response.headers)).toMatchObject({
      'content-type': 'text/plain; charset=utf-8',
      'content-security-policy': "default-src 'none'; sandbox",
      'x-content-type-options': 'nosniff',
    });
    const binary = await get('orders/default/main/page.html', { Accept: 'application/octet-stream' });
    expect(await binary.text()).toBe('<b>${db.pool}</b>');
  });

  it('rejects an unknown label', async () => {
    expect(await read('orders/default/develop')).toMatchObject([404, { code: 'label-not-found' }]);
  });

  it('returns 503 until the configs are loaded', async () => {
    values.status = { source: 'defaults', index: 0, ageMs: Infinity };
    expect(await read('orders/default')).toMatchObject([503, { code: 'not-ready' }]);
  });

  it('returns 503 only for the requests that need an unavailable config', async () => {
    values.status = { ...values.status, unavailable: ['orders-prod'] };
    for (const path of ['orders/prod', 'orders/prod/main/page.html'])
      expect(await read(path)).toMatchObject([503, { code: 'secrets-key-missing' }]);
    expect((await get('orders/default')).status).toBe(200);
  });
});
