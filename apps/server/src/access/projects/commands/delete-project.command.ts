import { checkIfMatch } from '../../../common/http/precondition';
import { listNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import { softDelete, nameWhileDeleted } from '../../../storage/consensus/deletions/deletion.rules';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { systemAdminOfProject } from '../../roles/roles.permissions';
import { environmentOf, environmentsOf, parseProjectName } from '../environment.rules';
import type { EnvironmentEntity } from '../environment.entity';
import type { ProjectEntity } from '../project.entity';
import { projectDeleted } from '../project.events';
import { requireProject } from '../project.rules';
import { environments, projects } from '../projects.table';
import { requireUnprotected } from '../protection.rules';
import type { DeleteProject } from './hard-delete-project.command';

export interface ProjectDeletion {
  /** Set for an environment, whose audit record belongs to the base project. */
  readonly parentId: string | null;
  readonly name: string;
  /** The names of the environments deleted with the project. */
  readonly environments: readonly string[];
}

/**
 * If `refusesEnvironments` is true, the command rejects a project that has environments instead of deleting them too.
 * Released clients rely on that behavior.
 */
export interface DeleteWholeProject extends DeleteProject {
  readonly refusesEnvironments?: boolean;
}

type Result = ProjectDeletion | Readonly<{ parentId: string; environment: string }> | null;

/**
 * Soft-deletes a project and its environments, at a cost that does not depend on their size. `restoreProject` can
 * restore them for one day, after which `purgeProjectRows` removes their rows.
 */
export const deleteProject = defineCommand<DeleteWholeProject, Result>({
  type: 'project.delete',
  version: 2,
  since: 3,
  requires: systemAdminOfProject,
  allowsApiTokens: true,
  apply(state, { projectId, ifMatch, refusesEnvironments }, context) {
    const project = requireProject(state, projectId);
    checkIfMatch(project, ifMatch);
    const environment = environmentOf(state, projectId);
    const childEnvironments = [...environmentsOf(state, projectId)];
    if (refusesEnvironments && childEnvironments.length > 0) rejectHasEnvironments(childEnvironments);
    requireUnprotected(state, [projectId, ...childEnvironments.map((child) => child.projectId)]);
    for (const { projectId: id } of childEnvironments)
      softDeleteProject(state, requireProject(state, id), projectId, context);
    // Free the name, so that a new project can use it.
    const releasedName = { name: nameWhileDeleted(projectId), modIndex: context.index };
    if (environment) state.of(environments).put({ ...environment, ...releasedName });
    state.of(projects).put({ ...project, ...releasedName });
    softDeleteProject(state, project, null, context);
    const { name, parentId } = parseProjectName(project);
    return { parentId, name, environments: childEnvironments.map((child) => child.name) };
  },
  audit: ({ projectId }, result) => ({
    subject: { type: 'project', id: projectId, projectId: result?.parentId ?? projectId },
    summary: result && 'name' in result ? summaryOf(result) : 'delete project',
  }),
});

function rejectHasEnvironments(childEnvironments: readonly EnvironmentEntity[]): never {
  const names = listNames(childEnvironments.map(({ name }) => name));
  return reject('project-has-environments', `Its environments: ${names}. \`include=environments\` deletes them too.`);
}

function softDeleteProject(
  state: WritableState,
  { id, name }: ProjectEntity,
  withId: string | null,
  context: ApplyContext,
): void {
  softDelete(state, projects, { id, name, withId }, context);
  state.emit(projectDeleted({ projectId: id }));
}

function summaryOf({ parentId, name, environments: environmentNames }: ProjectDeletion): string {
  if (parentId !== null) return `delete environment ${name}`;
  return environmentNames.length === 0
    ? `delete project ${name}`
    : `delete project ${name} with its environments ${listNames(environmentNames)}`;
}
