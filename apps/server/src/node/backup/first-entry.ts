import type { LogEntry } from '@config-guardian/raft-node';
import { commandEntry } from '@config-guardian/raft-node';
import { encodeEnvelope } from '../../storage/consensus/envelope';
import type { StatePosition } from '../../storage/consensus/state-machine';
import type { ClusterSuccession } from '../../storage/consensus/succession/succeed-cluster.command';
import { succeedCluster } from '../../storage/consensus/succession/succeed-cluster.command';
import { succeedClusterV2 } from '../../delivery/rollouts/commands/succeed-cluster.command';
import { stagedRollouts } from '../../content/write-gate/stages.rules';

/** Builds the new cluster's first entry, which follows `last` and records which cluster's state it continues. */
export function firstEntry(
  last: Pick<StatePosition, 'index' | 'term' | 'lastAtMs' | 'clusterVersion'>,
  payload: ClusterSuccession,
): LogEntry {
  const { type, version } = last.clusterVersion < stagedRollouts.since ? succeedCluster : succeedClusterV2;
  const id = `succeed ${payload.clusterId}`;
  const metadata = { id, requestId: id, fingerprint: id, birthIndex: last.index, actor: null, trace: null };
  const position = { index: last.index + 1, term: last.term };
  // The audit record and the extra day for deleted items both need the real time. Log time never goes backward.
  const atMs = Math.max(Date.now(), last.lastAtMs);
  return commandEntry(position, atMs, encodeEnvelope({ ...metadata, type, version, payload }));
}
