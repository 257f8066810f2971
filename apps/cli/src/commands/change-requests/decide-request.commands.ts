import type { Command } from 'commander';
import type { Query } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { confirm } from '../../terminal/prompt';
import { type Context, defineCommand, noteOption, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { Examples } from '../../terminal/examples';
import { withRiskOptions, yesOption } from '../shared/risky-changes';
import { confirmOption } from '../rollouts/rollout-options';
import { warnAboutRollout } from '../rollouts/rollout-warnings';
import { describeRolloutStep } from '../rollouts/staged-request';
import { warnAboutAffectedRequests } from './affected-requests';
import {
  type ChangeRequestDetails,
  describeRequest,
  describeSafeguardBlock,
  describeUpdateHint,
  shortId,
  showItems,
} from './change-request';
import { findRequest } from './find-request';
import type { ChangesetItem } from './open-request';
import { formatTime } from '../../terminal/time-arguments';
import { previewWrite } from './write-preview';

interface Options {
  readonly note?: string;
  readonly yes?: true;
  readonly emergency?: string;
  readonly confirm?: true;
}

/** The last path segment of the API call. `seen` acknowledges an emergency change. */
type Decision = 'approve' | 'reject' | 'publish' | 'update' | 'withdraw' | 'seen';

/**
 * Sends a decision together with the hash of the change request as the user saw it, so that the decision never applies
 * to a later edit.
 */
const decide = (
  { api }: Pick<Context, 'api'>,
  decision: Decision,
  { id, hash, state, rotation }: ChangeRequestDetails,
  note?: string,
  query?: Query,
): Promise<ChangeRequestDetails> =>
  api
    .change<ChangeRequestDetails>(
      'POST',
      `/v1/requests/${id}/${decision}`,
      {
        note,
        ...(decision !== 'withdraw' && decision !== 'seen' && { hash }),
      },
      query,
    )
    .catch((error: unknown) => {
      if (error instanceof ApiError && error.code === 'request-not-ready' && state === 'rejected' && !rotation)
        error.advice = [describeEditHint(api)];
      throw error;
    });

const describeEditHint = ({ url }: Context['api']): string =>
  `cg cannot edit a change request. Its author can edit it in the console at ${url}, or open a new one with --request.`;

export function requireUpToDate(request: ChangeRequestDetails): void {
  if (request.isBehind) abortCommand('differs', `${request.problem ?? ''} ${describeUpdateHint(request)}`);
}

/** An approval would be useless, because the server never publishes a temporary change after its expiry time. */
function requireNotExpired(request: ChangeRequestDetails): void {
  const { until, timeZone, isPastExpiry } = request;
  if (until !== null && isPastExpiry)
    abortCommand(
      'differs',
      `Not approved: its expiry time, ${formatTime(until, timeZone)}, has passed, so it can no longer be published. ` +
        `Its author can open a new change request, and withdraw this one with: cg withdraw ${shortId(request)}`,
    );
}

/** Warns about the other open change requests that publishing this one would touch. */
async function warnAboutOtherRequests(context: Context, { id, items }: ChangeRequestDetails): Promise<void> {
  const writes = items.flatMap(({ projectId, key, operation, content, currentVersion }): readonly ChangesetItem[] => {
    const config = { projectId, key, expectedVersion: currentVersion };
    if (operation === 'create') return [];
    return [operation === 'delete' ? { ...config, operation } : { ...config, operation: 'update', content }];
  });
  const preview = await previewWrite(context, { items: writes }, {});
  warnAboutAffectedRequests(context, preview.items, [id]);
}

const defineDecisionCommand = (name: string, summary: string, examples: Examples): Command =>
  defineCommand(name, summary, examples).argument(
    '<id>',
    'Change request ID or a unique prefix, as shown by cg requests',
  );

export const approveCommand = (): Command =>
  defineDecisionCommand('approve', 'Review and approve a change request', [
    'cg approve 3f2a9c1e',
    'cg approve 3f2a9c1e --yes --note "Tested in staging"',
  ])
    .option('--yes', 'Skip the confirmation prompt')
    .addOption(noteOption())
    .addHelpText(
      'after',
      '\nThe approval only covers the changes that are shown. For an emergency change, this acknowledges it.',
    )
    .action(
      withContext(async (context, id: string, { note, yes }: Options) => {
        const { api, out } = context;
        const request = await findRequest(api, id);
        const isEmergency = request.emergency !== null;
        const description = await describeRequest(api, request);
        requireNotExpired(request);
        requireUpToDate(request);
        if (request.publishOnApproval && request.state === 'open') await warnAboutOtherRequests(context, request);
        await warnAboutRollout(context, request);
        // Skip the prompt if the user cannot approve, so that the server's error appears immediately.
        if (!yes && request.actions.includes(isEmergency ? 'seen' : 'approve')) {
          out.differences(request, description);
          if (process.stdin.isTTY !== true) abortCommand('failed', 'Add --yes to approve this change request.');
          if (!(await confirm(isEmergency ? 'Acknowledge this emergency change?' : 'Approve this change request?')))
            return out.message('Nothing was changed.');
        }
        const decided = await decide(context, isEmergency ? 'seen' : 'approve', request, note);
        if (yes) out.differences(decided, description);
        out.message(isEmergency ? describeAcknowledgement(decided) : describeApproval(decided));
      }),
    );

const describeAcknowledgement = ({ isSeen }: ChangeRequestDetails): string =>
  isSeen
    ? 'Acknowledged the emergency change.'
    : 'Acknowledged the emergency change for your projects. It stays flagged until its other projects acknowledge it.';

/** Fails if the change request has all its approvals but will not be published. */
function describeApproval(request: ChangeRequestDetails): string {
  const { state, problem, publishAt, timeZone, approvals, approvalsNeeded, publishOnApproval } = request;
  if (state === 'published' || state === 'ended') return 'Approved and published.';
  if (approvals.length < approvalsNeeded) return `Approved. ${problem ?? ''}`;
  const block = describeSafeguardBlock(request);
  if (block) abortCommand('differs', `Approved, but it cannot be published. ${block}`);
  const rolloutStep = describeRolloutStep(request, shortId(request))?.join(' ');
  if (rolloutStep && (request.rollout || !publishOnApproval)) return `Approved. ${rolloutStep}`;
  const isInFuture = publishAt !== null && Date.parse(publishAt) > Date.now();
  const waitsOnlyForSchedule = problem === null || (isInFuture && !request.isBehind && !request.needsAuthor);
  if (state === 'approved' && publishAt !== null && waitsOnlyForSchedule)
    return `Approved. ${request.stages ? 'Its rollout starts' : 'It will be published'} on ${formatTime(publishAt, timeZone)}.`;
  if (problem !== null) abortCommand('differs', `Approved, but it cannot be published. ${problem}`);
  if (request.failure !== undefined)
    abortCommand(
      'differs',
      `Approved, not live yet. ${request.failure} To publish it now, run: cg publish ${shortId(request)}`,
    );
  if (publishOnApproval)
    abortCommand(
      'differs',
      `Approved, but it could not be published yet. The server retries. To check, run: cg requests show ${shortId(request)}`,
    );
  return `Approved, not live yet. To publish it, run: cg publish ${shortId(request)}`;
}

export const rejectCommand = (): Command =>
  defineDecisionCommand('reject', 'Reject a change request. Its author can revise it in the console', [
    'cg reject 3f2a9c1e --note "Port 9090 is already in use"',
  ])
    .addOption(noteOption())
    .action(
      withContext(async (context, id: string, { note }: Options) => {
        const rejected = await decide(context, 'reject', await findRequest(context.api, id), note);
        context.out.object(rejected, '');
        context.out.message(`Rejected ${rejected.title}.`);
      }),
    );

export const publishCommand = (): Command =>
  withRiskOptions(defineDecisionCommand('publish', 'Publish an approved change request', ['cg publish 3f2a9c1e']))
    .addOption(yesOption())
    .action(
      withContext(async (context, id: string) => {
        const request = await findRequest(context.api, id);
        requireUpToDate(request);
        if (request.stages && request.state !== 'published' && request.state !== 'withdrawn')
          abortCommand('failed', [
            `Not published: this change request is rolled out in stages. ${request.problem ?? ''}`.trim(),
            request.rollout && request.rollout.state !== 'halted'
              ? `To skip the remaining stages, run: cg rollout finish ${shortId(request)}${context.targetFlags}`
              : `To start its rollout, run: cg rollout start ${shortId(request)}${context.targetFlags}`,
          ]);
        if (request.actions.includes('publish')) await warnAboutOtherRequests(context, request);
        const published = await context.risks.send((query) => decide(context, 'publish', request, undefined, query));
        showItems(context.out, published);
        context.out.message(`Published ${published.title}.`);
      }),
    );

export const withdrawCommand = (): Command =>
  defineDecisionCommand('withdraw', 'Withdraw a change request', ['cg withdraw 3f2a9c1e --note "No longer needed"'])
    .addOption(noteOption())
    .action(
      withContext(async (context, id: string, { note }: Options) => {
        const withdrawn = await decide(context, 'withdraw', await findRequest(context.api, id), note);
        context.out.object(withdrawn, '');
        context.out.message(`Withdrew ${withdrawn.title}.`);
      }),
    );

/** A subcommand of `cg requests`. */
export const expireCommand = (): Command =>
  defineDecisionCommand('expire', 'End a temporary change now. Values that were written since are kept', [
    'cg requests expire 3f2a9c1e --note "The incident is over"',
  ])
    .addOption(noteOption())
    .option('--emergency <reason>', 'Bypass approval. The reason is shown to reviewers')
    .addOption(confirmOption())
    .action(
      withContext(async ({ api, out }, id: string, { note, emergency, ...options }: Options) => {
        const request = await findRequest(api, id);
        const expired = await api
          .change<ChangeRequestDetails>('POST', `/v1/requests/${request.id}/expire`, {
            note,
            emergency,
            confirm: options.confirm,
          })
          .catch((error: unknown) => {
            if (!(error instanceof ApiError) || error.code !== 'approval-required' || emergency !== undefined)
              throw error;
            const change = request.events.find(({ type }) => type === 'published')?.index ?? 'NUMBER';
            return abortCommand(
              'failed',
              'Nothing was changed: ending this temporary change early requires approval. Add --emergency "REASON" ' +
                `to bypass approval, or open a change request with: cg undo ${change} --request`,
            );
          });
        out.object(expired, '');
        out.message(`Expired ${expired.title}.`);
      }),
    );

/** A subcommand of `cg requests`. */
export const updateCommand = (): Command =>
  defineDecisionCommand('update', 'Update an outdated change request after a value that it touches has changed', [
    'cg requests update 3f2a9c1e',
  ]).action(
    withContext(async (context, id: string) => {
      const original = await findRequest(context.api, id);
      const updated = await decide(context, 'update', original);
      context.out.differences(updated, await describeRequest(context.api, updated));
      if (updated.hash === original.hash) context.out.message('The change request was already up to date.');
      if (updated.state === 'rejected') context.out.message(`It is still rejected. ${describeEditHint(context.api)}`);
    }),
  );
