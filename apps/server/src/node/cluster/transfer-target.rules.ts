import type { LogMember } from '@config-guardian/raft-node';

/** How long each voter's database has been stalled, by node ID. Voters that did not respond are omitted. */
export type StallsByNode = ReadonlyMap<string, number>;

/** Returns the most up-to-date voter that has a healthy database. */
export function chooseTransferTarget(
  members: readonly LogMember[],
  stalls: StallsByNode,
  maxStallMs: number,
): string | undefined {
  const healthy = members.filter(
    ({ nodeId, role }) => role === 'voter' && (stalls.get(nodeId) ?? Infinity) < maxStallMs,
  );
  return healthy.sort((a, b) => (b.matchIndex ?? 0) - (a.matchIndex ?? 0))[0]?.nodeId;
}
