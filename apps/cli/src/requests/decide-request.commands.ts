import type { Command } from 'commander';
import { agrees } from '../account/ask';
import type { Context } from '../command-line/command';
import { aCommand, noteOption, running } from '../command-line/command';
import type { Examples } from '../command-line/examples';
import { stop } from '../command-line/stopped';
import { findRequest } from './find-request';
import type { WholeRequest } from './request';
import { describeRequest, howToUpdate, shortId, showItems } from './request';
import { describeMoment } from './moment';

interface Options {
  readonly note?: string;
  readonly yes?: true;
}

type Decision = 'approve' | 'reject' | 'publish' | 'update' | 'withdraw' | 'seen';

/** Sends the hash of the version that the user has seen, so that a decision never applies to a newer one. */
const decide = (
  { api }: Pick<Context, 'api'>,
  decision: Decision,
  { id, hash }: WholeRequest,
  note?: string,
): Promise<WholeRequest> =>
  api.change('POST', `/v1/requests/${id}/${decision}`, {
    note,
    ...(decision !== 'withdraw' && decision !== 'seen' && { hash }),
  });

function requireUpToDate(request: WholeRequest): void {
  if (request.isBehind) stop('differs', `${request.problem ?? ''} ${howToUpdate(request)}`);
}

const aDecision = (name: string, summary: string, examples: Examples): Command =>
  aCommand(name, summary, examples).argument('<id>', 'Change request ID or a unique prefix, as shown by cg requests');

export const approveCommand = (): Command =>
  aDecision('approve', 'Review and approve a change request', [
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
      running(async (context, given: string, { note, yes }: Options) => {
        const { api, out } = context;
        const request = await findRequest(api, given);
        const isMade = request.emergency !== null;
        const text = await describeRequest(api, request);
        requireUpToDate(request);
        // Skip the prompt if the user cannot approve, so that the server's error appears immediately.
        if (!yes && request.actions.includes(isMade ? 'seen' : 'approve')) {
          out.differences(request, text);
          if (process.stdin.isTTY !== true) stop('failed', 'Add --yes to approve this change request.');
          if (!(await agrees(isMade ? 'Acknowledge this emergency change?' : 'Approve this change request?')))
            return out.tell('Nothing was changed.');
        }
        const decided = await decide(context, isMade ? 'seen' : 'approve', request, note);
        if (yes) out.differences(decided, text);
        out.tell(isMade ? 'Acknowledged the emergency change.' : `Approved. ${nextStep(decided)}`);
      }),
    );

function nextStep(request: WholeRequest): string {
  const { state, problem, publishAt, timeZone } = request;
  if (state === 'approved' && publishAt !== null)
    return `It will be published on ${describeMoment(publishAt, timeZone)}.`;
  return problem ?? `To publish it, run: cg publish ${shortId(request)}`;
}

export const rejectCommand = (): Command =>
  aDecision('reject', 'Reject a change request. Its author sees your note and can revise it', [
    'cg reject 3f2a9c1e --note "Port 9090 is already in use"',
  ])
    .addOption(noteOption())
    .action(
      running(async (context, given: string, { note }: Options) => {
        const rejected = await decide(context, 'reject', await findRequest(context.api, given), note);
        context.out.object(rejected, '');
        context.out.tell(`Rejected ${rejected.title}.`);
      }),
    );

export const publishCommand = (): Command =>
  aDecision('publish', 'Publish an approved change request', ['cg publish 3f2a9c1e']).action(
    running(async (context, given: string) => {
      const request = await findRequest(context.api, given);
      requireUpToDate(request);
      const published = await decide(context, 'publish', request);
      showItems(context.out, published);
      context.out.tell(`Published ${published.title}.`);
    }),
  );

export const withdrawCommand = (): Command =>
  aDecision('withdraw', 'Withdraw a change request', ['cg withdraw 3f2a9c1e --note "No longer needed"'])
    .addOption(noteOption())
    .action(
      running(async (context, given: string, { note }: Options) => {
        const withdrawn = await decide(context, 'withdraw', await findRequest(context.api, given), note);
        context.out.object(withdrawn, '');
        context.out.tell(`Withdrew ${withdrawn.title}.`);
      }),
    );

/** A subcommand of `cg requests`. */
export const updateCommand = (): Command =>
  aDecision('update', 'Update an outdated change request after one of its configs has changed', [
    'cg requests update 3f2a9c1e',
  ]).action(
    running(async (context, given: string) => {
      const before = await findRequest(context.api, given);
      const updated = await decide(context, 'update', before);
      context.out.differences(updated, await describeRequest(context.api, updated));
      if (updated.hash === before.hash) context.out.tell('The change request was already up to date.');
    }),
  );
