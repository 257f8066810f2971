import { changeRequests, requestProjects } from '../approvals/approvals.table';
import type { ChangeRequestEntity } from '../approvals/change-request.entity';
import type { RequestPlace } from '../approvals/change-request.rules';
import { authorsOf, mostRequests, placesOf, requestsOf, toText, wakeAt } from '../approvals/change-request.rules';
import type { RequestedChange } from '../changesets/publication.rules';
import { hashOfRequest } from '../changesets/publication.rules';
import { commandOf, holdLastVersion } from '../changesets/changeset.rules';
import { tryEach } from '../changesets/refused-items';
import type { Caller } from '../common/caller';
import { reject } from '../common/problems/rejected';
import { configs } from '../configs/configs.table';
import type { ApplyContext, AuditNote } from '../consensus/command';
import type { StateView } from '../consensus/state/state';
import type { WritableState } from '../consensus/state/transaction';
import { checkProjectRole } from '../projects/projects.permissions';
import type { RoleName } from '../roles/role.entity';
import { includesRole } from '../roles/role.rules';
import { requestItems } from './requests.table';

export interface WantedRequest extends RequestedChange {
  readonly requestId: string;
  /** The time zone in which the times were entered, such as Europe/Berlin. */
  readonly timeZone: string | null;
  /** The user IDs of co-authors, in addition to the user who opens the change request. */
  readonly authors: readonly string[];
  /** The origin, such as a Git branch. A new change request replaces the author's open one from the same source. */
  readonly source: string | null;
}

/** Stored with the command's outcome for retries, so it holds only what the audit record needs. */
export interface RequestResult {
  readonly id: string;
  readonly title: string;
  /** Null if the change request affects several projects. */
  readonly projectId: string | null;
}

type RequestedItem = RequestedChange['items'][number];

/** Returns the role needed to make this change directly. */
function roleFor(state: StateView, item: RequestedItem): RoleName {
  const held = state.of(configs).get(item.projectId, item.key);
  const movesSchema = item.operation === 'update' && held !== undefined && held.schemaId !== item.schemaId;
  return movesSchema || commandOf[item.operation].requires.argument === 'admin' ? 'admin' : 'editor';
}

function placesIn(state: StateView, items: readonly RequestedItem[]): readonly [RequestPlace, ...RequestPlace[]] {
  const roles = new Map<string, RoleName>();
  for (const item of items) {
    const [held, needed] = [roles.get(item.projectId), roleFor(state, item)];
    roles.set(item.projectId, held && includesRole(held, needed) ? held : needed);
  }
  const [first, ...others] = Array.from(roles, ([projectId, role]) => ({ projectId, role }));
  return first ? [first, ...others] : reject('validation-failed', 'A request changes at least one config.');
}

/** Validates and stores a change request. Shared by opening and editing. */
export function writeRequest(
  state: WritableState,
  { requestId: id, authors, source, ...wanted }: WantedRequest,
  held: ChangeRequestEntity | undefined,
  context: ApplyContext,
): ChangeRequestEntity {
  const { title, publishAt, until, timeZone, items } = wanted;
  const { index, at } = context;
  tryEach(items, (item) => checkProjectRole(state, context, { ...item }, roleFor(state, item)));
  tryEach(items, (item) => holdLastVersion(state, item));
  if (publishAt !== null && publishAt <= at) reject('validation-failed', '/publishAt: must be in the future.');
  if (until !== null && until <= (publishAt ?? at))
    reject('validation-failed', `/until: must be after ${publishAt === null ? 'now' : 'publishAt'}.`);
  const [{ projectId, role }, ...others] = placesIn(state, items);
  const before = new Set(held && placesOf(state, held).map((place) => place.projectId));
  for (const place of [{ projectId }, ...others]) if (!before.has(place.projectId)) requireRoom(state, place.projectId);
  const { openedIndex, createdAt, createdBy, tokenId } = held ?? {
    ...{ openedIndex: index, createdAt: at, createdBy: context.actorId },
    tokenId: context.token?.tokenId ?? null,
  };
  const about = { id, projectId, role, title, hash: hashOfRequest(wanted), state: 'open' } as const;
  // Authors are never removed. Otherwise one of them could edit themselves out and then approve their own change.
  const writers = new Set([...authors, ...(held ? authorsOf(held) : [])]);
  writers.delete(createdBy ?? '');
  const people = { approvals: '', authors: toText(writers), tokenId, source, emergency: null, problem: null };
  const stamp = { openedIndex, contentIndex: index, createdAt, createdBy, modIndex: index };
  const request = state.of(changeRequests).put({ ...about, ...people, publishAt, until, timeZone, ...stamp });
  for (const row of state.of(requestProjects).list('byRequest', [id]))
    state.of(requestProjects).delete(row.projectId, id);
  for (const place of others) state.of(requestProjects).put({ ...place, requestId: id, modIndex: index });
  wakeAt(state, id, publishAt, context);
  for (const [place, item] of items.entries()) state.append(requestItems, { index, place, ...rowOf(item) });
  return request;
}

function rowOf({ projectId, key, operation, expectedVersion, baseVersion, ...item }: RequestedItem) {
  return {
    ...{ projectId, key, operation, expectedVersion: expectedVersion ?? 0 },
    baseVersion: baseVersion === undefined ? null : (baseVersion ?? 0),
    content: 'content' in item ? item.content : null,
    schemaId: 'schemaId' in item ? item.schemaId : null,
    targetVersion: ('targetVersion' in item && item.targetVersion) || null,
  };
}

function requireRoom(state: StateView, projectId: string): void {
  let held = 0;
  for (const { emergency } of requestsOf(state, projectId)) if (emergency === null) held += 1;
  if (held >= mostRequests) reject('too-many-requests', `At most ${mostRequests} requests wait in a project.`);
}

/** Rejects if the change request is already published, or has been edited since the caller read it. */
export function requireSameRequest(request: ChangeRequestEntity, hash: string): void {
  if (request.state === 'published') reject('request-closed', 'It is published.');
  if (request.hash !== hash) reject('request-changed');
}

export function requireAuthor(request: ChangeRequestEntity, { actorId }: Caller): void {
  if (actorId === null || !authorsOf(request).has(actorId)) reject('forbidden', 'Only its author edits a request.');
}

export const resultOf = (state: StateView, request: ChangeRequestEntity): RequestResult => ({
  id: request.id,
  title: request.title,
  projectId: placesOf(state, request).length === 1 ? request.projectId : null,
});

export const requestNote = (verb: string, requestId: string, result: RequestResult | null): AuditNote => ({
  subject: { type: 'request', id: requestId, projectId: result?.projectId ?? null },
  summary: result ? `${verb} request ${JSON.stringify(result.title)}` : `${verb} request`,
});
