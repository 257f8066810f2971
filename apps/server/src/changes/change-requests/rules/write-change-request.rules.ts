import {
  type PlannedOperation,
  requireExpectedVersion,
  requireRoleForOperation,
  roleForOperation,
} from '../../changesets/changeset.rules';
import { tryEach } from '../../changesets/item-errors';
import { hashChangeRequest, type RequestedChange } from '../../changesets/publication.rules';
import type { Caller } from '../../../common/caller';
import { reject } from '../../../common/problems/rejected';
import { configs } from '../../../content/configs/tables/configs.table';
import type { ApplyContext, AuditNote } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import type { RoleName } from '../../../access/roles/role.entity';
import { includesRole } from '../../../access/roles/role.rules';
import { removeRollout } from '../../../content/write-gate/rollout.rules';
import { findIgnoredReadsRejection } from '../../../content/write-gate/safeguards.rules';
import { templatesField } from '../../../content/secret-values/secret.rules';
import { changeRequestItems } from './change-request-items.table';
import { optionsOf } from '../../../content/write-gate/change-intent.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import {
  authorsOf,
  changeRequestsOf,
  joinIds,
  maxChangeRequests,
  minVersionForApprovalsByProject,
  type RequiredRole,
  requiredRolesOf,
  setTimer,
} from '../../../content/write-gate/change-request.rules';
import { changeRequests, changeRequestProjects } from '../../../content/pending-changes/change-request.table';
import { requireStageable, requireSafeguards } from './staged-request.rules';

export interface ChangeRequestInput extends RequestedChange {
  readonly requestId: string;
  /** The time zone in which the times were entered, such as Europe/Berlin. */
  readonly timeZone: string | null;
  /** The user IDs of co-authors, in addition to the user who opens the change request. */
  readonly authors: readonly string[];
  /** The origin, such as a Git branch. A new change request replaces the author's open one from the same source. */
  readonly source: string | null;
}

/** Stored with the command's outcome for retries, so it holds only what the audit record needs. */
export interface ChangeRequestResult {
  readonly id: string;
  readonly title: string;
  /** Null if the change request affects several projects. */
  readonly projectId: string | null;
}

type RequestedItem = RequestedChange['items'][number];

function toPlannedOperation(state: StateView, item: RequestedItem): PlannedOperation {
  const { projectId, key, operation } = item;
  const schemaId = 'schemaId' in item ? item.schemaId : undefined;
  const current = state.of(configs).get(projectId, key);
  return { projectId, operation, schemaId, changesSchema: current !== undefined && current.schemaId !== schemaId };
}

const roleFor = (state: StateView, item: RequestedItem): RoleName =>
  roleForOperation(state, toPlannedOperation(state, item));

/** Keeps the highest role of each project. */
export function highestRoles(requiredRoles: readonly RequiredRole[]): readonly RequiredRole[] {
  const roles = new Map<string, RoleName>();
  for (const { projectId, role } of requiredRoles) {
    const current = roles.get(projectId);
    roles.set(projectId, current && includesRole(current, role) ? current : role);
  }
  return Array.from(roles, ([projectId, role]) => ({ projectId, role }));
}

/** Validates and stores a change request. `current` is its row when editing, and undefined when opening. */
export function writeChangeRequest(
  state: WritableState,
  { requestId: id, authors, source, ...input }: ChangeRequestInput,
  current: ChangeRequestEntity | undefined,
  context: ApplyContext,
): ChangeRequestEntity {
  const { title, publishAt, until, timeZone, items } = input;
  const { index, at } = context;
  requireValidChange(state, input, context);
  removeRollout(state, id, 'The change request was edited.', context);
  const requiredRoles = highestRoles(items.map((item) => ({ projectId: item.projectId, role: roleFor(state, item) })));
  // The change request's row holds its first project. The others are rows of `changeRequestProjects`.
  const [firstProject, ...otherProjects] = requiredRoles;
  const { projectId, role } = firstProject ?? reject('validation-failed', 'A request changes at least one config.');
  const previousProjectIds = new Set(current && requiredRolesOf(state, current).map((entry) => entry.projectId));
  for (const entry of requiredRoles)
    if (!previousProjectIds.has(entry.projectId)) enforceChangeRequestLimit(state, entry.projectId);
  const { openedIndex, createdAt, createdBy, tokenId } = current ?? {
    openedIndex: index,
    createdAt: at,
    createdBy: context.actorId,
    tokenId: context.token?.tokenId ?? null,
  };
  // Authors are never removed. Otherwise one of them could edit themselves out and then approve their own change.
  const coAuthors = new Set([...authors, ...(current ? authorsOf(current) : [])]);
  if (createdBy !== null) coAuthors.delete(createdBy);
  const changeRequest = state.of(changeRequests).put({
    id,
    projectId,
    role,
    title,
    hash: hashChangeRequest(input),
    state: 'open',
    approvals: '', // A comma-separated list, which every edit clears.
    authors: joinIds(coAuthors),
    tokenId,
    source,
    emergency: null,
    problem: null,
    publishAt,
    until,
    timeZone,
    ...optionsOf(input),
    openedIndex,
    contentIndex: index,
    createdAt,
    createdBy,
    modIndex: index,
  });
  // Replace the rows of the other projects. Newer cluster versions also remove the rows of deleted projects, so that
  // restoring a project does not add it to the change request again.
  const projectRows =
    state.clusterVersion >= minVersionForApprovalsByProject
      ? state.withDeleted(changeRequestProjects)
      : state.of(changeRequestProjects);
  for (const row of [...projectRows.list('byRequest', [id])]) state.of(changeRequestProjects).delete(row.projectId, id);
  for (const entry of otherProjects) state.of(changeRequestProjects).put({ ...entry, requestId: id, modIndex: index });
  setTimer(state, id, publishAt, context);
  for (const [position, item] of items.entries())
    state.append(changeRequestItems, { index, place: position, ...toItemRow(item) });
  return changeRequest;
}

