import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { setTimeout as delay } from 'node:timers/promises';
import { Readiness } from '../../common/readiness';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';

const drainMethod = 'cluster/drain';
const peerTimeoutMs = 5_000;

interface DrainRequest {
  /** The node becomes ready again after this time, so that a removal that fails does not keep it out of service. */
  readonly expiresInMs: number;
}

/**
 * Takes a node out of its load balancers before it is removed. A removed node has to reject requests immediately,
 * because its state no longer follows the log, but a load balancer needs several probes to notice that.
 */
@Injectable()
export class RemovalDrain implements OnModuleInit {
  #expiryTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'removalDrainMs' | 'requestTimeoutMs'>,
  ) {}

  onModuleInit(): void {
    this.network.on(drainMethod, (body) => this.#startDraining(body as DrainRequest));
  }

  /** Resolves once the node has drained. It does not wait for a node that is down, or too old to drain. */
  async drain(nodeId: string): Promise<void> {
    const { removalDrainMs, requestTimeoutMs } = this.settings;
    const request = { expiresInMs: peerTimeoutMs + removalDrainMs + requestTimeoutMs };
    if (await this.#requestDrain(nodeId, request)) await delay(removalDrainMs, undefined, { ref: false });
  }

  async #requestDrain(nodeId: string, request: DrainRequest): Promise<boolean> {
    try {
      if (nodeId === this.network.identity.nodeId) this.#startDraining(request);
      else await this.network.request(nodeId, drainMethod, request, peerTimeoutMs);
      return true;
    } catch {
      return false;
    }
  }

  #startDraining({ expiresInMs }: DrainRequest): void {
    this.readiness.setDraining(true);
    clearTimeout(this.#expiryTimer);
    this.#expiryTimer = setTimeout(() => this.readiness.setDraining(false), expiresInMs).unref();
  }
}
