import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';

const clockMethod = 'cluster/clock';
const intervalMs = 10_000;
const requestTimeoutMs = 1_000;

/** `at` is the responding node's current time, in milliseconds since the epoch. */
interface ClockResponse {
  readonly at: number;
}

/**
 * Compares this node's clock with those of the other members. Log time cannot be used for this, because it stays ahead
 * for a while after a wrong clock is corrected.
 */
@Injectable()
export class ClockComparison implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #behindMs: number | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly network: PeerNetwork,
  ) {}

  /** How far this clock is behind the fastest peer's clock. Undefined if no peer responds. */
  get behindMs(): number | undefined {
    return this.#behindMs;
  }

  onModuleInit(): void {
    this.network.on(clockMethod, (): ClockResponse => ({ at: Date.now() }));
  }

  onApplicationBootstrap(): void {
    if (!this.network.hasPeers) return;
    this.node.started.then(
      () => this.#compareAndSchedule(),
      () => undefined,
    );
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  /** Queries every other member once. */
  async compare(): Promise<void> {
    const peers = this.node.log.status().members.filter(({ nodeId }) => nodeId !== this.network.identity.nodeId);
    const responses = await Promise.all(peers.map(({ nodeId }) => this.#measureOffset(nodeId)));
    const offsets = responses.filter((aheadMs) => aheadMs !== undefined);
    this.#behindMs = offsets.length === 0 ? undefined : Math.max(0, ...offsets);
  }

  async #compareAndSchedule(): Promise<void> {
    await this.compare();
    if (this.#isStopped) return;
    this.#timer = setTimeout(() => void this.#compareAndSchedule(), intervalMs);
    this.#timer.unref();
  }

  /** Returns how far the peer's clock is ahead. */
  async #measureOffset(nodeId: string): Promise<number | undefined> {
    const sentAt = Date.now();
    try {
      const { at } = await this.network.request<ClockResponse>(nodeId, clockMethod, {}, requestTimeoutMs);
      return at - (sentAt + Date.now()) / 2;
    } catch {
      return undefined;
    }
  }
}
