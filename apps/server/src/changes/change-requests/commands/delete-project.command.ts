import { defineCommand } from '../../../storage/consensus/command';
import { deleteProject } from '../../../access/projects/commands/delete-project.command';
import { environmentsOf } from '../../../access/projects/environment.rules';
import { haltRollout } from '../../../content/write-gate/rollout.rules';
import { changeRequestsOf, requiredRolesOf } from '../../../content/write-gate/change-request.rules';
import { keepInRemainingProjects } from '../deleted-projects.rules';

/** Extends `deleteProject`: halts its rollouts, and keeps a change request that has other projects visible in those. */
export const deleteProjectV3: typeof deleteProject = defineCommand({
  ...deleteProject,
  version: 3,
  since: 4,
  before: { command: deleteProject, payload: (payload) => payload },
  apply(state, payload, context) {
    const environmentIds = Array.from(environmentsOf(state, payload.projectId), ({ projectId }) => projectId);
    const affected = new Set([payload.projectId, ...environmentIds].flatMap((id) => [...changeRequestsOf(state, id)]));
    // Read the roles first, because the deletion hides the rows that link a change request to its projects.
    const rolesBefore = Array.from(affected, (row) => [row, requiredRolesOf(state, row)] as const);
    for (const { id } of affected) haltRollout(state, id, 'The project was deleted.', context);
    const result = deleteProject.apply(state, payload, context);
    for (const [changeRequest, requiredRoles] of rolesBefore)
      keepInRemainingProjects(state, changeRequest, requiredRoles, context);
    return result;
  },
});
