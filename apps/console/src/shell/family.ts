import { useQueries, useQuery } from '@tanstack/react-query';
import type { Shapes } from '../api/client';
import { byEnvironment, environments, me, project } from '../api/queries';
import { stageOf } from '../ui/environment';

export type Project = Shapes['ProjectDto'];

/** A base project and its environments, which the user can switch between. */
export interface Family {
  readonly here: Project;
  readonly parent: Project | undefined;
  /** The ones that the user can open, base project first. */
  readonly all: readonly Project[];
  /** Environments that the user can see by name but cannot open. */
  readonly closed: readonly Project[];
  /** Whether there are any environments. If not, no environment badge is needed. */
  readonly isDivided: boolean;
}

const placeOnWay = (project: Project): number => (project.parentId === null ? 0 : stageOf(project) || 0.5);
/** Base project first, then environments with no recognizable stage, then the stages up to production. */
const byWay = (one: Project, other: Project): number => placeOnWay(one) - placeOnWay(other);

/** Only project admins can list all environments. Other users know only those in which they have a role. */
export function useFamily(projectId: string | undefined): Family | undefined {
  const { data: self } = useQuery(me());
  const { data: here } = useQuery({ ...project(projectId ?? ''), enabled: projectId !== undefined });
  const parentId = here && (here.parentId ?? here.id);
  const own = self?.roles.find((role) => role.projectId === parentId);
  const seesParent = parentId !== undefined && (self?.isAdmin === true || own !== undefined);
  const seesAll = parentId !== undefined && (self?.isAdmin === true || own?.role === 'admin');
  const known = seesAll ? [] : (self?.roles ?? []).filter((role) => role.parentId === parentId && parentId);
  const { data: parent, isLoading } = useQuery({ ...project(parentId ?? ''), enabled: seesParent });
  const { data: every = [] } = useQuery({ ...environments(parentId ?? ''), enabled: seesAll });
  const some = useQueries({
    queries: known.map((role) => project(role.projectId)),
    combine: (answers) => answers.flatMap(({ data }) => data ?? []).toSorted(byEnvironment),
  });
  // Wait for the parent, or an environment would briefly look like a standalone project.
  if (!here || !self || isLoading) return undefined;
  const isOpen = ({ id }: Project): boolean => self.isAdmin || self.roles.some((role) => role.projectId === id);
  const all = [...(parent ? [parent] : []), ...(seesAll ? every.filter(isOpen) : some)].toSorted(byWay);
  const closed = every.filter((each) => !isOpen(each));
  const isDivided = here.parentId !== null || all.length + closed.length > 1;
  return { here, parent, all: all.length > 0 ? all : [here], closed, isDivided };
}
