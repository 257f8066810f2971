// Selects the audit records of production: those of the production environments, and those that can change who
// reaches them. The log does not say who had access at the time, so the selection errs towards listing too much.
import type { EntityManager } from 'typeorm';
import type { IndexBounds } from '../consensus/record-lists';
import type { ProjectDirectory } from './project-directory';
import type { ProjectPair } from './project-history';
import { isSignInSql } from './record-actor';

export interface ProductionScope {
  readonly productionIds: readonly string[];
  /** The projects that have ever shared a config with a production, in either direction. */
  readonly linkedIds: readonly string[];
  /** The productions, the linked projects, and the base projects of both. */
  readonly relatedIds: readonly string[];
}

export function toProductionScope(
  productionIds: readonly string[],
  sharingPairs: readonly ProjectPair[],
  directory: ProjectDirectory,
): ProductionScope {
  const productions = new Set(productionIds);
  const linked = new Set<string>();
  for (const [one, other] of sharingPairs) {
    if (productions.has(one)) linked.add(other);
    if (productions.has(other)) linked.add(one);
  }
  const reachable = productions.union(linked);
  const bases = new Set([...reachable].flatMap((id) => directory.parentIdOf(id) ?? []));
  return { productionIds, linkedIds: [...linked], relatedIds: [...reachable.union(bases)] };
}

const isInProduction = 'records.project_id = ANY ($1)';

/** A role in a base project is granted and revoked for its environments too, and a link carries access both ways. */
const isAccessToRelatedProject = `records.subject_type IN ('role', 'team', 'group', 'api-key')
  AND records.project_id = ANY ($3)`;

/** Covers creating, renaming, deleting and restoring, the default API key, and settings such as delegation. */
const isAboutRelatedProject = `records.subject_type = 'project' AND records.subject_id = ANY ($3)`;

/** A plain login changes no access. An SSO sign-in can, because it updates the user's groups. */
const isAboutIdentity = `records.project_id IS NULL AND records.subject_type IN ('user', 'team', 'token')
  AND split_part(records.command, '.', 1) NOT IN ('session', 'login-grant')`;

/** Restoring a backup also restores the access that was revoked since. */
const isRestore = `starts_with(records.command, 'cluster.succeed@')`;

/**
 * Changesets, shares and the owner's changes of a copy name the production only in other tables. The subquery is an
 * aggregate, because PostgreSQL could turn EXISTS into a scan of the whole table for each page.
 */
const writesToProduction = `(records.project_id IS NULL OR records.project_id = ANY ($2)) AND (
  SELECT bool_or(project_id = ANY ($1)) FROM (
    SELECT project_id FROM changeset_items WHERE index = records.index
    UNION ALL SELECT project_id FROM refused_changesets WHERE index = records.index
    UNION ALL SELECT project_id FROM share_records WHERE index = records.index
    UNION ALL SELECT project_id FROM config_revisions WHERE mod_index = records.index AND source_project_id IS NOT NULL
  ) AS affected)`;

const conditions = [
  isInProduction,
  isAccessToRelatedProject,
  isAboutRelatedProject,
  isAboutIdentity,
  isRestore,
  writesToProduction,
];

/**
 * Walks the log backwards until the page is full, so that a whole export reads each record once. `coalesce` hides the
 * conditions from the planner, which would otherwise estimate the selectivity of every project ID.
 */
const newestRecordsSql = `SELECT index FROM audit_records AS records
  WHERE index > $4 AND index < $5
    AND ($6::text[] IS NULL OR actor_id = ANY ($6) OR (${isSignInSql} AND subject_id = ANY ($6)))
    AND ($7::text[] IS NULL OR command = ANY ($7))
    AND coalesce(${conditions.map((condition) => `(${condition})`).join(' OR ')}, false)
  ORDER BY index DESC LIMIT $8`;

export interface ProductionFilter {
  /** Undefined matches all actors. */
  readonly actorIds?: readonly string[] | undefined;
  /** Versioned command names. Undefined matches all commands. */
  readonly commands?: readonly string[] | undefined;
  readonly range: IndexBounds;
  readonly limit: number;
}

/** Returns the log indexes of the newest matching records. Only readers of the whole log may see them. */
export async function findProductionRecords(
  transaction: EntityManager,
  { productionIds, linkedIds, relatedIds }: ProductionScope,
  { actorIds, commands, range, limit }: ProductionFilter,
): Promise<readonly number[]> {
  if (productionIds.length === 0) return [];
  // The planner prices the subquery for every record, and would compile the query for longer than it runs.
  await transaction.query('SET LOCAL jit = off');
  const rows = await transaction.query<{ index: string }[]>(newestRecordsSql, [
    productionIds,
    linkedIds,
    relatedIds,
    range.after,
    range.below,
    actorIds ?? null,
    commands ?? null,
    limit,
  ]);
  return rows.map(({ index }) => Number(index));
}
