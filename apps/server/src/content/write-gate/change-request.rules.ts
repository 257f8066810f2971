// Roles, approvals, events and timers of change requests. An emergency change, which bypasses approval, is also kept as
// a change request (with its reason in `emergency`) until another user acknowledges it.
import { hash } from 'node:crypto';
import { type Caller, hasRestrictedToken } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { projects } from '../../access/projects/projects.table';
import { protectionOf, passesApproverList } from '../../access/projects/protection.rules';
import type { RoleName } from '../../access/roles/role.entity';
import { includesRole } from '../../access/roles/role.rules';
import { roleOf } from '../../access/roles/roles.permissions';
import { removeRollout } from './rollout.rules';
import { rollouts } from '../pending-changes/rollouts.table';
import { isAdministratorId } from '../../access/users/administrator.rules';
import { isSuspended } from '../../access/users/suspension.rules';
import { users } from '../../access/users/users.table';
import type { ChangeRequestEntity } from '../pending-changes/change-request.entity';
import {
  changeRequests,
  closedChangeRequests,
  changeRequestEvents,
  changeRequestProjects,
  changeRequestTimers,
} from '../pending-changes/change-request.table';
import type { ClosedState } from '../pending-changes/closed-request.entity';
import type { RequestEventType } from '../pending-changes/request-event.entity';
import { writeRulesOf } from './write-policy.rules';

/** The limit on open change requests per project, so that a runaway script cannot exhaust memory. */
export const maxChangeRequests = 500;

/** Stored in `apply`, so the text never changes. It does not name the project, which some readers may not see. */
export const deletedProjectProblem = 'It changes a project that was deleted. Edit the change request, or withdraw it.';

/** A change request whose project was deleted stays failed until it is edited, even if the project is restored. */
export const hasLostProject = ({ state, problem }: ChangeRequestEntity): boolean =>
  state === 'failed' && problem === deletedProjectProblem;

/** A project affected by a change request, and the role required in that project. */
export interface RequiredRole {
  readonly projectId: string;
  readonly role: RoleName;
}

const splitIds = (text: string): readonly string[] => (text === '' ? [] : text.split(','));
export const joinIds = (ids: Iterable<string>): string => [...new Set(ids)].join(',');

export const approversOf = ({ approvals }: Pick<ChangeRequestEntity, 'approvals'>): readonly string[] =>
  splitIds(approvals);

/** Returns the creator and any co-authors. Authors cannot approve their own change request. */
export const authorsOf = ({ createdBy, authors }: Pick<ChangeRequestEntity, 'createdBy' | 'authors'>) =>
  new Set([...(createdBy === null ? [] : [createdBy]), ...splitIds(authors)]);

/** The first project is stored in the change request's own row, and any others in `changeRequestProjects`. */
export function requiredRolesOf(state: StateView, changeRequest: ChangeRequestEntity): readonly RequiredRole[] {
  const { id, projectId, role } = changeRequest;
  return [{ projectId, role }, ...state.of(changeRequestProjects).list('byRequest', [id])];
}

/** Yields the project's change requests that are not closed, in no particular order. */
export function* changeRequestsOf(state: StateView, projectId: string): Generator<ChangeRequestEntity> {
  yield* state.of(changeRequests).list('byProject', [projectId]);
  for (const { requestId } of state.of(changeRequestProjects).list('byProject', [projectId])) {
    const changeRequest = state.of(changeRequests).get(requestId);
    if (changeRequest) yield changeRequest;
  }
}

/** Bounds memory use. It applies per user and project, so that one runaway script cannot block other users. */
const maxUnacknowledgedEmergencies = 500;

