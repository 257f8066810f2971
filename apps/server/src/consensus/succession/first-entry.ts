import type { LogEntry } from '@config-guardian/raft-node';
import { commandEntry } from '@config-guardian/raft-node';
import { encodeEnvelope } from '../envelope';
import type { StatePosition } from '../state-machine';
import type { ClusterSuccession } from './succeed-cluster.command';
import { succeedCluster } from './succeed-cluster.command';

/** Builds the new cluster's first entry, which follows `last` and records which cluster's state it continues. */
export function firstEntry(
  last: Pick<StatePosition, 'index' | 'term' | 'lastAtMs'>,
  payload: ClusterSuccession,
): LogEntry {
  const { type, version } = succeedCluster;
  const id = `succeed ${payload.clusterId}`;
  const metadata = { id, requestId: id, fingerprint: id, birthIndex: last.index, actor: null, trace: null };
  const position = { index: last.index + 1, term: last.term };
  return commandEntry(position, last.lastAtMs, encodeEnvelope({ ...metadata, type, version, payload }));
}
