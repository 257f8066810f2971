// A change request's row names its first project, and `changeRequestProjects` has the others. Deleting the first project
// also hides the row, so another project must take that place if the change request is to stay visible.
import type { ApplyContext } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { projects } from '../../../access/projects/projects.table';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import {
  deletedProjectProblem,
  recordEvent,
  type RequiredRole,
  requiredRolesOf,
  setTimer,
} from '../../../content/write-gate/change-request.rules';
import { changeRequestProjects, changeRequests } from '../../../content/pending-changes/change-request.table';

/**
 * Keeps a change request in its other projects after one was deleted, and fails it if it was waiting to be published.
 * `requiredRoles` are those from before the deletion. If no project remains, it stays hidden until one is restored.
 */
export function keepInRemainingProjects(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  requiredRoles: readonly RequiredRole[],
  context: ApplyContext,
): void {
  const remaining = requiredRoles.find(({ projectId }) => state.of(projects).get(projectId));
  if (!remaining) return;
  const moved = moveToProject(state, changeRequest, remaining, context);
  if (moved.state === 'published' || moved.state === 'rejected') return;
  const failed = { ...moved, state: 'failed', problem: deletedProjectProblem, modIndex: context.index } as const;
  state.of(changeRequests).put(failed);
  setTimer(state, failed.id, null, context);
  recordEvent(state, failed, requiredRolesOf(state, failed), { type: 'failed', note: failed.problem }, context);
}

/** If a restored project's change request is hidden because its first project is still deleted, moves it to this one. */
export function keepInRestoredProject(state: WritableState, projectId: string, context: ApplyContext): void {
  for (const row of [...state.withDeleted(changeRequestProjects).list('byProject', [projectId])]) {
    const changeRequest = state.withDeleted(changeRequests).get(row.requestId);
    if (changeRequest && !state.of(projects).get(changeRequest.projectId))
      keepInRemainingProjects(state, changeRequest, [row], context);
  }
}

/** Swaps the first project of a change request with one of its others. */
function moveToProject(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  { projectId, role }: RequiredRole,
  { index: modIndex }: ApplyContext,
): ChangeRequestEntity {
  if (projectId === changeRequest.projectId) return changeRequest;
  const { id: requestId, projectId: firstProjectId, role: firstRole } = changeRequest;
  state.of(changeRequestProjects).delete(projectId, requestId);
  state.of(changeRequestProjects).put({ projectId: firstProjectId, requestId, role: firstRole, modIndex });
  return state.of(changeRequests).put({ ...changeRequest, projectId, role, modIndex });
}
