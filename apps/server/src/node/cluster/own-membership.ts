import { memberId, PeerError, type PeerIdentity } from '@config-guardian/raft-node';
import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { Rejected } from '../../common/problems/rejected';
import { Readiness } from '../../common/readiness';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { LeaderTasks } from '../../storage/consensus/leader-tasks';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import type { ClusterMemberEntity, DesiredRole } from './cluster-member.entity';
import { clusterMembers } from './cluster-members.table';
import { announceMember } from './commands/announce-member.command';
import { memberChanged } from './member.events';
import { type MemberIdentity, pickIdentity } from './member.rules';
import { PeerDirectory } from './peer-directory';

export const desiredRoleMethod = 'cluster/standing';

export interface DesiredRoleResponse {
  /** The desired role of the requesting node, or null if it is unknown. The field name is part of the peer protocol. */
  readonly standing: DesiredRole | null;
}

const checkIntervalMs = 1_000;
const requestTimeoutMs = 2_000;

/**
 * Manages this node's own membership: announces its addresses and release, and stops serving once it has been removed.
 */
@Injectable()
export class OwnMembership implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  #timer: NodeJS.Timeout | undefined;
  #pendingAnnouncement: Promise<void> | undefined;
  #isStopped = false;
  #isRemoved = false;

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly directory: PeerDirectory,
    private readonly tasks: LeaderTasks,
    private readonly events: DomainEvents,
    private readonly readiness: Readiness,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register({
      name: 'announce this node as a member',
      runsBelowFloor: true,
      perform: () => this.#announce(),
    });
    this.network.on(desiredRoleMethod, (_body, from) => this.#desiredRoleOf(from));
    this.events.on(memberChanged, ({ payload: { member } }) => {
      if (member.standing === 'removed' && member.nodeId === this.network.identity.nodeId) this.#stopServing();
    });
  }

  onApplicationBootstrap(): void {
    this.node.started.then(
      () => this.#checkMembership(),
      () => undefined,
    );
  }

  async onModuleDestroy(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    await this.#pendingAnnouncement?.catch(() => undefined);
  }

  /**
   * Followers announce themselves here; the leader does so in a leader task. A node without a leader asks its peers
   * whether it is still a member.
   */
  async #checkMembership(): Promise<void> {
    const { leaderId, nodeId } = this.consensus.status();
    if (this.#ownMemberRow?.standing === 'removed') this.#stopServing();
    if (this.#isRemoved) this.#disconnectIfRemoved();
    else if (leaderId === null) await this.#askWhetherRemoved();
    else if (leaderId !== nodeId) await this.#announce().catch(() => undefined);
    if (this.#isStopped) return;
    this.#timer = setTimeout(() => void this.#checkMembership(), checkIntervalMs);
    this.#timer.unref();
  }

  get #ownMemberRow(): ClusterMemberEntity | undefined {
    return this.consensus.state.of(clusterMembers).get(this.network.identity.nodeId);
  }

  #announce(): Promise<void> {
    return (this.#pendingAnnouncement ??= this.#announceOnce().finally(() => (this.#pendingAnnouncement = undefined)));
  }

  async #announceOnce(): Promise<void> {
    // Replicas that share a database have no member rows; see SharedReplicas.
    if (this.node.sharesDatabase) return;
    const identity = pickIdentity(this.network.identity);
    if (matchesIdentity(this.#ownMemberRow, identity)) return;
    // The announcement may already be in log entries that this node has not applied yet.
    await this.node.barrier.confirm();
    if (matchesIdentity(this.#ownMemberRow, identity) || this.#isStopped) return;
    try {
      await this.consensus.executeAsSystem(announceMember, identity);
    } catch (error) {
      if (!(error instanceof Rejected) || error.code !== 'node-id-used') throw error;
      this.#stopServing();
    }
  }

  async #askWhetherRemoved(): Promise<void> {
    const requests = this.directory.addresses.map(async (address) => {
      const { from, response } = await this.network.requestAt<DesiredRoleResponse>(
        address,
        desiredRoleMethod,
        {},
        requestTimeoutMs,
      );
      return from.clusterId === this.network.identity.clusterId && response.standing === 'removed';
    });
    const results = await Promise.all(requests.map((request) => request.catch(() => false)));
    if (!results.includes(true)) return;
    this.#stopServing();
    this.directory.leave();
  }

  /**
   * Disconnects once this node has left the Raft configuration. Until then a removed node keeps participating, because
   * its vote may be needed to commit the configuration that excludes it.
   */
  #disconnectIfRemoved(): void {
    const { nodeId, incarnation } = this.network.identity;
    const ownMemberId = memberId(nodeId, incarnation);
    if (this.consensus.status().members.every(({ member }) => member !== ownMemberId)) this.directory.leave();
  }

  #desiredRoleOf(from: PeerIdentity): DesiredRoleResponse {
    if (!this.node.isStarted) throw new PeerError('not-ready', 'this node is starting');
    const row = this.consensus.state.of(clusterMembers).get(from.nodeId);
    return { standing: row?.incarnation === from.incarnation ? row.standing : null };
  }

  #stopServing(): void {
    this.#isRemoved = true;
    const { nodeId } = this.network.identity;
    const reason = `Node ${nodeId} was removed from its cluster and has stopped serving.`;
    if (!this.readiness.close(reason)) return;
    this.logger.error(
      `${reason} To rejoin, stop it, give it an empty DATA_DIR, an empty database and a new NODE_ID, and start ` +
        'it with CLUSTER_JOIN and CLUSTER_SECRET.',
    );
  }
}

const matchesIdentity = (row: ClusterMemberEntity | undefined, identity: MemberIdentity): boolean =>
  row !== undefined &&
  (Object.keys(identity) as (keyof MemberIdentity)[]).every((name) => row[name] === identity[name]);