/** Runs before a command is proposed, because the `apply` of a released command must not gain new rejections. */
export function enforceEmergencyLimit(state: StateView, { actorId }: Caller, projectId: string): void {
  const recordsEmergencies = writeRulesOf(state, projectId) !== undefined;
  if (!recordsEmergencies) return;
  let count = 0;
  for (const changeRequest of changeRequestsOf(state, projectId)) {
    const isOwnEmergency = changeRequest.emergency !== null && changeRequest.createdBy === actorId;
    if (isOwnEmergency && !isAcknowledgedIn(changeRequest, projectId)) count += 1;
  }
  if (count >= maxUnacknowledgedEmergencies)
    reject(
      'too-many-emergencies',
      `${count} of your emergency changes in this project are unacknowledged. Ask another editor to acknowledge some (cg approve ID), or to make this change.`,
    );
}

/** Loads a change request. Reports it as not found if the caller has no role in any of its projects. */
export function requireChangeRequest(state: StateView, caller: Caller, id: string): ChangeRequestEntity {
  const changeRequest = state.of(changeRequests).get(id) ?? reject('request-not-found');
  const isMember = ({ projectId }: RequiredRole): boolean => roleOf(state, caller, projectId) !== null;
  const isVisible = isSystemAdmin(state, caller) || requiredRolesOf(state, changeRequest).some(isMember);
  return isVisible ? changeRequest : reject('request-not-found');
}

/** Always false for an API token that is restricted to a project or role. */
const isSystemAdmin = (state: StateView, caller: Caller): boolean =>
  caller.actorId !== null && !hasRestrictedToken(caller) && isAdministratorId(state, caller.actorId);

/** Returns whether the caller has every role that the change requires, ignoring project protection. */
export function hasRequiredRoles(state: StateView, caller: Caller, requiredRoles: readonly RequiredRole[]): boolean {
  if (caller.actorId === null || !state.of(users).get(caller.actorId)) return false;
  if (isSuspended(state, caller.actorId)) return false;
  const isAdmin = isSystemAdmin(state, caller);
  return requiredRoles.every(({ projectId, role }) => {
    if (!state.of(projects).get(projectId)) return false;
    if (isAdmin) return true;
    const callerRole = roleOf(state, caller, projectId);
    return callerRole !== null && includesRole(callerRole, role);
  });
}

export function requireRoles(state: StateView, caller: Caller, requiredRoles: readonly RequiredRole[]): void {
  if (!hasRequiredRoles(state, caller, requiredRoles))
    reject('forbidden', 'This needs the role in every project of the request that its changes need there.');
}

/** Returns whether the caller has the roles, and is a listed approver in each of the projects that has a list. */
export const mayReviewAll = (state: StateView, caller: Caller, requiredRoles: readonly RequiredRole[]): boolean =>
  hasRequiredRoles(state, caller, requiredRoles) &&
  requiredRoles.every(({ projectId }) => passesApproverList(state, projectId, caller.actorId));

/** Rejects if a project in which the caller has the role lists only other approvers. */
export function requireListedApprover(state: StateView, caller: Caller, requiredRoles: readonly RequiredRole[]): void {
  const callerRoles = requiredRoles.filter((requiredRole) => hasRequiredRoles(state, caller, [requiredRole]));
  if (callerRoles.some(({ projectId }) => !passesApproverList(state, projectId, caller.actorId)))
    reject(
      'forbidden',
      "Only the approvers that the project's protection lists can review this change. Ask one of them.",
    );
}

/** The strictest project determines the number of approvals. */
export const approvalsNeeded = (state: StateView, requiredRoles: readonly Pick<RequiredRole, 'projectId'>[]): number =>
  Math.max(0, ...requiredRoles.map(({ projectId }) => protectionOf(state, projectId)?.approvals ?? 0));

/** From this cluster version on, a change request is reviewed project by project. */
export const minVersionForApprovalsByProject = 4;

/**
 * Returns the projects for which the caller may approve or reject. The caller needs the required role either in all
 * projects of the change request, or in at least one that requires approvals.
 */
