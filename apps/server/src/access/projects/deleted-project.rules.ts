import type { KnownProject } from '../../storage/consensus/command.registry';
import type { DeletionEntity } from '../../storage/consensus/deletions/deletion.entity';
import { type Deleted, deletedRows, findDeleted } from '../../storage/consensus/deletions/deletion.rules';
import { deletions } from '../../storage/consensus/deletions/deletions.table';
import type { StateView } from '../../storage/consensus/state/state';
import { parseProjectName } from './environment.rules';
import type { EnvironmentEntity } from './environment.entity';
import type { ProjectEntity } from './project.entity';
import { environments, projects } from './projects.table';

/** A soft-deleted project or environment. An environment may have been deleted on its own or with its project. */
export interface DeletedProject {
  readonly deletion: DeletionEntity;
  /** The row with its original name. */
  readonly project: ProjectEntity;
  /** Set for an environment. */
  readonly parentId: string | null;
  readonly name: string;
}

export function findDeletedProject(state: StateView, projectId: string): DeletedProject | undefined {
  const deleted = findDeleted(state, projects, projectId);
  return deleted && toDeletedProject(deleted);
}

/** Yields deleted projects in ID order, except environments that were deleted with their project. */
export function* deletedProjects(state: StateView, after?: string): Generator<DeletedProject> {
  for (const deleted of deletedRows(state, projects, after)) yield toDeletedProject(deleted);
}

export function toDeletedProject({ deletion, row }: Deleted<ProjectEntity>): DeletedProject {
  const project = { ...row, name: deletion.name };
  const { name, parentId } = parseProjectName(project);
  return { deletion, project, parentId, name };
}

/** Yields the environments that were deleted with a project and are restored with it. */
export function* environmentsDeletedWith(state: StateView, projectId: string): Generator<EnvironmentEntity> {
  for (const environment of state.withDeleted(environments).list('byParent', [projectId]))
    if (state.of(deletions).get(environment.projectId)?.withId === projectId) yield environment;
}

/** Lists all projects and environments, including the deleted ones that are not purged yet. */
export const listKnownProjects = (state: StateView): readonly KnownProject[] =>
  Array.from(state.withDeleted(projects).all(), (project) => {
    const deleted = findDeletedProject(state, project.id);
    const { name, parentId } = deleted ?? parseProjectName(project);
    return { id: project.id, parentId, name, isDeleted: deleted !== undefined };
  });
