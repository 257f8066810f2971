import type { EntityManager } from 'typeorm';
import type { RequestEventType } from '../../content/write-gate/tables/request-event.entity';
import { filterEventNote } from '../../changes/change-requests/reading/event-notes';
import { parseProtectionSummary, parseSafeguardsSummary } from '../../common/problems/released-messages';
import type { RolloutEventType } from '../../content/write-gate/tables/rollout.entity';
import type { AnnouncedFailure } from '../change-health/log/stored-window.rules';
import type { AppRestartsDto } from '../instances/app-restarts.dto';
import { consumersOf } from '../rollouts/rule/consumers.rules';
import { appsOf } from '../rollouts/rule/progress.rules';
import { describeUntested, describeUntried } from '../rollouts/rule/untried.rules';
import type { EventChangeRequest, EventRollout, WebhookEvent } from './webhook-message';
import type { EventType } from './webhook.rules';

/** A range of log indexes in one project. */
export interface EventRange {
  readonly projectId: string;
  readonly after: number;
  readonly upTo: number;
  /**
   * Whether to include config versions that changed nothing. Earlier releases sent events for such versions, and those
   * events can be redelivered.
   */
  readonly withUnchanged?: boolean;
  /** All projects that the webhook covers. Defaults to this project only. */
  readonly coveredProjectIds?: ReadonlySet<string>;
}

export interface EventBatch {
  /** In log order. The events of rollouts follow the other event of their log entry, if it has one. */
  readonly events: readonly WebhookEvent[];
  /** The events are complete up to this index. */
  readonly upTo: number;
}

/** The row limit of each query for one batch. */
const batchSize = 50;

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

/**
 * Returns one row per log entry that changed configs in the project. Versions with the same content and schema as their
 * predecessor are omitted unless $4 is true, or a content was removed and cannot be compared. A copy keeps its
 * content when the owner rotates a secret. That is a change too, unless the webhook gets the owner's event ($5).
 */
const configChangesSql = `
  SELECT r.mod_index AS index, min(r.created_at) AS at, min(r.created_by) AS actor_id, json_agg(
    json_build_object('key', r.key, 'operation', r.operation, 'version', r.version) ORDER BY r.key, r.version
  ) AS changes
  FROM config_revisions r
  LEFT JOIN config_revisions prev
    ON prev.project_id = r.project_id AND prev.key = r.key AND prev.version = r.version - 1
  WHERE r.project_id = $1 AND r.mod_index > $2 AND r.mod_index <= $3
    AND ($4 OR prev.version IS NULL OR prev.schema_id <> r.schema_id OR prev.content IS DISTINCT FROM r.content
      OR r.content_removed IS NOT NULL OR (prev.source_project_id IS NOT NULL AND r.source_project_id <> ALL ($5)))
  GROUP BY r.mod_index ORDER BY r.mod_index LIMIT ${batchSize}`;

/**
 * Returns the audited commands that are events. Creating a secret is not a rotation, and lifting protection is an
 * event only if the project was protected.
 */
const auditedCommandsSql = `
  SELECT index, at, actor_id, split_part(command, '@', 1) AS command, subject_id, summary, version_after
  FROM audit_records a WHERE project_id = $1 AND index > $2 AND index <= $3
    AND outcome = 'applied' AND split_part(command, '@', 1) = ANY ($4)
    AND (subject_type <> 'secret' OR version_before IS NOT NULL)
    AND (command NOT LIKE 'protection.lift@%' OR (
      SELECT prev.command FROM audit_records prev
      WHERE prev.project_id = a.project_id AND prev.index < a.index
        AND prev.outcome = 'applied' AND prev.command LIKE 'protection.%'
      ORDER BY prev.index DESC LIMIT 1
    ) LIKE 'protection.set@%')
  ORDER BY index LIMIT ${batchSize}`;

/** Returns change request events, with the changes that the change request proposed at that time. */
const requestEventsSql = `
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
  FROM request_events e WHERE e.project_id = $1 AND e.index > $2 AND e.index <= $3 AND e.type = ANY ($4)
  ORDER BY e.index LIMIT ${batchSize}`;

const rolloutSteps = ['started', 'halted', 'finished'] as const satisfies readonly RolloutEventType[];

