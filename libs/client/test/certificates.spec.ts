import { anAuthority } from '../../raft-node/test/a-certificate';
import { ClientFixture } from './client-fixture';

const [servers, services] = [anAuthority('servers'), anAuthority('services')];

describe('connecting to a node or proxy that requires a client certificate', () => {
  const world = new ClientFixture();
  beforeAll(async () => {
    const mutualTls = { requestCert: true, rejectUnauthorized: true, ca: services.ca };
    await world.node({ app: 1 }, { ...servers.issue('127.0.0.1'), ...mutualTls });
  });
  afterAll(() => world.end());

  it('presents the certificate from the options', async () => {
    const config = await world.connect({ tls: { ...services.issue('checkout'), ca: servers.ca } });
    expect(config.get('app')).toBe(1);
  });

  it.each([
    ['no certificate', {}],
    ['a certificate from another CA', servers.issue('checkout')],
  ])('is rejected with %s', async (_description, credentials) => {
    const ticker = setInterval(() => world.clock.advance(100), 1);
    await expect(world.connect({ tls: { ...credentials, ca: servers.ca } })).rejects.toThrow(
      'Could not load the configs from any node',
    );
    clearInterval(ticker);
  });
});