export function reviewableProjectsOf(
  state: StateView,
  caller: Caller,
  requiredRoles: readonly RequiredRole[],
): readonly string[] {
  const callerRoles = requiredRoles.filter((requiredRole) => mayReviewAll(state, caller, [requiredRole]));
  const mayReviewPart =
    state.clusterVersion >= minVersionForApprovalsByProject && approvalsNeeded(state, callerRoles) > 0;
  const hasAllRoles = callerRoles.length === requiredRoles.length;
  return hasAllRoles || mayReviewPart ? callerRoles.map(({ projectId }) => projectId) : [];
}

/** Returns the projects for which the caller may approve or reject, and rejects if there are none. */
export function requireReviewer(
  state: StateView,
  caller: Caller,
  requiredRoles: readonly RequiredRole[],
): readonly string[] {
  const projectIds = reviewableProjectsOf(state, caller, requiredRoles);
  if (projectIds.length > 0) return projectIds;
  requireListedApprover(state, caller, requiredRoles);
  // Both paths reject. While older nodes may be present, the message must be the one that they produce.
  if (state.clusterVersion < minVersionForApprovalsByProject) requireRoles(state, caller, requiredRoles);
  const role = requiredRoles.every((required) => required.role === 'admin')
    ? 'the admin role'
    : 'the role to make the changes';
  return reject('forbidden', `Reviewing needs ${role} in one of its protected projects.`);
}

/** Maps each approver's ID to the approval's scope: the projects that the user could review at the time. */
export const approvalScopesOf = ({ approvalScopes }: ChangeRequestEntity): Record<string, readonly string[]> =>
  JSON.parse(approvalScopes ?? '{}') as Record<string, readonly string[]>;

/** An emergency change has no approvals, so its scopes hold the acknowledgements. Unlike approvals, they never lapse. */
export const isAcknowledgedIn = (emergency: ChangeRequestEntity, projectId: string): boolean =>
  Object.values(approvalScopesOf(emergency)).some((scope) => scope.includes(projectId));

export interface ProjectApprovals {
  readonly projectId: string;
  readonly needed: number;
  /** The users whose approval counts for the project. */
  readonly approvers: readonly string[];
}

/**
 * Lists the valid approvals per project. An approval counts for the projects in its scope where the approver may still
 * review. Approvals from before cluster version 4 have no scope, and need the roles in all projects.
 */
export function projectApprovalsOf(state: StateView, changeRequest: ChangeRequestEntity): readonly ProjectApprovals[] {
  const requiredRoles = requiredRolesOf(state, changeRequest);
  const authors = authorsOf(changeRequest);
  const scopes = new Map(Object.entries(approvalScopesOf(changeRequest)));
  const countsFor = (actorId: string, requiredRole: RequiredRole): boolean => {
    const scope = scopes.get(actorId);
    if (authors.has(actorId) || (scope && !scope.includes(requiredRole.projectId))) return false;
    return mayReviewAll(state, { actorId }, scope ? [requiredRole] : requiredRoles);
  };
  return requiredRoles.map((requiredRole) => ({
    projectId: requiredRole.projectId,
    needed: approvalsNeeded(state, [requiredRole]),
    approvers: approversOf(changeRequest).filter((actorId) => countsFor(actorId, requiredRole)),
  }));
}

export const missingApprovalsOf = ({ needed, approvers }: ProjectApprovals): number =>
  Math.max(0, needed - approvers.length);

/** Returns the project that lacks the most approvals, or undefined if the change request is approved. */
export const approvalShortfallOf = (
  state: StateView,
  changeRequest: ChangeRequestEntity,
): ProjectApprovals | undefined =>
  projectApprovalsOf(state, changeRequest)
    .filter((project) => missingApprovalsOf(project) > 0)
    .sort((a, b) => missingApprovalsOf(b) - missingApprovalsOf(a))[0];

/** Returns whether the user's approval already counts for all of these projects. */
export const hasApproved = (
  approvals: readonly ProjectApprovals[],
  actorId: string,
  projectIds: readonly string[],
): boolean =>
  approvals.every(({ projectId, approvers }) => approvers.includes(actorId) || !projectIds.includes(projectId));

