import type { PinoLogger } from 'nestjs-pino';
import { anAuthority } from '../../../../../libs/raft-node/test/a-certificate';
import { parseEnvironment } from '../settings/env';
import { Certificates, requireTimelyCertificate } from './certificates';

const [peers, others] = [anAuthority('the peers'), anAuthority('others')];
const host = '127.0.0.1';
const expired = { until: '20210101000000Z' };
const early = { from: '20980101000000Z' };

const forPeers = ({ cert, key, ca }: ReturnType<typeof peers.issue>, authorities = ca) =>
  parseEnvironment({
    CLUSTER_SECRET: 'a secret of more than sixteen characters',
    ...{ RAFT_TLS_CERT: cert, RAFT_TLS_KEY: key, RAFT_TLS_CA: authorities },
  });
const forClients = ({ cert, key }: ReturnType<typeof peers.issue>) =>
  parseEnvironment({ TLS_CERT: cert, TLS_KEY: key });

/** Returns the certificate errors that a node logs at startup. */
function told(environment: ReturnType<typeof parseEnvironment>): readonly string[] {
  const errors: string[] = [];
  const logger = { info: () => undefined, error: (text: string) => errors.push(text) } as unknown as PinoLogger;
  const certificates = new Certificates(environment, logger);
  certificates.onApplicationBootstrap();
  certificates.onModuleDestroy();
  return errors;
}

describe('certificates at startup', () => {
  it.each([
    ['has expired', expired, 'expired on 2021-01-01T00:00:00.000Z'],
    ['is not yet valid', early, 'is not valid before 2098-01-01T00:00:00.000Z'],
  ])('abort startup if the peer certificate %s, and log an error for the API certificate', (_, time, says) => {
    expect(() => requireTimelyCertificate(forPeers(peers.issue(host, time)))).toThrow(
      `RAFT_TLS_CERT: got a certificate that ${says}; expected a currently valid certificate`,
    );
    expect(told(forClients(peers.issue(host, time)))).toEqual([
      expect.stringContaining(`TLS_CERT: the certificate ${says}`),
    ]);
  });

  it('log an error if the peer certificate is not signed by a configured CA', () => {
    const own = peers.issue(host);
    expect(told(forPeers(own, others.ca))).toEqual([expect.stringMatching(/^RAFT_TLS_CA: none of these CAs signed/)]);
    expect(told(forPeers(own, others.ca + own.ca))).toEqual([]);
  });

  it('report a key that does not match its certificate', () => {
    const { cert } = peers.issue(host);
    expect(() => forClients({ ...peers.issue(host), cert })).toThrow(
      /^TLS_CERT: .*the key does not match the certificate/,
    );
  });
});
