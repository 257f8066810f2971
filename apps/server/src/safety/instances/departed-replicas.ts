import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusNode } from '../../storage/consensus/consensus-node';

const pollIntervalMs = 500;
/** A client gives up on a silent stream after 15 seconds, and reconnects within ten more. */
const reconnectMs = 30_000;

/**
 * Tracks the replicas that have left a shared database. A replica that hangs or crashes stops being a member within
 * seconds, before its instances have reconnected elsewhere.
 */
@Injectable()
export class DepartedReplicas implements OnModuleInit, OnModuleDestroy {
  readonly #lastSeenAt = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly node: ConsensusNode,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'consensus'>,
  ) {}

  onModuleInit(): void {
    if (this.settings.consensus === 'database') this.#timer = setInterval(() => this.#poll(), pollIntervalMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  /** Returns the recent replicas that are not among the members, and whose instances may still be reconnecting. */
  missingFrom(members: readonly { readonly nodeId: string }[]): string[] {
    return [...this.#lastSeenAt.keys()].filter((id) => !members.some(({ nodeId }) => nodeId === id));
  }

  #poll(): void {
    if (!this.node.isStarted) return;
    const now = performance.now();
    for (const { nodeId } of this.node.log.status().members) this.#lastSeenAt.set(nodeId, now);
    for (const [nodeId, at] of this.#lastSeenAt) if (now - at > reconnectMs) this.#lastSeenAt.delete(nodeId);
  }
}