function requireValidChange(state: StateView, input: RequestedChange, context: ApplyContext): void {
  const { publishAt, until, items, reverts, stages } = input;
  tryEach(items, (item) => requireRoleForOperation(state, context, toPlannedOperation(state, item)));
  tryEach(items, (item) => requireExpectedVersion(state, item));
  if (publishAt !== null && publishAt <= context.at) reject('validation-failed', '/publishAt: must be in the future.');
  if (until !== null && until <= (publishAt ?? context.at))
    reject('validation-failed', `/until: must be after ${publishAt === null ? 'now' : 'publishAt'}.`);
  if (stages) requireStageable(items);
  const rejection = items[0] && findIgnoredReadsRejection(state, { ...input, projectId: items[0].projectId });
  if (rejection) throw rejection;
  // A running rollout may be over by the time of publishing, so `isUrgent` is set just to skip the check for one.
  requireSafeguards(state, { ...optionsOf(input), items, isUndo: Boolean(reverts), isUrgent: true }, context);
}

function toItemRow({ projectId, key, operation, expectedVersion, baseVersion, ...item }: RequestedItem) {
  return {
    projectId,
    key,
    operation,
    expectedVersion: expectedVersion ?? 0, // 0 means that the key never existed.
    // For an environment's config, the column has null to keep the promoted base version, and 0 to clear it.
    baseVersion: baseVersion === undefined ? null : (baseVersion ?? 0),
    content: 'content' in item ? item.content : null,
    schemaId: 'schemaId' in item ? item.schemaId : null,
    targetVersion: ('targetVersion' in item && item.targetVersion) || null,
    ...('content' in item && templatesField(item)),
    ...('patch' in item && { patch: item.patch, guards: item.guards }),
  };
}

export function enforceChangeRequestLimit(state: StateView, projectId: string): void {
  // Emergency changes have a separate limit.
  const pending = [...changeRequestsOf(state, projectId)].filter(({ emergency }) => emergency === null);
  if (pending.length >= maxChangeRequests)
    reject('too-many-requests', `At most ${maxChangeRequests} requests wait in a project.`);
}

/** Rejects if the change request is already published, or has been edited since the caller read it. */
export function requireUnchangedHash(changeRequest: ChangeRequestEntity, hash: string): void {
  if (changeRequest.state === 'published') reject('request-closed', 'It is published.');
  if (changeRequest.hash !== hash) reject('request-changed');
}

export const isAuthor = (changeRequest: ChangeRequestEntity, { actorId }: Caller): boolean =>
  actorId !== null && authorsOf(changeRequest).has(actorId);

export function requireAuthor(changeRequest: ChangeRequestEntity, caller: Caller): void {
  if (!isAuthor(changeRequest, caller)) reject('forbidden', 'Only its author edits a request.');
}

export const resultOf = (state: StateView, changeRequest: ChangeRequestEntity): ChangeRequestResult => ({
  id: changeRequest.id,
  title: changeRequest.title,
  projectId: requiredRolesOf(state, changeRequest).length === 1 ? changeRequest.projectId : null,
});

export const changeRequestAuditNote = (
  verb: string,
  requestId: string,
  result: ChangeRequestResult | null,
): AuditNote => ({
  subject: { type: 'request', id: requestId, projectId: result?.projectId ?? null },
  summary: result ? `${verb} request ${JSON.stringify(result.title)}` : `${verb} request`,
});
