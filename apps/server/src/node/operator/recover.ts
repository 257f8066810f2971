import 'reflect-metadata';
import { planRecovery, recover, type Recovery } from '../backup/recover-node';
import type { StoppedNode } from '../backup/stopped-node';
import { requireNodeDirectory } from '../../common/node-directory';
import type { Settings } from '../../common/settings/settings';
import { withStoppedNode, runCommand, printLines } from './operator-command';

/**
 * Lets this node continue alone after its cluster has permanently lost its quorum. `invocation` is the command line to
 * suggest for confirming.
 */
export function recoverNode(isConfirmed: boolean, invocation: string): Promise<void> {
  const requireNode = ({ dataDir }: Settings): void => void requireNodeDirectory(dataDir);
  return runCommand(() => withStoppedNode(requireNode, (node) => recoverStopped(node, isConfirmed, invocation)));
}

async function recoverStopped(node: StoppedNode, isConfirmed: boolean, invocation: string): Promise<void> {
  const recovery = await planRecovery(node);
  printStatus(recovery);
  printWarnings(recovery);
  if (!isConfirmed) {
    printLines('', `Nothing was changed. To proceed, run: ${invocation} --yes`);
    return;
  }
  const { clusterId } = await recover(node, recovery);
  printLines(
    '',
    `Done. ${node.nodeId} is the only voter of the new cluster ${clusterId}. Writes that only other nodes held are lost.`,
    "Next: start this node. The old cluster's log was kept in DATA_DIR, next to the new one.",
  );
}

function printStatus({ identity, stored, lastIndex, lastTerm, term, lastAt, otherMembers }: Recovery): void {
  const members = otherMembers.map(({ nodeId, row }) =>
    row ? `${nodeId} (${row.standing}, ${row.raftAddress})` : nodeId,
  );
  printLines(
    `Node ${identity.nodeId} of cluster ${identity.clusterId}:`,
    `  last index     ${lastIndex} (term ${lastTerm}), written at ${lastAt}`,
    `  current term   ${term}`,
    `  applied index  ${stored.index} in its database; later entries are in the log`,
    `Other nodes: ${members.join(', ')}`,
    '',
  );
}

function printWarnings({ identity, lastIndex, otherMembers }: Recovery): void {
  const names = otherMembers.map(({ nodeId }) => nodeId).join(', ');
  printLines(
    'Use this only if the cluster has permanently lost its quorum. If you can restart enough nodes, do that ' +
      'instead: it loses nothing.',
    'What may be lost:',
    `  - writes after index ${lastIndex}: other nodes may have acknowledged writes that ${identity.nodeId} never received;`,
    '  - any other write that this node never stored. This node cannot tell whether there are any.',
    '  Run this on the node with the highest last term and, among those, the highest last index.',
    'What may appear:',
    `  - entries that ${identity.nodeId} stored but that never reached a quorum are kept and become committed.`,
    'What recovery does:',
    `  - ${identity.nodeId} becomes the only voter of a new cluster and keeps its state. Its log index jumps far`,
    '    ahead, so that an index from the old cluster cannot be mistaken for one from the new cluster;',
    '  - active rollouts are halted. Find them with cg rollout list, and restart them with cg rollout start;',
    `  - ${names}: do not restart these nodes with their old data. Empty their DATA_DIR and database, then rejoin them`,
    '    with CLUSTER_JOIN. If they start anyway, they serve the old cluster until they reach the new one, and then stop.',
  );
}
