import { checkIfMatch, type Precondition } from '../../../common/http/precondition';
import { listNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { systemAdminOfProject } from '../../roles/roles.permissions';
import { environmentOf, environmentsOf } from '../environment.rules';
import { projectDeleted } from '../project.events';
import { requireProject } from '../project.rules';
import { environments, projects } from '../projects.table';
import { requireUnprotected } from '../protection.rules';

export interface DeleteProject {
  readonly projectId: string;
  readonly ifMatch: Precondition['ifMatch'];
}

/** The result of deleting an environment, whose audit record belongs to the base project. */
type EnvironmentDeletion = Readonly<{ parentId: string; environment: string }>;

/**
 * Deletes a project immediately. Only logs of older releases contain it. Configs, roles and keys are deleted
 * by cascade; audit records and revisions are kept.
 */
export const hardDeleteProject = defineCommand<DeleteProject, EnvironmentDeletion | null>({
  type: 'project.delete',
  version: 1,
  requires: systemAdminOfProject,
  allowsApiTokens: true,
  apply(state, { projectId, ifMatch }) {
    checkIfMatch(requireProject(state, projectId), ifMatch);
    const environment = environmentOf(state, projectId);
    const names = Array.from(environmentsOf(state, projectId), ({ name }) => name);
    if (names.length > 0) reject('project-has-environments', `Its environments: ${listNames(names)}.`);
    // This command may have been in flight while the cluster was upgraded and an environment was soft-deleted.
    const [deletedEnvironment] = state.withDeleted(environments).list('byParent', [projectId]);
    if (deletedEnvironment) reject('project-has-environments', 'A deleted one can still be brought back.');
    requireUnprotected(state, [projectId]);
    state.of(projects).delete(projectId);
    state.emit(projectDeleted({ projectId }));
    return environment ? { parentId: environment.parentId, environment: environment.name } : null;
  },
  audit: ({ projectId }, result) => ({
    subject: { type: 'project', id: projectId, projectId: result?.parentId ?? projectId },
    summary: result ? `delete environment ${result.environment}` : 'delete project',
  }),
});