/** Returns whether approval now triggers publishing. It never restarts a rollout, such as one that has halted. */
export const isDueOnApproval = (state: StateView, changeRequest: ChangeRequestEntity): boolean =>
  changeRequest.publishOnApproval === true &&
  changeRequest.publishAt === null &&
  !hasLostProject(changeRequest) &&
  state.of(rollouts).get(changeRequest.id) === undefined &&
  approvalShortfallOf(state, changeRequest) === undefined;

/**
 * Returns the initial row of an emergency change or a rotation. Neither can be edited, so the hash covers only the ID.
 * A hash of a secret's value would let reviewers test guesses.
 */
export const uneditableRequestRow = (
  { id, projectId, title }: Pick<ChangeRequestEntity, 'id' | 'projectId' | 'title'>,
  { index, at, actorId }: ApplyContext,
): ChangeRequestEntity => ({
  id,
  projectId,
  role: 'editor',
  title,
  hash: hash('sha256', id, 'hex'),
  state: 'open',
  approvals: '',
  authors: '',
  tokenId: null,
  source: null,
  problem: null,
  publishAt: null,
  until: null,
  timeZone: null,
  openedIndex: index,
  contentIndex: index,
  createdAt: at,
  createdBy: actorId,
  modIndex: index,
  emergency: null,
});

/** Appends the event once per project, so that each project's members and webhooks are notified. */
export function recordEvent(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  requiredRoles: readonly Pick<RequiredRole, 'projectId'>[],
  { type, note = null }: { readonly type: RequestEventType; readonly note?: string | null },
  { index, at, actorId }: ApplyContext,
): void {
  const { id: requestId, openedIndex, title } = changeRequest;
  const event = { requestId, openedIndex, type, note, title, state: stateAfter(state, changeRequest, type) };
  for (const { projectId } of requiredRoles)
    state.append(changeRequestEvents, { index, projectId, ...event, at, actorId });
}

/** Returns the state that an event reports. `seen` is the acknowledgement of an emergency change. */
function stateAfter(state: StateView, changeRequest: ChangeRequestEntity, type: RequestEventType): string {
  if (type === 'emergency' || type === 'seen') return 'published';
  if (type === 'opened' || type === 'edited' || type === 'approved')
    return approvalShortfallOf(state, changeRequest) ? 'open' : 'approved';
  // The other events, such as `rejected`, are named after the state that they lead to.
  return type;
}

/** Sets the time at which the leader next processes the change request. Null cancels the timer. */
export function setTimer(state: WritableState, requestId: string, at: string | null, { index }: ApplyContext): void {
  for (const timer of state.of(changeRequestTimers).list('byRequest', [requestId]))
    state.of(changeRequestTimers).delete(timer.at, timer.requestId);
  if (at !== null) state.of(changeRequestTimers).put({ at, requestId, modIndex: index });
}

/** Returns how long the start of the rollout is overdue. It is 0 once it has started, which removes the timer. */
export function rolloutStartDelayMs(state: StateView, requestId: string, nowMs: number): number {
  if (!state.of(changeRequests).get(requestId)?.stages) return 0;
  const [timer] = state.of(changeRequestTimers).list('byRequest', [requestId]);
  return timer ? Math.max(0, nowMs - Date.parse(timer.at)) : 0;
}

/** Moves the change request from the in-memory state to the history table. */
export function closeChangeRequest(
  state: WritableState,
  row: ChangeRequestEntity,
  finalState: ClosedState,
  context: ApplyContext,
): void {
  const { projectId: _id, role: _role, tokenId: _token, source: _source, approvalScopes: _scopes, ...archived } = row;
  // The reason is recorded only if the rollout is still active and has to be halted.
  removeRollout(state, row.id, 'The change request was withdrawn.', context);
  state.append(closedChangeRequests, { ...archived, state: finalState, modIndex: context.index });
  state.of(changeRequests).delete(row.id);
}
