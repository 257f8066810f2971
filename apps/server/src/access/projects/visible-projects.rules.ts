import type { Caller } from '../../common/caller';
import type { StateView } from '../../storage/consensus/state/state';
import { visibleProjectIds } from '../roles/roles.permissions';
import type { ProjectEntity } from './project.entity';
import { requireProject } from './project.rules';
import { projects } from './projects.table';

/**
 * Yields the projects where the caller has a role, or all projects for a system administrator, in ID order starting
 * after `after`.
 */
export function* visibleProjects(
  state: StateView,
  caller: Caller,
  after: string | undefined,
): Generator<ProjectEntity> {
  const projectIds = visibleProjectIds(state, caller, after);
  if (projectIds === null) return yield* state.of(projects).all({ after });
  for (const projectId of projectIds) yield requireProject(state, projectId);
}
