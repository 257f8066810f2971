import { shorten, isPolicyError, isApprovalError } from '@config-guardian/values';
import type { Query } from '../../api/api';
import { ApiError, type InputError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { errorMessage } from '../../api/policy-errors';
import { confirm } from '../../terminal/prompt';
import type { Context } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { loadProjectLabels } from '../projects/project-labels';
import { formatRequiredApprovals } from './approval-progress';
import { warnAboutMissingApprovers } from './approvers';
import { rollOut, toRolloutFields } from '../rollouts/start-rollout';
import { findSchedules, reportSchedules, warnAboutAffectedRequests } from './affected-requests';
import { type ChangeOptions, opensChangeRequest, parseSchedule } from './change-options';
import { type ChangeRequestDetails, shortId, showItems } from './change-request';
import { warnAboutFailedCheck } from './failed-checks';
import { formatTime } from '../../terminal/time-arguments';
import { type WriteErrorDetails, explainWriteError } from './write-error';
import { findRestoredTemporaryValues, previewWrite } from './write-preview';
import { type Advice, withAdvice } from '../shared/risky-changes';

/** A change to one config, as sent in a changeset or change request. */
export type ChangesetItem = ApiSchemas['ChangesetItemRequestDto'];

interface RequestSummary {
  /** A short summary for lists of change requests. */
  readonly title: string;
  readonly note?: string | undefined;
  /** Returns further lines to print once the change request is open. */
  readonly describeOutcome?: (request: ChangeRequestDetails) => readonly string[];
}

/** The content of a new change request: either config changes or a promotion. */
export interface RequestDraft extends RequestSummary {
  readonly items?: readonly ChangesetItem[];
  /** For each item, the patch that is sent in its place if there is one. */
  readonly patches?: readonly (ChangesetItem | undefined)[];
  /** The change that the items undo, as planned by the server. */
  readonly reverts?: number | undefined;
  /** The items restore an earlier state, so the server only reports their risks. */
  readonly isRollback?: true | undefined;
  readonly promotion?: ApiSchemas['RequestedPromotionDto'];
  /** The email addresses of co-authors. */
  readonly authors?: readonly string[];
  /**
   * Identifies the git repository, branch and directory. The server replaces an earlier change request with the same
   * source.
   */
  readonly source?: string | undefined;
  /** Called once the change request exists, before the command waits for a rollout. */
  readonly onOpened?: (request: ChangeRequestDetails) => void;
}

type ChangeRequestContext = Pick<Context, 'api' | 'out' | 'risks' | 'targetFlags'>;

const maxTitleLength = 200;

/**
 * Applies a change directly, or opens a change request if the options call for one or the user agrees at the prompt.
 * Resolves with undefined if it opened a change request. `applyDirectly` must send the query, which accepts risks.
 */
export async function applyOrOpenRequest<Result extends object>(
  context: ChangeRequestContext,
  options: ChangeOptions,
  buildDraft: () => RequestDraft | Promise<RequestDraft>,
  applyDirectly: (query: Query) => Promise<Result>,
): Promise<Result | undefined> {
  if (opensChangeRequest(options)) {
    await openChangeRequest(context, await buildDraft(), options);
    return undefined;
  }
  try {
    const result = await context.risks.send(applyDirectly);
    if (options.emergency !== undefined)
      context.out.message(
        'In a protected project, this emergency change stays flagged until another editor acknowledges it.',
      );
    return result;
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== 'approval-required' || options.emergency !== undefined)
      throw error;
    if (!(await confirm('This change requires approval. Open a change request?')))
      return abortCommand('failed', approvalRequiredMessage);
    await openChangeRequest(context, await buildDraft(), options);
    return undefined;
  }
}

const approvalRequiredMessage =
  'Nothing was changed: this change requires approval. Add --request to open a change request, or --emergency ' +
  '"REASON" to bypass approval.';

/** Returns a hint to append to the result of a dry run that needs approval, a rollout or a confirmation. */
export function approvalHint(
  items: readonly { readonly errors?: readonly InputError[] }[],
  options: ChangeOptions = {},
): string {
  const hintFor = (error: InputError): string => {
    if (error.keyword === 'stages-required' && options.stages) return ` ${error.cause ?? error.message}`;
    if (error.keyword === 'rollout-running' && options.stages) return '';
    if (error.keyword === 'suspicious-change' && options.confirm) return '';
    if (!isApprovalError(error)) return ` ${errorMessage(error)}`;
    return opensChangeRequest(options)
      ? ' The change request will need approval.'
      : ' Approval is required: use --request to open a change request.';
  };
  const policyErrors = items.flatMap(({ errors = [] }) => errors.filter(isPolicyError));
  return [...new Map(policyErrors.map((error) => [error.keyword, error])).values()].map(hintFor).join('');
}

