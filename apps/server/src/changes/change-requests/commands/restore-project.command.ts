import { defineCommand } from '../../../storage/consensus/command';
import { restoreProject } from '../../../access/projects/commands/restore-project.command';
import { environmentsOf } from '../../../access/projects/environment.rules';
import { keepInRestoredProject } from '../rules/deleted-projects.rules';

/** Extends `restoreProject`: also restores change requests that the project shares with one that is still deleted. */
export const restoreProjectV2: typeof restoreProject = defineCommand({
  ...restoreProject,
  version: 2,
  since: 4,
  apply(state, payload, context) {
    const result = restoreProject.apply(state, payload, context);
    const environmentIds = Array.from(environmentsOf(state, payload.projectId), ({ projectId }) => projectId);
    for (const projectId of [payload.projectId, ...environmentIds]) keepInRestoredProject(state, projectId, context);
    return result;
  },
});
