import { createHash } from 'node:crypto';

const maxClusters = 4096;

/**
 * Returns the index before a new cluster's first log entry. It is far above the state that the cluster took over (0 for
 * an empty cluster), at an offset derived only from the cluster ID. Every member therefore computes the same value, and
 * two clusters practically never use the same index. Each cluster takes a small share of the remaining safe integers,
 * so thousands can succeed one another.
 */
export function startIndexOf(clusterId: string, takenOverIndex = 0): number {
  const fraction = createHash('sha256').update(clusterId).digest().readUIntBE(0, 6) / 2 ** 48;
  const share = (Number.MAX_SAFE_INTEGER - takenOverIndex) / maxClusters;
  return takenOverIndex + Math.floor(share * (1 + fraction));
}
