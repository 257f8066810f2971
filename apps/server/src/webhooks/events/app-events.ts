// Events about apps: their health after a change, and restarts that stop. A project also gets those of the consumers of
// its shared configs, if the event suspects one of its changes.
import type { EntityManager } from 'typeorm';
import type { AnnouncedFailure } from '../../safety/change-health/log/stored-window.rules';
import type { AppRestartsDto } from '../../safety/instances/app-restarts.dto';
import type { WebhookEvent } from '../webhook-message';
import { batchSize, endOfRows, type EventBatch, type EventRange, type EventRow, toEvent } from './event-batch';

const announcedHealthTypes = ['worsened', 'recovered'] as const;

interface AppRow extends EventRow {
  /** The app's project. */
  readonly project_id: string;
  /** JSON, which may contain text that PostgreSQL's JSON functions reject. */
  readonly summary: string;
}

interface HealthRow extends AppRow {
  readonly type: (typeof announcedHealthTypes)[number];
  readonly position: number;
}

export async function readHealthEvents(transaction: EntityManager, range: Required<EventRange>): Promise<EventBatch> {
  const { projectId, after, upTo, coveredProjectIds } = range;
  const rows = await transaction.sql<HealthRow[]>`
    SELECT index, at, NULL AS actor_id, project_id, type, position, summary FROM (
      SELECT * FROM health_events h
      WHERE index > ${after} AND index <= ${upTo} AND type = ANY (${announcedHealthTypes})
        AND (project_id = ${projectId} OR (project_id <> ALL (${[...coveredProjectIds]}) AND EXISTS (
          SELECT FROM config_revisions WHERE project_id = h.project_id AND source_project_id = ${projectId})))
      ORDER BY index FETCH FIRST ${batchSize} ROWS WITH TIES
    ) AS e ORDER BY index, position`;
  const events: WebhookEvent[] = [];
  for (const row of rows) {
    const failure = JSON.parse(row.summary) as AnnouncedFailure;
    const consumerId = row.project_id === projectId ? undefined : row.project_id;
    const suspects = [...failure.suspects, ...(failure.lessLikely ?? [])];
    if (consumerId && !(await includesSharedChange(transaction, suspects, projectId, consumerId))) continue;
    const health = { position: row.position, failure: consumerId ? { ...failure, consumerId } : failure };
    events.push({ ...toEvent(`health.${row.type}`, row, projectId), health });
  }
  return { events, upTo: endOfRows(rows, range) };
}

export async function readRestartEvents(transaction: EntityManager, range: Required<EventRange>): Promise<EventBatch> {
  const { projectId, after, upTo, coveredProjectIds } = range;
  const rows = await transaction.sql<AppRow[]>`
    SELECT index, at, NULL AS actor_id, project_id, summary FROM restart_stops s
    WHERE index > ${after} AND index <= ${upTo}
      AND (project_id = ${projectId} OR (project_id <> ALL (${[...coveredProjectIds]}) AND EXISTS (
        SELECT FROM config_revisions WHERE project_id = s.project_id AND source_project_id = ${projectId})))
    ORDER BY index LIMIT ${batchSize}`;
  const events: WebhookEvent[] = [];
  for (const row of rows) {
    const restarts = JSON.parse(row.summary) as AppRestartsDto;
    const consumerId = row.project_id === projectId ? undefined : row.project_id;
    if (consumerId && !(await includesSharedChange(transaction, restarts.changes, projectId, consumerId))) continue;
    const event = toEvent(restarts.state === 'stopped' ? 'restarts.stopped' : 'restarts.blocked', row, projectId);
    // The owner of a shared config does not see which other configs a consumer has.
    events.push({ ...event, restarts: consumerId ? { ...restarts, keys: [], consumerId } : restarts });
  }
  return { events, upTo: endOfRows(rows, range) };
}

/** Returns whether one of these log entries changed a config of the owner, together with the consumer's copy. */
async function includesSharedChange(
  transaction: EntityManager,
  indexes: readonly number[],
  ownerId: string,
  consumerId: string,
): Promise<boolean> {
  const rows = await transaction.sql<unknown[]>`
    SELECT FROM config_revisions AS copy JOIN config_revisions AS source
      ON source.project_id = copy.source_project_id AND source.mod_index = copy.mod_index AND source.key = copy.key
    WHERE copy.project_id = ${consumerId} AND copy.source_project_id = ${ownerId} AND copy.mod_index = ANY (${indexes})
    LIMIT 1`;
  return rows.length > 0;
}
