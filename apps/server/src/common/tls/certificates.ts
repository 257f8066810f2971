import { untimelyCertificate } from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ENVIRONMENT } from '../settings/env';
import type { Environment } from '../settings/env';
import { WrongSetting } from '../settings/setting';
import { isSignedBy } from './key-pair';
import { ReloadedKeyPair } from './reloaded-key-pair';

/**
 * Checked only when starting a node, because no peer would connect to it. Offline commands need no valid certificate.
 */
export function requireTimelyCertificate({ raftTlsCert: cert }: Pick<Environment, 'raftTlsCert'>): void {
  const untimely = cert && untimelyCertificate(cert.text);
  if (untimely)
    throw new WrongSetting('RAFT_TLS_CERT', `a certificate that ${untimely}`, 'a currently valid certificate');
}

/** This node's API and peer certificates, if configured. */
@Injectable()
export class Certificates implements OnApplicationBootstrap, OnModuleDestroy {
  readonly api: ReloadedKeyPair | undefined;
  readonly peers: ReloadedKeyPair | undefined;

  constructor(
    @Inject(ENVIRONMENT) environment: Environment,
    private readonly logger: PinoLogger,
  ) {
    const log = { info: (text: string) => logger.info(text), error: (text: string) => logger.error(text) };
    const { tlsCert, tlsKey, adminTlsCa, raftTlsCert, raftTlsKey, raftTlsCa, clusterSecrets } = environment;
    if (tlsCert !== null && tlsKey !== null)
      this.api = new ReloadedKeyPair(
        'TLS_CERT',
        { cert: tlsCert, key: tlsKey, ...(adminTlsCa && { ca: adminTlsCa }) },
        log,
      );
    if (clusterSecrets !== null && raftTlsCert !== null && raftTlsKey !== null && raftTlsCa !== null) {
      const parts = { cert: raftTlsCert, key: raftTlsKey, ca: raftTlsCa };
      this.peers = new ReloadedKeyPair('RAFT_TLS_CERT', parts, log);
    }
  }

  onApplicationBootstrap(): void {
    this.#tellFaults();
    this.api?.start();
    this.peers?.start();
  }

  onModuleDestroy(): void {
    this.api?.stop();
    this.peers?.stop();
  }

  /** Logs problems that stop others from connecting, but do not stop this node from running. */
  #tellFaults(): void {
    const untimely = this.api && untimelyCertificate(this.api.current.cert);
    if (untimely !== undefined)
      this.logger.error(
        `TLS_CERT: the certificate ${untimely}, so clients will reject it; replace the files (no restart needed)`,
      );
    const { cert, ca } = this.peers?.current ?? {};
    if (cert !== undefined && ca !== undefined && !isSignedBy(cert, ca))
      this.logger.error(
        'RAFT_TLS_CA: none of these CAs signed RAFT_TLS_CERT, so nodes that use the same CAs will reject this node',
      );
  }
}
