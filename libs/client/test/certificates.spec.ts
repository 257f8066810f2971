import { aCertificateAuthority } from '../../raft-node/test/test-certificates';
import { ClientFixture } from './client-fixture';

const [serverCa, clientCa] = [aCertificateAuthority('servers'), aCertificateAuthority('services')];

describe('connecting to a node or proxy that requires a client certificate', () => {
  const fixture = new ClientFixture();
  beforeAll(async () => {
    const mutualTls = { requestCert: true, rejectUnauthorized: true, ca: clientCa.ca };
    await fixture.startNode({ app: 1 }, { ...serverCa.issue('127.0.0.1'), ...mutualTls });
  });
  afterAll(() => fixture.close());

  it('calls a function for each connection, and retries if it throws or returns outdated certificates', async () => {
    const tls = jest
      .fn(() => ({ ...clientCa.issue('checkout'), ca: serverCa.ca }))
      .mockImplementationOnce(() => {
        throw new Error('the file is being replaced');
      })
      .mockReturnValueOnce(clientCa.issue('checkout'));
    const url = fixture.nodes[0]?.url ?? '';
    const config = await fixture.connect({ tls, urls: [url, url] });
    expect(config.get('app')).toBe(1);
  });

  it.each([
    ['no certificate', {}],
    ['a certificate from another CA', serverCa.issue('checkout')],
  ])('is rejected with %s', async (_description, credentials) => {
    const ticker = setInterval(() => fixture.clock.advance(100), 1);
    await expect(fixture.connect({ tls: { ...credentials, ca: serverCa.ca } })).rejects.toThrow(
      'Could not load the configs from any node',
    );
    clearInterval(ticker);
  });
});
