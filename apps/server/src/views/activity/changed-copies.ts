// A change of a shared config also writes its copies. A feed that covers the owner lists the source alone, however many
// consumers it has. Any other feed lists the copies in its own projects in place of the source.
import type { EntityManager } from 'typeorm';
import { groupBy } from '../../common/group-by';
import type { AppliedChange, ChangedConfig } from './applied-changes';

const copiesSql = `SELECT mod_index AS index, project_id AS "projectId", key, operation, version,
    CASE WHEN operation <> 'create' THEN version - 1 END AS "previousVersion",
    source_project_id AS "sourceProjectId", source_version AS "sourceVersion"
  FROM config_revisions
  WHERE project_id = ANY ($1) AND mod_index = ANY ($2) AND source_project_id IS NOT NULL AND source_project_id <> ALL ($3)
  ORDER BY project_id, key`;

interface FeedProjects {
  readonly projectIds: readonly string[];
  /** The projects in `projectIds` that have had a link. */
  readonly consumerIds: readonly string[];
}

export async function withCopies(
  transaction: EntityManager,
  changes: readonly AppliedChange[],
  { projectIds, consumerIds }: FeedProjects,
): Promise<readonly AppliedChange[]> {
  if (consumerIds.length === 0) return changes;
  const parameters = [consumerIds, changes.map(({ index }) => index), projectIds];
  const rows = await transaction.query<(ChangedConfig & { readonly index: string })[]>(copiesSql, parameters);
  const rowsByIndex = groupBy(rows, ({ index }) => Number(index));
  return changes.map((change) => {
    const copies = rowsByIndex.get(change.index)?.map(({ index: _index, ...copy }) => copy) ?? [];
    const isReplaced = ({ projectId, key }: ChangedConfig): boolean =>
      copies.some((copy) => copy.key === key && (copy.projectId === projectId || copy.sourceProjectId === projectId));
    return { ...change, items: [...copies, ...change.items.filter((item) => !isReplaced(item))] };
  });
}
