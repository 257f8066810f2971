import type { Caller } from '../common/caller';
import { isNarrowed } from '../common/caller';
import { reject } from '../common/problems/rejected';
import type { ApplyContext } from '../consensus/command';
import type { StateView } from '../consensus/state/state';
import type { WritableState } from '../consensus/state/transaction';
import { protectionOf } from '../projects/protection.rules';
import { projects } from '../projects/projects.table';
import type { RoleName } from '../roles/role.entity';
import { includesRole } from '../roles/role.rules';
import { roleOf } from '../roles/roles.permissions';
import { isAdministratorId } from '../users/administrator.rules';
import { isSuspended } from '../users/suspension.rules';
import { users } from '../users/users.table';
import {
  changeRequests,
  closedRequests,
  endingChanges,
  requestEvents,
  requestProjects,
  requestTimes,
} from './approvals.table';
import type { ChangeRequestEntity } from './change-request.entity';
import type { ClosedState } from './closed-request.entity';
import type { RequestEventType } from './request-event.entity';

/** Per project, so that a runaway script cannot exhaust memory. */
export const mostRequests = 500;

/** A project affected by a change request, and the role required in that project. */
export interface RequestPlace {
  readonly projectId: string;
  readonly role: RoleName;
}

const idsIn = (text: string): readonly string[] => (text === '' ? [] : text.split(','));
export const toText = (ids: Iterable<string>): string => [...new Set(ids)].join(',');

export const approvalsIn = ({ approvals }: Pick<ChangeRequestEntity, 'approvals'>): readonly string[] =>
  idsIn(approvals);

/** Returns the creator and any co-authors. Authors cannot approve their own change request. */
export const authorsOf = ({ createdBy, authors }: Pick<ChangeRequestEntity, 'createdBy' | 'authors'>) =>
  new Set([...(createdBy === null ? [] : [createdBy]), ...idsIn(authors)]);

export function placesOf(state: StateView, { id, projectId, role }: ChangeRequestEntity): readonly RequestPlace[] {
  const others = Array.from(state.of(requestProjects).list('byRequest', [id]), (row): RequestPlace => row);
  return [{ projectId, role }, ...others];
}

/** Yields the project's change requests that are not closed, in no particular order. */
export function* requestsOf(state: StateView, projectId: string): Generator<ChangeRequestEntity> {
  yield* state.of(changeRequests).list('byProject', [projectId]);
  for (const { requestId } of state.of(requestProjects).list('byProject', [projectId])) {
    const request = state.of(changeRequests).get(requestId);
    if (request) yield request;
  }
}

/** Per user and project, so that one runaway script cannot block other users' emergency changes. */
const maxUnacknowledged = 500;

/**
 * Bounds the unacknowledged emergencies held in memory. Runs before proposing, because the released commands have no
 * such limit.
 */
export function requireRoomForEmergency(state: StateView, { actorId }: Caller, projectId: string): void {
  if (!protectionOf(state, projectId)) return;
  let count = 0;
  for (const { emergency, createdBy } of requestsOf(state, projectId))
    if (emergency !== null && createdBy === actorId) count += 1;
  if (count >= maxUnacknowledged)
    reject(
      'too-many-emergencies',
      `${count} of your emergency changes in this project are unacknowledged. Ask another editor to acknowledge some (cg approve ID), or to make this change.`,
    );
}

/** Loads a change request. Reports it as not found if the caller has no role in any of its projects. */
export function requireRequest(state: StateView, caller: Caller, id: string): ChangeRequestEntity {
  const request = state.of(changeRequests).get(id) ?? reject('request-not-found');
  if (
    !isSystemAdmin(state, caller) &&
    !placesOf(state, request).some(({ projectId }) => roleOf(state, caller, projectId) !== null)
  )
    reject('request-not-found');
  return request;
}

/** Always false for an API token that is restricted to a project or role. */
const isSystemAdmin = (state: StateView, caller: Caller): boolean =>
  caller.actorId !== null && !isNarrowed(caller) && isAdministratorId(state, caller.actorId);

