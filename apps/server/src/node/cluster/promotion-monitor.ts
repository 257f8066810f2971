import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { clusterMembers } from './cluster-members.table';
import { ClusterView } from './cluster-view';

const checkIntervalMs = 1_000;

/** Logs why this node is still a learner. The leader logs it too, but an operator who adds a node reads that node's log. */
@Injectable()
export class PromotionMonitor implements OnApplicationBootstrap, OnModuleDestroy {
  #timer: NodeJS.Timeout | undefined;
  #lastWarning: string | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly view: ClusterView,
    private readonly logger: PinoLogger,
  ) {}

  onApplicationBootstrap(): void {
    this.#timer = setInterval(() => void this.#check(), checkIntervalMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  async #check(): Promise<void> {
    if (!this.node.isStarted) return;
    const { nodeId, role } = this.node.log.status();
    const desiredRole = this.node.machine.state.of(clusterMembers).get(nodeId)?.standing;
    if (role !== 'learner' || desiredRole !== 'voter') return;
    const { promotionWarning } = await this.view.read({ level: 'linearizable' });
    if (promotionWarning !== undefined && promotionWarning !== this.#lastWarning) this.logger.warn(promotionWarning);
    this.#lastWarning = promotionWarning;
  }
}
