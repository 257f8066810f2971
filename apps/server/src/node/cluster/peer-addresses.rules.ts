import { memberId, nodeOf, type PeerIdentity } from '@config-guardian/raft-node';
import type { ClusterMemberEntity } from './cluster-member.entity';

export interface PeerSources {
  readonly members: readonly ClusterMemberEntity[];
  /** The members of the current Raft configuration. */
  readonly currentMembers: readonly string[];
  /** The peers that have completed a handshake with this process, with their latest addresses. */
  readonly seen: readonly PeerIdentity[];
  /** The addresses from CLUSTER_PEERS. */
  readonly configured: ReadonlyMap<string, string>;
  /** True if members did not respond at their last known addresses. */
  readonly mayHaveMoved: boolean;
}

const idOf = ({ nodeId, incarnation }: Pick<PeerIdentity, 'nodeId' | 'incarnation'>): string =>
  memberId(nodeId, incarnation);

/**
 * Returns removed members that have also left the Raft configuration. This node neither dials them nor accepts their
 * connections.
 */
export function removedPeers({
  members,
  currentMembers,
}: Pick<PeerSources, 'members' | 'currentMembers'>): readonly string[] {
  return members.flatMap((member) =>
    member.standing === 'removed' && !currentMembers.includes(idOf(member)) ? [idOf(member)] : [],
  );
}

/**
 * Returns the addresses of the other members. A node's own handshake takes precedence, then its replicated member row.
 * Configured addresses are used when nothing else is known, or when no member can be reached: all of them may have
 * moved, leaving no node to report the new addresses. A configured node that is not a member is never dialed: after a
 * restore or recovery, CLUSTER_PEERS still lists the former cluster.
 */
export function peerAddresses(sources: PeerSources): ReadonlyMap<string, string> {
  const { members, currentMembers, seen, configured, mayHaveMoved } = sources;
  const removed = removedPeers(sources);
  const rows = new Map(members.map((member) => [member.nodeId, member]));
  const currentNodeIds = new Set(currentMembers.map(nodeOf));
  const addresses = new Map([...configured].filter(([nodeId]) => currentNodeIds.has(nodeId) && !rows.has(nodeId)));
  for (const member of members) {
    const { nodeId, raftAddress } = member;
    if (removed.includes(idOf(member))) continue;
    const configuredAddress = configured.get(nodeId);
    // A member that another node recorded on its behalf may have no address.
    const address = (mayHaveMoved && configuredAddress) || raftAddress || configuredAddress;
    if (address) addresses.set(nodeId, address);
  }
  for (const peer of seen) {
    const row = rows.get(peer.nodeId);
    const isOtherIncarnation = row !== undefined && row.incarnation !== peer.incarnation;
    if (!isOtherIncarnation && !removed.includes(idOf(peer))) addresses.set(peer.nodeId, peer.raftAddress);
  }
  return addresses;
}
