import type { EntityManager } from 'typeorm';
import { maxEarlyVersion } from '../../content/configs/history/config-audit-lookup';
import type { IndexBounds } from '../../storage/consensus/record-lists';

/** Locates a change in the log. `projectId` is null for a changeset, whose items carry the project IDs. */
export interface ChangeLocation {
  readonly index: number;
  readonly projectId: string | null;
}

/** Scans each project's index backwards from its newest change. */
const newestPerProjectSql = `SELECT project.id AS "projectId", newest.mod_index AS index FROM unnest($1::text[]) AS project(id), LATERAL (
    SELECT mod_index FROM config_revisions WHERE project_id = project.id AND mod_index > $2 AND mod_index < $3
      GROUP BY mod_index ORDER BY mod_index DESC LIMIT $4
  ) AS newest`;

/** Groups by log index, because one changeset can span several of the projects. */
const newestOverallSql = `SELECT min("projectId") AS "projectId", index FROM (${newestPerProjectSql}) AS candidates
  GROUP BY index ORDER BY index DESC LIMIT $4`;

/**
 * Queries the audit log because revisions are not indexed by user. The subqueries avoid `EXISTS`, which would allow
 * PostgreSQL to scan all revisions first.
 */
const newestByActorSql = `SELECT project_id AS "projectId", index FROM audit_records
  WHERE actor_id = $5 AND index > $2 AND index < $3 AND outcome = 'applied' AND (
    (project_id = ANY ($1) AND (
      SELECT true FROM config_revisions AS revisions
        WHERE revisions.project_id = audit_records.project_id AND revisions.mod_index = audit_records.index LIMIT 1)) OR
    (project_id IS NULL AND (
      SELECT true FROM changeset_items AS items
        WHERE items.index = audit_records.index AND items.project_id = ANY ($1) LIMIT 1)))
  ORDER BY index DESC LIMIT $4`;

/** The system publishes a rollout for its author, so the audit record does not name the author. */
const newestRolloutsByActorSql = `SELECT project.id AS "projectId", newest.index FROM unnest($1::text[]) AS project(id), LATERAL (
    SELECT index FROM rollout_events AS events
      WHERE project_id = project.id AND index > $2 AND index < $3 AND type = 'finished' AND $5 = (
        SELECT created_by FROM config_revisions WHERE project_id = project.id AND mod_index = events.index LIMIT 1)
      ORDER BY index DESC LIMIT $4
  ) AS newest`;

/** The audit record of a copy's change names the owner's project, so the consumer's own records lack it. */
const newestCopiesByActorSql = `SELECT min(project.id) AS "projectId", newest.mod_index AS index FROM unnest($1::text[]) AS project(id), LATERAL (
    SELECT mod_index FROM config_revisions
      WHERE project_id = project.id AND source_project_id IS NOT NULL AND mod_index > $2 AND mod_index < $3 AND created_by = $5
      GROUP BY mod_index ORDER BY mod_index DESC LIMIT $4
  ) AS newest
  GROUP BY newest.mod_index ORDER BY newest.mod_index DESC LIMIT $4`;

const revisionsOfKeySql = `SELECT mod_index FROM config_revisions
  WHERE project_id = project.id AND key = $5 AND mod_index > $2 AND mod_index < $3 AND ($6::text IS NULL OR created_by = $6)`;

/** Early and later versions of a config are in different indexes. */
const newestByKeySql = `SELECT min(project.id) AS "projectId", newest.mod_index AS index FROM unnest($1::text[]) AS project(id), LATERAL (
    (${revisionsOfKeySql} AND version > ${maxEarlyVersion} ORDER BY mod_index DESC LIMIT $4)
    UNION ALL
    (${revisionsOfKeySql} AND version <= ${maxEarlyVersion} ORDER BY version DESC LIMIT $4)
  ) AS newest
  GROUP BY newest.mod_index ORDER BY newest.mod_index DESC LIMIT $4`;

/** $1 projects, $2 their log indexes, $3 key or null, $4 user or null, $5 limit. */
const knownChangesSql = `SELECT min(change.project_id) AS "projectId", change.index
  FROM unnest($1::text[], $2::bigint[]) AS change(project_id, index)
  WHERE (SELECT true FROM config_revisions WHERE project_id = change.project_id AND mod_index = change.index
    AND ($3::text IS NULL OR key = $3) AND ($4::text IS NULL OR created_by = $4) LIMIT 1)
  GROUP BY change.index ORDER BY change.index DESC LIMIT $5`;

interface Row {
  readonly projectId: string | null;
  readonly index: string;
}

export interface ChangeFilter {
  readonly projectIds: readonly string[];
  readonly range: IndexBounds;
  readonly limit: number;
  readonly actorId?: string | undefined;
  readonly key?: string | undefined;
}

/** Returns the most recent changes in the given projects, newest first. */
export async function findNewestChanges(
  transaction: EntityManager,
  { projectIds, range: { after, below }, limit, actorId, key }: ChangeFilter,
): Promise<readonly ChangeLocation[]> {
  const find = async (
    sql: string,
    ids: readonly string[],
    ...extraParameters: readonly unknown[]
  ): Promise<ChangeLocation[]> => {
    const rows = await transaction.query<Row[]>(sql, [ids, after, below, ...extraParameters]);
    return rows.map(({ projectId, index }) => ({ projectId, index: Number(index) })).sort((a, b) => b.index - a.index);
  };
  if (projectIds.length === 0) return [];
  if (key !== undefined) return find(newestByKeySql, projectIds, limit, key, actorId ?? null);
  if (actorId !== undefined) {
    const direct = await find(newestByActorSql, projectIds, limit, actorId);
    const rolledOut = await find(newestRolloutsByActorSql, projectIds, limit, actorId);
    const copied = await find(newestCopiesByActorSql, projectIds, limit, actorId);
    // A change that is found both in its source and in a copy keeps the location of the source.
    const byIndex = new Map([...copied, ...direct, ...rolledOut].map((location) => [location.index, location]));
    return [...byIndex.values()].sort((a, b) => b.index - a.index).slice(0, limit);
  }
  let candidateIds = projectIds;
  if (projectIds.length > limit) {
    // Narrow the search to the projects that were changed most recently.
    const latest = await find(newestPerProjectSql, projectIds, 1);
    const oldestIndex =
      latest.filter(({ index }, position) => index !== latest[position - 1]?.index).at(limit - 1)?.index ?? 0;
    candidateIds = latest.flatMap(({ projectId, index }) =>
      projectId !== null && index >= oldestIndex ? [projectId] : [],
    );
  }
  return find(newestOverallSql, candidateIds, limit);
}

/** Like `findNewestChanges`, among changes whose projects are known. It reads nothing from other projects. */
export async function findChangesAt(
  transaction: EntityManager,
  changes: readonly { readonly projectId: string; readonly index: number }[],
  { range: { after, below }, limit, actorId, key }: Omit<ChangeFilter, 'projectIds'>,
): Promise<readonly ChangeLocation[]> {
  const inRange = changes.filter(({ index }) => index > after && index < below);
  const columns = [inRange.map(({ projectId }) => projectId), inRange.map(({ index }) => index)];
  const rows = await transaction.query<Row[]>(knownChangesSql, [...columns, key ?? null, actorId ?? null, limit]);
  return rows.map(({ projectId, index }) => ({ projectId, index: Number(index) }));
}
