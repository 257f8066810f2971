import { renameSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { aConfigWithEveryNotation } from '../../support/content/every-notation';
import { expectDownloads } from '../../support/node/downloads';
import { eventually } from '../../support/common/eventually';
import { allowedOrigin, pathAssertions, fastReadCases } from '../../support/delivery/fast-read-cases';
import { EventStream } from '../../support/delivery/event-stream';
import { limitedKeyCases } from '../../support/access/limited-key-cases';
import { NodeWithWorkers } from '../../support/delivery/node-with-workers';
import { sendRaw } from '../../support/http/raw-http';
import { findWorkerSocket, findWorkerPids } from '../../support/delivery/read-worker-processes';

let fixture: NodeWithWorkers;
beforeAll(async () => {
  fixture = await NodeWithWorkers.start({ CORS_ORIGINS: allowedOrigin });
});
afterAll(() => fixture.close());

/** Sends a request on a new connection, from the given loopback address. */
async function send(
  url: string,
  { method = 'GET', headers = {}, body = '', localAddress = '127.0.0.1' } = {},
): Promise<{ status: number; body: string }> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { method, headers, localAddress, agent: false }, resolve).once('error', reject).end(body);
  });
  return { status: response.statusCode ?? 0, body: await text(response) };
}

describe('a read served by a worker', () => {
  fastReadCases({
    world: () => fixture.world(),
    project: () => fixture.project(),
    servedCount: () => fixture.servedCount(),
    servedOneMore: (from) => fixture.servedOneMore(from),
    servedNoMore: (from) => fixture.servedNoMore(from),
  });

  it('counts as a use of the API key', async () => {
    const before = await eventually('a worker has served a read', async () => {
      const [from, startedAt] = [await fixture.servedCount(), Date.now()];
      await send(fixture.url);
      return (await fixture.servedOneMore(from)) && startedAt;
    });
    const { body } = await fixture.world().asAdmin('get', `/v1/overview?ids=${fixture.project().id}`).expect(200);
    expect(Date.parse(body.items[0].environments[0].connections.apiKeyUsedAt)).toBeGreaterThanOrEqual(before);
  });

  it('always reflects the preceding update, whichever worker has the connection', async () => {
    const from = await fixture.servedCount();
    for (let n = 0; n < 50; n++) {
      const content = Math.random();
      const version = await fixture.update(content);
      expect(JSON.parse((await send(fixture.url)).body)).toEqual({ key: 'app', version, content });
    }
    // Reads that a worker cannot confirm in time go to the route. On a busy machine that is most of them.
    await eventually('workers have served many reads', async () => (await fixture.servedCount()) >= from + 10);
  });

  it("reflects a preceding promotion when it uses the environment's API key", async () => {
    const environments = `/v1/projects/${fixture.project().id}/environments`;
    const { body: staging } = await fixture.world().asAdmin('post', environments).send({ name: 'staging' }).expect(201);
    const read = () => send(`${fixture.node.url}/v1/read/${staging.apiKey}/app`);
    expect((await read()).status).toBe(404);
    const from = await fixture.servedCount();
    for (let version = 1; version <= 10; version++) {
      const content = `promoted ${version}`;
      await fixture.update(content);
      const promotion = fixture.world().asAdmin('post', `/v1/projects/${staging.id}/promotions`);
      await promotion.send({ keys: ['app'] }).expect(200);
      expect(JSON.parse((await read()).body)).toEqual({ key: 'app', version, content });
    }
    await eventually('workers have served some reads', async () => (await fixture.servedCount()) >= from + 2);
  });

  it('returns every value exactly as it was written', async () => {
    const { key, canonical: expectedText } = await aConfigWithEveryNotation(fixture.world(), fixture.project());
    const allConfigsUrl = fixture.url.replace(/\/app$/, '');
    const from = await fixture.servedCount();
    await eventually('a worker has served a read', async () => {
      expect((await send(`${allConfigsUrl}/${key}?raw=true`)).body).toBe(expectedText);
      expect((await send(allConfigsUrl)).body).toContain(`"content":${expectedText}`);
      return (await fixture.servedCount()) > from;
    });
  });
});

describe('a limited API key at a node with workers', () => limitedKeyCases(() => fixture.world()));

