import type { PinoLogger } from 'nestjs-pino';
import { aCertificateAuthority } from '../../../../../libs/raft-node/test/test-certificates';
import { parseSettings } from '../settings/settings';
import { Certificates, requireValidPeerCertificate } from './certificates';

const [peers, others] = [aCertificateAuthority('the peers'), aCertificateAuthority('others')];
const host = '127.0.0.1';
const expired = { until: '20210101000000Z' };
const notYetValid = { from: '20980101000000Z' };

const peerSettings = ({ cert, key, ca }: ReturnType<typeof peers.issue>, cas = ca) =>
  parseSettings({
    CLUSTER_SECRET: 'a secret of more than sixteen characters',
    RAFT_TLS_CERT: cert,
    RAFT_TLS_KEY: key,
    RAFT_TLS_CA: cas,
  });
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
  ])('abort startup if the peer certificate %s, and log an error for the API certificate', (_, validity, reason) => {
    expect(() => requireValidPeerCertificate(peerSettings(peers.issue(host, validity)))).toThrow(
      `RAFT_TLS_CERT: got a certificate that ${reason}; expected a currently valid certificate`,
    );
    expect(loggedErrors(apiSettings(peers.issue(host, validity)))).toEqual([
      expect.stringContaining(`TLS_CERT: the certificate ${reason}`),
    ]);
  });

  it('log an error if the peer certificate is not signed by a configured CA', () => {
    const ownPair = peers.issue(host);
    expect(loggedErrors(peerSettings(ownPair, others.ca))).toEqual([
      expect.stringMatching(/^RAFT_TLS_CA: none of these CAs signed/),
    ]);
    expect(loggedErrors(peerSettings(ownPair, others.ca + ownPair.ca))).toEqual([]);
  });

  it('report a key that does not match its certificate', () => {
    const { cert } = peers.issue(host);
    expect(() => apiSettings({ ...peers.issue(host), cert })).toThrow(
      /^TLS_CERT: .*the key does not match the certificate/,
    );
  });
});
