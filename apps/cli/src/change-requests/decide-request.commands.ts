import type { Command } from 'commander';
import { confirm } from '../auth/prompt';
import type { Context } from '../command-line/command';
import { defineCommand, noteOption, withContext } from '../command-line/command';
import type { Examples } from '../command-line/examples';
import { abortCommand } from '../command-line/command-error';
import { findRequest } from './find-request';
import type { ChangeRequestDetails } from './change-request';
import { describeRequest, describeUpdateHint, shortId, showItems } from './change-request';
import { formatTime } from './time-arguments';

interface Options {
  readonly note?: string;
  readonly yes?: true;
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
  { id, hash }: ChangeRequestDetails,
  note?: string,
): Promise<ChangeRequestDetails> =>
  api.change('POST', `/v1/requests/${id}/${decision}`, {
    note,
    ...(decision !== 'withdraw' && decision !== 'seen' && { hash }),
  });

function requireUpToDate(request: ChangeRequestDetails): void {
  if (request.isBehind) abortCommand('differs', `${request.problem ?? ''} ${describeUpdateHint(request)}`);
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
        requireUpToDate(request);
        // Skip the prompt if the user cannot approve, so that the server's error appears immediately.
        if (!yes && request.actions.includes(isEmergency ? 'seen' : 'approve')) {
          out.differences(request, description);
          if (process.stdin.isTTY !== true) abortCommand('failed', 'Add --yes to approve this change request.');
          if (!(await confirm(isEmergency ? 'Acknowledge this emergency change?' : 'Approve this change request?')))
            return out.message('Nothing was changed.');
        }
        const decided = await decide(context, isEmergency ? 'seen' : 'approve', request, note);
        if (yes) out.differences(decided, description);
        out.message(isEmergency ? 'Acknowledged the emergency change.' : `Approved. ${describeNextStep(decided)}`);
      }),
    );

function describeNextStep(request: ChangeRequestDetails): string {
  const { state, problem, publishAt, timeZone } = request;
  if (state === 'approved' && publishAt !== null) return `It will be published on ${formatTime(publishAt, timeZone)}.`;
  return problem ?? `To publish it, run: cg publish ${shortId(request)}`;
}

export const rejectCommand = (): Command =>
  defineDecisionCommand('reject', 'Reject a change request. Its author sees your note and can revise it', [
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
  defineDecisionCommand('publish', 'Publish an approved change request', ['cg publish 3f2a9c1e']).action(
    withContext(async (context, id: string) => {
      const request = await findRequest(context.api, id);
      requireUpToDate(request);
      const published = await decide(context, 'publish', request);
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
export const updateCommand = (): Command =>
  defineDecisionCommand('update', 'Update an outdated change request after one of its configs has changed', [
    'cg requests update 3f2a9c1e',
  ]).action(
    withContext(async (context, id: string) => {
      const original = await findRequest(context.api, id);
      const updated = await decide(context, 'update', original);
      context.out.differences(updated, await describeRequest(context.api, updated));
      if (updated.hash === original.hash) context.out.message('The change request was already up to date.');
    }),
  );
