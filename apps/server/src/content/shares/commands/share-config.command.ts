import { projects } from '../../../access/projects/projects.table';
import { projectRole } from '../../../access/roles/roles.permissions';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { configSubject, requireConfig } from '../../configs/config.rules';
import { describeProject, requirePermanent } from '../../configs/copies/copy.rules';
import { configShares } from '../../configs/tables/configs.table';
import { recordInOtherProject, type ShareName, type ShareResult } from '../share.rules';

/** Lets a project link a config, and so read its secrets. Repeating it renews the share. */
export const shareConfig = defineCommand<ShareName, ShareResult>({
  type: 'share.create',
  version: 1,
  since: 8,
  requires: projectRole('admin'),
  apply(state, { projectId, key, consumerId }, context) {
    const config = requireConfig(state, projectId, key);
    if (config.sourceProjectId) {
      const owner = describeProject(state, config.sourceProjectId);
      reject('config-linked', `${key} is a copy from ${owner}, and cannot be shared again. Share it from there.`);
    }
    requirePermanent(state, config);
    if (consumerId === projectId)
      reject('validation-failed', { errors: [{ parameter: 'consumerId', message: 'must be another project' }] });
    if (!state.of(projects).get(consumerId)) reject('project-not-found', `No project has the ID ${consumerId}.`);
    const stamp = { createdAt: context.at, createdBy: context.actorId, modIndex: context.index };
    state.of(configShares).put({ projectId, key, consumerId, ...stamp });
    return recordInOtherProject(state, consumerId, context);
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: `share config ${payload.key} with ${result?.otherProject ?? payload.consumerId}`,
  }),
});