/** Returns whether the caller has every role that the change requires, ignoring project protection. */
export function mayMake(state: StateView, caller: Caller, places: readonly RequestPlace[]): boolean {
  if (caller.actorId === null || !state.of(users).get(caller.actorId)) return false;
  if (isSuspended(state, caller.actorId)) return false;
  const isAdmin = isSystemAdmin(state, caller);
  return places.every(({ projectId, role }) => {
    if (!state.of(projects).get(projectId)) return false;
    if (isAdmin) return true;
    const held = roleOf(state, caller, projectId);
    return held !== null && includesRole(held, role);
  });
}

/** Rejects callers who lack any of the roles that the change requires. */
export function requireMaker(state: StateView, caller: Caller, places: readonly RequestPlace[]): void {
  if (!mayMake(state, caller, places))
    reject('forbidden', 'This needs the role in every project of the request that its changes need there.');
}

/** The strictest project determines the number of approvals. */
export const approvalsNeeded = (state: StateView, places: readonly Pick<RequestPlace, 'projectId'>[]): number =>
  Math.max(0, ...places.map(({ projectId }) => protectionOf(state, projectId)?.approvals ?? 0));

/** Returns the approvers who are not authors and still have the required roles. */
export const validApprovals = (state: StateView, request: ChangeRequestEntity): readonly string[] => {
  const places = placesOf(state, request);
  const authors = authorsOf(request);
  return approvalsIn(request).filter((actorId) => !authors.has(actorId) && mayMake(state, { actorId }, places));
};

/** Fields present on a config whose current value is a temporary change. */
export interface MayEnd {
  readonly until?: string;
  readonly untilBy?: string;
}

export function endOf(state: StateView, place: { readonly projectId: string; readonly key: string }): MayEnd {
  const ending = state.of(endingChanges).get(place.projectId, place.key);
  const request = ending && state.of(changeRequests).get(ending.requestId);
  return request?.until ? { until: request.until, untilBy: request.id } : {};
}

/** Appends the event once per project, so that each project's members and webhooks are notified. */
export function noteEvent(
  state: WritableState,
  request: ChangeRequestEntity,
  places: readonly Pick<RequestPlace, 'projectId'>[],
  { type, note = null }: { readonly type: RequestEventType; readonly note?: string | null },
  { index, at, actorId }: ApplyContext,
): void {
  const { id: requestId, openedIndex, title } = request;
  const about = { requestId, openedIndex, type, note, title, state: stateAfter(state, request, places, type) };
  for (const { projectId } of places) state.append(requestEvents, { index, projectId, ...about, at, actorId });
}

function stateAfter(
  state: StateView,
  request: ChangeRequestEntity,
  places: readonly Pick<RequestPlace, 'projectId'>[],
  type: RequestEventType,
): string {
  if (type === 'emergency' || type === 'seen') return 'published';
  if (type !== 'opened' && type !== 'edited' && type !== 'approved') return type;
  return validApprovals(state, request).length >= approvalsNeeded(state, places) ? 'approved' : 'open';
}

/** Sets the time at which the leader next processes the change request. Null cancels the timer. */
export function wakeAt(state: WritableState, requestId: string, at: string | null, { index }: ApplyContext): void {
  for (const time of state.of(requestTimes).list('byRequest', [requestId]))
    state.of(requestTimes).delete(time.at, time.requestId);
  if (at !== null) state.of(requestTimes).put({ at, requestId, modIndex: index });
}

/** Moves the change request from the in-memory state to the history table. */
export function closeRequest(
  state: WritableState,
  { projectId: _projectId, role: _role, tokenId: _tokenId, source: _source, ...request }: ChangeRequestEntity,
  closed: ClosedState,
  { index }: ApplyContext,
): void {
  state.append(closedRequests, { ...request, state: closed, modIndex: index });
  state.of(changeRequests).delete(request.id);
}
