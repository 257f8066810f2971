import type { Caller } from '../common/caller';
import type { StateView } from '../consensus/state/state';
import { visibleProjectIds } from '../roles/roles.permissions';

/** The projects whose changes the caller can see. Null means all projects, including deleted ones. */
export type VisibleProjects = ReadonlySet<string> | null;

export function projectsVisibleTo(state: StateView, caller: Caller): VisibleProjects {
  const projectIds = visibleProjectIds(state, caller);
  return projectIds && new Set(projectIds);
}
