import type { EntityManager } from 'typeorm';
import type { VisibleProjects } from '../../changesets/visible-projects';
import { reject } from '../../../common/problems/rejected';
import type { StateView } from '../../../storage/consensus/state/state';
import { requiredRolesOf } from '../../../content/write-gate/change-request.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';

/** Each event is stored once per project. Those before the last edit (`content_index`) may name removed projects. */
const closedProjectsSql = `SELECT DISTINCT e.project_id AS "projectId" FROM closed_requests c
  JOIN request_events e ON e.request_id = c.id AND e.index >= c.content_index WHERE c.id = $1`;

/**
 * Returns a query for all projects of an active or closed change request, which rejects unless one of them is visible.
 * It reads the state before the query runs, or a change request that closes in between could be missing from both.
 */
export function queryRequestProjects(state: StateView, requestId: string, visible: VisibleProjects) {
  const active = state.of(changeRequests).get(requestId);
  const activeRows = active && requiredRolesOf(state, active);
  return async (transaction: EntityManager): Promise<readonly string[]> => {
    const rows = activeRows ?? (await transaction.query<{ projectId: string }[]>(closedProjectsSql, [requestId]));
    const projectIds = rows.map(({ projectId }) => projectId);
    return projectIds.some((id) => visible === null || visible.has(id)) ? projectIds : reject('request-not-found');
  };
}
