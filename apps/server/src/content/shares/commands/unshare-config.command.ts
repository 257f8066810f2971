import { protectionOf } from '../../../access/projects/protection.rules';
import { projectRole } from '../../../access/roles/roles.permissions';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { configSubject } from '../../configs/config.rules';
import { copyOfShare, describeProject } from '../../configs/copies/copy.rules';
import { deleteCopy } from '../../configs/copies/write-copies.rules';
import { configShares } from '../../configs/tables/configs.table';
import { recordInOtherProject, requireShare, type ShareName, type ShareResult } from '../share.rules';

/** Ends a share, and deletes the consumer's copy. */
export const unshareConfig = defineCommand<ShareName, ShareResult>({
  type: 'share.delete',
  version: 1,
  since: 8,
  requires: projectRole('admin'),
  apply(state, payload, context) {
    const { projectId, key, consumerId } = payload;
    const copy = copyOfShare(state, requireShare(state, payload));
    if (copy && protectionOf(state, consumerId))
      reject(
        'approval-required',
        `Unsharing would delete ${key} in ${describeProject(state, consumerId)}, which is protected. ` +
          'Ask an admin of that project to unlink it first.',
      );
    if (copy) deleteCopy(state, copy, { note: 'The owner stopped sharing the config.' }, context);
    state.of(configShares).delete(projectId, key, consumerId);
    return recordInOtherProject(state, consumerId, context);
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: `stop sharing config ${payload.key} with ${result?.otherProject ?? payload.consumerId}`,
  }),
});
