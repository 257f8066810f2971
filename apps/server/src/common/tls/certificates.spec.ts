import type { PinoLogger } from 'nestjs-pino';
import { aCertificateAuthority } from '../../../../../libs/raft-node/test/test-certificates';
import { parseSettings } from '../settings/settings';
import { Certificates, requireValidPeerCertificate } from './certificates';

const [peers, others] = [aCertificateAuthority('the peers'), aCertificateAuthority('others')];
const host = '127.0.0.1';
const expired = { until: '20210101000000Z' };
const intermediate = peers.intermediate('an intermediate');
const notYetValid = { from: '20980101000000Z' };

const peerSettings = ({ cert, key, ca }: ReturnType<typeof peers.issue>, cas = ca) =>
  parseSettings({
    CLUSTER_SECRET: 'a secret of more than sixteen characters',
    RAFT_TLS_CERT: cert,
    RAFT_TLS_KEY: key,
    RAFT_TLS_CA: cas,
  });
const withChain = (pair: ReturnType<typeof peers.issue>) => ({ ...pair, cert: pair.cert + pair.ca });
const apiSettings = ({ cert, key }: ReturnType<typeof peers.issue>) => parseSettings({ TLS_CERT: cert, TLS_KEY: key });

/** Returns the certificate errors that a node logs at startup. */
function loggedErrors(settings: ReturnType<typeof parseSettings>): readonly string[] {
  const errors: string[] = [];
  const logger = { info: () => undefined, error: (text: string) => errors.push(text) } as unknown as PinoLogger;
  const certificates = new Certificates(settings, logger);
  certificates.onApplicationBootstrap();
  certificates.onModuleDestroy();
  return errors;
}

describe('certificates at startup', () => {
  it.each([
    ['has expired', expired, 'expired on 2021-01-01T00:00:00.000Z'],
    ['is not yet valid', notYetValid, 'is not valid before 2098-01-01T00:00:00.000Z'],
  ])(
    'abort startup if the peer certificate %s, and log an error for the API certificate',
    async (_, validity, reason) => {
      await expect(requireValidPeerCertificate(peerSettings(peers.issue(host, validity)))).rejects.toThrow(
        `RAFT_TLS_CERT: got a certificate that ${reason}; expected a currently valid certificate`,
      );
      expect(loggedErrors(apiSettings(peers.issue(host, validity)))).toEqual([
        expect.stringContaining(`TLS_CERT: clients will reject the certificate, because it ${reason}`),
      ]);
    },
  );

  it.each([
    ['lacks clientAuth', peers.issue(host, { usages: ['serverAuth'] }), peers.ca, /does not allow clientAuth/],
    ['lacks serverAuth', peers.issue(host, { usages: ['clientAuth'] }), peers.ca, /does not allow serverAuth/],
    ['is from another CA', others.issue(host), peers.ca, /unable to verify the first certificate/],
    ['lacks its intermediate', intermediate.issue(host), peers.ca, /unable to verify the first certificate/],
    ['is for another host', peers.issue('10.0.0.2'), peers.ca, /127.0.0.1 is not in the cert's list: 10.0.0.2/],
    ['has an expired CA', peers.issue(host), peers.renew(expired), /certificate has expired/],
  ])('abort startup with the cause if the peer certificate %s', async (_, pair, cas, cause) => {
    await expect(requireValidPeerCertificate(peerSettings(pair, cas))).rejects.toThrow(cause);
  });

  it.each([
    ['both key usages', peers.issue(host, { usages: ['serverAuth', 'clientAuth'] }), peers.ca],
    ['its intermediate', withChain(intermediate.issue(host)), peers.ca],
    ['a bundle that also has an expired CA', peers.issue(host), others.renew(expired) + peers.ca],
  ])('accept a peer certificate with %s', async (_, pair, cas) => {
    await expect(requireValidPeerCertificate(peerSettings(pair, cas))).resolves.toBeUndefined();
  });

  it('verify the peer certificate against the advertised host name', async () => {
    const settings = peerSettings(peers.issue('node-1.test'));
    await requireValidPeerCertificate({ ...settings, raftAdvertise: 'node-1.test:7400' });
    await expect(requireValidPeerCertificate({ ...settings, raftAdvertise: 'node-2.test:7400' })).rejects.toThrow(
      /^RAFT_TLS_CERT: got a certificate that peers would reject: .*DNS:node-1.test.*host of node-2.test:7400/,
    );
  });

  it('log an error if the API certificate is not for servers', () => {
    expect(loggedErrors(apiSettings(peers.issue(host, { usages: ['clientAuth'] })))).toEqual([
      expect.stringContaining('its key usage does not allow serverAuth'),
    ]);
    expect(loggedErrors(apiSettings(peers.issue(host)))).toEqual([]);
  });

  it('report a key that does not match its certificate', () => {
    const { cert } = peers.issue(host);
    expect(() => apiSettings({ ...peers.issue(host), cert })).toThrow(
      /^TLS_CERT: .*the key does not match the certificate/,
    );
  });
});

describe('the expiry time', () => {
  const until = (year: number) => ({ until: `${year}0101000000Z` });
  const yearOf = (time: number | undefined): number => new Date(time!).getUTCFullYear();
  const certificatesOf = (settings: ReturnType<typeof parseSettings>) => new Certificates(settings, {} as PinoLogger);
  const shortLived = peers.intermediate('a short-lived intermediate', until(2090));

  it.each([
    ['its own, if the CA lasts longer', peers.issue(host, until(2090)), peers.ca],
    ["its CA's, if that is earlier", peers.issue(host), peers.renew(until(2090))],
    ["an intermediate's in the chain", withChain(shortLived.issue(host)), peers.ca],
    ["an intermediate's in the bundle", shortLived.issue(host), shortLived.ca + peers.ca],
    ["the root's behind an intermediate", withChain(intermediate.issue(host)), peers.renew(until(2090))],
    ["the trusted root's, not that of a copy in the chain", withChain(peers.issue(host)), peers.renew(until(2090))],
    ["not another CA's in the bundle", peers.issue(host, until(2090)), others.renew(until(2080)) + peers.ca],
    ["the renewed CA's", peers.issue(host), peers.renew(until(2080)) + peers.renew(until(2090))],
  ])('of a peer certificate is %s', (_, pair, cas) => {
    expect(yearOf(certificatesOf(peerSettings(pair, cas)).peers?.expiresAt)).toBe(2090);
  });

  it('of ADMIN_TLS_CA is that of its last CA, and does not affect the API certificate', () => {
    const { cert, key } = peers.issue(host, until(2095));
    const bundle = others.renew(until(2080)) + peers.renew(until(2090));
    const { api, adminCaExpiresAt } = certificatesOf(
      parseSettings({ TLS_CERT: cert, TLS_KEY: key, ADMIN_TLS_CA: bundle }),
    );
    expect([yearOf(api?.expiresAt), yearOf(adminCaExpiresAt)]).toEqual([2095, 2090]);
  });
});
