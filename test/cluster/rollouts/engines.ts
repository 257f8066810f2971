import { withReplicas } from '../database-engine/with-replicas';
import { type ClusterOfProcesses, type ClusterOptions, withCluster } from '../processes/cluster-of-processes';

type WithEngine = (
  work: (cluster: ClusterOfProcesses) => Promise<void>,
  options: Partial<ClusterOptions>,
) => Promise<void>;

/** Both consensus engines, with three nodes by default. */
export const engines: Readonly<Record<string, WithEngine>> = {
  Raft: (work, options) => withCluster({ size: 3, ...options }, work),
  'a shared database': withReplicas,
};
