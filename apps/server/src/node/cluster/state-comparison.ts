import { type LogMember, memberId } from '@config-guardian/raft-node';
import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { Readiness } from '../../common/readiness';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { tryTransferLeadership } from '../../storage/consensus/log/leadership-transfer';
import type { CheckpointHashes } from '../../storage/consensus/hashes/hash-checkpoints';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { findDivergedNodes, latestVerdict, type Verdict } from './divergence.rules';

const hashesMethod = 'cluster/hashes';
const compareIntervalMs = 2_000;
/** The shorter interval used while the verdict is `unknown`. */
const retryIntervalMs = 250;
const requestTimeoutMs = 1_000;
const transferTimeoutMs = 5_000;

type HashesResponse = readonly (readonly [index: number, hash: string])[];

/**
 * Compares this node's state hash with those of the other members at the same index. Equal logs produce equal states,
 * so a difference means corruption or a non-deterministic `apply`. The node stops serving if a majority of voters has a
 * different state, or if there is no majority.
 */
@Injectable()
export class StateComparison implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #divergedNodeIds: readonly string[] = [];
  #mustNotLead = false;

  constructor(
    private readonly node: ConsensusNode,
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    private readonly logger: PinoLogger,
  ) {}

  /** The members whose state is known to differ from this node's. */
  get divergedNodes(): readonly string[] {
    return this.#divergedNodeIds;
  }

  onModuleInit(): void {
    this.network.on(hashesMethod, () => (this.node.isStarted ? [...this.#ownHashes()] : []) satisfies HashesResponse);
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
    if (verdict === 'minority' || verdict === 'no-majority') this.#stopServing(verdict);
    if (this.#mustNotLead) await this.#transferLeadership();
    this.#timer = setTimeout(
      () => void this.#compareAndSchedule(),
      verdict === 'unknown' ? retryIntervalMs : compareIntervalMs,
    );
    this.#timer.unref();
  }

  async #compare(): Promise<Verdict> {
    const { members } = this.node.log.status();
    const { nodeId, incarnation } = this.network.identity;
    const ownMemberId = memberId(nodeId, incarnation);
    const others = members.filter(({ member }) => member !== ownMemberId);
    const isMember = others.length < members.length;
    if (!isMember) return 'agreed';
    const peerHashes = new Map<string, CheckpointHashes>();
    await Promise.all(
      others.map(async (other) => {
        const hashes = await this.#fetchHashes(other.nodeId);
        if (hashes) peerHashes.set(other.nodeId, hashes);
      }),
    );
    const ownHashes = this.#ownHashes();
    this.#logDivergedNodes(findDivergedNodes(ownHashes, peerHashes));
    const voters = members.filter(({ role }) => role === 'voter');
    const hashesOf = ({ member, nodeId: id }: LogMember) =>
      member === ownMemberId ? ownHashes : (peerHashes.get(id) ?? null);
    return latestVerdict(ownHashes, voters.map(hashesOf));
  }

  async #fetchHashes(nodeId: string): Promise<CheckpointHashes | null> {
    const response = this.network.request<HashesResponse>(nodeId, hashesMethod, {}, requestTimeoutMs);
    return response.then((hashes) => new Map(hashes)).catch(() => null);
  }

  /**
   * Returns the checkpoint hashes plus the current hash. The current hash is comparable too, because in an idle
   * cluster all nodes are at the same index.
   */
  #ownHashes(): CheckpointHashes {
    const { machine, hashCheckpoints } = this.node;
    return new Map([...hashCheckpoints.hashes, [machine.position.index, machine.hash]]);
  }

  #logDivergedNodes(diverged: readonly string[]): void {
    const newlyDiverged = diverged.filter((nodeId) => !this.#divergedNodeIds.includes(nodeId));
    this.#divergedNodeIds = diverged;
    for (const nodeId of newlyDiverged)
      this.logger.error(
        `state hash mismatch: ${nodeId} has a different state than this node (${this.network.identity.nodeId})`,
      );
  }

  #stopServing(verdict: 'minority' | 'no-majority'): void {
    const { nodeId } = this.network.identity;
    const problem =
      verdict === 'minority'
        ? `The state hash of ${nodeId} differs from that of the majority`
        : 'No majority of members has the same state hash';
    // Without a majority the correct state is unknown, so another leader would be no better.
    this.#mustNotLead = verdict === 'minority';
    if (this.readiness.close(`${problem}: this node has stopped serving.`))
      this.logger.error(`${problem}: this node has stopped serving. ${remedies[verdict]}`);
  }

  /** Runs after every comparison, because the node is still a voter and may be elected again. */
  async #transferLeadership(): Promise<void> {
    const { log } = this.node;
    if (log.status().role !== 'leader') return;
    await tryTransferLeadership(log, { to: null, timeoutMs: transferTimeoutMs }, this.logger);
  }
}

const remedies = {
  minority:
    'Restart it to reload its state from its database. If the database itself has diverged, remove the node and ' +
    'rejoin it with an empty DATA_DIR, an empty database and a new NODE_ID.',
  'no-majority': 'Restore a backup, or determine which node has the correct state (docs/operate/backup.md).',
} as const;
