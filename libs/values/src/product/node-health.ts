/** The leader hears from every node several times a second. */
const unreachableAfterMs = 5_000;
const maxLagEntries = 100;

interface Member {
  readonly matchIndex: number | null;
  readonly lastContactMs: number | null;
  readonly encryption?: { readonly status: string };
}

/** Labels a node of `GET /v1/cluster`. Only a leader knows the state of the other nodes. */
export function nodeHealthOf(
  { matchIndex, lastContactMs, encryption }: Member,
  { leaderId, commitIndex }: { readonly leaderId: string | null; readonly commitIndex: number },
): 'unknown' | 'unreachable' | 'cannot decrypt' | 'key mismatch' | 'behind' | 'healthy' {
  if (leaderId === null || (matchIndex === null && lastContactMs === null)) return 'unknown';
  if (lastContactMs === null || lastContactMs > unreachableAfterMs) return 'unreachable';
  if (encryption?.status === 'cannot-decrypt') return 'cannot decrypt';
  if (encryption?.status === 'mismatch') return 'key mismatch';
  return matchIndex !== null && commitIndex - matchIndex > maxLagEntries ? 'behind' : 'healthy';
}
