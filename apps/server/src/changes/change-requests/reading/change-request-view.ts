import { withoutAdvice } from '../../../common/problems/rejected';
import { findAuthorProblem } from '../../changesets/publication.rules';
import type { VisibleProjects } from '../../changesets/visible-projects';
import type { Caller } from '../../../common/caller';
import { inCurrentWording, noteInCurrentWording, parseReopenedNote } from '../../../common/problems/released-messages';
import type { StateView } from '../../../storage/consensus/state/state';
import { projects } from '../../../access/projects/projects.table';
import { actorName } from '../../../access/roles/actor-name.rules';
import { roleIn } from '../../../access/roles/role.rules';
import { activeRolloutOf, publicStateOf } from '../../../content/write-gate/rollout.rules';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { checksOf, ignoredSignalsOf, workChoiceOf, stagesOf } from '../../../content/write-gate/stages.rules';
import { requireActor } from '../../../access/users/users.permissions';
import { mayAcknowledge } from '../rules/acknowledgement.rules';
import { mayEdit, mayReopen, mayWithdraw } from '../rules/author-access.rules';
import type { ChangeRequestAction, PersonDto, RequestDto } from '../input/change-request.dto';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import {
  approversOf,
  approvalsNeeded,
  authorsOf,
  hasRequiredRoles,
  requiredRolesOf,
  joinIds,
  hasApproved,
  hasLostProject,
  missingApprovalsOf,
  projectApprovalsOf,
  reviewableProjectsOf,
  rolloutStartDelayMs,
} from '../../../content/write-gate/change-request.rules';
import type { ClosedRequestEntity } from '../../../content/pending-changes/closed-request.entity';
import { configsCreatedBy, configsOwnedBy } from '../../../content/write-gate/temporary-values.rules';
import { approvalProgressOf, describeMissingApprovals } from './approval-progress';
import { rewordProblem } from './event-notes';
import type { OutdatedReason } from './outdated-items';
import { findRotationConflict } from '../rules/rotation.rules';

// Converts a change request to its API view. A closed one is shown as stored. For an active one, the approvals, the
// state, the `problem` (why it cannot be published) and the caller's actions are computed from the current state.

type StoredChangeRequest = ChangeRequestEntity | ClosedRequestEntity;
/** `isLive` marks a published temporary change that still has values to restore when it expires. */
type Status = Pick<RequestDto, 'state' | 'isLive' | 'problem'>;

function commonFields(
  state: StateView,
  caller: Caller,
  changeRequest: StoredChangeRequest,
  projectIds: readonly string[],
) {
  const { id, title, hash, publishAt, until, timeZone, emergency, createdAt, createdBy } = changeRequest;
  const toPerson = (userId: string): PersonDto => ({ id: userId, name: actorName(state, caller, userId, projectIds) });
  // Hide co-authors who have no role in the projects. The API accepts any email address as a co-author, so listing
  // them would reveal which addresses have accounts.
  const isListed = (userId: string): boolean =>
    userId === createdBy ||
    userId === caller.actorId ||
    projectIds.some((projectId) => roleIn(state, projectId, userId) !== null) ||
    requireActor(state, caller).isAdmin;
  const people = {
    authors: [...authorsOf(changeRequest)].filter(isListed).map(toPerson),
    approvals: approversOf(changeRequest).map(toPerson),
  };
  const creation = { createdAt, createdBy, createdByName: actorName(state, caller, createdBy, projectIds) };
  const stages = stagesOf(changeRequest);
  const rollout = state.of(rollouts).get(id);
  const requireWork = workChoiceOf(changeRequest);
  const options = {
    publishOnApproval: changeRequest.publishOnApproval ?? false,
    reverts: changeRequest.reverts ?? null,
    ...(changeRequest.confirm && { confirm: true }),
    ...(stages && { stages, checks: checksOf(changeRequest), ignore: ignoredSignalsOf(changeRequest) }),
    ...(requireWork !== undefined && { requireWork }),
    ...(rollout && { rollout: { state: publicStateOf(rollout), reason: rollout.reason } }),
  };
  return { id, title, hash, projectIds, ...people, publishAt, until, timeZone, ...options, emergency, ...creation };
}

