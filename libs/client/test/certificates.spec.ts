import { anAuthority } from '../../raft-node/test/a-certificate';
import { ClientWorld } from './client-of-test';

const [servers, services] = [anAuthority('servers'), anAuthority('services')];

describe('connecting to a node or proxy that requires a client certificate', () => {
  const world = new ClientWorld();
  beforeAll(async () => {
    const asking = { requestCert: true, rejectUnauthorized: true, ca: services.ca };
    await world.node({ app: 1 }, { ...servers.issue('127.0.0.1'), ...asking });
  });
  afterAll(() => world.end());

  it('presents the certificate from the options', async () => {
    const config = await world.connect({ tls: { ...services.issue('checkout'), ca: servers.ca } });
    expect(config.get('app')).toBe(1);
  });

  it.each([
    ['no certificate', {}],
    ['a certificate from another CA', servers.issue('checkout')],
  ])('is rejected with %s', async (_what, own) => {
    const passing = setInterval(() => world.clock.advance(100), 1);
    await expect(world.connect({ tls: { ...own, ca: servers.ca } })).rejects.toThrow(
      'Could not load the configs from any node',
    );
    clearInterval(passing);
  });
});
