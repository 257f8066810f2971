import type { EntityManager } from 'typeorm';
import { parseProtectionSummary, parseSafeguardsSummary } from '../../common/problems/released-messages';
import type { WebhookEvent } from '../webhook-message';
import type { EventType } from '../webhook.rules';
import { batchSize, endOfRows, type EventBatch, type EventRange, type EventRow, toEvent } from './event-batch';

/** Maps audited command types (without version) to webhook event types. */
const eventTypeByCommand: Readonly<Record<string, EventType>> = {
  'api-key.regenerate': 'project.api-key-regenerated',
  'api-key.create': 'api-key.changed',
  'api-key.revoke': 'api-key.changed',
  'protection.set': 'protection.changed',
  'protection.lift': 'protection.lifted',
  'safeguards.set': 'safeguards.changed',
  'secret.put': 'secret.rotated',
  'secret.undo': 'secret.rotated',
  'webhook.disable': 'webhook.disabled',
  'webhook.test': 'webhook.test',
};

interface AuditRow extends EventRow {
  readonly command: string;
  readonly subject_id: string;
  readonly summary: string;
  readonly version_after: number | null;
}

/**
 * Returns the events that are derived from the audit log. Creating a secret is not a rotation, and lifting protection
 * is an event only if the project was protected.
 */
export async function readCommandEvents(transaction: EntityManager, range: EventRange): Promise<EventBatch> {
  const { projectId, after, upTo } = range;
  const rows = await transaction.sql<AuditRow[]>`
    SELECT index, at, actor_id, split_part(command, '@', 1) AS command, subject_id, summary, version_after
    FROM audit_records a WHERE project_id = ${projectId} AND index > ${after} AND index <= ${upTo}
      AND outcome = 'applied' AND split_part(command, '@', 1) = ANY (${Object.keys(eventTypeByCommand)})
      AND (subject_type <> 'secret' OR version_before IS NOT NULL)
      AND (command NOT LIKE 'protection.lift@%' OR (
        SELECT prev.command FROM audit_records prev
        WHERE prev.project_id = a.project_id AND prev.index < a.index
          AND prev.outcome = 'applied' AND prev.command LIKE 'protection.%'
        ORDER BY prev.index DESC LIMIT 1
      ) LIKE 'protection.set@%')
    ORDER BY index LIMIT ${batchSize}`;
  const events = rows.map((row) => {
    const type = eventTypeByCommand[row.command] as EventType;
    return { ...toEvent(type, row, projectId), ...detailsOf(type, row) };
  });
  return { events, upTo: endOfRows(rows, range) };
}

function detailsOf(type: EventType, row: AuditRow): Partial<WebhookEvent> {
  if (type.startsWith('webhook.')) return { webhookId: row.subject_id };
  if (row.command === 'api-key.create') return { namedKey: { name: row.subject_id, action: 'created' } };
  if (row.command === 'api-key.revoke') return { namedKey: { name: row.subject_id, action: 'revoked' } };
  if (type === 'secret.rotated') {
    const secret = { name: row.subject_id, version: Number(row.version_after) };
    return { secret: row.command === 'secret.undo' ? { ...secret, isUndo: true } : secret };
  }
  if (type === 'safeguards.changed') return { safeguards: parseSafeguardsSummary(row.summary) };
  return type === 'protection.changed' ? { protection: parseProtectionSummary(row.summary) } : {};
}