describe('forwarding by a worker', () => {
  it('serves the client packages', () => expectDownloads(fixture.node.url));

  it('supports event streams', async () => {
    const stream = await EventStream.open(`${fixture.node.url}/v1/watch/${fixture.project().apiKey}?keys=app`);
    try {
      const version = await fixture.update('seen');
      const expectedVersion = `"version":${version}`;
      await stream.until('the change', () =>
        stream.events.some(({ data }) => JSON.stringify(data).includes(expectedVersion)),
      );
    } finally {
      stream.close();
    }
  });

  it('supports long polls', async () => {
    const index = Number((await fetch(fixture.url)).headers.get('x-config-index'));
    const waiting = send(`${fixture.url}?waitIndex=${index}&wait=20s`);
    const version = await fixture.update('waited for');
    expect(JSON.parse((await waiting).body)).toMatchObject({ version, content: 'waited for' });
  });

  it('supports large request and response bodies', async () => {
    const content = 'ü'.repeat(500_000);
    await fixture.aConfig('large', content);
    const { body } = await send(`${fixture.node.url}/v1/read/${fixture.project().apiKey}`);
    const { items } = JSON.parse(body) as { items: { key: string; content: unknown }[] };
    expect(items.find(({ key }) => key === 'large')?.content).toBe(content);
  });

  it('supports pipelined requests, and responds in order', async () => {
    const { pathname } = new URL(fixture.url);
    const get = (path: string, last = ''): string => `GET ${path} HTTP/1.1\r\nHost: x\r\n${last}\r\n`;
    const all =
      get(pathname) + get('/health') + get(`${pathname}?minIndex=0`) + get('/health', 'Connection: close\r\n');
    const { head, body } = await sendRaw(fixture.node.url, all);
    const statuses = `${head}${body}`.match(/HTTP\/1\.1 \d+/g);
    expect(statuses).toEqual(Array(4).fill('HTTP/1.1 200'));
    expect(body.match(/"key":"app"|"status":"\w+"/g)?.slice(0, 3)).toEqual([
      '"key":"app"',
      '"status":"ok"',
      '"key":"app"',
    ]);
  });

  it("rate limits by the client's real address, ignoring forged headers", async () => {
    const body = JSON.stringify({ email: 'nobody@example.com', password: 'a wrong password' });
    const logIn = (localAddress: string, forged: string) =>
      send(`${fixture.node.url}/v1/auth/login`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', 'config-guardian-caller': forged, 'x-forwarded-for': forged },
        body,
        localAddress,
      });
    const statuses: number[] = [];
    for (let n = 0; n < 11; n++) statuses.push((await logIn('127.0.0.2', `10.0.0.${n}`)).status);
    expect(statuses).toEqual([...Array<number>(10).fill(401), 429]);
    expect((await logIn('127.0.0.3', '127.0.0.2')).status).toBe(401);
  });

  it.each([
    ['nonsense', 'HEAL', 400],
    ['a request without Host', 'GET /v1/projects HTTP/1.1\r\n\r\n', 400],
    ['a target without a path', 'GET foo:// HTTP/1.1\r\nHost: x\r\n\r\n', 400],
    ['HTTP/1.0 without Host', 'GET /health HTTP/1.0\r\n\r\n', 200],
    [
      'an unauthenticated request that expects 100 Continue',
      'POST /v1/projects HTTP/1.1\r\nHost: x\r\nContent-Length: 9000000\r\nExpect: 100-continue\r\nContent-Type: application/json\r\n\r\n',
      401,
    ],
  ])('responds like the node to %s', async (_label, bytes, status) => {
    const response = await sendRaw(fixture.node.url, bytes === 'HEAL' ? 'HEAL ME\r\n\r\n' : bytes);
    expect(response.status).toBe(status);
  });
});

describe('a watch stream', () => {
  it('is handed back to the node, and outlives the worker that accepted it', async () => {
    const streams = await Promise.all(
      Array.from({ length: 6 }, () =>
        EventStream.open(`${fixture.node.url}/v1/watch/${fixture.project().apiKey}?keys=app`),
      ),
    );
    try {
      for (const worker of findWorkerPids(fixture.node)) process.kill(worker, 'SIGKILL');
      const metrics = () => fetch(`${fixture.node.url}/metrics`).then((response) => response.text());
      await eventually('the workers have been replaced', () =>
        metrics().then(
          (text) => (text.includes(`config_guardian_read_workers ${fixture.count}`) ? true : undefined),
          () => undefined,
        ),
      );
      const expectedVersion = `"version":${await fixture.update('after their end')}`;
      for (const stream of streams) {
        await stream.until('the change', () =>
          stream.events.some(({ data }) => JSON.stringify(data).includes(expectedVersion)),
        );
        expect(stream.hasEnded).toBe(false);
      }
    } finally {
      for (const stream of streams) stream.close();
    }
  });

  it('closes its connection if rejected, and drops pipelined requests', async () => {
    const bytes = 'GET /v1/watch/unknown HTTP/1.1\r\nHost: x\r\n\r\nGET /health HTTP/1.1\r\nHost: x\r\n\r\n';
    const { status, head, body } = await sendRaw(fixture.node.url, bytes);
    expect([status, head.match(/^connection: .*$/im)?.[0]]).toEqual([401, 'Connection: close']);
    expect(body).not.toContain('HTTP/1.1');
  });
});

