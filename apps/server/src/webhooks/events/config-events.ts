import type { EntityManager } from 'typeorm';
import type { WebhookEvent } from '../webhook-message';
import { batchSize, endOfRows, type EventBatch, type EventRange, type EventRow, toEvent } from './event-batch';

interface ChangesRow extends EventRow {
  readonly changes: WebhookEvent['changes'];
}

/**
 * Returns one event for each log entry that changed configs in the project. A version with the content and schema of
 * its predecessor is no change, with two exceptions:
 * - Its content was removed, and cannot be compared.
 * - It is a copy whose owner rotated a secret, and the webhook does not get the owner's event.
 */
export async function readConfigEvents(transaction: EntityManager, range: Required<EventRange>): Promise<EventBatch> {
  const { projectId, after, upTo, withUnchanged, coveredProjectIds } = range;
  const rows = await transaction.sql<ChangesRow[]>`
    SELECT r.mod_index AS index, min(r.created_at) AS at, min(r.created_by) AS actor_id, json_agg(
      json_build_object('key', r.key, 'operation', r.operation, 'version', r.version) ORDER BY r.key, r.version
    ) AS changes
    FROM config_revisions r
    LEFT JOIN config_revisions prev
      ON prev.project_id = r.project_id AND prev.key = r.key AND prev.version = r.version - 1
    WHERE r.project_id = ${projectId} AND r.mod_index > ${after} AND r.mod_index <= ${upTo} AND (
      ${withUnchanged}
      OR prev.version IS NULL OR prev.schema_id <> r.schema_id OR prev.content IS DISTINCT FROM r.content
      OR r.content_removed IS NOT NULL
      OR (prev.source_project_id IS NOT NULL AND r.source_project_id <> ALL (${[...coveredProjectIds]}))
    )
    GROUP BY r.mod_index ORDER BY r.mod_index LIMIT ${batchSize}`;
  const events = rows.map((row) => ({ ...toEvent('config.changed', row, projectId), changes: row.changes }));
  return { events, upTo: endOfRows(rows, range) };
}
