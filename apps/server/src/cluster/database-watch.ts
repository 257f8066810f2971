import { PeerError } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy, OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ConsensusNode } from '../consensus/consensus-node';
import { handOverLeadership } from '../consensus/hand-over';
import { PeerNetwork } from '../consensus/peers/peer-network';
import { NodeDatabase } from '../database/node-database';
import { commitsWaitForStandby } from '../database/standby-wait';
import { chooseTransferTarget } from './transfer-target.rules';
import type { StallsByNode } from './transfer-target.rules';

const databaseMethod = 'cluster/database';
const intervalMs = 500;
/** Longer than a normal restart of PostgreSQL. */
const patienceMs = 2_000;
/** Leadership is not transferred to a voter whose database has been stalled for this long. */
const ableMs = 1_000;
const askMs = 1_000;
const handOverMs = 5_000;
/** The minimum time between transfers, so that leadership does not move on every brief database outage. */
const restMs = 10_000;

/**
 * Which database is stalled. `own`: this node's. `shared`: the one that all replicas share. `standby`: the shared one,
 * because its commits are waiting for a standby.
 */
type Stall = 'own' | 'shared' | 'standby';

interface DatabaseAnswer {
  readonly standstillMs: number;
}

const stallMessages: Readonly<Record<Stall, (since: string) => string>> = {
  own: (since) =>
    `database has not accepted writes for ${since}: pending changes are buffered in memory and are safe in the log`,
  shared: (since) => `database has not confirmed anything for ${since}: writes are unavailable until it does`,
  standby: (since) =>
    `database is reachable but has not confirmed anything for ${since}: its commits are waiting for a ` +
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
export class DatabaseWatch implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #restsUntil = 0;
  /** The stall that was logged last. */
  #logged: Stall | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly database: NodeDatabase,
    private readonly network: PeerNetwork,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.network.on(databaseMethod, () => this.#own());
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
    this.#timer = setTimeout(() => void this.#checkAndSchedule(), intervalMs);
    this.#timer.unref();
  }

  async #checkAndSchedule(): Promise<void> {
    try {
      await this.#logStallChange();
      if (this.#isDue()) await this.#handOver();
    } finally {
      this.#schedule();
    }
  }

  /** Logs when the database stalls, when the cause becomes known, and when it recovers. */
  async #logStallChange(): Promise<void> {
    const now = await this.#findStall();
    if (now === this.#logged) return;
    this.#logged = now;
    if (now === undefined) return this.logger.info('database is accepting writes again');
    const ms = now === 'own' ? this.node.persister.stalledMs : this.#unconfirmedMs;
    this.logger.warn(stallMessages[now](`${Math.round(ms)} ms`));
  }

  async #findStall(): Promise<Stall | undefined> {
    if (this.#unconfirmedMs > patienceMs) {
      // Log the stall before querying its cause, because the query may hang for a long time.
      const isAsked = this.#logged === 'shared' || this.#logged === 'standby';
      const waits = isAsked && (await commitsWaitForStandby(this.database.dataSource).catch(() => false));
      if (this.#unconfirmedMs > patienceMs) return waits ? 'standby' : 'shared';
    }
    return this.node.isStarted && this.node.persister.stalledMs > patienceMs ? 'own' : undefined;
  }

  /** How long the shared database has gone without confirming anything. */
  get #unconfirmedMs(): number {
    if (!this.node.sharesDatabase || !this.node.isStarted) return 0;
    const { wasConfirmed, ageMs } = this.node.barrier;
    return wasConfirmed ? ageMs : 0;
  }

  #isDue(): boolean {
    if (!this.network.transport || !this.node.isStarted || performance.now() < this.#restsUntil) return false;
    return this.node.log.status().role === 'leader' && this.node.persister.stalledMs > patienceMs;
  }

  async #handOver(): Promise<void> {
    const { log, persister } = this.node;
    this.#restsUntil = performance.now() + restMs;
    const { members, nodeId } = log.status();
    const others = members.filter((member) => member.nodeId !== nodeId);
    const target = chooseTransferTarget(others, await this.#ask(others.map((other) => other.nodeId)), ableMs);
    const found = `the leader's database has not accepted writes for ${Math.round(persister.stalledMs)} ms`;
    if (target === undefined)
      return this.logger.warn(`${found}, and no other voter is known to have a healthy database`);
    this.logger.warn(`${found}: transferring leadership to ${target}`);
    await handOverLeadership(log, { to: target, timeoutMs: handOverMs }, this.logger);
  }

  async #ask(nodeIds: readonly string[]): Promise<StallsByNode> {
    const stalls = new Map<string, number>();
    const ask = async (nodeId: string): Promise<void> => {
      const answer = await this.network.ask<DatabaseAnswer>(nodeId, databaseMethod, {}, askMs).catch(() => undefined);
      if (answer !== undefined) stalls.set(nodeId, answer.standstillMs);
    };
    await Promise.all(nodeIds.map(ask));
    return stalls;
  }

  #own(): DatabaseAnswer {
    if (!this.node.isStarted) throw new PeerError('not-ready', 'this node is starting');
    return { standstillMs: this.node.persister.stalledMs };
  }
}
