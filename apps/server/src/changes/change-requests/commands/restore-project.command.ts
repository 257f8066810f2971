import { defineCommand } from '../../../storage/consensus/command';
import { restoreProject } from '../../../access/projects/commands/restore-project.command';
import { environmentsOf } from '../../../access/projects/environment.rules';
import { keepInRestoredProject } from '../deleted-projects.rules';

/** Like version 1, but also restores the change requests that it shares with a project that is still deleted. */
export const restoreProjectV2: typeof restoreProject = defineCommand({
  ...restoreProject,
  version: 2,
  since: 4,
  before: { command: restoreProject, payload: (payload) => payload },
  apply(state, payload, context) {
    const result = restoreProject.apply(state, payload, context);
    for (const { projectId } of [payload, ...environmentsOf(state, payload.projectId)])
      keepInRestoredProject(state, projectId, context);
    return result;
  },
});
