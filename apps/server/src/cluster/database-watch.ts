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
/** Leadership is not handed to a voter whose database has accepted nothing for this long. */
const ableMs = 1_000;
const askMs = 1_000;
const handOverMs = 5_000;
/** The pause between two hand-overs, so that leadership does not follow every short outage of a database. */
const restMs = 10_000;

/** `own`: that of this node. `shared`: that of all replicas. `standby`: the same, and its commits wait for a standby. */
type Stall = 'own' | 'shared' | 'standby';

interface DatabaseAnswer {
  readonly standstillMs: number;
}

const stallMessages: Readonly<Record<Stall, (since: string) => string>> = {
  own: (since) => `the database has taken nothing for ${since}: what it misses waits in memory, and the log has it`,
  shared: (since) => `the database has confirmed nothing for ${since}: until it does, nothing can be changed`,
  standby: (since) =>
    `the database answers, but has confirmed nothing for ${since}: its commits wait for a synchronous standby, and until ` +
    'that one has them, nothing can be changed',
};

/**
 * While the leader's database is away, applied changes wait in memory. When that is full, the leader applies nothing
 * more, and no write of the cluster is answered. So before that it hands over to a voter whose database works. If there
 * is none, another leader would be no better. This is not a task of the leader, because those wait for the state to
 * follow the log. Every node reports the state of its own database.
 */
@Injectable()
export class DatabaseWatch implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #restsUntil = 0;
  /** What was logged last. */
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

  /** Logs when the database stops accepting writes, when more is known of the reason, and when it is back. */
  async #logStallChange(): Promise<void> {
    const now = await this.#findStall();
    if (now === this.#logged) return;
    this.#logged = now;
    if (now === undefined) return this.logger.info('the database takes what it is given again');
    const ms = now === 'own' ? this.node.persister.stalledMs : this.#unconfirmedMs;
    this.logger.warn(stallMessages[now](`${Math.round(ms)} ms`));
  }

  async #findStall(): Promise<Stall | undefined> {
    if (this.#unconfirmedMs > patienceMs) {
      // Told before it is asked for the reason, because it may not answer for long.
      const isAsked = this.#logged === 'shared' || this.#logged === 'standby';
      const waits = isAsked && (await commitsWaitForStandby(this.database.dataSource).catch(() => false));
      if (this.#unconfirmedMs > patienceMs) return waits ? 'standby' : 'shared';
    }
    return this.node.isStarted && this.node.persister.stalledMs > patienceMs ? 'own' : undefined;
  }

  /** For how long a database that all replicas share has confirmed nothing. */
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
    const found = `the database of this node, the leader, has taken nothing for ${Math.round(persister.stalledMs)} ms`;
    if (target === undefined) return this.logger.warn(`${found}, and no other voter is known to be better off`);
    this.logger.warn(`${found}: leadership goes to ${target}`);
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
