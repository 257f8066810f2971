import { checkCertificateDates } from '@config-guardian/raft-node';
import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ownRaftAddress } from '../settings/cluster-settings';
import { SETTINGS, type Settings } from '../settings/settings';
import { InvalidSettingError } from '../settings/setting';
import { findServerUsageProblem } from './key-pair';
import { apiUse, peerUse } from './key-pair-uses';
import { ReloadingKeyPair } from './reloading-key-pair';
import { bundleExpiryOf } from './trust-expiry';

/**
 * Rejects a peer certificate with which no peer could connect to this node. Called only when a node starts: offline
 * commands need no valid certificate.
 */
export async function requireValidPeerCertificate(settings: Settings): Promise<void> {
  const { raftTlsCert: cert, raftTlsKey: key, raftTlsCa: ca, clusterSecrets } = settings;
  if (clusterSecrets === null || cert === null || key === null || ca === null) return;
  const validityProblem = checkCertificateDates(cert.text);
  if (validityProblem !== undefined)
    throw new InvalidSettingError(
      'RAFT_TLS_CERT',
      `a certificate that ${validityProblem}`,
      'a currently valid certificate',
    );
  const address = ownRaftAddress(settings);
  const problem = await peerUse(address).findProblem({ cert: cert.text, key: key.text, ca: ca.text });
  if (problem !== undefined)
    throw new InvalidSettingError(
      'RAFT_TLS_CERT',
      `a certificate that peers would reject: ${problem}`,
      `a certificate for the host of ${address} that allows serverAuth and clientAuth, followed by any ` +
        'intermediates, from an unexpired CA in RAFT_TLS_CA',
    );
}

/** This node's API and peer certificates, if configured. */
@Injectable()
export class Certificates implements OnApplicationBootstrap, OnModuleDestroy {
  readonly api: ReloadingKeyPair | undefined;
  readonly peers: ReloadingKeyPair | undefined;

  constructor(
    @Inject(SETTINGS) settings: Settings,
    private readonly logger: PinoLogger,
  ) {
    const log = { info: (text: string) => logger.info(text), error: (text: string) => logger.error(text) };
    const { tlsCert, tlsKey, adminTlsCa, raftTlsCert, raftTlsKey, raftTlsCa, clusterSecrets } = settings;
    if (tlsCert !== null && tlsKey !== null)
      this.api = new ReloadingKeyPair(
        apiUse,
        { cert: tlsCert, key: tlsKey, ...(adminTlsCa && { ca: adminTlsCa }) },
        log,
      );
    if (clusterSecrets !== null && raftTlsCert !== null && raftTlsKey !== null && raftTlsCa !== null) {
      const sources = { cert: raftTlsCert, key: raftTlsKey, ca: raftTlsCa };
      this.peers = new ReloadingKeyPair(peerUse(ownRaftAddress(settings)), sources, log);
    }
  }

  /** When ADMIN_TLS_CA stops verifying any client certificate, in milliseconds since the epoch. */
  get adminCaExpiresAt(): number | undefined {
    const bundle = this.api?.current.ca;
    return bundle === undefined ? undefined : bundleExpiryOf(bundle);
  }

  onApplicationBootstrap(): void {
    if (this.api) this.#logApiProblem(this.api.current.cert);
    this.api?.start();
    this.peers?.start();
  }

  onModuleDestroy(): void {
    this.api?.stop();
    this.peers?.stop();
  }

  /** A bad API certificate does not stop the node, because the cluster may need its vote. */
  #logApiProblem(cert: string): void {
    const validityProblem = checkCertificateDates(cert);
    const problem = validityProblem === undefined ? findServerUsageProblem(cert) : `it ${validityProblem}`;
    if (problem !== undefined)
      this.logger.error(
        `TLS_CERT: clients will reject the certificate, because ${problem}; replace the files (no restart needed)`,
      );
  }
}
