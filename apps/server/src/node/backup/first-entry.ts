import { commandEntry, type LogEntry } from '@config-guardian/raft-node';
import { selectCommandVersion } from '../../storage/consensus/command';
import { encodeEnvelope } from '../../storage/consensus/envelope';
import type { StatePosition } from '../../storage/consensus/state-machine';
import type { ClusterSuccession } from '../../storage/consensus/succession/succeed-cluster.command';
import { succeedClusterV2 } from '../../safety/rollouts/commands/succeed-cluster.command';

/**
 * Builds the first log entry of a cluster that is restored from a backup or recovered from a lost quorum. The entry
 * follows `last`, and records which cluster's state it continues. No leader proposes it, so its ID is derived from the
 * new cluster's.
 */
export function firstEntry(
  last: Pick<StatePosition, 'index' | 'term' | 'lastAtMs' | 'clusterVersion'>,
  payload: ClusterSuccession,
): LogEntry {
  const command = selectCommandVersion(succeedClusterV2, payload, last.clusterVersion);
  const id = `succeed ${payload.clusterId}`;
  const metadata = { id, requestId: id, fingerprint: id, birthIndex: last.index, actor: null, trace: null };
  const position = { index: last.index + 1, term: last.term };
  // The audit record and the extra day for deleted items both need the real time. Log time never goes backward.
  const atMs = Math.max(Date.now(), last.lastAtMs);
  return commandEntry(position, atMs, encodeEnvelope({ ...metadata, ...command }));
}