export function toClosedView(
  state: StateView,
  caller: Caller,
  changeRequest: ClosedRequestEntity,
  projectIds: readonly string[],
): RequestDto {
  const problem = rewordProblem(changeRequest);
  // Reopening withdraws the original, with a note that names the ID of its copy.
  const reopenedAs = changeRequest.state === 'withdrawn' && problem !== null ? parseReopenedNote(problem) : undefined;
  // Deleted projects are listed only if no other is left.
  const existingIds = projectIds.filter((projectId) => state.of(projects).get(projectId));
  return {
    ...commonFields(state, caller, changeRequest, existingIds.length > 0 ? existingIds : projectIds),
    state: changeRequest.state,
    isLive: false,
    approvalsNeeded: 0,
    projectApprovals: [],
    problem,
    isBehind: false,
    isSeen: true,
    actions: [],
    ...(reopenedAs && { reopenedAs }),
  };
}

export interface ViewContext {
  readonly now: string;
  readonly outdatedReason: OutdatedReason | undefined;
  /** Whether an item fails validation. Only lists set it, because the detail view has the `errors` of each item. */
  readonly isInvalid?: boolean;
  readonly isSuperseded: boolean;
  /** The projects that the caller can see, or null for all. */
  readonly visible: VisibleProjects;
}

export function toActiveView(
  state: StateView,
  caller: Caller,
  changeRequest: ChangeRequestEntity,
  { now, outdatedReason: outdatedItem, isInvalid, isSuperseded, visible: visibleProjects }: ViewContext,
): RequestDto {
  const outdatedReason = outdatedItem ?? findOutdatedRotation(state, changeRequest);
  const requiredRoles = requiredRolesOf(state, changeRequest);
  const projectIds = requiredRoles.map(({ projectId }) => projectId).filter((id) => visibleProjects?.has(id) ?? true);
  const seesAllProjects = projectIds.length === requiredRoles.length;
  const approvals = describeApprovals(state, caller, changeRequest, { requiredRoles, visibleIds: projectIds });
  const isApproved = changeRequest.state === 'open' && approvals.isComplete;
  const isOutdated = outdatedReason !== undefined;
  const blocker = findBlocker(state, changeRequest, { now, outdatedReason, isInvalid }, approvals.problem);
  const isReady = blocker === null;
  const isPublishedTemporary = changeRequest.state === 'published' && changeRequest.until !== null;
  const status: Status = isPublishedTemporary
    ? temporaryChangeStatus(state, changeRequest, seesAllProjects)
    : {
        state: isApproved ? 'approved' : changeRequest.state,
        isLive: false,
        problem: isReady ? describeOverdueRollout(state, changeRequest, now) : inCurrentWording(blocker),
      };
  const isPastExpiry = hasMissedExpiry(changeRequest, now);
  const needsAuthor = changeRequest.state !== 'published' && findAuthorProblem(state, changeRequest) !== undefined;
  return {
    ...commonFields(state, caller, { ...changeRequest, approvals: joinIds(approvals.approvers) }, projectIds),
    ...status,
    ...approvals.fields,
    // `isBehind` is the API's name for outdated.
    isBehind: isOutdated,
    ...(outdatedReason?.isConflict && { hasConflict: true }),
    ...(isInvalid && { isInvalid }),
    ...(isSuperseded && { isSuperseded }),
    ...(needsAuthor && { needsAuthor }),
    ...(isPastExpiry && { isPastExpiry }),
    ...(changeRequest.state === 'failed' && isReady && { failure: describeFailure(changeRequest, seesAllProjects) }),
    ...(changeRequest.tokenId !== null && { isOpenedWithToken: true }),
    // `seen` is the API's name for acknowledged. An emergency change is active only until it is acknowledged.
    isSeen: changeRequest.emergency === null,
    actions: availableActions(state, caller, changeRequest, {
      isOutdated,
      isReady,
      isPastExpiry,
      isLive: status.isLive,
    }),
  };
}

