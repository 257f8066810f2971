import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { parseConsulMap } from '@config-guardian/protocols';
import { FakeAgentValues } from '../../../../../test/support/cli/fake-agent-values';
import { sendRaw } from '../../../../../test/support/http/raw-http';
import { AgentLog } from '../agent-log';
import type { AgentConfig } from '../agent-values';
import { type ConsulPort, type ConsulSettings, openConsulPort } from './consul-port';

class ValuesWithCandidates extends FakeAgentValues {
  readonly candidates = new Map<string, string>();
  readonly readCandidates: string[] = [];

  override get(key: string): AgentConfig | undefined {
    const candidate = this.candidates.get(key);
    if (candidate === undefined) return super.get(key);
    this.readCandidates.push(key);
    return { text: candidate, version: 3, isCandidate: true };
  }

  rejectCandidates(_reason: string, keys: readonly string[]): void {
    for (const key of keys) this.candidates.delete(key);
    port.notifyChange();
  }
}

let values: ValuesWithCandidates;
let port: ConsulPort;
let logged: string;
beforeEach(() => {
  values = new ValuesWithCandidates({ shop: '{"db":{"host":"a"},"ports":[1]}', banner: '"open"' });
  logged = '';
});
afterEach(() => port.close());

async function open(settings: Partial<ConsulSettings> = {}): Promise<void> {
  const log = new AgentLog('text', (line) => (logged += line));
  port = await openConsulPort({ listen: '127.0.0.1:0', allowRemote: false, ...settings }, values, log);
  port.notifyChange();
}
async function send(path: string, init?: RequestInit) {
  const response = await fetch(`http://${port.address}/v1/${path}`, { redirect: 'manual', ...init });
  const { status, headers } = response;
  return { status, headers, body: await response.text(), index: Number(headers.get('x-consul-index')) };
}
function change(key: string, json: string): void {
  values.set(key, json);
  port.notifyChange();
}
/** Resolves once the port has received the earlier requests. */
const roundTrip = () => send(`kv/banner?index=${2 ** 53}&wait=50ms`);

