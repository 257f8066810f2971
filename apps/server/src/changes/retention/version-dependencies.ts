import type { EntityManager } from 'typeorm';
import type { ConfigName } from '../../common/config-name';
import type { ChangeRequestEntity } from '../../content/write-gate/tables/change-request.entity';
import { temporaryChanges } from '../../content/write-gate/tables/change-request.table';
import type { StateView } from '../../storage/consensus/state/state';
import { activeRolloutOf } from '../../content/write-gate/rollout.rules';
import {
  activeRequestsOf,
  dependenciesInState,
  environmentIdsOf,
  expiryDependency,
  undoDependency,
  undoWindowOf,
} from './retention.rules';
import type { Dependency } from './retention.rules';

/**
 * Selects the versions of a config ($1, $2) that change requests ($4 to $8) need. $3 lists the project and its
 * environments, which refer to the project's versions as their base. A change request needs:
 *
 * - `item`, while it is unpublished: the versions that its items replace, restore or promote.
 * - `write`: the versions before and after each write that it may have to undo or compare with.
 *
 * `OFFSET 0` keeps PostgreSQL from flattening a lookup into a join.
 */
const requestVersionsSql = `WITH request AS (
    SELECT * FROM unnest($4::text[], $5::bigint[], $6::boolean[], $7::boolean[], $8::bigint[])
      AS r(id, index, is_published, is_scheduled, reverts)
  ), item AS (
    SELECT request.id, request.is_scheduled, request.reverts, i.* FROM request, LATERAL (
      SELECT index, project_id, expected_version, target_version, base_version FROM request_items
      WHERE index = request.index AND project_id = ANY ($3) AND key = $2
    ) AS i WHERE NOT is_published
  ), write AS (
    -- Its own write, which can still expire or awaits review.
    SELECT id, coalesce((SELECT index FROM changesets WHERE id = request.id), index) AS index FROM request WHERE is_published
    UNION ALL -- The write that it will undo.
    SELECT id, reverts FROM item WHERE reverts IS NOT NULL
    UNION ALL -- The writes that have bypassed approval since it was scheduled.
    SELECT id, e.index FROM item JOIN emergency_writes AS e ON e.project_id = $1 AND e.key = $2 AND e.index > item.index
      WHERE is_scheduled AND item.project_id = $1
  )
  SELECT id, project_id <> $1 AS "isBase", unnest(CASE WHEN project_id = $1 THEN ARRAY[expected_version, target_version] ELSE ARRAY[base_version] END) AS version
    FROM item
  UNION
  SELECT id, r.project_id <> $1, CASE WHEN r.project_id = $1 THEN r.version ELSE r.base_version END FROM write, LATERAL (
      SELECT project_id, version FROM config_revisions WHERE project_id = ANY ($3) AND mod_index = write.index AND key = $2 OFFSET 0
    ) AS created, LATERAL (
      SELECT project_id, version, base_version FROM config_revisions
      WHERE project_id = created.project_id AND key = $2 AND version IN (created.version - 1, created.version) OFFSET 0
    ) AS r`;

/** `isBase` means that the change request needs the version as the base of an environment's config. */
type RequestVersionRow = { readonly id: string; readonly isBase: boolean; readonly version: number | null };

const baseVersionSql = `SELECT base_version AS version FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND version = $3 AND base_version IS NOT NULL`;

function requestDependency(state: StateView, { id, ...request }: ChangeRequestEntity, version: number): Dependency {
  if (activeRolloutOf(state, id))
    return { version, kind: 'rollout', message: `is needed by the rollout ${id}; finish it, or halt and withdraw it` };
  if (request.state === 'published' && request.until !== null) return expiryDependency(version, id);
  const remedy =
    request.state === 'published'
      ? 'have an editor other than its author acknowledge the emergency change'
      : 'publish or withdraw it, or update it if it is outdated';
  return { version, kind: 'request', message: `is needed by the change request ${id}; ${remedy}` };
}

/**
 * Starts a search for everything that depends on versions of the config. The state is read immediately, and the
 * returned function must get a transaction that sees the same log index.
 */
export function searchDependencies(
  state: StateView,
  config: ConfigName,
  at: string,
  requests = activeRequestsOf(state, config.projectId),
): (transaction: EntityManager) => Promise<readonly Dependency[]> {
  const { projectId, key } = config;
  const inState = dependenciesInState(state, config, at);
  const wholeConfigExpiryId = state.withDeleted(temporaryChanges).get(projectId, key)?.requestId;
  const environmentIds = environmentIdsOf(state, projectId);
  const undoWindows = environmentIds.flatMap((id) => {
    const window = undoWindowOf(state, { projectId: id, key }, at);
    return window ? { id, ...window } : [];
  });
  return async (transaction) => {
    const found = [...inState];
    // Undoing a promotion restores the previous base.
    for (const { id, version: created, until } of undoWindows)
      for (const { version } of await transaction.query<{ version: number }[]>(baseVersionSql, [id, key, created - 1]))
        found.push(undoDependency(version, until));
    if (requests.length === 0) return found;
    const rows = await transaction.query<RequestVersionRow[]>(requestVersionsSql, [
      projectId,
      key,
      [projectId, ...environmentIds],
      requests.map(({ id }) => id),
      requests.map(({ contentIndex }) => contentIndex),
      requests.map((request) => request.state === 'published'),
      requests.map(({ publishAt }) => publishAt !== null),
      requests.map(({ reverts }) => reverts ?? null),
    ]);
    const requestsById = new Map(requests.map((request) => [request.id, request]));
    for (const { id, isBase, version } of rows) {
      const request = requestsById.get(id);
      if (!request || version === null) continue;
      // A published change request stays active until it expires or, after an emergency, is reviewed. `inState` already
      // covers expiries, except for their base versions and those that restore a whole config.
      const awaitsOnlyExpiry = request.state === 'published' && request.emergency === null;
      const isCoveredByState = awaitsOnlyExpiry && !isBase && id !== wholeConfigExpiryId;
      if (!isCoveredByState) found.push(requestDependency(state, request, version));
    }
    return found;
  };
}