export interface ConfigChange extends RequestSummary, Pick<RequestDraft, 'isRollback'>, WriteErrorDetails {
  readonly item: ChangesetItem;
  /** The same write as a patch, which a change request gets instead. */
  readonly patch?: ChangesetItem | undefined;
  /** Takes the item's place in the dry run, if it tells the server more about the write. */
  readonly previewedItem?: ChangesetItem;
  readonly advice?: Advice;
}

/**
 * Like `applyOrOpenRequest`, for a single config. Reviews its risks first. Content errors are thrown
 * as `FormatError`.
 */
export async function applyOneOrOpenRequest<Result extends object>(
  context: ChangeRequestContext,
  options: ChangeOptions,
  { item, patch, previewedItem, advice = {}, locate, inferredSchema, ...summary }: ConfigChange,
  applyDirectly: (query: Query) => Promise<Result>,
): Promise<Result | undefined> {
  const config = { projectId: item.projectId, key: item.key };
  const sentItem = opensChangeRequest(options) ? (patch ?? item) : item;
  const { isRollback } = summary;
  const preview = await previewWrite(context, { items: [previewedItem ?? sentItem], isRollback }, options);
  warnAboutAffectedRequests(context, preview.items);
  if (isRollback) await context.risks.report(findRestoredTemporaryValues(context, preview.items, options));
  await context.risks.review(withAdvice(preview.warnings, advice));
  const buildDraft = () => ({ ...summary, items: [item], patches: [patch] });
  const schedules =
    options.emergency === undefined
      ? []
      : await findSchedules(context, config).catch(warnAboutFailedCheck(context, 'scheduled changes'));
  const result = await applyOrOpenRequest(context, options, buildDraft, applyDirectly).catch((error: unknown) => {
    if (!(error instanceof ApiError)) throw error;
    throw explainWriteError(error, { inferredSchema, locate }, context.targetFlags);
  });
  await reportSchedules(context, config, schedules ?? []);
  return result;
}

async function openChangeRequest(
  context: ChangeRequestContext,
  { describeOutcome, ...draft }: RequestDraft,
  options: ChangeOptions,
): Promise<void> {
  const { api, out, targetFlags } = context;
  const changeRequest = await createChangeRequest(context, draft, options);
  if (options.stages) return rollOut(context, changeRequest, options);
  showItems(out, changeRequest, await loadProjectLabels(api, changeRequest.items));
  out.message([...describeOpened(changeRequest, targetFlags), ...(describeOutcome?.(changeRequest) ?? [])]);
}

export async function createChangeRequest(
  { api, out, risks }: ChangeRequestContext,
  { patches = [], onOpened, ...draft }: Omit<RequestDraft, 'describeOutcome'>,
  options: ChangeOptions,
): Promise<ChangeRequestDetails> {
  const schedule = parseSchedule(options) ?? {};
  const { timeZone, publishAt, until } = schedule;
  const staging = await toRolloutFields(api, (draft.promotion ?? draft.items?.[0])?.projectId, options);
  const title = shorten(draft.title, maxTitleLength);
  const body = { ...draft, title, ...schedule, ...staging, confirm: options.confirm };
  const items = draft.items?.map((item, position) => patches[position] ?? item);
  const changeRequest = await risks.send((query) =>
    api.change<ChangeRequestDetails>('POST', '/v1/requests', { ...body, items }, query),
  );
  onOpened?.(changeRequest);
  await warnAboutMissingApprovers({ api, out }, changeRequest);
  if (publishAt !== undefined) out.message(`Scheduled for ${formatTime(publishAt, timeZone)}.`);
  if (until !== undefined && changeRequest.state !== 'ended') out.message(`Expires on ${formatTime(until, timeZone)}.`);
  return changeRequest;
}

export function describeOpened(request: ChangeRequestDetails, targetFlags: string): readonly string[] {
  // `others` holds the IDs of the other change requests if the server had to split the change.
  const { state, others = [] } = request;
  const id = shortId(request);
  const splitNotes = others.map(
    (other) => `The change was split into several change requests. Another part is in ${other.slice(0, 8)}.`,
  );
  if (state === 'published' || state === 'ended')
    return [
      'No approval is required, so the change request was published immediately.',
      ...(request.isLive ? [`To end it early, run: cg requests expire ${id}${targetFlags}`] : []),
      ...splitNotes,
    ];
  return [`Opened change request ${id}. ${describeNextStep(request, targetFlags)}`, ...splitNotes];
}

function describeNextStep(request: ChangeRequestDetails, targetFlags: string): string {
  const { approvalsNeeded, publishAt, stages } = request;
  const id = shortId(request);
  if (approvalsNeeded > 0) return `It needs ${formatRequiredApprovals(request)}: cg approve ${id}`;
  if (publishAt !== null || stages) return `To withdraw it, run: cg withdraw ${id}${targetFlags}`;
  return `It needs no approval, and is not live yet. To publish it, run: cg publish ${id}${targetFlags}`;
}
