import type { ScriptedNode } from '../../../libs/client/test/scripted-node';
import { ScriptedProxy } from '../../../libs/client/test/scripted-proxy';
import { aCertificateAuthority } from '../../../libs/raft-node/test/test-certificates';
import type { Variables } from '../protocol';
import { advanceUntil, reportsTo, restartDriver, sdk, startNode, until, writeFile } from '../scenario';

const serverCa = aCertificateAuthority('servers');
const clientCa = aCertificateAuthority('services');
const serverTls = serverCa.issue('127.0.0.1');
const mutualTls = { ...serverTls, requestCert: true, rejectUnauthorized: true, ca: clientCa.ca };

const trust = (ca = serverCa.ca): Variables => ({ CG_CA: writeFile('ca.pem', ca) });
const present = ({ cert, key }: typeof serverTls): Variables => ({
  CG_CERT: writeFile('cert.pem', cert),
  CG_CERT_KEY: writeFile('key.pem', key),
});

async function expectChangeAndGoodbye(node: ScriptedNode): Promise<void> {
  node.change({ app: 2 });
  await until(async () => (await sdk.get('app')) === 2);
  await sdk.close();
  expect(reportsTo(node, 'applied')).toContainEqual(expect.objectContaining({ leaving: true }));
}

it.each(['/config', '/config/'])('keeps the prefix %s of a URL', async (prefix) => {
  const node = await startNode({ app: 1 });
  node.prefix = '/config';
  await sdk.connect({ urls: [node.url + prefix] });
  await expectChangeAndGoodbye(node);
});

it('does not follow a redirect, which would reveal the API key', async () => {
  const [redirecting, node, target] = [await startNode(), await startNode({ app: 1 }), await startNode()];
  redirecting.gatewayResponse = { status: 307, type: 'text/plain', body: '', location: `${target.url}/v1/read` };
  await sdk.connect({ urls: [redirecting.url, node.url] });
  expect(target.requests).toEqual([]);
});

describe('TLS', () => {
  it('trusts a private CA, and presents a client certificate', async () => {
    const node = await startNode({ app: 1 }, mutualTls);
    await sdk.connect({}, { ...trust(), ...present(clientCa.issue('shop')) });
    await expectChangeAndGoodbye(node);
  });

  it.each([
    ['has a certificate of another CA', clientCa.issue('127.0.0.1')],
    ['has a certificate for another host', serverCa.issue('other.test')],
    ['requires a client certificate', mutualTls],
  ])('skips a node that %s', async (_, tls) => {
    const skipped = await startNode({ app: 0 }, tls);
    await startNode({ app: 1 }, serverTls);
    await sdk.connect({}, trust());
    expect(await sdk.get('app')).toBe(1);
    expect(skipped.requests).toEqual([]);
  });

  it('reads rotated files for a new connection', async () => {
    const nextCa = aCertificateAuthority('next');
    const node = await startNode({ app: 1 }, mutualTls);
    const rotated = await startNode({ app: 1 }, { ...mutualTls, ...nextCa.issue('127.0.0.1') });
    await sdk.connect({}, { ...trust(), ...present(clientCa.issue('shop')) });
    trust(nextCa.ca);
    present(nextCa.issue('shop'));
    rotated.change({ app: 2 });
    node.mode = 'resetting';
    node.endStreams();
    await advanceUntil(async () => (await sdk.get('app')) === 2, 200);
  });
});

describe('a forward proxy', () => {
  let proxy: ScriptedProxy;
  beforeEach(async () => {
    proxy = await ScriptedProxy.start();
  });
  afterEach(() => proxy.close());

  const credentials = `Basic ${Buffer.from('shop:p@ss').toString('base64')}`;

  it('relays HTTP requests', async () => {
    const node = await startNode({ app: 1 });
    await sdk.connect({ proxy: `http://shop:p%40ss@${proxy.host}` });
    await expectChangeAndGoodbye(node);
    expect([...new Set(proxy.requests)]).toEqual([
      `GET ${node.url}/v1/read`,
      `GET ${node.url}/v1/watch`,
      `POST ${node.url}/v1/watch/applied`,
    ]);
    expect([...proxy.credentials]).toEqual([credentials]);
  });

  it('comes from HTTP_PROXY, for a host that is not in NO_PROXY', async () => {
    // Go reads these variables once per process.
    await restartDriver();
    const node = await startNode({ app: 1 });
    // Only the proxy resolves this name.
    const urls = [`http://node.test:${node.port}`];
    await sdk.connect({ urls }, { HTTP_PROXY: `http://${proxy.host}`, NO_PROXY: 'other.test' });
    await expectChangeAndGoodbye(node);
  });

  it('tunnels HTTPS, and its credentials do not reach the node', async () => {
    const node = await startNode({ app: 1 }, mutualTls);
    await sdk.connect(
      { proxy: `http://shop:p%40ss@${proxy.host}` },
      { ...trust(), ...present(clientCa.issue('shop')) },
    );
    await expectChangeAndGoodbye(node);
    expect([...new Set(proxy.requests)]).toEqual([`CONNECT 127.0.0.1:${node.port}`]);
    expect([...proxy.credentials]).toEqual([credentials]);
    expect(node.requests.filter(({ headers }) => 'proxy-authorization' in headers)).toEqual([]);
  });
});
