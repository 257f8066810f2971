import { PeerError } from '@config-guardian/raft-node';
import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { tryTransferLeadership } from '../../storage/consensus/log/leadership-transfer';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { NodeDatabase } from '../../storage/database/node-database';
import { commitsWaitForStandby } from '../../storage/database/standby-wait';
import { chooseTransferTarget, type StallsByNode } from './transfer-target.rules';

const databaseMethod = 'cluster/database';
const checkIntervalMs = 500;
/** Longer than a normal restart of PostgreSQL. */
const stallThresholdMs = 2_000;
/** Leadership is not transferred to a voter whose database has been stalled for this long. */
const maxTargetStallMs = 1_000;
const requestTimeoutMs = 1_000;
const transferTimeoutMs = 5_000;
/** The minimum time between transfers, so that leadership does not move on every brief database outage. */
const transferCooldownMs = 10_000;

/**
 * Which database is stalled. `own`: this node's. `shared`: the one that all replicas share. `standby`: the shared one,
 * because its commits are waiting for a standby.
 */
type Stall = 'own' | 'shared' | 'standby';

interface DatabaseStatus {
  /** How long the node's database has been stalled. The field name is part of the peer protocol. */
  readonly standstillMs: number;
}

const stallMessages: Readonly<Record<Stall, (duration: string) => string>> = {
  own: (duration) =>
    `database has not accepted writes for ${duration}: pending changes are buffered in memory and are safe in the log`,
  shared: (duration) => `database has not confirmed anything for ${duration}: writes are unavailable until it does`,
  standby: (duration) =>
    `database is reachable but has not confirmed anything for ${duration}: its commits are waiting for a ` +
    'synchronous standby, and writes are unavailable until the standby catches up',
};

/**
 * Logs database stalls, and transfers leadership away from a node whose database is stalled.
 * While the leader's database is unavailable, applied changes are buffered in memory. Once the buffer is full, the
 * leader stops applying entries and no write in the cluster completes. To avoid that, the leader transfers leadership
 * to a voter with a healthy database, if there is one.
 * This is not a leader task, because those wait for the state to catch up with the log. Every node reports the status
 * of its own database.
 */
@Injectable()
export class DatabaseMonitor implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #cooldownUntil = 0;
  /** The stall that was logged last. */
  #loggedStall: Stall | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly database: NodeDatabase,
    private readonly network: PeerNetwork,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.network.on(databaseMethod, () => this.#localStatus());
  }

  onApplicationBootstrap(): void {
    this.#schedule();
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  #schedule(): void {
    if (this.#isStopped) return;
    this.#timer = setTimeout(() => void this.#checkAndSchedule(), checkIntervalMs);
    this.#timer.unref();
  }

  async #checkAndSchedule(): Promise<void> {
    try {
      await this.#logStallChange();
      if (this.#shouldTransfer()) await this.#transferLeadership();
    } finally {
      this.#schedule();
    }
  }

  /** Logs when the database stalls, when the cause becomes known, and when it recovers. */
  async #logStallChange(): Promise<void> {
    const stall = await this.#findStall();
    if (stall === this.#loggedStall) return;
    this.#loggedStall = stall;
    if (stall === undefined) return this.logger.info('database is accepting writes again');
    const stalledMs = stall === 'own' ? this.node.persister.stalledMs : this.#unconfirmedMs;
    this.logger.warn(stallMessages[stall](`${Math.round(stalledMs)} ms`));
  }

  async #findStall(): Promise<Stall | undefined> {
    if (this.#unconfirmedMs > stallThresholdMs) {
      // Log the stall before querying its cause, because the query may hang for a long time.
      const isLogged = this.#loggedStall === 'shared' || this.#loggedStall === 'standby';
      const waitsForStandby = isLogged && (await commitsWaitForStandby(this.database.dataSource).catch(() => false));
      if (this.#unconfirmedMs > stallThresholdMs) return waitsForStandby ? 'standby' : 'shared';
    }
    return this.node.isStarted && this.node.persister.stalledMs > stallThresholdMs ? 'own' : undefined;
  }

  /** How long the shared database has failed to confirm that this replica's state is current. */
  get #unconfirmedMs(): number {
    if (!this.node.sharesDatabase || !this.node.isStarted) return 0;
    const { wasConfirmed, ageMs } = this.node.barrier;
    return wasConfirmed ? ageMs : 0;
  }

  #shouldTransfer(): boolean {
    if (!this.network.transport || !this.node.isStarted || performance.now() < this.#cooldownUntil) return false;
    return this.node.log.status().role === 'leader' && this.node.persister.stalledMs > stallThresholdMs;
  }

  async #transferLeadership(): Promise<void> {
    const { log, persister } = this.node;
    this.#cooldownUntil = performance.now() + transferCooldownMs;
    const { members, nodeId } = log.status();
    const others = members.filter((member) => member.nodeId !== nodeId);
    const target = chooseTransferTarget(
      others,
      await this.#fetchStalls(others.map((other) => other.nodeId)),
      maxTargetStallMs,
    );
    const problem = `the leader's database has not accepted writes for ${Math.round(persister.stalledMs)} ms`;
    if (target === undefined)
      return this.logger.warn(`${problem}, and no other voter is known to have a healthy database`);
    this.logger.warn(`${problem}: transferring leadership to ${target}`);
    await tryTransferLeadership(log, { to: target, timeoutMs: transferTimeoutMs }, this.logger);
  }

  async #fetchStalls(nodeIds: readonly string[]): Promise<StallsByNode> {
    const stalls = new Map<string, number>();
    const fetchStall = async (nodeId: string): Promise<void> => {
      const response = await this.network
        .request<DatabaseStatus>(nodeId, databaseMethod, {}, requestTimeoutMs)
        .catch(() => undefined);
      if (response !== undefined) stalls.set(nodeId, response.standstillMs);
    };
    await Promise.all(nodeIds.map(fetchStall));
    return stalls;
  }

  #localStatus(): DatabaseStatus {
    if (!this.node.isStarted) throw new PeerError('not-ready', 'this node is starting');
    return { standstillMs: this.node.persister.stalledMs };
  }
}
