import { listedTeamIdsOf, protectionOf } from '../../../access/projects/protection.rules';
import { projectsVisibleTo } from '../../changesets/visible-projects';
import type { Caller } from '../../../common/caller';
import { TimeSlicer } from '../../../common/time-slicer';
import type { StateView } from '../../../storage/consensus/state/state';
import { actorName } from '../../../access/roles/actor-name.rules';
import { memberIdsOf } from '../../../access/roles/members.rules';
import { includesRole } from '../../../access/roles/role.rules';
import { isTeamMember, type NamedTeam, nameTeams } from '../../../access/roles/team.rules';
import { teamRoles } from '../../../access/roles/teams.table';
import { userGroups } from '../../../access/users/user-groups.table';
import { users } from '../../../access/users/users.table';
import { mayAcknowledge } from '../rules/acknowledgement.rules';
import { maxListedApprovers, type ApproversDto, type ProjectApproversDto } from './approvers.dto';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import {
  approvalsNeeded,
  hasRequiredRoles,
  missingApprovalsOf,
  type ProjectApprovals,
  type RequiredRole,
  requiredRolesOf,
  reviewableProjectsOf,
} from '../../../content/write-gate/change-request.rules';

interface Review {
  readonly requiredRoles: readonly RequiredRole[];
  readonly authors: ReadonlySet<string | null>;
  /** The approvals given so far. */
  readonly approvals: readonly ProjectApprovals[];
}

/** Returns the teams to ask: those that are listed or, without a list, have the role, and have an eligible member. */
function findApprovingTeams(
  state: StateView,
  { projectId, role }: RequiredRole,
  eligibleIds: readonly string[],
): readonly NamedTeam[] {
  const protection = protectionOf(state, projectId);
  const withRole = [...state.of(teamRoles).list('byProject', [projectId])].filter((row) =>
    includesRole(row.role, role),
  );
  const teamIds = protection?.approvers ? listedTeamIdsOf(protection) : withRole.map(({ teamId }) => teamId);
  return nameTeams(state, teamIds).filter(({ id }) => eligibleIds.some((userId) => isTeamMember(state, id, userId)));
}

/** A user is a system administrator either directly or through an SSO group. */
function* administratorIdsOf(state: StateView): Generator<string> {
  for (const { id } of state.of(users).list('byAdmin', ['true'])) yield id;
  for (const { userId, isAdmin } of state.of(userGroups).all()) if (isAdmin) yield userId;
}

/** Returns whether this is an emergency change that nobody can acknowledge, because no other user may review it. */
export function isUnreviewableEmergency(state: StateView, changeRequest: ChangeRequestEntity): boolean {
  const { emergency, createdBy } = changeRequest;
  if (emergency === null) return false;
  const requiredRoles = requiredRolesOf(state, changeRequest);
  // A deleted project grants no roles, even to the author. Its reviewers return if it is restored, so keep waiting.
  if (!hasRequiredRoles(state, { actorId: createdBy }, requiredRoles)) return false;
  const memberIds = requiredRoles.flatMap(({ projectId }) => [...memberIdsOf(state, projectId)]);
  const userIds = new Set([...memberIds, ...administratorIdsOf(state)]);
  return ![...userIds].some((actorId) => mayAcknowledge(state, { actorId }, changeRequest));
}

/** Finds the users who could approve, for each project that still needs approvals and that the caller can see. */
export async function findApprovers(
  state: StateView,
  caller: Caller,
  { requiredRoles, authors, approvals }: Review,
): Promise<ApproversDto> {
  const visible = projectsVisibleTo(state, caller);
  const isVisible = (projectId: string): boolean => visible === null || visible.has(projectId);
  const administratorIds = [...administratorIdsOf(state)];
  const reviewableByUser = new Map<string, readonly string[]>();
  const slicer = new TimeSlicer();
  const projects: ProjectApproversDto[] = [];
  const groups = new Map<string, number>();
  for (const { projectId, role } of requiredRoles) {
    const received = approvals.find((entry) => entry.projectId === projectId);
    const missing = received ? missingApprovalsOf(received) : approvalsNeeded(state, [{ projectId }]);
    if (missing === 0 || !isVisible(projectId)) continue;
    const memberIds = new Set(memberIdsOf(state, projectId));
    const eligibleIds: string[] = [];
    for (const actorId of new Set([...memberIds, ...administratorIds])) {
      if (authors.has(actorId) || received?.approvers.includes(actorId)) continue;
      const reviewable = reviewableByUser.get(actorId) ?? reviewableProjectsOf(state, { actorId }, requiredRoles);
      reviewableByUser.set(actorId, reviewable);
      if (reviewable.includes(projectId)) eligibleIds.push(actorId);
      await slicer.next();
    }
    const members = eligibleIds
      .filter((id) => memberIds.has(id))
      .map((id) => ({ id, name: actorName(state, caller, id, [projectId]) }))
      .sort((a, b) => ((a.name ?? '') < (b.name ?? '') ? -1 : 1));
    const hasApproverList = Boolean(protectionOf(state, projectId)?.approvers);
    const administratorCount = eligibleIds.length - members.length;
    const teams = findApprovingTeams(state, { projectId, role }, eligibleIds);
    const groupKey = JSON.stringify([
      role,
      missing,
      hasApproverList,
      administratorCount,
      eligibleIds.toSorted(),
      teams,
    ]);
    const group = groups.get(groupKey) ?? groups.size;
    groups.set(groupKey, group);
    projects.push({
      projectId,
      role,
      missing,
      members: members.slice(0, maxListedApprovers),
      memberCount: members.length,
      administratorCount,
      isSufficient: eligibleIds.length >= missing,
      ...(hasApproverList && { hasApproverList }),
      ...(teams.length > 0 && { teams }),
      group,
    });
  }
  return { projects };
}
