import { type CommittedEntry, nodeOf, singleNodeLog, startIndexOf } from '@config-guardian/raft-node';
import type { ClusterMemberEntity } from '../cluster/cluster-member.entity';
import { clusterMembers } from '../cluster/cluster-members.table';
import { addMember } from '../cluster/commands/add-member.command';
import { announceMember } from '../cluster/commands/announce-member.command';
import { demoteMember } from '../cluster/commands/demote-member.command';
import { promoteMember } from '../cluster/commands/promote-member.command';
import { removeMember } from '../cluster/commands/remove-member.command';
import { decodeEnvelope } from '../../storage/consensus/envelope';
import type { NodeIdentity } from '../../storage/consensus/persister/meta';
import { writeBatch } from '../../storage/consensus/persister/batch';
import { PendingRows } from '../../storage/consensus/persister/pending';
import type { StatePosition } from '../../storage/consensus/state-machine';
import { DatabaseSession } from '../../storage/database/database-session';
import { firstEntry } from './first-entry';
import type { StoppedNode, StoppedState } from './stopped-node';

/** The cluster state that this node has stored. Other nodes may have had later log entries. */
export interface Recovery {
  readonly identity: NodeIdentity;
  /** The position up to which the database is written. Later entries are only in the log. */
  readonly stored: StatePosition;
  /** The index, term and time of the last log entry. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly lastAt: string;
  /** The node's current Raft term. */
  readonly term: number;
  /** The other members, each with its `cluster_members` row if there is one. */
  readonly otherMembers: readonly { readonly nodeId: string; readonly row: ClusterMemberEntity | undefined }[];
}

/** This node cannot be recovered, or does not need to be. */
export class NotRecoverable extends Error {
  override readonly name = 'NotRecoverable';
}

/** Collects the state that a recovery would keep, without changing anything. */
export async function planRecovery(node: StoppedNode): Promise<Recovery> {
  const { log } = node;
  if (!log) throw new NotRecoverable('DATA_DIR contains no log: this node has never been a member of a cluster.');
  requireNotReplaced(node, log.identity.clusterId);
  const { machine, stored } = await node.state();
  const otherNodeIds = node
    .membersOf(machine)
    .map(nodeOf)
    .filter((nodeId) => nodeId !== node.nodeId);
  if (otherNodeIds.length === 0)
    throw new NotRecoverable(
      `${node.nodeId} is the only member of its cluster, so it needs no recovery. Start it normally.`,
    );
  const { index, term, lastAtMs } = machine.position;
  return {
    identity: log.identity,
    stored,
    lastIndex: index,
    lastTerm: term,
    term: log.term,
    lastAt: new Date(lastAtMs).toISOString(),
    otherMembers: otherNodeIds.map((nodeId) => ({ nodeId, row: machine.state.of(clusterMembers).get(nodeId) })),
  };
}

/** Recovering a cluster for the second time would create two new clusters, and neither would stop the other. */
function requireNotReplaced({ replacementFiles }: StoppedNode, clusterId: string): void {
  const successorId = replacementFiles.successorOf(clusterId);
  if (successorId === undefined) return;
  throw new NotRecoverable(
    `Cluster ${clusterId} was already replaced by cluster ${successorId}. Empty this node, and add it to that ` +
      `cluster. To use this node's data instead, first stop that cluster permanently and delete ${replacementFiles.stopPath}.`,
  );
}

/** Makes the node the only member of a new cluster, keeping all of its data. Resolves with the new identity. */
export async function recover(node: StoppedNode, { identity: formerIdentity }: Recovery): Promise<NodeIdentity> {
  const { identity, configuration } = singleNodeLog(node.nodeId);
  const state = await node.state(shouldKeep);
  const { index: lastIndex, ...position } = state.machine.position;
  const start = { ...position, index: startIndexOf(identity.clusterId, lastIndex) };
  const succession = { clusterId: formerIdentity.clusterId, succession: 'recovered', lastIndex } as const;
  const entries = [firstEntry(start, succession)];
  const { replacementFiles } = node;
  replacementFiles.recordReplacedClusters(identity.clusterId, [
    formerIdentity.clusterId,
    ...replacementFiles.clustersReplacedBy(formerIdentity.clusterId),
  ]);
  await node.replace({ identity, configuration, after: start, entries }, () =>
    writeRecoveredState(node, state, { identity, start, membership: JSON.stringify(configuration) }),
  );
  return identity;
}

const membershipCommandTypes: ReadonlySet<string> = new Set(
  [addMember, announceMember, demoteMember, promoteMember, removeMember].map(({ type }) => type),
);

/** Returns false for the old cluster's membership commands, which a recovery drops. */
const shouldKeep = ({ data }: CommittedEntry): boolean =>
  data === null || !membershipCommandTypes.has(decodeEnvelope(data).type);

/**
 * Writes three things in one transaction: the log entries that the database lacks, the new owner, and the start
 * position of the new log. Members of the old cluster are deleted and must join again.
 */
async function writeRecoveredState(
  { dataSource, registry }: StoppedNode,
  { machine, stored, applied }: StoppedState,
  { identity, start, membership }: { identity: NodeIdentity; start: StatePosition; membership: string },
): Promise<void> {
  const rows = new PendingRows(dataSource, registry.tables).of(applied);
  const batch = { position: start, membership, entries: applied.length, ...rows };
  const updateOwner = 'UPDATE raft_meta SET cluster_id = $1, incarnation = $2 WHERE id = 1';
  const extraStatements = [
    { text: 'DELETE FROM cluster_members', values: [] },
    { text: updateOwner, values: [identity.clusterId, identity.incarnation] },
  ];
  const session = await DatabaseSession.open(dataSource, 'config-guardian recover', undefined, { query_timeout: 0 });
  try {
    const options = { durable: true, disableTimeout: true, windowLength: machine.window.length, extraStatements };
    await writeBatch(session, [batch], stored.index, options);
  } finally {
    session.close();
  }
}
