import { ConnectionRejection } from './connection-rejection';
import type { PeerIdentity, ReplacementNotice } from './transport';

/** An authenticated peer has shown that this node's cluster was replaced. */
export class OwnClusterReplaced extends ConnectionRejection {
  constructor(readonly notice: ReplacementNotice) {
    super('replaced', `this node's cluster was replaced by cluster ${notice.successorId}`);
  }
}

/** Throws if the cluster of either side was replaced. Call it only once the peer has proved that it knows the secret. */
export function rejectReplacedCluster(local: PeerIdentity, peer: PeerIdentity): void {
  const ownSuccessorId = findSuccessor(local, peer);
  if (ownSuccessorId !== undefined) throw new OwnClusterReplaced({ successorId: ownSuccessorId, from: peer });
  const peerSuccessorId = findSuccessor(peer, local);
  if (peerSuccessorId === undefined) return;
  throw new ConnectionRejection(
    'replaced',
    `${peer.nodeId} belongs to cluster ${peer.clusterId}, which was replaced by cluster ${peerSuccessorId}`,
  );
}

/** Returns the ID of the cluster that replaced the cluster of `node`, if either side knows of one. */
function findSuccessor(node: PeerIdentity, other: PeerIdentity): string | undefined {
  if (node.successorId !== undefined) return node.successorId;
  if (node.clusterId === null || other.clusterId === null) return undefined;
  if (other.clusterId === node.clusterId) return other.successorId;
  return other.replacedClusterIds?.includes(node.clusterId) ? other.clusterId : undefined;
}
