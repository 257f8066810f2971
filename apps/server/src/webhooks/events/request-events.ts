import type { EntityManager } from 'typeorm';
import { filterEventNote } from '../../changes/change-requests/reading/event-notes';
import type { RequestEventType } from '../../content/pending-changes/request-event.entity';
import type { EventChangeRequest, WebhookEvent } from '../webhook-message';
import type { EventType } from '../webhook.rules';
import { batchSize, endOfRows, type EventBatch, type EventRange, type EventRow, toEvent } from './event-batch';

/** An edited change request needs approval again, so it counts as opened. */
const eventTypeByRequestEvent: Readonly<Partial<Record<RequestEventType, EventType>>> = {
  opened: 'request.opened',
  edited: 'request.opened',
  approved: 'request.approved',
  rejected: 'request.rejected',
  published: 'request.published',
  failed: 'request.failed',
  ended: 'request.ended',
  emergency: 'config.emergency',
};

interface RequestRow extends EventRow, EventChangeRequest {
  readonly type: RequestEventType;
  readonly request_id: string;
  /** The changes that the change request proposed at the time of the event. */
  readonly proposed_changes: WebhookEvent['changes'] | null;
  readonly is_failed_expiry: boolean;
}

/** Returns the events of change requests. `writesByIndex` has the events that describe what their log entries wrote. */
export async function readRequestEvents(
  transaction: EntityManager,
  range: Required<EventRange>,
  writesByIndex: ReadonlyMap<number, WebhookEvent>,
): Promise<EventBatch> {
  const { projectId, after, upTo, coveredProjectIds } = range;
  const rows = await transaction.sql<RequestRow[]>`
    SELECT e.index, e.at, e.actor_id, e.type, e.request_id, e.title, e.state, e.note, (
      SELECT json_agg(
        json_build_object('key', i.key, 'operation', i.operation, 'version', i.expected_version + 1) ORDER BY i.place
      ) FROM request_items i WHERE i.project_id = e.project_id AND i.index = (
        SELECT max(w.index) FROM request_events w
        WHERE w.request_id = e.request_id AND w.index <= e.index AND w.type IN ('opened', 'edited')
      )
    ) AS proposed_changes, e.type = 'failed' AND EXISTS (
      SELECT FROM request_events p WHERE p.request_id = e.request_id AND p.index < e.index AND p.type = 'published'
    ) AS is_failed_expiry
    FROM request_events e WHERE e.project_id = ${projectId} AND e.index > ${after} AND e.index <= ${upTo}
      AND e.type = ANY (${Object.keys(eventTypeByRequestEvent)})
    ORDER BY e.index LIMIT ${batchSize}`;
  const events: WebhookEvent[] = [];
  for (const row of rows) {
    const index = Number(row.index);
    const note = await filterEventNote(transaction, { ...row, requestId: row.request_id, index }, coveredProjectIds);
    events.push(toRequestEvent({ ...row, note }, projectId, writesByIndex.get(index)));
  }
  return { events, upTo: endOfRows(rows, range) };
}

/** Webhooks that do not subscribe to change request events get the event of the write instead. */
function toRequestEvent(row: RequestRow, projectId: string, write: WebhookEvent | undefined): WebhookEvent {
  const { request_id: id, title, state, note, proposed_changes: proposedChanges } = row;
  const type = eventTypeByRequestEvent[row.type] as EventType;
  const hasAppliedChanges =
    row.type === 'published' || row.type === 'ended' || row.type === 'emergency' || row.is_failed_expiry;
  return {
    ...toEvent(type, row, projectId),
    changes: (hasAppliedChanges ? write?.changes : proposedChanges) ?? [],
    request: { id, title, state, note, ...(row.is_failed_expiry && { isLive: true }) },
    ...(write?.secret && { secret: write.secret }),
    ...(write && { fallback: write }),
  };
}
