// Finds what still needs old versions of a config, and so blocks pruning or erasing them. Adds two history lookups to
// `dependenciesInState`: promotions that can still be undone, and active change requests.
import type { EntityManager } from 'typeorm';
import type { ConfigName } from '../../common/config-name';
import type { ChangeRequestEntity } from '../../content/pending-changes/change-request.entity';
import { temporaryChanges } from '../../content/pending-changes/change-request.table';
import type { StateView } from '../../storage/consensus/state/state';
import { activeRolloutOf } from '../../content/write-gate/rollout.rules';
import {
  activeRequestsOf,
  dependenciesInState,
  type Dependency,
  environmentIdsOf,
  expiryDependency,
  undoDependency,
  undoWindowOf,
} from './retention.rules';

/**
 * Selects the versions of a config that change requests need. In an environment, that is the `base_version`: the
 * project's version that was promoted there. `OFFSET 0` keeps PostgreSQL from flattening a lookup into a join.
 *
 * $1 project, $2 key, $3 the project and its environments. $4 to $8 are the columns of `request`: the ID, the log index
 * of its items, whether it is published, whether it is scheduled, and the log index of the write that it undoes.
 */
const requestVersionsSql = `WITH request AS (
    SELECT * FROM unnest($4::text[], $5::bigint[], $6::boolean[], $7::boolean[], $8::bigint[])
      AS request_row(id, index, is_published, is_scheduled, reverts)
  ), unpublished_item AS (
    SELECT request.id, request.is_scheduled, request.reverts, item.* FROM request, LATERAL (
      SELECT index, project_id, expected_version, target_version, base_version FROM request_items
      WHERE index = request.index AND project_id = ANY ($3) AND key = $2
    ) AS item WHERE NOT is_published
  ), needed_write AS (
    -- The write that published a change request: its changeset or, if it has none, the log entry of its items.
    SELECT id, coalesce((SELECT index FROM changesets WHERE id = request.id), index) AS index FROM request WHERE is_published
    UNION ALL -- The write that a change request will undo.
    SELECT id, reverts FROM unpublished_item WHERE reverts IS NOT NULL
    UNION ALL -- The emergency changes since a change request was scheduled.
    SELECT id, emergency.index FROM unpublished_item AS item JOIN emergency_writes AS emergency
      ON emergency.project_id = $1 AND emergency.key = $2 AND emergency.index > item.index
      WHERE is_scheduled AND item.project_id = $1
  )
  -- The versions that each unpublished item replaces, rolls back to, or promotes.
  SELECT id, project_id <> $1 AS "isBase", unnest(CASE WHEN project_id = $1 THEN ARRAY[expected_version, target_version] ELSE ARRAY[base_version] END) AS version
    FROM unpublished_item
  UNION -- The version that each needed write created, and the version before it.
  SELECT id, revision.project_id <> $1, CASE WHEN revision.project_id = $1 THEN revision.version ELSE revision.base_version END
    FROM needed_write, LATERAL (
      SELECT project_id, version FROM config_revisions WHERE project_id = ANY ($3) AND mod_index = needed_write.index AND key = $2 OFFSET 0
    ) AS created, LATERAL (
      SELECT project_id, version, base_version FROM config_revisions
      WHERE project_id = created.project_id AND key = $2 AND version IN (created.version - 1, created.version) OFFSET 0
    ) AS revision`;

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

/** Reads the state now, and returns the history search. Pass that a transaction at the same log index as the state. */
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
    // Undoing a promotion needs the base version of the environment's previous version.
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
      // `inState` lists what an expiry of single values needs in this project. Base versions, whole-config expiries
      // and emergency changes that wait to be acknowledged must be added here.
      const awaitsOnlyExpiry = request.state === 'published' && request.emergency === null;
      const isCoveredByState = awaitsOnlyExpiry && !isBase && id !== wholeConfigExpiryId;
      if (!isCoveredByState) found.push(requestDependency(state, request, version));
    }
    return found;
  };
}
