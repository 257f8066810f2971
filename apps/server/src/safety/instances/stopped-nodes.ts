import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { warmUpMs } from './instance-registry';

/** A node's view of its peers. Its field names are part of the peer protocol. */
interface PeerStates {
  readonly running: readonly string[];
  readonly stopped: readonly (readonly [nodeId: string, stoppedForMs: number])[];
}

const [stopMethod, statesMethod] = ['instances/node-stop', 'instances/node-states'];
const stopTimeoutMs = 300;
const statesTimeoutMs = 2_000;

/**
 * Tracks the nodes that have shut down cleanly, such as scaled-down read replicas. Unlike a node that is cut off, they
 * cannot have instances. The record is in memory, and a restarted node gets it from its peers.
 */
@Injectable()
export class StoppedNodes implements OnModuleInit {
  /** The peers that have connected and not announced a shutdown since. */
  readonly #running = new Set<string>();
  readonly #stoppedAt = new Map<string, number>();

  constructor(private readonly network: PeerNetwork) {}

  onModuleInit(): void {
    // Replicas that share a database leave the cluster when they stop.
    if (!this.network.transport) return;
    this.network.on(stopMethod, (_body, { nodeId }) => {
      this.#running.delete(nodeId);
      this.#stoppedAt.set(nodeId, performance.now());
    });
    this.network.on(statesMethod, (): PeerStates => ({
      running: [...this.#running],
      stopped: Array.from(this.#stoppedAt, ([nodeId, at]) => [nodeId, performance.now() - at]),
    }));
    this.network.onPeer(({ nodeId }) => {
      this.#running.add(nodeId);
      this.#stoppedAt.delete(nodeId);
      void this.#learnFrom(nodeId);
    });
  }

  /** Notifies the peers that this node is shutting down. Its streams must already be closed. */
  async announceStop(): Promise<void> {
    await Promise.allSettled(
      Array.from(this.#running, (id) => this.network.request(id, stopMethod, {}, stopTimeoutMs)),
    );
  }

  /** Omits the nodes that shut down long enough ago for their instances to have reconnected elsewhere. */
  async omitFrom(unreachable: readonly string[], reachable: readonly string[]): Promise<string[]> {
    const isStopped = (id: string): boolean => performance.now() - (this.#stoppedAt.get(id) ?? Infinity) >= warmUpMs;
    // A node may have started again without reaching this one, so every peer has to agree.
    const views = unreachable.some(isStopped) ? await Promise.all(reachable.map((id) => this.#statesAt(id))) : [];
    return unreachable.filter((id) => !isStopped(id) || views.some((view) => view?.running.includes(id) ?? true));
  }

  async #learnFrom(peerId: string): Promise<void> {
    for (const [nodeId, stoppedForMs] of (await this.#statesAt(peerId))?.stopped ?? [])
      if (nodeId !== this.network.identity.nodeId && !this.#running.has(nodeId) && !this.#stoppedAt.has(nodeId))
        this.#stoppedAt.set(nodeId, performance.now() - stoppedForMs);
  }

  #statesAt(nodeId: string): Promise<PeerStates | undefined> {
    return this.network.request<PeerStates>(nodeId, statesMethod, {}, statesTimeoutMs).catch(() => undefined);
  }
}
