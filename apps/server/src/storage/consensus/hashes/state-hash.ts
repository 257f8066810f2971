import { createHash } from 'node:crypto';
import type { AuditHead } from './audit-chain';

/** The replicated values that are not in tables. Together with the tables, they make up the whole state. */
export interface StatePosition {
  readonly index: number;
  readonly term: number;
  readonly lastAtMs: number;
  readonly auditHead: AuditHead;
  readonly clusterVersion: number;
  readonly rowHash: string;
}

/**
 * Hashes the rows and, through the audit head, the whole history. Members, cluster ID, term and index are excluded, so
 * a restored state has the same hash at a different position in a different log.
 */
export function stateHash(position: StatePosition): string {
  const text = JSON.stringify([position.clusterVersion, position.lastAtMs, position.rowHash, position.auditHead]);
  return createHash('sha256').update(text).digest('hex');
}
