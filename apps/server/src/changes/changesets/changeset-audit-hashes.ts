// Links changesets to the audit log. A changeset's audit record names no project, and embeds a hash: of the items if
// applied, or of the project IDs if rejected. This file recomputes the hashes and finds each record's projects.
import { In } from 'typeorm';
import type { IndexBounds } from '../../storage/consensus/record-lists';
import type { AffectedProject, HashedHistory } from '../../storage/consensus/hashes/hashed-history';
import { ChangesetItemEntity } from './tables/changeset-item.entity';
import { ChangesetEntity } from './tables/changeset.entity';
import { hashProjectIds, hashChangeset, projectsOf } from './changeset.rules';
import { extractSummaryHash } from '../../common/problems/released-messages';
import { applyChangeset } from './commands/apply-changeset.command';
import { RejectedChangesetEntity } from './tables/rejected-changeset.entity';
import { isVisible, projectsVisibleTo } from './visible-projects';

/** Changesets hashed per batch, so that other requests are not blocked. */
const batchSize = 20;

/** Selects the log indexes between $1 and $2. `refused_changesets` has one row per project of a rejected changeset. */
const indexesSql = `SELECT index FROM changesets WHERE index > $1 AND index < $2
  UNION SELECT index FROM changeset_items WHERE index > $1 AND index < $2
  UNION SELECT index FROM refused_changesets WHERE index > $1 AND index < $2 ORDER BY index`;

/** The keys of a rejected changeset are not stored. */
const projectsByIndexSql = `SELECT index, project_id AS "projectId", array_agg(key) AS keys,
    array_agg(key) FILTER (WHERE operation = 'delete') AS "deletedKeys"
  FROM changeset_items WHERE index = ANY ($1) GROUP BY index, project_id
  UNION ALL SELECT index, project_id, NULL, NULL FROM refused_changesets WHERE index = ANY ($1)
  ORDER BY index, "projectId"`;

interface ProjectRow {
  readonly index: string;
  readonly projectId: string;
  readonly keys: readonly string[] | null;
  readonly deletedKeys: readonly string[] | null;
}

/** Inconsistent rows yield a description instead of a hash, so that the verification fails. */
function hashOf(
  changeset: ChangesetEntity | undefined,
  items: readonly ChangesetItemEntity[],
  rejected: readonly RejectedChangesetEntity[],
): string {
  if (rejected.length === 0) return changeset ? hashChangeset(changeset, items) : 'items without a changeset';
  return changeset || items.length > 0 ? 'both applied and refused' : hashProjectIds(projectsOf(rejected));
}

export const changesetAuditHashes: HashedHistory = {
  // Every changeset's record must have a hash. 'none' matches no rows, so a missing hash fails the verification.
  embeddedHashOf: ({ command, summary }) =>
    command.startsWith(`${applyChangeset.type}@`) ? (extractSummaryHash(summary) ?? 'none') : undefined,

  async readHashes(transaction, { after, below }: IndexBounds) {
    const rows = await transaction.query<{ index: string }[]>(indexesSql, [after, below]);
    const indexes = rows.map(({ index }) => Number(index));
    const hashes = new Map<number, string>();
    for (let offset = 0; offset < indexes.length; offset += batchSize) {
      const batch = indexes.slice(offset, offset + batchSize);
      const where = { index: In(batch) };
      const changesets = await transaction.findBy(ChangesetEntity, where);
      const items = await transaction.find(ChangesetItemEntity, { where, order: { place: 'ASC' } });
      const rejected = await transaction.findBy(RejectedChangesetEntity, where);
      for (const index of batch) {
        const hasIndex = (row: { readonly index: number }): boolean => row.index === index;
        hashes.set(index, hashOf(changesets.find(hasIndex), items.filter(hasIndex), rejected.filter(hasIndex)));
      }
    }
    return hashes;
  },

  async findAffectedProjects(transaction, state, caller, indexes) {
    const visibleProjects = projectsVisibleTo(state, caller);
    const projectsByIndex = new Map<number, readonly AffectedProject[]>();
    const rows = await transaction.query<ProjectRow[]>(projectsByIndexSql, [indexes]);
    for (const { index, projectId, keys, deletedKeys } of rows) {
      if (!isVisible(visibleProjects, projectId)) continue;
      const project = { projectId, configs: keys?.toSorted(), deletedConfigs: deletedKeys?.toSorted() };
      projectsByIndex.set(Number(index), [...(projectsByIndex.get(Number(index)) ?? []), project]);
    }
    return projectsByIndex;
  },

  /** Selects the log indexes of the changesets that belong in a project's audit log. */
  recordListsFor(state, { projectId, caller }) {
    const visibleProjects = projectsVisibleTo(state, caller);
    return [
      { table: 'changeset_items', column: 'index', where: (bind) => `project_id = ${bind(projectId)}` },
      // Show a rejected changeset only to callers who can see all of its projects. Otherwise it would reveal that other
      // projects exist.
      {
        table: 'refused_changesets AS rejected',
        column: 'index',
        where: (bind) => {
          const inProject = `project_id = ${bind(projectId)}`;
          if (visibleProjects === null) return inProject; // The caller sees all projects.
          return `${inProject} AND NOT EXISTS (SELECT FROM refused_changesets other
            WHERE other.index = rejected.index AND other.project_id <> ALL (${bind([...visibleProjects])}))`;
        },
      },
    ];
  },
};
