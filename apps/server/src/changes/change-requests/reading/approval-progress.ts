import type { Caller } from '../../../common/caller';
import type { StateView } from '../../../storage/consensus/state/state';
import {
  authorsOf,
  missingApprovalsOf,
  type ProjectApprovals,
  requiredRolesOf,
  reviewableProjectsOf,
} from '../../../content/write-gate/change-request.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import type { ApprovalProgressDto } from '../input/change-request.dto';

/**
 * Counts the approved projects of a change request that covers several protected ones. The number of approvals that it
 * needs is not known in advance, because it depends on how many projects each reviewer can approve.
 */
export function approvalProgressOf(
  state: StateView,
  caller: Caller,
  changeRequest: ChangeRequestEntity,
  approvals: readonly ProjectApprovals[],
): ApprovalProgressDto | undefined {
  const protectedProjects = approvals.filter(({ needed }) => needed > 0);
  if (protectedProjects.length < 2 || changeRequest.state === 'published') return undefined;
  const waiting = protectedProjects.filter((project) => missingApprovalsOf(project) > 0);
  return {
    projects: protectedProjects.length,
    approvedProjects: protectedProjects.length - waiting.length,
    needsOnlyYou: waiting.length > 0 && canCompleteApproval(state, caller, changeRequest, waiting),
  };
}

function canCompleteApproval(
  state: StateView,
  caller: Caller,
  changeRequest: ChangeRequestEntity,
  waiting: readonly ProjectApprovals[],
): boolean {
  const { actorId, token } = caller;
  if (actorId === null || token || authorsOf(changeRequest).has(actorId)) return false;
  const reviewable = new Set(reviewableProjectsOf(state, caller, requiredRolesOf(state, changeRequest)));
  return waiting.every(
    (project) =>
      missingApprovalsOf(project) === 1 && reviewable.has(project.projectId) && !project.approvers.includes(actorId),
  );
}

/** Says what an unapproved change request is waiting for. */
export function describeMissingApprovals(missing: number, progress: ApprovalProgressDto | undefined): string {
  if (progress) return `${progress.approvedProjects} of ${progress.projects} projects approved.`;
  return missing === 1 ? 'One more approval is needed.' : `${missing} more approvals are needed.`;
}
