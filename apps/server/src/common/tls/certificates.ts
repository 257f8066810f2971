import { checkCertificateDates } from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { SETTINGS } from '../settings/settings';
import type { Settings } from '../settings/settings';
import { InvalidSettingError } from '../settings/setting';
import { isSignedBy } from './key-pair';
import { ReloadingKeyPair } from './reloading-key-pair';

/**
 * Rejects a peer certificate that is expired or not yet valid, because no peer would connect to this node. Called only
 * when a node starts: offline commands need no valid certificate.
 */
export function requireValidPeerCertificate({ raftTlsCert: cert }: Pick<Settings, 'raftTlsCert'>): void {
  const validityProblem = cert && checkCertificateDates(cert.text);
  if (validityProblem)
    throw new InvalidSettingError(
      'RAFT_TLS_CERT',
      `a certificate that ${validityProblem}`,
      'a currently valid certificate',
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
        'TLS_CERT',
        { cert: tlsCert, key: tlsKey, ...(adminTlsCa && { ca: adminTlsCa }) },
        log,
      );
    if (clusterSecrets !== null && raftTlsCert !== null && raftTlsKey !== null && raftTlsCa !== null) {
      const sources = { cert: raftTlsCert, key: raftTlsKey, ca: raftTlsCa };
      this.peers = new ReloadingKeyPair('RAFT_TLS_CERT', sources, log);
    }
  }

  onApplicationBootstrap(): void {
    this.#logProblems();
    this.api?.start();
    this.peers?.start();
  }

  onModuleDestroy(): void {
    this.api?.stop();
    this.peers?.stop();
  }

  /** Logs problems that stop others from connecting, but do not stop this node from running. */
  #logProblems(): void {
    const validityProblem = this.api && checkCertificateDates(this.api.current.cert);
    if (validityProblem !== undefined)
      this.logger.error(
        `TLS_CERT: the certificate ${validityProblem}, so clients will reject it; replace the files (no restart needed)`,
      );
    const { cert, ca } = this.peers?.current ?? {};
    if (cert !== undefined && ca !== undefined && !isSignedBy(cert, ca))
      this.logger.error(
        'RAFT_TLS_CA: none of these CAs signed RAFT_TLS_CERT, so nodes that use the same CAs will reject this node',
      );
  }
}
