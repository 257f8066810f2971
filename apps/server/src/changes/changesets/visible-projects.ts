import type { Caller } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { environmentsOf } from '../../access/projects/environment.rules';
import { visibleProjectIds } from '../../access/roles/roles.permissions';

/** The projects whose changes the caller can see. Null means all projects, including deleted ones. */
export type VisibleProjects = ReadonlySet<string> | null;

export const isVisible = (visible: VisibleProjects, projectId: string): boolean => visible?.has(projectId) ?? true;

export function projectsVisibleTo(state: StateView, caller: Caller): VisibleProjects {
  const projectIds = visibleProjectIds(state, caller);
  return projectIds && new Set(projectIds);
}

/** Returns the IDs of a project and its environments that the caller can see. A role in one of them is enough. */
export function requireVisibleFamily(state: StateView, caller: Caller, projectId: string): readonly string[] {
  const visible = projectsVisibleTo(state, caller);
  const family = [projectId, ...Array.from(environmentsOf(state, projectId), (environment) => environment.projectId)];
  const visibleIds = family.filter((id) => isVisible(visible, id));
  return visibleIds.length > 0 ? visibleIds : reject('project-not-found');
}
