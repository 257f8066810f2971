import { hasRestrictedToken } from '../../common/caller';
import type { Caller } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../consensus/command';
import type { StateView } from '../../consensus/state/state';
import type { WritableState } from '../../consensus/state/transaction';
import { projects } from '../../projects/projects.table';
import { protectionOf } from '../../projects/protection.rules';
import type { RoleName } from '../../roles/role.entity';
import { includesRole } from '../../roles/role.rules';
import { roleOf } from '../../roles/roles.permissions';
import { isAdministratorId } from '../../users/administrator.rules';
import { isSuspended } from '../../users/suspension.rules';
import { users } from '../../users/users.table';
import type { ChangeRequestEntity } from './change-request.entity';
import {
  changeRequests,
  closedChangeRequests,
  changeRequestEvents,
  changeRequestProjects,
  changeRequestTimers,
} from './change-request.table';
import type { ClosedState } from './closed-request.entity';
import type { RequestEventType } from './request-event.entity';

/** The limit on pending change requests per project, so that a runaway script cannot exhaust memory. */
export const maxChangeRequests = 500;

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

export function requiredRolesOf(
  state: StateView,
  { id, projectId, role }: ChangeRequestEntity,
): readonly RequiredRole[] {
  const others = Array.from(state.of(changeRequestProjects).list('byRequest', [id]), (row): RequiredRole => row);
  return [{ projectId, role }, ...others];
}

/** Yields the project's change requests that are not closed, in no particular order. */
export function* changeRequestsOf(state: StateView, projectId: string): Generator<ChangeRequestEntity> {
  yield* state.of(changeRequests).list('byProject', [projectId]);
  for (const { requestId } of state.of(changeRequestProjects).list('byProject', [projectId])) {
    const changeRequest = state.of(changeRequests).get(requestId);
    if (changeRequest) yield changeRequest;
  }
}

/**
 * The limit on unacknowledged emergency changes. It applies per user and project, so that one runaway script cannot
 * block other users.
 */
const maxUnacknowledgedEmergencies = 500;

/**
 * Bounds the unacknowledged emergencies held in memory. Runs before proposing, because the released commands have no
 * such limit.
 */
export function enforceEmergencyLimit(state: StateView, { actorId }: Caller, projectId: string): void {
  if (!protectionOf(state, projectId)) return;
  let count = 0;
  for (const { emergency, createdBy } of changeRequestsOf(state, projectId))
    if (emergency !== null && createdBy === actorId) count += 1;
  if (count >= maxUnacknowledgedEmergencies)
    reject(
      'too-many-emergencies',
      `${count} of your emergency changes in this project are unacknowledged. Ask another editor to acknowledge some (cg approve ID), or to make this change.`,
    );
}

/** Loads a change request. Reports it as not found if the caller has no role in any of its projects. */
export function requireChangeRequest(state: StateView, caller: Caller, id: string): ChangeRequestEntity {
  const changeRequest = state.of(changeRequests).get(id) ?? reject('request-not-found');
  if (
    !isSystemAdmin(state, caller) &&
    !requiredRolesOf(state, changeRequest).some(({ projectId }) => roleOf(state, caller, projectId) !== null)
  )
    reject('request-not-found');
  return changeRequest;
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

/** Rejects callers who lack any of the roles that the change requires. */
export function requireRoles(state: StateView, caller: Caller, requiredRoles: readonly RequiredRole[]): void {
  if (!hasRequiredRoles(state, caller, requiredRoles))
    reject('forbidden', 'This needs the role in every project of the request that its changes need there.');
}

/** The strictest project determines the number of approvals. */
export const approvalsNeeded = (state: StateView, requiredRoles: readonly Pick<RequiredRole, 'projectId'>[]): number =>
  Math.max(0, ...requiredRoles.map(({ projectId }) => protectionOf(state, projectId)?.approvals ?? 0));

/** Returns the approvers who are not authors and still have the required roles. */
export const validApproversOf = (state: StateView, changeRequest: ChangeRequestEntity): readonly string[] => {
  const requiredRoles = requiredRolesOf(state, changeRequest);
  const authors = authorsOf(changeRequest);
  return approversOf(changeRequest).filter(
    (actorId) => !authors.has(actorId) && hasRequiredRoles(state, { actorId }, requiredRoles),
  );
};

/** Returns whether the change request asks to be published as soon as it is approved, and now is. */
export const isDueOnApproval = (state: StateView, changeRequest: ChangeRequestEntity): boolean =>
  changeRequest.publishOnApproval === true &&
  changeRequest.publishAt === null &&
  validApproversOf(state, changeRequest).length >= approvalsNeeded(state, requiredRolesOf(state, changeRequest));

/** Appends the event once per project, so that each project's members and webhooks are notified. */
export function recordEvent(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  requiredRoles: readonly Pick<RequiredRole, 'projectId'>[],
  { type, note = null }: { readonly type: RequestEventType; readonly note?: string | null },
  { index, at, actorId }: ApplyContext,
): void {
  const { id: requestId, openedIndex, title } = changeRequest;
  const event = {
    requestId,
    openedIndex,
    type,
    note,
    title,
    state: stateAfter(state, changeRequest, requiredRoles, type),
  };
  for (const { projectId } of requiredRoles)
    state.append(changeRequestEvents, { index, projectId, ...event, at, actorId });
}

function stateAfter(
  state: StateView,
  changeRequest: ChangeRequestEntity,
  requiredRoles: readonly Pick<RequiredRole, 'projectId'>[],
  type: RequestEventType,
): string {
  if (type === 'emergency' || type === 'seen') return 'published';
  if (type !== 'opened' && type !== 'edited' && type !== 'approved') return type;
  return validApproversOf(state, changeRequest).length >= approvalsNeeded(state, requiredRoles) ? 'approved' : 'open';
}

/** Sets the time at which the leader next processes the change request. Null cancels the timer. */
export function setTimer(state: WritableState, requestId: string, at: string | null, { index }: ApplyContext): void {
  for (const timer of state.of(changeRequestTimers).list('byRequest', [requestId]))
    state.of(changeRequestTimers).delete(timer.at, timer.requestId);
  if (at !== null) state.of(changeRequestTimers).put({ at, requestId, modIndex: index });
}

/** Moves the change request from the in-memory state to the history table. */
export function closeChangeRequest(
  state: WritableState,
  { projectId: _projectId, role: _role, tokenId: _tokenId, source: _source, ...changeRequest }: ChangeRequestEntity,
  finalState: ClosedState,
  { index }: ApplyContext,
): void {
  state.append(closedChangeRequests, { ...changeRequest, state: finalState, modIndex: index });
  state.of(changeRequests).delete(changeRequest.id);
}
