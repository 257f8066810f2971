import type { ChangeRequestEntity } from '../approvals/change-request.entity';
import {
  approvalsIn,
  approvalsNeeded,
  authorsOf,
  mayMake,
  placesOf,
  toText,
  validApprovals,
} from '../approvals/change-request.rules';
import type { ClosedRequestEntity } from '../approvals/closed-request.entity';
import type { Caller } from '../common/caller';
import type { StateView } from '../consensus/state/state';
import { actorName } from '../roles/actor-name.rules';
import { withoutAuthor } from '../changesets/publication.rules';
import type { VisibleProjects } from '../changesets/visible-projects';
import { roleIn } from '../roles/role.rules';
import { requireActor } from '../users/users.permissions';
import { mayEdit, mayWithdraw } from './author-access.rules';
import type { ShownState } from './request.dto';

interface Person {
  readonly id: string;
  readonly name: string | null;
}

export type RequestAction = 'approve' | 'reject' | 'edit' | 'withdraw' | 'update' | 'publish' | 'seen';

/** A change request as returned in API lists. */
export interface RequestView {
  readonly id: string;
  readonly title: string;
  readonly state: ShownState;
  readonly hash: string;
  readonly projectIds: readonly string[];
  readonly authors: readonly Person[];
  readonly approvals: readonly Person[];
  readonly approvalsNeeded: number;
  readonly publishAt: string | null;
  readonly until: string | null;
  readonly timeZone: string | null;
  readonly emergency: string | null;
  readonly problem: string | null;
  readonly isBehind: boolean;
  readonly isSeen: boolean;
  readonly createdAt: string;
  readonly createdBy: string | null;
  readonly createdByName: string | null;
  readonly actions: readonly RequestAction[];
}

type Kept = ChangeRequestEntity | ClosedRequestEntity;

function headOf(state: StateView, reader: Caller, request: Kept, projectIds: readonly string[]) {
  const { id, title, hash, publishAt, until, timeZone, emergency, createdAt, createdBy } = request;
  const person = (userId: string): Person => ({ id: userId, name: actorName(state, reader, userId, projectIds) });
  // `authors` accepts any e-mail address, so listing outsiders would reveal which addresses have accounts.
  const isListed = (userId: string): boolean =>
    userId === createdBy ||
    userId === reader.actorId ||
    projectIds.some((projectId) => roleIn(state, projectId, userId) !== null) ||
    requireActor(state, reader).isAdmin;
  const people = {
    authors: [...authorsOf(request)].filter(isListed).map(person),
    approvals: approvalsIn(request).map(person),
  };
  const made = { createdAt, createdBy, createdByName: actorName(state, reader, createdBy, projectIds) };
  return { id, title, hash, projectIds, ...people, publishAt, until, timeZone, emergency, ...made };
}

export function viewOfClosed(
  state: StateView,
  reader: Caller,
  request: ClosedRequestEntity,
  projectIds: readonly string[],
): RequestView {
  const { state: shown, problem } = request;
  const over = { state: shown, approvalsNeeded: 0, problem, isBehind: false, isSeen: true, actions: [] };
  return { ...headOf(state, reader, request, projectIds), ...over };
}

export interface Moment {
  readonly now: string;
  /** Whether any of its configs has changed since it was written. */
  readonly isBehind: boolean;
  /** The projects that the caller can see. */
  readonly visible: VisibleProjects;
}

export function viewOfWaiting(
  state: StateView,
  reader: Caller,
  request: ChangeRequestEntity,
  { now, isBehind, visible }: Moment,
): RequestView {
  const places = placesOf(state, request);
  const projectIds = places.flatMap(({ projectId }) => ((visible?.has(projectId) ?? true) ? projectId : []));
  const needed = approvalsNeeded(state, places);
  // Approvers who have lost their role do not count.
  const given = validApprovals(state, request);
  const isApproved = request.state === 'open' && given.length >= needed;
  const obstacle = obstacleOf(state, request, { now, isBehind }, needed - given.length);
  const seen = { state: isApproved ? ('approved' as const) : request.state, approvalsNeeded: needed };
  const actions = actionsOf(state, reader, request, { isBehind, isReady: obstacle === null });
  return {
    ...headOf(state, reader, { ...request, approvals: toText(given) }, projectIds),
    ...seen,
    problem: obstacle,
    isBehind,
    isSeen: request.emergency === null,
    actions,
  };
}

/** Returns the reason why the change request cannot be published now, or null. */
function obstacleOf(
  stateView: StateView,
  request: ChangeRequestEntity,
  { now, isBehind }: Pick<Moment, 'now' | 'isBehind'>,
  missing: number,
): string | null {
  const { state, problem, publishAt, until } = request;
  if (state === 'published') return null;
  if (state === 'rejected') return problem === null ? 'This change request was rejected.' : `Rejected: ${problem}`;
  const gone = withoutAuthor(stateView, request);
  if (gone !== undefined) return gone;
  if (isBehind) return 'A config has changed since this change request was written. Update it before publishing.';
  if (missing > 0) return missing === 1 ? 'One more approval is needed.' : `${missing} more approvals are needed.`;
  if (until !== null && until <= now) return 'The expiry time has passed. Choose a new one.';
  return publishAt !== null && publishAt > now ? `Scheduled for ${publishAt}.` : null;
}

function actionsOf(
  state: StateView,
  reader: Caller,
  request: ChangeRequestEntity,
  { isBehind, isReady }: { readonly isBehind: boolean; readonly isReady: boolean },
): readonly RequestAction[] {
  const { actorId, token } = reader;
  if (actorId === null) return [];
  const places = placesOf(state, request);
  const isMaker = mayMake(state, reader, places);
  const isAuthor = authorsOf(request).has(actorId);
  if (request.state === 'published')
    return request.emergency !== null && isMaker && !isAuthor && !token ? ['seen'] : [];
  const isEditable = mayEdit(state, reader, request);
  const mayDecide = isMaker && !isAuthor && !token && request.state !== 'rejected' && !isBehind;
  const actions: readonly (readonly [RequestAction, boolean])[] = [
    ['approve', mayDecide && !approvalsIn(request).includes(actorId)],
    ['reject', isMaker && !token && request.state !== 'rejected'],
    ['edit', isEditable],
    ['update', isEditable && isBehind],
    ['withdraw', mayWithdraw(state, reader, request)],
    ['publish', isMaker && isReady],
  ];
  return actions.flatMap(([action, isPossible]) => (isPossible ? action : []));
}

/** Returns whether the change request is waiting for an action by the caller. */
export const waitsFor = (reader: Caller, { actions, state, createdBy }: RequestView): boolean =>
  actions.some((action) => action === 'approve' || action === 'seen') ||
  (createdBy === reader.actorId &&
    (['rejected', 'failed'].includes(state) || actions.some((action) => action === 'publish' || action === 'update')));