describe('the Consul port', () => {
  it.each([
    ['kv/shop/db/host?raw', 200, 'a'],
    ['kv/shop/nothing', 404, ''],
    ['kv/Not%20a%20key!', 404, ''],
    ['status/leader', 200, expect.stringMatching(/^"127\.0\.0\.1:\d+"$/) as string],
    ['catalog/services', 200, '{}'],
  ])('answers %s with the headers that clients parse', async (path, status, body) => {
    await open();
    for (const response of [await send(path), await send(path)]) {
      expect(response).toMatchObject({ status, body });
      expect(Object.fromEntries(response.headers)).toMatchObject({
        'x-consul-index': expect.stringMatching(/^[1-9]\d{12}$/),
        'x-consul-knownleader': 'true',
        'x-consul-lastcontact': '0',
        'x-content-type-options': 'nosniff',
      });
    }
  });

  it.each([10, 10_000])(
    'repeats a reply of %i characters, and closes only the connection that asks',
    async (length) => {
      const value = 'é'.repeat(length);
      values.set('banner', JSON.stringify(value));
      await open();
      for (let n = 0; n < 3; n++) expect((await send('kv/banner?raw')).body).toBe(value);
      const last = 'GET /v1/kv/banner?raw HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n';
      const { head, body } = await sendRaw(`http://${port.address}`, last);
      expect([head, body]).toEqual([expect.stringContaining('Connection: close'), value]);
      expect((await send('kv/banner?raw')).headers.get('connection')).toBe('keep-alive');
    },
  );

  it('holds a query until a change, and returns the whole answer when the time is up', async () => {
    await open();
    const { index } = await send('kv/banner?raw');
    const held = send(`kv/banner?raw&index=${index}`);
    expect(await send(`kv/banner?raw&index=${index}&wait=50ms`)).toMatchObject({ status: 200, body: 'open', index });
    change('banner', '"closed"');
    expect((await held).body).toBe('closed');
    expect((await held).index).toBeGreaterThan(index);
    expect((await send('kv/banner?raw')).body).toBe('closed');
  });

  it('keeps the indexes of an entry while its value stays, and holds a query for its ModifyIndex', async () => {
    await open();
    const { body, index } = await send('kv/shop/db/host');
    change('banner', '"closed"');
    change('shop', '{"db":{"host":"a"}}');
    expect((await send('kv/shop/db/host')).body).toBe(body);
    const held = send(`kv/shop/db/host?index=${index}`);
    await roundTrip();
    change('shop', '{"db":{"host":"b"}}');
    const changed = await held;
    expect(JSON.parse(changed.body)).toMatchObject([{ CreateIndex: index, ModifyIndex: changed.index }]);
  });

  it('holds more queries than the other port has connections', async () => {
    await open();
    const { index } = await send('kv/banner');
    const head = `GET /v1/kv/banner?raw&index=${index} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`;
    const held = [];
    for (let n = 1; n <= 1_100; n++) {
      held.push(sendRaw(`http://${port.address}`, head));
      if (n % 100 === 0) await send('kv/banner');
    }
    change('banner', '"closed"');
    expect(new Set((await Promise.all(held)).map(({ body }) => body))).toEqual(new Set(['closed']));
  });

  it('answers held queries when it closes', async () => {
    await open();
    const held = send(`kv/banner?raw&index=${2 ** 53}`);
    await roundTrip();
    await port.close();
    expect([(await held).body, (await held).headers.get('connection')]).toEqual(['open', 'close']);
  });

  it('rejects writes, other endpoints and web pages', async () => {
    await open();
    const edit = { status: 403, body: expect.stringContaining('cg edit shop') };
    await send('kv/shop/db/host');
    expect(await send('kv/shop/db/host', { method: 'PUT', body: 'b' })).toMatchObject(edit);
    expect(await send('kv/sh?recurse', { method: 'DELETE' })).toMatchObject(edit);
    expect((await send('kv/other', { method: 'PUT' })).status).toBe(403);
    expect(await send('agent/self')).toMatchObject({ status: 404, body: expect.stringContaining('--consul-upstream') });
    for (const header of ['Host: evil.example.com', 'Host: localhost\r\nOrigin: https://evil.example.com']) {
      const head = `GET /v1/kv/shop/db/host HTTP/1.1\r\nConnection: close\r\n${header}\r\n\r\n`;
      expect((await sendRaw(`http://${port.address}`, head)).status).toBe(403);
    }
  });

  it('returns 503 until the configs are loaded', async () => {
    values.status = { source: 'defaults', index: 0, ageMs: Infinity };
    await open();
    for (const path of ['kv/x', 'kv/?keys', `kv/x?recurse&index=${2 ** 53}`, 'status/leader', 'catalog/services'])
      expect((await send(path)).status).toBe(503);
  });

  it('returns 503 for every range that lacks a config with secrets, and keeps the last values of others', async () => {
    await open();
    expect((await send('kv/vault/password')).status).toBe(404);
    values.status = { ...values.status, unavailable: ['vault', 'banner'] };
    for (const path of ['kv/vault/password', 'kv/?keys', 'kv/v?recurse']) expect((await send(path)).status).toBe(503);
    expect((await send('kv/banner?raw')).body).toBe('open');
  });

  it('serves a config in each form', async () => {
    const forms = ['json', 'yaml', 'properties'].map((form) => ({ path: form, config: 'shop', form }));
    await open({ map: parseConsulMap([...forms, { path: 'text', config: 'banner', form: 'text' }]) });
    const read = async (key: string): Promise<string> => (await send(`kv/${key}?raw`)).body;
    expect(JSON.parse(await read('json'))).toEqual({ db: { host: 'a' }, ports: [1] });
    expect(await read('yaml')).toMatch(/^db:\n {2}host: a\nports:\n *- 1\n$/);
    expect([await read('properties'), await read('text')]).toEqual(['db.host=a\nports[0]=1\n', 'open']);
    expect((await send('kv/shop/db/host')).status).toBe(404);
  });

  it('rejects a candidate that its form cannot represent, and returns 500 for such a published value', async () => {
    await open({ map: parseConsulMap([{ path: 'text', config: 'banner', form: 'text' }]) });
    values.candidates.set('banner', '{}');
    expect([(await send('kv/text?raw')).body, values.candidates.size]).toEqual(['open', 0]);
    change('banner', '{}');
    expect((await send('kv/?keys')).status).toBe(500);
    expect(logged).toContain('Cannot serve banner as text');
  });

  it('reads a candidate for every query that covers it, and for no other', async () => {
    values.candidates.set('banner', '"new"');
    await open();
    await send('kv/shop/?recurse');
    expect(values.readCandidates).toEqual([]);
    expect([(await send('kv/banner?raw')).body, (await send('kv/banner?raw')).body]).toEqual(['new', 'new']);
    expect(values.readCandidates).toEqual(['banner', 'banner']);
  });
});

