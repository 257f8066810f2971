// Finds the log indexes of the newest changes that match a filter, with a different query for each kind of filter. The
// queries group by log index, because one changeset can span several of the projects. Any one of them serves as the
// change's location, which is why they select `min()` of the project IDs.
import type { EntityManager } from 'typeorm';
import { maxEarlyVersion } from '../../content/configs/history/config-audit-lookup';
import type { IndexBounds } from '../../storage/consensus/record-lists';

/** Locates a change in the log. `projectId` is null for a changeset, whose items carry the project IDs. */
export interface ChangeLocation {
  readonly index: number;
  readonly projectId: string | null;
}

export interface ChangeFilter {
  readonly projectIds: readonly string[];
  readonly range: IndexBounds;
  readonly limit: number;
  readonly actorId?: string | undefined;
  readonly key?: string | undefined;
}

interface Row {
  readonly projectId: string | null;
  readonly index: string;
}

const toLocations = (rows: readonly Row[]): readonly ChangeLocation[] =>
  rows.map(({ projectId, index }) => ({ projectId, index: Number(index) }));

/** Returns the most recent changes in the given projects, newest first. */
export async function findNewestChanges(
  transaction: EntityManager,
  filter: ChangeFilter,
): Promise<readonly ChangeLocation[]> {
  if (filter.projectIds.length === 0) return [];
  if (filter.key !== undefined) return await findByKey(transaction, filter);
  if (filter.actorId !== undefined) return await findByActor(transaction, filter);
  return await findUnfiltered(transaction, filter);
}

/** Like `findNewestChanges`, but chooses only among `changes`, and reads only the projects that they name. */
export async function findChangesAt(
  transaction: EntityManager,
  changes: readonly { readonly projectId: string; readonly index: number }[],
  { range: { after, below }, limit, actorId, key }: Omit<ChangeFilter, 'projectIds'>,
): Promise<readonly ChangeLocation[]> {
  const inRange = changes.filter(({ index }) => index > after && index < below);
  const projectIds = inRange.map(({ projectId }) => projectId);
  const indexes = inRange.map(({ index }) => index);
  const rows = await transaction.sql<Row[]>`
    SELECT min(change.project_id) AS "projectId", change.index
    FROM unnest(${projectIds}::text[], ${indexes}::bigint[]) AS change(project_id, index)
    WHERE (
      SELECT true FROM config_revisions WHERE project_id = change.project_id AND mod_index = change.index
        AND (${key === undefined} OR key = ${key ?? null})
        AND (${actorId === undefined} OR created_by = ${actorId ?? null})
      LIMIT 1)
    GROUP BY change.index ORDER BY change.index DESC LIMIT ${limit}`;
  return toLocations(rows);
}

/** Scans each project's index backwards from its newest change. */
async function findUnfiltered(transaction: EntityManager, filter: ChangeFilter): Promise<readonly ChangeLocation[]> {
  const { range, limit } = filter;
  const projectIds =
    filter.projectIds.length > limit ? await findRecentlyChangedProjects(transaction, filter) : filter.projectIds;
  const rows = await transaction.sql<Row[]>`
    SELECT min(project.id) AS "projectId", newest.mod_index AS index
    FROM unnest(${projectIds}::text[]) AS project(id), LATERAL (
      SELECT mod_index FROM config_revisions
      WHERE project_id = project.id AND mod_index > ${range.after} AND mod_index < ${range.below}
      GROUP BY mod_index ORDER BY mod_index DESC LIMIT ${limit}
    ) AS newest
    GROUP BY newest.mod_index ORDER BY newest.mod_index DESC LIMIT ${limit}`;
  return toLocations(rows);
}

/** Ranks the projects by their newest change. Only the first `limit` ranks can contribute to the result. */
async function findRecentlyChangedProjects(
  transaction: EntityManager,
  { projectIds, range, limit }: ChangeFilter,
): Promise<readonly string[]> {
  const rows = await transaction.sql<{ id: string }[]>`
    SELECT id FROM (
      SELECT project.id, dense_rank() OVER (ORDER BY newest.mod_index DESC) AS rank
      FROM unnest(${projectIds}::text[]) AS project(id), LATERAL (
        SELECT mod_index FROM config_revisions
        WHERE project_id = project.id AND mod_index > ${range.after} AND mod_index < ${range.below}
        ORDER BY mod_index DESC LIMIT 1
      ) AS newest
    ) AS ranked WHERE rank <= ${limit}`;
  return rows.map(({ id }) => id);
}

/**
 * A config's versions up to `maxEarlyVersion` are found through the primary key, and later ones through a partial index.
 * PostgreSQL uses that index only if the version is a literal, not a parameter.
 */