interface Approvals {
  /** The approvers who count. Those who have lost their role do not. */
  readonly approvers: readonly string[];
  readonly isComplete: boolean;
  /** Describes the missing approvals, if there are any. */
  readonly problem: string | null;
  readonly fields: Pick<RequestDto, 'approvalsNeeded' | 'projectApprovals' | 'approvalProgress'>;
}

/** Counts the approvals in all projects, but lists only those in the projects that the caller can see. */
function describeApprovals(
  state: StateView,
  caller: Caller,
  changeRequest: ChangeRequestEntity,
  {
    requiredRoles,
    visibleIds,
  }: { readonly requiredRoles: ReturnType<typeof requiredRolesOf>; readonly visibleIds: readonly string[] },
): Approvals {
  const byProject = projectApprovalsOf(state, changeRequest);
  const approvers = approversOf(changeRequest).filter((id) => byProject.some((entry) => entry.approvers.includes(id)));
  const missingCount = Math.max(...byProject.map(missingApprovalsOf));
  const approvalProgress = approvalProgressOf(state, caller, changeRequest, byProject);
  const projectApprovals = byProject
    .filter(({ projectId }) => visibleIds.includes(projectId))
    .map((entry) => ({
      projectId: entry.projectId,
      needed: entry.needed,
      missing: missingApprovalsOf(entry),
      approvals: entry.approvers.map((id) => ({ id, name: actorName(state, caller, id, visibleIds) })),
    }));
  return {
    approvers,
    isComplete: missingCount === 0,
    problem: missingCount > 0 ? describeMissingApprovals(missingCount, approvalProgress) : null,
    fields: {
      // Released clients compute the missing approvals as `approvalsNeeded - approvals.length`.
      approvalsNeeded: missingCount > 0 ? approvers.length + missingCount : approvalsNeeded(state, requiredRoles),
      projectApprovals,
      ...(approvalProgress && { approvalProgress }),
    },
  };
}

const hasMissedExpiry = ({ state, until }: ChangeRequestEntity, now: string): boolean =>
  state !== 'published' && until !== null && until <= now;

/** The stored reason may quote any of the projects. */
function describeFailure({ problem }: ChangeRequestEntity, seesAllProjects: boolean): string {
  const reason =
    problem !== null && seesAllProjects ? ` The reason at that time: ${noteInCurrentWording(problem)}` : '';
  return `It was not published automatically.${reason}`;
}

function findOutdatedRotation(state: StateView, changeRequest: ChangeRequestEntity): OutdatedReason | undefined {
  const conflict = findRotationConflict(state, changeRequest);
  return conflict && { message: withoutAdvice(conflict.message, conflict.detail), isConflict: true };
}

/** The leader starts a due rollout well within this time, unless it has to retry. */
const overdueAfterMs = 10_000;

const describeOverdueRollout = (state: StateView, { id }: ChangeRequestEntity, now: string): string | null =>
  rolloutStartDelayMs(state, id, Date.parse(now)) > overdueAfterMs
    ? 'The rollout is overdue. It cannot start while a node is unreachable, so check the cluster.'
    : null;

/**
 * A published temporary change is shown as `ended` once all of its values are taken over, and as `failed` if its expiry
 * could not restore some. An ended one stays in memory until it expires, because a takeover can be undone.
 */
function temporaryChangeStatus(
  state: StateView,
  { id, problem }: ChangeRequestEntity,
  seesAllProjects: boolean,
): Status {
  if (configsOwnedBy(state, id).length === 0)
    return { state: 'ended', isLive: false, problem: 'None of its values is left to expire.' };
  if (problem === null) return { state: 'published', isLive: true, problem: null };
  const visibleProblem = seesAllProjects ? problem : 'Some of its values could not be restored.';
  return { state: 'failed', isLive: true, problem: visibleProblem };
}