it('a worker that cannot reach the node still accepts CORS preflights, so that the page can read the error', async () => {
  const sendCors = (method: string, extraHeaders = {}) =>
    fetch(`${fixture.node.url}/v1/read`, {
      method,
      headers: { origin: allowedOrigin, connection: 'close', ...extraHeaders },
    });
  const preflight = async () => {
    const preflightHeaders = { 'access-control-request-method': 'GET', 'access-control-request-headers': 'x-api-key' };
    const { status, headers } = await sendCors('OPTIONS', preflightHeaders);
    return [status, ...[...headers].filter(([name]) => /^(access-control-|vary$|content-length$)/.test(name))];
  };
  const [before, socket, { headers }] = [await preflight(), findWorkerSocket(fixture.node), await fetch(fixture.url)];
  renameSync(socket, `${socket}-away`);
  const abort = new AbortController();
  const next = `${fixture.url}?waitIndex=${headers.get('x-config-index')}&wait=60s`;
  const waiting: Promise<unknown>[] = [];
  try {
    await eventually('no worker has an idle connection to the node', async () => {
      // The long polls occupy the workers' pooled connections, and new connections fail.
      for (let n = 0; n < 9; n++) waiting.push(fetch(next, { signal: abort.signal }).catch(() => undefined));
      const responses = await Promise.all(Array.from({ length: 6 }, () => sendCors('POST')));
      return responses.every(({ status }) => status === 503);
    });
    expect(await preflight()).toEqual(before);
    const response = await sendCors('POST');
    expect(response.headers.get('access-control-allow-origin')).toBe(allowedOrigin);
    expect(await response.json()).toMatchObject({
      code: 'not-ready',
      detail: 'The node is not responding. Try again.',
    });
  } finally {
    abort.abort();
    renameSync(`${socket}-away`, socket);
    await Promise.all(waiting);
  }
});

describe('an expired API key', () => {
  it('is rejected by every worker as soon as its expiry is committed, and its streams end', async () => {
    const [project, { url }] = [await fixture.world().aProject(), fixture.node];
    await fixture.world().aConfig(project, await fixture.world().aSchema(true), 'app', 1);
    const rotateKey = async (gracePeriodSeconds: number): Promise<string> => {
      const rotation = fixture
        .world()
        .asAdmin('post', `/v1/projects/${project.id}/api-key/regenerate?accept=key-in-use`);
      return (await rotation.send({ gracePeriodSeconds }).expect(200)).body.apiKey as string;
    };
    // Each request uses a new connection, so that both workers are exercised.
    const statuses = (apiKey: string) =>
      Promise.all(Array.from({ length: 8 }, () => send(`${url}/v1/read/${apiKey}/app`).then(({ status }) => status)));
    const next = await rotateKey(3600);
    expect(new Set(await statuses(project.apiKey))).toEqual(new Set([200]));
    const stream = await EventStream.open(`${url}/v1/watch/${next}`);
    await rotateKey(1);
    await stream.closed;
    expect(new Set(await statuses(next))).toEqual(new Set([401]));
  });
});

describe('workers forward all reads', () => {
  it('if the node has a read rate limit', async () => {
    const limited = await NodeWithWorkers.start({ READ_WORKERS: '1', RATE_LIMIT_READ: '5' });
    try {
      const from = await limited.servedCount();
      const statuses: number[] = [];
      for (let n = 0; n < 6; n++) statuses.push((await send(limited.url)).status);
      expect(statuses).toEqual([...Array<number>(5).fill(200), 429]);
      await limited.servedNoMore(from);
    } finally {
      await limited.close();
    }
  });

  it("with the client's address if the node has a per-address rate limit", async () => {
    const limited = await NodeWithWorkers.start({ READ_WORKERS: '1', RATE_LIMIT_ADDRESS: '40' });
    try {
      const from = await limited.servedCount();
      const statuses: number[] = [];
      for (let n = 0; n <= 40; n++) statuses.push((await send(limited.url, { localAddress: '127.0.0.9' })).status);
      expect(statuses).toEqual([...Array<number>(40).fill(200), 429]);
      expect((await send(limited.url, { localAddress: '127.0.0.8' })).status).toBe(200);
      await limited.servedNoMore(from);
    } finally {
      await limited.close();
    }
  });
});

describe('workers behind a proxy', () => {
  it('trust its X-Forwarded-Proto, as the node does', async () => {
    const proxied = await NodeWithWorkers.start({ READ_WORKERS: '1', TRUST_PROXY: 'loopback' });
    try {
      const { fastLikeSlow } = pathAssertions(proxied);
      const read = (query = '') =>
        proxied
          .world()
          .http('get', `/v1/read/${proxied.project().apiKey}/app${query}`)
          .set('X-Forwarded-Proto', 'https');
      const response = await fastLikeSlow(read, () => read('?raw=false'));
      expect(response.headers).toHaveProperty('strict-transport-security');
    } finally {
      await proxied.close();
    }
  });
});
