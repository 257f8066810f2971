import type { Caller } from '../../../common/caller';
import {
  isAcknowledgedIn,
  mayReviewAll,
  type RequiredRole,
  requiredRolesOf,
} from '../../../content/write-gate/change-request.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import type { StateView } from '../../../storage/consensus/state/state';

/** From this cluster version on, an emergency change is acknowledged project by project. */
export const minVersionForAcknowledgementsByProject = 7;

export const unacknowledgedProjectsOf = (state: StateView, emergency: ChangeRequestEntity): readonly RequiredRole[] =>
  requiredRolesOf(state, emergency).filter(({ projectId }) => !isAcknowledgedIn(emergency, projectId));

/** Returns the projects for which the caller can still acknowledge the emergency change. */
export function acknowledgeableProjectsOf(
  state: StateView,
  caller: Caller,
  emergency: ChangeRequestEntity,
): readonly RequiredRole[] {
  const unacknowledged = unacknowledgedProjectsOf(state, emergency);
  // If the last unacknowledged project was deleted, a reviewer of any other one closes the change request.
  const awaited = unacknowledged.length > 0 ? unacknowledged : requiredRolesOf(state, emergency);
  return awaited.filter((requiredRole) => mayReviewAll(state, caller, [requiredRole]));
}

export function mayAcknowledge(state: StateView, caller: Caller, changeRequest: ChangeRequestEntity): boolean {
  if (changeRequest.emergency === null || changeRequest.createdBy === caller.actorId || caller.token) return false;
  if (state.clusterVersion < minVersionForAcknowledgementsByProject)
    return mayReviewAll(state, caller, requiredRolesOf(state, changeRequest));
  return acknowledgeableProjectsOf(state, caller, changeRequest).length > 0;
}
