import type { EntityManager } from 'typeorm';
import { approversOf } from '../../content/write-gate/change-request.rules';
import type { RequestEventType } from '../../content/pending-changes/request-event.entity';
import type { VisibleProjects } from '../../changes/changesets/visible-projects';

/** The change request behind a change. */
export interface ChangeOrigin {
  readonly changeRequestId: string;
  readonly isRollout: boolean;
  readonly requesterId: string | null;
  readonly approverIds: readonly string[];
  readonly emergencyReason: string | null;
  /** Set if the change was published as a temporary change. */
  readonly until: string | null;
}

/** A temporary change and an unacknowledged emergency are published, but not closed yet. */
const eventsSql = `SELECT event.index, event.project_id AS "projectId", event.request_id AS id, event.type, request.*
  FROM request_events AS event, LATERAL (
    SELECT created_by AS "createdBy", approvals, emergency, stages, until FROM closed_requests WHERE id = event.request_id
    UNION ALL
    SELECT created_by, approvals, emergency, stages, until FROM change_requests WHERE id = event.request_id
    LIMIT 1
  ) AS request
  WHERE event.index = ANY ($1) AND event.type IN ('published', 'emergency', 'ended')`;

interface Row {
  readonly index: string;
  readonly projectId: string;
  readonly id: string;
  readonly type: RequestEventType;
  readonly createdBy: string | null;
  readonly approvals: string;
  readonly emergency: string | null;
  readonly stages: string | null;
  readonly until: Date | string | null;
}

/** Returns the origins by log index, omitting change requests that the caller cannot read. */
export async function loadChangeOrigins(
  transaction: EntityManager,
  indexes: readonly number[],
  visibleProjects: VisibleProjects,
): Promise<ReadonlyMap<number, ChangeOrigin>> {
  const origins = new Map<number, ChangeOrigin>();
  for (const row of await transaction.query<Row[]>(eventsSql, [indexes])) {
    const index = Number(row.index);
    if (visibleProjects && !visibleProjects.has(row.projectId)) continue;
    // An undo can publish one change request and end another. The published one is its origin.
    if (row.type === 'ended' && origins.has(index)) continue;
    const isPublication = row.type === 'published';
    origins.set(index, {
      changeRequestId: row.id,
      isRollout: isPublication && row.stages !== null,
      requesterId: isPublication ? row.createdBy : null,
      approverIds: isPublication ? approversOf(row) : [],
      emergencyReason: row.emergency,
      until: isPublication && row.until !== null ? new Date(row.until).toISOString() : null,
    });
  }
  return origins;
}