async function findByKey(
  transaction: EntityManager,
  { projectIds, range, limit, key, actorId }: ChangeFilter,
): Promise<readonly ChangeLocation[]> {
  // The `sql` tag inserts the result of a function as raw text.
  const literalMaxEarlyVersion = (): string => String(maxEarlyVersion);
  const rows = await transaction.sql<Row[]>`
    SELECT min(project.id) AS "projectId", newest.mod_index AS index
    FROM unnest(${projectIds}::text[]) AS project(id), LATERAL (
      WITH matching AS NOT MATERIALIZED (
        SELECT mod_index, version FROM config_revisions
        WHERE project_id = project.id AND key = ${key} AND mod_index > ${range.after} AND mod_index < ${range.below}
          AND (${actorId === undefined} OR created_by = ${actorId ?? null})
      )
      (SELECT mod_index FROM matching WHERE version > ${literalMaxEarlyVersion} ORDER BY mod_index DESC LIMIT ${limit})
      UNION ALL
      (SELECT mod_index FROM matching WHERE version <= ${literalMaxEarlyVersion} ORDER BY version DESC LIMIT ${limit})
    ) AS newest
    GROUP BY newest.mod_index ORDER BY newest.mod_index DESC LIMIT ${limit}`;
  return toLocations(rows);
}

async function findByActor(transaction: EntityManager, filter: ChangeFilter): Promise<readonly ChangeLocation[]> {
  const direct = await findAuditedByActor(transaction, filter);
  const rolledOut = await findRolledOutByActor(transaction, filter);
  const copied = await findCopiedByActor(transaction, filter);
  // A change that is found both in its source and in a copy keeps the location of the source.
  const locations = toLocations([...copied, ...direct, ...rolledOut]);
  const byIndex = new Map(locations.map((location) => [location.index, location]));
  return [...byIndex.values()].sort((a, b) => b.index - a.index).slice(0, filter.limit);
}

/**
 * Queries the audit log because revisions are not indexed by user. The subqueries avoid `EXISTS`, which would allow
 * PostgreSQL to scan all revisions first.
 */
const findAuditedByActor = (transaction: EntityManager, { projectIds, range, limit, actorId }: ChangeFilter) =>
  transaction.sql<Row[]>`
    SELECT project_id AS "projectId", index FROM audit_records
    WHERE actor_id = ${actorId} AND index > ${range.after} AND index < ${range.below} AND outcome = 'applied' AND (
      (project_id = ANY (${projectIds}) AND (
        SELECT true FROM config_revisions AS revisions
        WHERE revisions.project_id = audit_records.project_id AND revisions.mod_index = audit_records.index LIMIT 1))
      OR (project_id IS NULL AND (
        SELECT true FROM changeset_items AS items
        WHERE items.index = audit_records.index AND items.project_id = ANY (${projectIds}) LIMIT 1)))
    ORDER BY index DESC LIMIT ${limit}`;

/** The system publishes a rollout for its author, so the audit record does not name the author. */
const findRolledOutByActor = (transaction: EntityManager, { projectIds, range, limit, actorId }: ChangeFilter) =>
  transaction.sql<Row[]>`
    SELECT project.id AS "projectId", newest.index
    FROM unnest(${projectIds}::text[]) AS project(id), LATERAL (
      SELECT index FROM rollout_events AS events
      WHERE project_id = project.id AND index > ${range.after} AND index < ${range.below} AND type = 'finished'
        AND ${actorId} = (
          SELECT created_by FROM config_revisions WHERE project_id = project.id AND mod_index = events.index LIMIT 1)
      ORDER BY index DESC LIMIT ${limit}
    ) AS newest`;

/**
 * Finds changes to copies of shared configs. Their audit records name the project that owns the config, so
 * `findAuditedByActor` misses them in the projects that link it.
 */
const findCopiedByActor = (transaction: EntityManager, { projectIds, range, limit, actorId }: ChangeFilter) =>
  transaction.sql<Row[]>`
    SELECT min(project.id) AS "projectId", newest.mod_index AS index
    FROM unnest(${projectIds}::text[]) AS project(id), LATERAL (
      SELECT mod_index FROM config_revisions
      WHERE project_id = project.id AND source_project_id IS NOT NULL AND created_by = ${actorId}
        AND mod_index > ${range.after} AND mod_index < ${range.below}
      GROUP BY mod_index ORDER BY mod_index DESC LIMIT ${limit}
    ) AS newest
    GROUP BY newest.mod_index ORDER BY newest.mod_index DESC LIMIT ${limit}`;
