import { checkIfMatch } from '../../common/http/precondition';
import { listNames } from '../../common/problems/list-names';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../consensus/command';
import { defineCommand } from '../../consensus/command';
import { hide, nameWhileDeleted } from '../../consensus/deletions/deletion.rules';
import type { WritableState } from '../../consensus/state/transaction';
import { systemAdminOfProject } from '../../roles/roles.permissions';
import { environmentOf, environmentsOf, placeOf } from '../environment.rules';
import type { EnvironmentEntity } from '../environment.entity';
import type { ProjectEntity } from '../project.entity';
import { projectDeleted } from '../project.events';
import { requireProject } from '../project.rules';
import { environments, projects } from '../projects.table';
import { requireUnprotected } from '../protection.rules';
import type { DeleteProject } from './delete-project-at-once.command';
import { deleteProjectAtOnce } from './delete-project-at-once.command';

export interface ProjectDeletion {
  /** Set for an environment, whose audit record belongs to the base project. */
  readonly parentId: string | null;
  readonly name: string;
  /** The names of the environments deleted with the project. */
  readonly environments: readonly string[];
}

/**
 * `refusesEnvironments` preserves the behavior that released clients rely on: a project with environments is not
 * deleted.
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
  before: { command: deleteProjectAtOnce, payload: ({ projectId, ifMatch }) => ({ projectId, ifMatch }) },
  requires: systemAdminOfProject,
  isForPrograms: true,
  apply(state, { projectId, ifMatch, refusesEnvironments }, context) {
    const project = requireProject(state, projectId);
    checkIfMatch(project, ifMatch);
    const environment = environmentOf(state, projectId);
    const taken = [...environmentsOf(state, projectId)];
    if (refusesEnvironments && taken.length > 0) rejectEnvironments(taken);
    requireUnprotected(state, [projectId, ...taken.map((each) => each.projectId)]);
    for (const { projectId: id } of taken) hideProject(state, requireProject(state, id), projectId, context);
    const freed = { name: nameWhileDeleted(projectId), modIndex: context.index };
    if (environment) state.of(environments).put({ ...environment, ...freed });
    state.of(projects).put({ ...project, ...freed });
    hideProject(state, project, null, context);
    const { name, parentId } = placeOf(project);
    return { parentId, name, environments: taken.map((one) => one.name) };
  },
  audit: ({ projectId }, result) => ({
    subject: { type: 'project', id: projectId, projectId: result?.parentId ?? projectId },
    summary: result && 'name' in result ? summaryOf(result) : 'delete project',
  }),
});

function rejectEnvironments(taken: readonly EnvironmentEntity[]): never {
  const names = listNames(taken.map(({ name }) => name));
  return reject('project-has-environments', `Its environments: ${names}. \`include=environments\` deletes them too.`);
}

function hideProject(
  state: WritableState,
  { id, name }: ProjectEntity,
  withId: string | null,
  context: ApplyContext,
): void {
  hide(state, projects, { id, name, withId }, context);
  state.emit(projectDeleted({ projectId: id }));
}

function summaryOf({ parentId, name, environments: taken }: ProjectDeletion): string {
  if (parentId !== null) return `delete environment ${name}`;
  return taken.length === 0
    ? `delete project ${name}`
    : `delete project ${name} with its environments ${listNames(taken)}`;
}
