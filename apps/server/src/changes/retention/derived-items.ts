// Finds the change request items that derive from the versions being erased. The erasure clears these items too.
import type { EntityManager } from 'typeorm';
import type { ConfigName } from '../../common/config-name';

/**
 * Selects the change request ID of the `request_items` row with this alias. The event type matters, because the same
 * log entry can also withdraw another change request.
 */
export const requestIdOfItem = (item: string): string =>
  `(SELECT request_id FROM request_events WHERE index = ${item}.index AND type IN ('opened', 'edited') LIMIT 1)`;

/** $1 project, $2 key, $3 erased versions, $4 the project's environments. */
const derivedItemsSql = `SELECT index FROM request_items AS item
  WHERE project_id = $1 AND key = $2 AND content_removed IS NULL AND (
    -- The item replaces the version, creates it, or rolls back to it.
    expected_version = ANY ($3) OR expected_version + 1 = ANY ($3) OR target_version = ANY ($3)
    -- A patch can apply to a later version than expected, so only its changeset tells which one it created.
    OR (patch IS NOT NULL AND EXISTS (
      SELECT FROM changesets JOIN changeset_items AS published USING (index)
      WHERE changesets.id = ${requestIdOfItem('item')}
        AND published.project_id = $1 AND published.key = $2 AND published.version = ANY ($3))))
  UNION SELECT index FROM request_items -- The item promotes the version to an environment.
  WHERE project_id = ANY ($4) AND key = $2 AND content_removed IS NULL AND base_version = ANY ($3)`;

/** Returns the log indexes under which the items are stored. */
export async function findDerivedItems(
  transaction: EntityManager,
  { projectId, key }: ConfigName,
  versions: readonly number[],
  environmentIds: readonly string[],
): Promise<readonly number[]> {
  const parameters = [projectId, key, versions, environmentIds];
  const rows = await transaction.query<{ index: string }[]>(derivedItemsSql, parameters);
  return rows.map(({ index }) => Number(index));
}