/** One log entry can halt any number of rollouts, so the limit must not split an entry. Halts come before a start. */
const rolloutEventsSql = `
  SELECT index, at, actor_id, type, json_build_object(
    'id', request_id, 'attempt', attempt, 'title', title, 'keys', keys::json, 'stage', stage,
    'stageCount', json_array_length(stages::json), 'isUnstaged', is_unstaged, 'reason', reason
  ) AS rollout, CASE type WHEN 'finished' THEN apps END AS apps, require_work, consumers
  FROM (
    SELECT * FROM rollout_events WHERE project_id = $1 AND index > $2 AND index <= $3 AND type = ANY ($4)
    ORDER BY index FETCH FIRST ${batchSize} ROWS WITH TIES
  ) AS e ORDER BY index, type <> 'halted', request_id`;

const healthSteps = ['worsened', 'recovered'] as const;

/** The fields of a summary that list log indexes. A failure has `lessLikely` only if it has no suspects. */
const indexFields = { suspects: '(?:suspects|lessLikely)', changes: 'changes' } as const;

/** Matches a consumer's event `h` if a log index in this field of its summary changed a shared config of the owner. */
export const suspectsOwnerSql = (ownerId: string, field: keyof typeof indexFields): string => `(
  SELECT true FROM config_revisions AS copy JOIN config_revisions AS source
    ON source.project_id = copy.source_project_id AND source.mod_index = copy.mod_index AND source.key = copy.key
  WHERE copy.project_id = h.project_id AND copy.source_project_id = ${ownerId}
    AND copy.mod_index = ANY (string_to_array(substring(h.summary FROM '"${indexFields[field]}":[[]([0-9,]+)'), ',')::bigint[])
  LIMIT 1)`;

/** A webhook that covers the consumer too ($5) gets the event only once. */
const healthEventsSql = `
  SELECT index, at, NULL AS actor_id, project_id, type, position, summary FROM (
    SELECT * FROM health_events h WHERE index > $2 AND index <= $3 AND type = ANY ($4)
      AND (project_id = $1 OR (project_id <> ALL ($5) AND ${suspectsOwnerSql('$1', 'suspects')}))
    ORDER BY index FETCH FIRST ${batchSize} ROWS WITH TIES
  ) AS e ORDER BY index, position`;

const restartStopsSql = `
  SELECT index, at, NULL AS actor_id, project_id, summary FROM restart_stops h WHERE index > $2 AND index <= $3
    AND (project_id = $1 OR (project_id <> ALL ($4) AND ${suspectsOwnerSql('$1', 'changes')}))
  ORDER BY index LIMIT ${batchSize}`;

interface EventRow {
  readonly index: string;
  readonly at: Date;
  readonly actor_id: string | null;
}
interface ConfigChangesRow extends EventRow {
  readonly changes: WebhookEvent['changes'];
}
interface AuditedRow extends EventRow {
  readonly command: string;
  readonly subject_id: string;
  readonly summary: string;
  readonly version_after: number | null;
}
interface RequestRow extends EventRow, EventChangeRequest {
  readonly type: RequestEventType;
  readonly request_id: string;
  readonly proposed_changes: WebhookEvent['changes'] | null;
  readonly is_failed_expiry: boolean;
}
interface RolloutRow extends EventRow {
  readonly type: (typeof rolloutSteps)[number];
  readonly rollout: EventRollout;
  readonly apps: string | null;
  readonly require_work: boolean | null;
  readonly consumers: string | null;
}
interface HealthRow extends EventRow {
  readonly type: (typeof healthSteps)[number];
  readonly project_id: string;
  readonly position: number;
  readonly summary: string;
}
interface StopRow extends EventRow {
  readonly project_id: string;
  readonly summary: string;
}

