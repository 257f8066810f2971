import {
  countInstances,
  jsonText,
  maskPasswords,
  summarizePatch,
  formatCount,
  isSafeguardError,
} from '@config-guardian/values';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { errorMessage, withFlagNames } from '../../api/policy-errors';
import type { Output } from '../shared/output';
import { hangingIndent } from '../../terminal/terminal-text';
import { describeChanges, describeSchemas, type SchemaChange } from '../shared/describe-changes';
import { type Project, qualifiedName } from '../../api/find-project';
import { describeMissingChanges } from '../shared/removed-content';
import { describeProjectApprovals } from './approval-progress';
import { describeRolloutStep, describeStaging } from '../rollouts/staged-request';
import { loadUserNames } from '../shared/user-names';
import { formatTime } from '../../terminal/time-arguments';
import { fetchSecretReaders } from '../secrets/secret-readers';
import { formatWarning } from '../shared/risky-changes';

/**
 * A change request as returned in lists. `hash` covers everything that an approval applies to, `problem` says why it
 * cannot be published now, and `isBehind` means that one of its configs has changed since it was opened. `isLive` marks a
 * temporary change that is published and has not expired yet.
 */
export type ChangeRequest = ApiSchemas['RequestDto'];

export type ChangeRequestDetails = ApiSchemas['RequestWithChangesDto'];

/** An ID prefix that is long enough for use in commands. */
export const shortId = ({ id }: Pick<ChangeRequest, 'id'>): string => id.slice(0, 8);

const diffMarkers = { create: '+', update: '~', rollback: '~', delete: '-' } as const;

/** The fields that the items of a change request and of a dry run have in common. */
type ReviewedItem = Pick<
  ApiSchemas['RequestItemDto'],
  'projectId' | 'key' | 'operation' | 'changes' | 'errors' | 'patch' | 'contentRemoved' | 'isPlainData'
> &
  SchemaChange;

/** Formats changes like `cg diff`, but never truncates a changed part, because reviewers approve what they see here. */
export const describeItems = (
  items: readonly ReviewedItem[],
  projectLabelOf?: (projectId: string) => string,
): readonly string[] =>
  items
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .flatMap(({ projectId, key, operation, changes, errors, patch = [], ...item }) =>
      hangingIndent(
        [
          `${diffMarkers[operation]} ${key}${projectLabelOf ? `  (${projectLabelOf(projectId)})` : ''}`,
          ...describeSchemas(item),
          ...(item.contentRemoved ? [describeMissingChanges(item.contentRemoved)] : []),
          ...describeChanges(changes, { key, isComplete: true, isPlainData: item.isPlainData }),
          ...describeHiddenSteps(key, patch, changes),
          ...errors.map(
            (error) =>
              `${(error.pointer ?? '').replace(/^\/items\/\d+(?:\/content|\/patch\/\d+\/path)?/, '')} ${errorMessage(error)}`,
          ),
        ],
        4,
      ),
    );

/** Formats the items of a change request, or its rotation. */
export function describeContent(
  { items, rotation }: ChangeRequestDetails,
  projectLabelOf?: (projectId: string) => string,
): readonly string[] {
  if (!rotation) return describeItems(items, projectLabelOf);
  const { name, usedBy, keepPrevious } = rotation;
  return hangingIndent(
    [
      `~ secret ${name} (the value is never shown)`,
      `used by ${usedBy.join(', ') || 'no config'}`,
      `the previous value is ${keepPrevious ? 'kept for seven days' : 'not kept'}`,
    ],
    4,
  );
}

/** Reviewers of a rotation see no diff, so its reach is all that they can judge. */
async function describeRotationReach(
  api: Api,
  { rotation, state, projectIds }: ChangeRequestDetails,
): Promise<readonly string[]> {
  if (!rotation?.usedBy.length || state === 'published' || state === 'withdrawn') return [];
  const { items, unreachableNodes } = await fetchSecretReaders(api, projectIds[0] ?? '', rotation.usedBy);
  const count = formatCount(countInstances(items.filter(({ lost }) => !lost)), 'connected instance');
  const gap = unreachableNodes.length > 0 ? ` (possibly more: ${unreachableNodes.join(', ')} did not respond)` : '';
  return [`    ${count} may read it${gap}`];
}

/**
 * Describes the operations of a patch that its diff does not show. Setting the current value has no diff, but it still
 * matters when it is scheduled or takes over a temporary value.
 */
function describeHiddenSteps(
  key: string,
  patch: NonNullable<ReviewedItem['patch']>,
  changes: ReviewedItem['changes'],
): readonly string[] {
  const isInside = (pointer: string, parent: string): boolean => `${pointer}/`.startsWith(`${parent}/`);
  return summarizePatch(patch).flatMap(({ op, path, value = null }) => {
    const target = path.replace(/\/-$/, '');
    const isShown = changes.some(({ pointer }) => isInside(pointer, target) || isInside(target, pointer));
    if (isShown && op !== 'test') return [];
    const subject = path || 'The content';
    if (op === 'remove') return `${subject} is removed`;
    const verb = op === 'test' ? 'must be' : 'is set to';
    return `${subject} ${verb} ${jsonText(maskPasswords(value, { key, pointer: path }))}`;
  });
}

/** The state of a change request. A running temporary change is `published`, or `failed` if it cannot expire. */
export const describeState = (request: ChangeRequest): string => {
  const { state, isLive, rollout, replacedBy, approvals, publishAt } = request;
  if (replacedBy) return 'replaced';
  if (isLive) return state === 'failed' ? 'failed to expire' : 'running';
  if (request.isPastExpiry && state !== 'rejected') return 'expired unpublished';
  if (state !== 'approved') return state;
  if (rollout) return `rollout ${rollout.state}`;
  // The API also calls a change request approved if it needs no approval.
  if (approvals.length > 0) return state;
  return publishAt === null ? 'ready' : 'scheduled';
};

