import type { PeerIdentity } from '@config-guardian/raft-node';
import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { Readiness } from '../../common/readiness';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { lostDiskMessage } from '../../storage/consensus/peers/log-bootstrap';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { projects } from '../../access/projects/projects.table';

/** Well above the two-second interval at which members redial a lost peer. */
const quietPeriodMs = 10_000;

/**
 * Stops serving while members of another cluster keep connecting to this node.
 * A member that starts with an empty disk while its peers are down forms a cluster of its own, and would reject the API
 * keys of all the real cluster's clients. A node that has peers or projects is in use, so it keeps serving regardless.
 */
@Injectable()
export class ForeignClusterGuard implements OnModuleInit, OnModuleDestroy {
  /** Resumes serving once no foreign peer has connected for `quietPeriodMs`. */
  #quietTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.network.onForeignPeer((peer) => this.#onForeignPeer(peer));
  }

  onModuleDestroy(): void {
    clearTimeout(this.#quietTimer);
  }

  #onForeignPeer(peer: PeerIdentity): void {
    if (!this.node.isStarted || this.#isInUse) return;
    const reason = lostDiskMessage(peer);
    if (this.#quietTimer === undefined) this.logger.error(reason);
    this.readiness.setSuspended(`${reason}.`);
    clearTimeout(this.#quietTimer);
    this.#quietTimer = setTimeout(() => {
      this.#quietTimer = undefined;
      this.readiness.setSuspended(null);
    }, quietPeriodMs).unref();
  }

  get #isInUse(): boolean {
    return this.node.log.status().members.length > 1 || this.node.machine.state.of(projects).size > 0;
  }
}
