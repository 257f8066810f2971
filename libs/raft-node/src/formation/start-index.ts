import { createHash } from 'node:crypto';

const indexRangeShares = 4096;

/**
 * Returns the index before a new cluster's first log entry. It is far above `inheritedIndex`, the index of the state
 * that the cluster starts from (0 for an empty cluster), at an offset derived only from the cluster ID. Every member
 * therefore computes the same value, and two clusters practically never use the same index. Each cluster uses up only
 * a small share of the remaining safe integers, so a state can be restored into a new cluster thousands of times.
 */
export function startIndexOf(clusterId: string, inheritedIndex = 0): number {
  const fraction = createHash('sha256').update(clusterId).digest().readUIntBE(0, 6) / 2 ** 48;
  const share = (Number.MAX_SAFE_INTEGER - inheritedIndex) / indexRangeShares;
  return inheritedIndex + Math.floor(share * (1 + fraction));
}
