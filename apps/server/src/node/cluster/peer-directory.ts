import { memberId, type PeerIdentity } from '@config-guardian/raft-node';
import {
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
  type OnModuleInit,
} from '@nestjs/common';
import { clusterVersionFloor } from '../../common/release';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { clusterMembers } from './cluster-members.table';
import { announceMember } from './commands/announce-member.command';
import { memberChanged } from './member.events';
import { type MemberIdentity, pickIdentity } from './member.rules';
import { removedPeers, peerAddresses } from './peer-addresses.rules';

/** Polling catches changes that emit no event, such as an installed snapshot or a new Raft configuration. */
const pollIntervalMs = 500;
/** How long a node without a leader tries one set of addresses. Long enough for several connection attempts. */
const addressTrialMs = 4_000;

/**
 * Keeps the transport's peer addresses up to date, from the member rows, the peers' handshakes and CLUSTER_PEERS. It
 * also announces members that cannot announce themselves. An announcement records a member in `cluster_members`.
 */
@Injectable()
export class PeerDirectory implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  readonly #reportedIdentities = new Map<string, PeerIdentity>();
  #timer: NodeJS.Timeout | undefined;
  #hasLeft = false;
  #leaderlessMs = 0;

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly events: DomainEvents,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  onModuleInit(): void {
    this.events.on(memberChanged, () => this.#setTransportPeers());
    this.network.onPeer((peer) => this.#recordHandshake(peer));
  }

  onApplicationBootstrap(): void {
    this.#timer = setInterval(() => this.#checkLeader(), pollIntervalMs);
    this.#timer.unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  get addresses(): readonly string[] {
    return [...this.#resolveAddresses().values()];
  }

  /** Returns the identity that the node last reported, in a handshake or through the shared database. */
  findReportedIdentity(nodeId: string): PeerIdentity | undefined {
    const { identity } = this.network;
    if (this.node.sharesDatabase && nodeId === identity.nodeId) return { ...identity, raftAddress: '' };
    return this.#reportedIdentities.get(nodeId);
  }

  /**
   * Announces a founding member on its behalf, in case it crashed before announcing itself. Otherwise it could not be
   * removed, and a node with another disk could take its ID.
   */
  async ensureRecorded(nodeId: string): Promise<void> {
    const logMember = this.consensus.status().members.find((member) => member.nodeId === nodeId);
    if (!logMember || this.consensus.state.of(clusterMembers).get(nodeId)) return;
    // A member ID consists of the node ID and the incarnation, which identifies the node's disk.
    const incarnation = logMember.member.slice(memberId(nodeId, '').length);
    await this.#announceFor({
      nodeId,
      incarnation,
      raftAddress: this.settings.clusterPeers?.get(nodeId) ?? '',
      apiAddress: '',
      version: '',
      clusterVersion: this.consensus.state.clusterVersion,
    });
  }

  /**
   * Announces every member that is not yet recorded as supporting `clusterVersionFloor`, the lowest cluster version at
   * which this build serves. This is safe for a member that is down: it can only return with a build that supports that
   * version, because the handshake rejects any other.
   */
  async recordAllAtFloor(): Promise<void> {
    for (const { nodeId } of this.consensus.status().members) await this.ensureRecorded(nodeId);
    const nodeIds = [...this.consensus.state.of(clusterMembers).all()].map(({ nodeId }) => nodeId);
    for (const nodeId of nodeIds) {
      // The member may have announced itself during an earlier iteration.
      const row = this.consensus.state.of(clusterMembers).get(nodeId);
      if (row && row.standing !== 'removed' && row.clusterVersion < clusterVersionFloor) await this.#announceFor(row);
    }
  }

  /** Announces the identity from the member's latest handshake, or `lastKnown` if there was none. */
  async #announceFor(lastKnown: MemberIdentity): Promise<void> {
    const reported = this.#reportedIdentities.get(lastKnown.nodeId);
    const identity = pickIdentity(reported?.incarnation === lastKnown.incarnation ? reported : lastKnown);
    const clusterVersion = Math.max(identity.clusterVersion, clusterVersionFloor);
    await this.consensus.executeAsSystem(announceMember, { ...identity, clusterVersion });
  }

  /** Stops dialing peers, because this node is no longer a member. */
  leave(): void {
    this.#hasLeft = true;
    this.#setTransportPeers();
  }

  #recordHandshake(peer: PeerIdentity): void {
    const { clusterId, nodeId } = this.network.identity;
    if (clusterId === null || peer.clusterId !== clusterId || peer.nodeId === nodeId) return;
    this.#reportedIdentities.set(peer.nodeId, peer);
    this.#setTransportPeers();
  }

  #checkLeader(): void {
    const hasLeader = this.node.isStarted && this.consensus.status().leaderId !== null;
    this.#leaderlessMs = hasLeader ? 0 : this.#leaderlessMs + pollIntervalMs;
    this.#setTransportPeers();
  }

  #setTransportPeers(): void {
    if (!this.node.isStarted || !this.network.transport) return;
    this.network.transport.setPeers(this.#hasLeft ? new Map<string, string>() : this.#resolveAddresses());
    this.network.transport.setRemovedPeers(new Set(removedPeers(this.#peerSources())));
  }

  #resolveAddresses(): ReadonlyMap<string, string> {
    const addresses = new Map(peerAddresses(this.#peerSources()));
    addresses.delete(this.network.identity.nodeId);
    return addresses;
  }

  #peerSources() {
    return {
      members: [...this.consensus.state.of(clusterMembers).all()],
      currentMembers: this.consensus.status().members.map(({ member }) => member),
      seen: [...this.#reportedIdentities.values()],
      configured: this.settings.clusterPeers ?? new Map<string, string>(),
      // Alternates between recorded and configured addresses, because either may be outdated.
      mayHaveMoved: this.#leaderlessMs % (2 * addressTrialMs) >= addressTrialMs,
    };
  }
}
