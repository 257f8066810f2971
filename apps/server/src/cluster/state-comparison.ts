import { memberId } from '@config-guardian/raft-node';
import type { LogMember } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy, OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { Readiness } from '../common/readiness';
import { ConsensusNode } from '../consensus/consensus-node';
import { handOverLeadership } from '../consensus/hand-over';
import type { CheckpointHashes } from '../consensus/hash-checkpoints';
import { PeerNetwork } from '../consensus/peers/peer-network';
import { apartFrom, verdictOf } from './divergence.rules';
import type { Verdict } from './divergence.rules';

const hashesMethod = 'cluster/hashes';
const intervalMs = 2_000;
/** The shorter interval used while the verdict is `unknown`. */
const unknownMs = 250;
const askMs = 1_000;
const handOverMs = 5_000;

type HashesAnswer = readonly (readonly [index: number, hash: string])[];

/**
 * Compares this node's state hash with those of the other members at the same index. Equal logs produce equal states,
 * so a difference means corruption or a non-deterministic `apply`. The node stops serving if a majority of voters has a
 * different state, or if there is no majority.
 */
@Injectable()
export class StateComparison implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #apart: readonly string[] = [];
  #mustNotLead = false;

  constructor(
    private readonly node: ConsensusNode,
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    private readonly logger: PinoLogger,
  ) {}

  /** The members whose state is known to differ from this node's. */
  get apart(): readonly string[] {
    return this.#apart;
  }

  onModuleInit(): void {
    this.network.on(hashesMethod, () => (this.node.isStarted ? [...this.#own()] : []) satisfies HashesAnswer);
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

  async #compareAndSchedule(): Promise<void> {
    const verdict = await this.#compare();
    if (this.#isStopped) return;
    if (verdict === 'minority' || verdict === 'no-majority') this.#close(verdict);
    if (this.#mustNotLead) await this.#handOver();
    this.#timer = setTimeout(() => void this.#compareAndSchedule(), verdict === 'unknown' ? unknownMs : intervalMs);
    this.#timer.unref();
  }

  async #compare(): Promise<Verdict> {
    const { members } = this.node.log.status();
    const { nodeId, incarnation } = this.network.identity;
    const own = memberId(nodeId, incarnation);
    const others = members.filter(({ member }) => member !== own);
    if (others.length === members.length) return 'agreed';
    const told = new Map<string, CheckpointHashes>();
    await Promise.all(
      others.map(async (other) => {
        const hashes = await this.#ask(other.nodeId);
        if (hashes) told.set(other.nodeId, hashes);
      }),
    );
    const noted = this.#own();
    this.#report(apartFrom(noted, told));
    const voters = members.filter(({ role }) => role === 'voter');
    const hashesOf = ({ member, nodeId: id }: LogMember) => (member === own ? noted : (told.get(id) ?? null));
    return verdictOf(noted, voters.map(hashesOf));
  }

  async #ask(nodeId: string): Promise<CheckpointHashes | null> {
    const answer = this.network.ask<HashesAnswer>(nodeId, hashesMethod, {}, askMs);
    return answer.then((hashes) => new Map(hashes)).catch(() => null);
  }

  /** Returns the recorded hashes plus the current one, because in an idle cluster all nodes are at the same index. */
  #own(): CheckpointHashes {
    const { machine, hashCheckpoints } = this.node;
    return new Map([...hashCheckpoints.hashes, [machine.position.index, machine.hash]]);
  }

  #report(apart: readonly string[]): void {
    const news = apart.filter((nodeId) => !this.#apart.includes(nodeId));
    this.#apart = apart;
    for (const nodeId of news)
      this.logger.error(
        `state hash mismatch: ${nodeId} has a different state than this node (${this.network.identity.nodeId})`,
      );
  }

  #close(verdict: 'minority' | 'no-majority'): void {
    const { nodeId } = this.network.identity;
    const found =
      verdict === 'minority'
        ? `The state hash of ${nodeId} differs from that of the majority`
        : 'No majority of members has the same state hash';
    // Without a majority the correct state is unknown, so another leader would be no better.
    this.#mustNotLead = verdict === 'minority';
    if (this.readiness.close(`${found}: this node has stopped serving.`))
      this.logger.error(`${found}: this node has stopped serving. ${ways[verdict]}`);
  }

  /** Runs after every comparison, because the node is still a voter and may be elected again. */
  async #handOver(): Promise<void> {
    const { log } = this.node;
    if (log.status().role !== 'leader') return;
    await handOverLeadership(log, { to: null, timeoutMs: handOverMs }, this.logger);
  }
}

const ways = {
  minority:
    'Restart it to reload its state from its database. If the database itself has diverged, remove the node and ' +
    'rejoin it with an empty DATA_DIR, an empty database and a new NODE_ID.',
  'no-majority': 'Restore a backup, or determine which node has the correct state (docs/operate/backup.md).',
} as const;