/** Reads the next batch of a project's events. */
export async function readProjectEvents(
  transaction: EntityManager,
  { projectId, after, upTo, withUnchanged = false, coveredProjectIds = new Set([projectId]) }: EventRange,
): Promise<EventBatch> {
  let end = upTo;
  /** If a query hits its limit, the following queries must not read past its last index. */
  const read = async <Row extends EventRow>(
    query: string,
    ...parameters: readonly unknown[]
  ): Promise<readonly Row[]> => {
    const rows = await transaction.query<Row[]>(query, [projectId, after, end, ...parameters]);
    const last = rows.at(-1);
    if (last && rows.length >= batchSize) end = Number(last.index);
    return rows;
  };
  const changeRows = await read<ConfigChangesRow>(configChangesSql, withUnchanged, [...coveredProjectIds]);
  const auditedRows = await read<AuditedRow>(auditedCommandsSql, Object.keys(eventTypeByCommand));
  const requestRows = await read<RequestRow>(requestEventsSql, Object.keys(eventTypeByRequestEvent));
  const rolloutRows = await read<RolloutRow>(rolloutEventsSql, rolloutSteps);
  const healthRows = await read<HealthRow>(healthEventsSql, healthSteps, [...coveredProjectIds]);
  const stopRows = await read<StopRow>(restartStopsSql, [...coveredProjectIds]);
  const events = new Map<number, WebhookEvent>();
  for (const row of stopRows) events.set(Number(row.index), toStopEvent(row, projectId));
  for (const row of changeRows)
    events.set(Number(row.index), { ...toEvent('config.changed', row, projectId), changes: row.changes });
  for (const row of auditedRows) {
    const type = eventTypeByCommand[row.command] as EventType;
    events.set(Number(row.index), { ...toEvent(type, row, projectId), ...detailsOf(type, row) });
  }
  for (const row of requestRows) {
    const index = Number(row.index);
    const note = await filterEventNote(transaction, { ...row, requestId: row.request_id, index }, coveredProjectIds);
    events.set(index, toRequestEvent({ ...row, note }, projectId, events.get(index)));
  }
  for (const { index, type } of rolloutRows) {
    const event = events.get(Number(index));
    if (event && type === 'finished') events.set(event.index, { ...event, finishesRollout: true });
  }
  const rolloutEvents = rolloutRows.map((row) => ({
    ...toEvent(`rollout.${row.type}`, row, projectId),
    rollout: toEventRollout(row),
  }));
  const healthEvents = healthRows.map((row) => ({
    ...toEvent(`health.${row.type}`, row, projectId),
    health: {
      position: row.position,
      failure: {
        ...(JSON.parse(row.summary) as AnnouncedFailure),
        ...(row.project_id !== projectId && { consumerId: row.project_id }),
      },
    },
  }));
  const complete = [...events.values(), ...rolloutEvents, ...healthEvents].filter(({ index }) => index <= end);
  return { events: complete.sort((a, b) => a.index - b.index), upTo: end };
}

function toEvent(type: EventType, { index, at, actor_id: actorId }: EventRow, projectId: string): WebhookEvent {
  return { type, index: Number(index), at: at.toISOString(), actorId, projectId };
}

/** The owner of a shared config does not see which other configs a consumer has. */
function toStopEvent(row: StopRow, projectId: string): WebhookEvent {
  const restarts = JSON.parse(row.summary) as AppRestartsDto;
  return {
    ...toEvent(restarts.state === 'stopped' ? 'restarts.stopped' : 'restarts.blocked', row, projectId),
    restarts: row.project_id === projectId ? restarts : { ...restarts, keys: [], consumerId: row.project_id },
  };
}

function detailsOf(type: EventType, row: AuditedRow): Partial<WebhookEvent> {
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

/** Webhooks that do not subscribe to change request events get the plain `config.changed` event instead. */
function toRequestEvent(row: RequestRow, projectId: string, configEvent: WebhookEvent | undefined): WebhookEvent {
  const { request_id: id, title, state, note, proposed_changes: proposedChanges } = row;
  const type = eventTypeByRequestEvent[row.type] as EventType;
  const hasAppliedChanges =
    row.type === 'published' || row.type === 'ended' || row.type === 'emergency' || row.is_failed_expiry;
  return {
    ...toEvent(type, row, projectId),
    changes: (hasAppliedChanges ? configEvent?.changes : proposedChanges) ?? [],
    request: { id, title, state, note, ...(row.is_failed_expiry && { isLive: true }) },
    ...(configEvent?.secret && { secret: configEvent.secret }),
    ...(configEvent && { fallback: configEvent }),
  };
}

function toEventRollout({ rollout, apps: appsText, require_work: requireWork, consumers }: RolloutRow): EventRollout {
  if (appsText === null) return rollout;
  const apps = appsOf({ apps: appsText });
  const untried = describeUntried(apps, consumersOf({ consumers }));
  const untested = describeUntested(apps, { requireWork, reason: rollout.reason });
  return { ...rollout, untried, ...(untested !== null && { untested }) };
}
