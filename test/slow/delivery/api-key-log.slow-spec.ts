import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { eventually } from '../../support/common/eventually';
import { requestsWithApiKey } from '../../support/delivery/api-key-requests';
import { NodeWithWorkers } from '../../support/delivery/node-with-workers';
import type { PlainRequest } from '../../support/http/plain-request';

const trustedProxy = '127.0.0.1';

/** Adds the forms of a read that take other paths through the node. A long poll after index 0 returns immediately. */
function withVariants(plain: PlainRequest): readonly PlainRequest[] {
  if (plain.method !== 'get') return [plain];
  const withHeader = (name: string, value: string) => ({ ...plain, headers: { ...plain.headers, [name]: value } });
  const isSingleConfig = /^\/v1\/read\/.*app$/.test(plain.path);
  return [
    plain,
    { ...plain, method: 'head' },
    { ...plain, path: `${plain.path}?consistency=local` },
    withHeader('If-None-Match', '*'),
    // The fast path leaves a request with a body to Express.
    withHeader('Content-Length', '0'),
    ...(isSingleConfig ? [{ ...plain, path: `${plain.path}?waitIndex=0` }] : []),
  ];
}

describe.each(['0', '2'])('the log of a node with %s read workers', (workerCount) => {
  let fixture: NodeWithWorkers;
  const apiKeys = new Map<string, string>();
  const openResponses: IncomingMessage[] = [];
  let addressCount = 0;

  beforeAll(async () => {
    fixture = await NodeWithWorkers.start({ READ_WORKERS: workerCount, LOG_LEVEL: 'info', TRUST_PROXY: trustedProxy });
    await fixture.aConfig('notes.txt', 'text');
    apiKeys.set('default', fixture.project().apiKey);
    apiKeys.set('orders', await fixture.world().anApiKey(fixture.project(), 'orders'));
  });
  afterAll(async () => {
    for (const response of openResponses) response.destroy();
    await fixture.close();
  });

  /** Resolves with the status. A stream stays open, so its line cannot come from its end. */
  async function send({ method, path, headers, body }: PlainRequest, forwardedFor: string, from = trustedProxy) {
    const allHeaders = { ...headers, 'X-Forwarded-For': forwardedFor };
    const outgoing = request(fixture.node.url, { method, path, headers: allHeaders, localAddress: from, agent: false });
    const [response] = (await once(outgoing.end(body), 'response')) as [IncomingMessage];
    openResponses.push(response.resume());
    return response.statusCode;
  }

  const findLine = (address: string): unknown =>
    fixture.node.output
      .split('\n')
      .slice(0, -1)
      .filter((line) => line.includes(`"address":"${address}"`) && line.includes('"API key used"'))
      .map((line) => JSON.parse(line) as unknown)[0];

  it.each(['default', 'orders'])('has the key %s and the address of every kind of request', async (apiKeyName) => {
    const apiKey = apiKeys.get(apiKeyName) ?? '';
    const requestsByAddress = new Map<string, PlainRequest>();
    const statuses = new Set<number | undefined>();
    for (const plain of requestsWithApiKey(apiKey).flatMap(withVariants)) {
      const address = `2001:db8::${++addressCount}`;
      requestsByAddress.set(address, plain);
      statuses.add(await send(plain, address));
    }
    expect([...statuses].sort()).toEqual([200, 204, 304]);

    await eventually('every request is logged', (seen) => {
      const unlogged = [...requestsByAddress].filter(([address]) => findLine(address) === undefined);
      return seen(unlogged).length === 0;
    });
    const key = { projectId: fixture.project().id, apiKeyName, apiKeyHint: apiKey.slice(-4) };
    for (const address of requestsByAddress.keys()) expect(findLine(address)).toMatchObject(key);
    expect((await fixture.servedCount()) > 0).toBe(workerCount !== '0');
  });

  it('ignores X-Forwarded-For from a client that is not a trusted proxy', async () => {
    for (const [position, apiKey] of [...apiKeys.values()].entries()) {
      const address = `127.0.0.${2 + position}`;
      await send({ method: 'get', path: `/v1/read/${apiKey}/app` }, '198.51.100.1', address);
      await eventually(`${address} is logged`, () => findLine(address));
    }
    expect(findLine('198.51.100.1')).toBeUndefined();
  });

  it('never has a key, even one that a client sends as its address', async () => {
    await send({ method: 'get', path: new URL(fixture.url).pathname }, fixture.project().apiKey);
    await eventually('the read is logged', () => findLine('unknown'));
    // Streams are logged again when they end.
    await fixture.node.stop();
    for (const apiKey of apiKeys.values()) {
      expect(fixture.node.output).not.toContain(apiKey.slice(-20));
      expect(fixture.node.output).not.toContain(btoa(`user:${apiKey}`));
    }
  });
});