describe('the Consul port with an upstream', () => {
  let server: Server;
  let upstream: string;
  let received: number;
  beforeEach(async () => {
    received = 0;
    server = createServer(() => (received += 1)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    upstream = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterEach(() => server.close().closeAllConnections());
  const nextRequest = async () => (await once(server, 'request')) as [IncomingMessage, ServerResponse];
  async function answerNext(index: number, body: string, status = 200): Promise<IncomingMessage> {
    const [incoming, response] = await nextRequest();
    response.writeHead(status, { 'X-Consul-Index': index }).end(body);
    return incoming;
  }

  it('streams other requests in both directions', async () => {
    await open({ upstream });
    const headers = { 'X-Consul-Token': 'token', 'Transfer-Encoding': 'chunked' };
    const outgoing = request(`http://${port.address}/v1/kv/lock%2Fa?cas=1&x`, { method: 'DELETE', headers });
    outgoing.write('first');
    const [incoming, response] = await nextRequest();
    expect(incoming).toMatchObject({ method: 'DELETE', url: '/v1/kv/lock%2Fa?cas=1&x' });
    expect(incoming.headers['x-consul-token']).toBe('token');
    outgoing.end(' second');
    expect(await text(incoming)).toBe('first second');
    response.writeHead(429, { 'X-Consul-Index': 5 }).flushHeaders();
    const [answer] = (await once(outgoing, 'response')) as [IncomingMessage];
    response.end('later');
    expect([answer.statusCode, answer.headers['x-consul-index'], await text(answer)]).toEqual([429, '5', 'later']);
  });

  it.each(['health/service/db?index=5', 'kv/?recurse'])('ends %s upstream when its client leaves', async (path) => {
    await open({ upstream });
    const client = new AbortController();
    const sent = send(path, { signal: client.signal });
    const [, response] = await nextRequest();
    client.abort();
    await Promise.all([once(response, 'close'), expect(sent).rejects.toThrow('aborted')]);
  });

  it('never passes on a request for its own keys, even after the config is deleted', async () => {
    await open({ upstream });
    values.delete('shop');
    port.notifyChange();
    const transaction = (body: string) => send('txn', { method: 'PUT', body });
    const responses = [
      await send('kv/shop/db/host'),
      await send('%6bv/shop%2Fdb/?recurse'),
      await send('/kv/shop/db/host'),
      await send('kv/shop/new', { method: 'PUT' }),
      await send('kv/?recurse', { method: 'DELETE' }),
      await transaction('[{"KV":{"Verb":"set","Key":"other"}},{"KV":{"Verb":"get","Key":"shop/db"}}]'),
      await transaction('[{"KV":{"Verb":"get-tree","Key":"s"}}]'),
      await transaction('[{"KV":{"Verb":"set","Key":"shop/db"},"KV":{}}]'),
    ];
    expect(responses.map(({ status }) => status)).toEqual([404, 404, 301, 403, 403, 403, 403, 400]);
    expect(received).toBe(0);
  });

  it('merges a read across both sides, and releases it when either changes', async () => {
    await open({ upstream });
    const keys = '["banner","c/1","shop/stale"]';
    const headers = { 'X-Consul-Token': 'token' };
    const [first, incoming] = await Promise.all([send('kv/?keys&separator=/', { headers }), answerNext(5, keys)]);
    expect([first.body, incoming.headers['x-consul-token']]).toEqual(['["banner","c/","shop/"]', 'token']);

    const second = send(`kv/?keys&index=${first.index}`);
    await answerNext(5, keys);
    expect((await answerNext(6, '["d"]')).url).toContain('index=5');
    expect(await second).toMatchObject({
      body: '["banner","d","shop/db/host","shop/ports/0"]',
      index: first.index + 1,
    });

    const third = send(`kv/?keys&index=${first.index + 1}`);
    await answerNext(6, '["d"]');
    const [, held] = await nextRequest();
    change('shop', '1');
    await once(held, 'close');
    expect((await third).body).toBe('["banner","d","shop"]');
  });

  it('returns an error rather than half of a merged read, and still serves its own keys', async () => {
    await open({ upstream });
    const [denied] = await Promise.all([send('kv/?keys'), answerNext(5, 'ACL not found', 403)]);
    expect(denied).toMatchObject({ status: 403, body: 'ACL not found' });
    const [garbled] = await Promise.all([send('kv/?keys'), answerNext(5, '<html>')]);
    server.close().closeAllConnections();
    const others = [
      await send('kv/?keys'),
      await send('kv/other', { method: 'PUT', body: 'x' }),
      await send('kv/banner'),
    ];
    expect([garbled, ...others].map(({ status }) => status)).toEqual([502, 502, 502, 200]);
  });

  it('passes on the keys outside its map before the configs are loaded', async () => {
    values.status = { source: 'defaults', index: 0, ageMs: Infinity };
    await open({ upstream, map: parseConsulMap([{ path: 'shop', config: 'shop' }]) });
    const [other] = await Promise.all([send('kv/other?raw'), answerNext(5, 'value')]);
    expect([other.body, (await send('kv/shop/db')).status, (await send('kv/?keys')).status]).toEqual([
      'value',
      503,
      503,
    ]);
  });
});
