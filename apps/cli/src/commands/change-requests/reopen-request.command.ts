import type { Command } from 'commander';
import { defineCommand, withContext } from '../shared/command';
import { type ChangeRequestDetails, describeRequest, shortId } from './change-request';
import { findRequest } from './find-request';

/** A subcommand of `cg requests`. */
export const reopenCommand = (): Command =>
  defineCommand('reopen', 'Take over a change request whose author has left. It needs new approvals', [
    'cg requests reopen 3f2a9c1e',
  ])
    .argument('<id>', 'Change request ID or a unique prefix, as shown by cg requests')
    .action(
      withContext(async ({ api, out }, id: string) => {
        const original = await findRequest(api, id);
        const path = `/v1/requests/${original.id}/reopen`;
        const reopened = await api.change<ChangeRequestDetails>('POST', path, { hash: original.hash });
        out.differences(reopened, await describeRequest(api, reopened));
        out.message(`Reopened ${shortId(original)} as your change request ${shortId(reopened)}.`);
      }),
    );
