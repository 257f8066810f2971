import { reject } from '../../../common/problems/rejected';
import type { StateView } from '../../../storage/consensus/state/state';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { defineCommand } from '../../../storage/consensus/command';
import { deleteProject } from '../../../access/projects/commands/delete-project.command';
import { environmentsOf } from '../../../access/projects/environment.rules';
import { haltRollout } from '../../../content/write-gate/rollout.rules';
import { changeRequestsOf, requiredRolesOf } from '../../../content/write-gate/change-request.rules';
import { keepInRemainingProjects } from '../rules/deleted-projects.rules';
import { requireNoLinkedSources } from '../../../content/configs/copies/copy.rules';

/** The deletion records an event in every other project of each change request, on every node's main thread. */
const maxEvents = 10_000;

function affectedChangeRequests(state: StateView, projectId: string): ReadonlySet<ChangeRequestEntity> {
  const environmentIds = Array.from(environmentsOf(state, projectId), (environment) => environment.projectId);
  return new Set([projectId, ...environmentIds].flatMap((id) => [...changeRequestsOf(state, id)]));
}

/** Extends `deleteProject`: halts its rollouts, and keeps a change request that has other projects visible in those. */
export const deleteProjectV3: typeof deleteProject = defineCommand({
  ...deleteProject,
  version: 3,
  since: 4,
  admit(state, { projectId }) {
    let events = 0;
    for (const changeRequest of affectedChangeRequests(state, projectId)) {
      events += requiredRolesOf(state, changeRequest).length - 1;
      if (events > maxEvents)
        reject(
          'too-many-requests',
          'This project shares too many change requests with other projects to be deleted. Withdraw some of them first.',
        );
    }
  },
  apply(state, payload, context) {
    requireNoLinkedSources(state, payload.projectId);
    const affected = affectedChangeRequests(state, payload.projectId);
    // Read the roles first, because the deletion hides the rows that link a change request to its projects.
    const rolesBefore = Array.from(affected, (row) => [row, requiredRolesOf(state, row)] as const);
    for (const { id } of affected) haltRollout(state, id, 'The project was deleted.', context);
    const result = deleteProject.apply(state, payload, context);
    for (const [changeRequest, requiredRoles] of rolesBefore)
      keepInRemainingProjects(state, changeRequest, requiredRoles, context);
    return result;
  },
});