/** Returns the reason why the change request cannot be published now, or null. */
function findBlocker(
  state: StateView,
  changeRequest: ChangeRequestEntity,
  { now, outdatedReason, isInvalid }: Omit<ViewContext, 'visible' | 'isSuperseded'>,
  approvalProblem: string | null,
): string | null {
  const { state: storedState, problem, publishAt } = changeRequest;
  if (storedState === 'published') return null;
  if (storedState === 'rejected')
    return problem === null ? 'This change request was rejected.' : `Rejected: ${problem}`;
  if (hasLostProject(changeRequest)) return problem;
  if (activeRolloutOf(state, changeRequest.id)) return 'Its rollout is in progress.';
  const authorProblem = findAuthorProblem(state, changeRequest);
  if (authorProblem !== undefined) return authorProblem;
  if (hasMissedExpiry(changeRequest, now))
    return 'The expiry time has passed, so it can no longer be published. Its author can choose a new one.';
  if (outdatedReason !== undefined) return outdatedReason.message;
  if (isInvalid) return 'It no longer passes validation, because a schema or secret has changed.';
  if (approvalProblem !== null) return approvalProblem;
  return publishAt !== null && publishAt > now ? `Scheduled for ${publishAt}.` : null;
}

/** An editor may be allowed to create a config, but ending that change early deletes it. */
function mayDeleteCreations(state: StateView, caller: Caller, requestId: string): boolean {
  const roles = configsCreatedBy(state, requestId).map(({ projectId }) => ({ projectId, role: 'admin' as const }));
  return hasRequiredRoles(state, caller, roles);
}

function availableActions(
  state: StateView,
  caller: Caller,
  changeRequest: ChangeRequestEntity,
  {
    isOutdated,
    isReady,
    isLive,
    isPastExpiry,
  }: Readonly<Record<'isOutdated' | 'isReady' | 'isLive' | 'isPastExpiry', boolean>>,
): readonly ChangeRequestAction[] {
  const { actorId, token } = caller;
  if (actorId === null) return [];
  const requiredRoles = requiredRolesOf(state, changeRequest);
  const hasRoles = hasRequiredRoles(state, caller, requiredRoles);
  const isAuthor = authorsOf(changeRequest).has(actorId);
  if (isLive) return hasRoles && mayDeleteCreations(state, caller, changeRequest.id) ? ['expire'] : [];
  if (changeRequest.state === 'published') return mayAcknowledge(state, caller, changeRequest) ? ['seen'] : [];
  const isEditable = !changeRequest.rotation && mayEdit(state, caller, changeRequest);
  const reviewable = reviewableProjectsOf(state, caller, requiredRoles);
  // API tokens cannot approve or reject.
  const mayReview = reviewable.length > 0 && !token && changeRequest.state !== 'rejected';
  const mayApprove = mayReview && !isAuthor && !isOutdated && !isPastExpiry && !hasLostProject(changeRequest);
  const actions: readonly (readonly [ChangeRequestAction, boolean])[] = [
    ['approve', mayApprove && !hasApproved(projectApprovalsOf(state, changeRequest), actorId, reviewable)],
    ['reject', mayReview],
    ['edit', isEditable],
    ['update', isEditable && isOutdated && !isPastExpiry],
    ['withdraw', mayWithdraw(state, caller, changeRequest)],
    [changeRequest.stages ? 'start' : 'publish', hasRoles && isReady],
    ['reopen', mayReopen(state, caller, changeRequest)],
  ];
  return actions.flatMap(([action, isPossible]) => (isPossible ? action : []));
}

/** Returns whether the change request is waiting for an action by the caller. */
export function needsActionFrom(
  caller: Caller,
  { actions, state, createdBy, isSuperseded, isPastExpiry }: RequestDto,
): boolean {
  if (isSuperseded) return false;
  if (actions.includes('approve') || actions.includes('seen')) return true;
  const canProceed = actions.some((action) => ['publish', 'start', 'update'].includes(action));
  return (
    createdBy === caller.actorId && (canProceed || isPastExpiry === true || state === 'rejected' || state === 'failed')
  );
}

/** A quick check that needs no database. If it returns false, so does `needsActionFrom`. */
export function mayNeedActionFrom(state: StateView, caller: Caller, changeRequest: ChangeRequestEntity): boolean {
  if (changeRequest.createdBy === caller.actorId) return true;
  const actions = availableActions(state, caller, changeRequest, {
    isOutdated: false,
    isReady: false,
    isLive: false,
    isPastExpiry: false,
  });
  return actions.includes('approve') || actions.includes('seen');
}