/** Returns undefined unless a project's safeguards reject the change request. A running rollout is not checked again. */
export function describeSafeguardBlock(request: ChangeRequestDetails): string | undefined {
  const isBlocked = request.items.some(({ errors }) => errors.some(isSafeguardError));
  return isBlocked && (request.rollout?.state ?? 'halted') === 'halted'
    ? `The safeguards reject it. Edit it in the console, or open a new one and run: cg withdraw ${shortId(request)}`
    : undefined;
}

function describeNextAction(request: ChangeRequestDetails): readonly string[] {
  const { state, problem, isLive, isBehind, publishAt, publishOnApproval } = request;
  const id = shortId(request);
  if (request.isPastExpiry) return [`To withdraw it, run: cg withdraw ${id}`];
  if (isBehind) return [describeUpdateHint(request)];
  const block = describeSafeguardBlock(request);
  if (block) return [block];
  const rolloutStep = describeRolloutStep(request, id);
  if (rolloutStep) return rolloutStep;
  if (isLive && state === 'failed') return ['The server retries the expiry until the cause is fixed.'];
  if (isLive) return [`To end it early, run: cg requests expire ${id}`];
  if (state === 'open' && publishOnApproval) return ['The last approval publishes it.'];
  if (problem !== null) return [];
  if (state === 'failed') return [`To publish it now, run: cg publish ${id}`];
  if (state !== 'approved' || publishAt !== null) return [];
  const status =
    request.approvals.length > 0 ? 'Approved, not live yet.' : 'It needs no approval, and is not live yet.';
  return [`${status} To publish it, run: cg publish ${id}`];
}

function explainState(request: ChangeRequestDetails): string {
  const { state, problem, replacedBy, events } = request;
  if (replacedBy) {
    const { index, title, requestId: id } = replacedBy;
    const change = id === null ? `change ${index}` : `change request ${shortId({ id })}`;
    return `replaced by ${change}${title === null ? '' : ` (${title})`} before it expired. Its values may still be live.`;
  }
  // After a rejection, `problem` would repeat the state, so show only the reviewer's note.
  const rejection = state === 'rejected' ? events.findLast(({ type }) => type === 'rejected') : undefined;
  const reason = rejection?.note ?? problem ?? request.failure;
  return `${describeState(request)}${reason ? `: ${withFlagNames(reason)}` : ''}`;
}

export async function describeRequest(api: Api, request: ChangeRequestDetails): Promise<readonly string[]> {
  const projectLabels = new Map<string, string>();
  for (const id of request.projectIds)
    projectLabels.set(id, await qualifiedName(api, await api.get<Project>(`/v1/projects/${id}`)));
  const { title, emergency, note, events } = request;
  const authorOf = await loadUserNames(api, request.authors, ({ id, name }) => [id, name]);
  const actorOf = await loadUserNames(api, events, ({ actorId, actorName }) => [actorId, actorName]);
  const { publishAt, until, timeZone } = request;
  const lines = [
    `${title} (${shortId(request)})`,
    `  in ${[...projectLabels.values()].join(', ')}, by ${request.authors.map(authorOf).join(', ')}, ${request.createdAt}`,
    ...(request.isOpenedWithToken ? ['  opened with an API token, so anyone who holds it may be the author'] : []),
    ...(note ? [`  ${note}`] : []),
    ...(publishAt === null ? [] : [`  from ${formatTime(publishAt, timeZone)}`]),
    ...(until === null ? [] : [`  until ${formatTime(until, timeZone)}`]),
    ...describeStaging(request).map((line) => `  ${line}`),
    `  ${explainState(request)}`,
    ...(emergency === null ? [] : [`  emergency change: ${emergency}`]),
    ...(emergency !== null && !request.isSeen ? ['  not yet acknowledged in every project'] : []),
    ...describeNextAction(request).map((line) => `  ${line}`),
    // Expiry events have no actor. Edit events repeat the change request's note, so omit it.
    ...events.slice(1).map((event) => {
      const [{ type, at }, actorName] = [event, actorOf(event)];
      const noteSuffix = event.note === null || event.note === note ? '' : `: ${event.note}`;
      return `  ${type}${actorName ? ` by ${actorName}` : ''}, ${at}${noteSuffix}`;
    }),
  ];
  const projectLabelOf =
    projectLabels.size > 1 ? (projectId: string): string => projectLabels.get(projectId) ?? projectId : undefined;
  const header = lines.map((line) => line.replace(/\s*\n\s*/g, ' '));
  const reopenHint = request.actions.includes('reopen')
    ? [`  To take it over for new approval, run: cg requests reopen ${shortId(request)}`]
    : [];
  const approvals = await describeProjectApprovals(api, request, projectLabels);
  return [
    ...header,
    ...approvals,
    ...reopenHint,
    ...describeContent(request, projectLabelOf),
    ...(await describeRotationReach(api, request)),
    ...(request.warnings ?? []).map((warning) => `! ${formatWarning(warning)}`),
  ];
}

/** A hint for a change request that is outdated. An update cannot resolve a conflict, which `problem` explains. */
export const describeUpdateHint = (request: ChangeRequest): string =>
  request.hasConflict
    ? `${request.actions.includes('edit') ? 'You can edit it in the console. ' : ''}To withdraw it, run: cg withdraw ${shortId(request)}`
    : `Its author can update it with: cg requests update ${shortId(request)}`;

/** Prints the whole change request with `-o json`, otherwise its diff. */
export const showItems = (
  out: Output,
  request: ChangeRequestDetails,
  projectLabelOf?: (projectId: string) => string,
): void => out.differences(request, describeContent(request, projectLabelOf));
