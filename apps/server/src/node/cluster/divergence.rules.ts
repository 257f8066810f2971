import type { CheckpointHashes } from '../../storage/consensus/hashes/hash-checkpoints';

export type Verdict = 'agreed' | 'unknown' | 'minority' | 'no-majority';

/**
 * Compares this node's hash at one index with the voters' hashes. The node need not be a voter itself.
 * - `minority`: a majority of voters has a different state.
 * - `no-majority`: no state can reach a majority, so the correct one is unknown.
 * - `unknown`: too few voters have responded.
 */
export function verdictAt(ownHash: string, voterHashes: readonly string[], voterCount: number): Verdict {
  const counts = new Map<string, number>();
  for (const hash of voterHashes) counts.set(hash, (counts.get(hash) ?? 0) + 1);
  const majority = Math.floor(voterCount / 2) + 1;
  for (const [hash, count] of counts) if (count >= majority) return hash === ownHash ? 'agreed' : 'minority';
  const missing = voterCount - voterHashes.length;
  return Math.max(0, ...counts.values()) + missing >= majority ? 'unknown' : 'no-majority';
}

/**
 * Returns the verdict at the highest index for which enough voters have a hash. A voter that did not respond is null.
 */
export function latestVerdict(ownHashes: CheckpointHashes, voters: readonly (CheckpointHashes | null)[]): Verdict {
  for (const index of [...ownHashes.keys()].sort((a, b) => b - a)) {
    const voterHashes = voters.flatMap((hashes) => hashes?.get(index) ?? []);
    const verdict = verdictAt(ownHashes.get(index) ?? '', voterHashes, voters.length);
    if (verdict !== 'unknown') return verdict;
  }
  return 'unknown';
}

/** Returns the nodes whose hash differs from this node's at the highest index that both have recorded. */
export function findDivergedNodes(
  ownHashes: CheckpointHashes,
  others: ReadonlyMap<string, CheckpointHashes>,
): readonly string[] {
  const indexes = [...ownHashes.keys()].sort((a, b) => b - a);
  return [...others].flatMap(([nodeId, hashes]) => {
    const sharedIndex = indexes.find((index) => hashes.has(index));
    return sharedIndex !== undefined && hashes.get(sharedIndex) !== ownHashes.get(sharedIndex) ? [nodeId] : [];
  });
}
