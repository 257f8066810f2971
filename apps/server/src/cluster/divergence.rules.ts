import type { CheckpointHashes } from '../consensus/hash-checkpoints';

export type Verdict = 'agreed' | 'unknown' | 'minority' | 'no-majority';

/**
 * Compares this node's hash at one index with the voters' hashes. The node need not be a voter itself.
 * - `minority`: a majority of voters has a different state.
 * - `no-majority`: no state can reach a majority, so the correct one is unknown.
 * - `unknown`: too few voters have responded.
 */
export function verdictAt(own: string, reported: readonly string[], voters: number): Verdict {
  const counts = new Map<string, number>();
  for (const hash of reported) counts.set(hash, (counts.get(hash) ?? 0) + 1);
  const majority = Math.floor(voters / 2) + 1;
  for (const [hash, count] of counts) if (count >= majority) return hash === own ? 'agreed' : 'minority';
  const missing = voters - reported.length;
  return Math.max(0, ...counts.values()) + missing >= majority ? 'unknown' : 'no-majority';
}

/**
 * Returns the verdict at the highest index for which enough voters have a hash. A voter that did not respond is null.
 */
export function latestVerdict(own: CheckpointHashes, voters: readonly (CheckpointHashes | null)[]): Verdict {
  for (const index of [...own.keys()].sort((a, b) => b - a)) {
    const reported = voters.flatMap((hashes) => hashes?.get(index) ?? []);
    const verdict = verdictAt(own.get(index) ?? '', reported, voters.length);
    if (verdict !== 'unknown') return verdict;
  }
  return 'unknown';
}

/** Returns the nodes whose hash differs from this node's at the highest index that both have recorded. */
export function findDivergedNodes(
  own: CheckpointHashes,
  others: ReadonlyMap<string, CheckpointHashes>,
): readonly string[] {
  const indexes = [...own.keys()].sort((a, b) => b - a);
  return [...others].flatMap(([nodeId, hashes]) => {
    const common = indexes.find((index) => hashes.has(index));
    return common !== undefined && hashes.get(common) !== own.get(common) ? [nodeId] : [];
  });
}
