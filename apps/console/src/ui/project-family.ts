import { useQueries, useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../api/client';
import { projectsByIdQuery } from '../api/overview';
import { byEnvironment, environmentsQuery, currentUserQuery, projectQuery } from '../api/queries';
import { byStage } from './environment';
import { combineQueries } from './query-view';

export type Project = ApiSchemas['ProjectDto'];

/** A base project and its environments, which the user can switch between. */
export interface ProjectFamily {
  /** The name of the base project, even if the user has no role in it. */
  readonly name: string;
  readonly current: Project;
  readonly parent: Project | undefined;
  /** The projects in the family that the user can open, base project first. */
  readonly accessible: readonly Project[];
  /** Environments that the user can see by name but cannot open. */
  readonly inaccessible: readonly Project[];
  /** Whether there are any environments. If not, no environment badge is needed. */
  readonly hasEnvironments: boolean;
}

/**
 * Loads the family of a project. Only admins of the base project can list all its environments; other users see only
 * the environments in which they have a role.
 */
function useFamilyQueries(projectId: string | undefined) {
  const userResult = useQuery(currentUserQuery());
  const currentUser = userResult.data;
  const { data: current } = useQuery({ ...projectQuery(projectId ?? ''), enabled: projectId !== undefined });
  const parentId = current && (current.parentId ?? current.id);
  const parentRole = currentUser?.roles.find((role) => role.projectId === parentId);
  const canReadParent = parentId !== undefined && (currentUser?.isAdmin === true || parentRole !== undefined);
  const canListEnvironments = parentId !== undefined && (currentUser?.isAdmin === true || parentRole?.role === 'admin');
  const environmentRoles = canListEnvironments
    ? []
    : (currentUser?.roles ?? []).filter((role) => role.parentId === parentId && parentId);
  const parentResult = useQuery({ ...projectQuery(parentId ?? ''), enabled: canReadParent });
  // Only the project list names a base project that the user cannot read, and reports environments that they cannot list.
  const needsListing = current && currentUser && (current.parentId === null ? !canListEnvironments : !canReadParent);
  const { data: listed } = useQuery(projectsByIdQuery(needsListing ? [current.id] : []));
  const listResult = useQuery({
    ...environmentsQuery(parentId ?? ''),
    enabled: canListEnvironments,
  });
  const memberResults = useQueries({ queries: environmentRoles.map((role) => projectQuery(role.projectId)) });
  const { data: parent, isLoading } = parentResult;
  const allEnvironments = listResult.data ?? [];
  const memberEnvironments = memberResults.flatMap(({ data }) => data ?? []).toSorted(byEnvironment);
  const missing = [userResult, parentResult, listResult, ...memberResults].filter(
    ({ isEnabled, data }) => isEnabled && !data,
  );
  // Wait for the parent, or an environment would briefly look like a standalone project.
  if (!current || !currentUser || isLoading) return { family: undefined, missing };
  const canOpen = ({ id }: Project): boolean =>
    currentUser.isAdmin || currentUser.roles.some((role) => role.projectId === id);
  const accessible = [
    ...(parent ? [parent] : []),
    ...(canListEnvironments ? allEnvironments.filter(canOpen) : memberEnvironments),
  ].toSorted(byStage);
  const inaccessible = allEnvironments.filter((each) => !canOpen(each));
  const hasEnvironments =
    current.parentId !== null || accessible.length + inaccessible.length > 1 || listed?.[0]?.hasEnvironments === true;
  const family: ProjectFamily = {
    name: parent?.name ?? listed?.[0]?.parentName ?? current.name,
    current,
    parent,
    accessible: accessible.length > 0 ? accessible : [current],
    inaccessible,
    hasEnvironments,
  };
  return { family, missing };
}

/** The family of a project, with the environments that have loaded so far. */
export const useProjectFamily = (projectId: string | undefined): ProjectFamily | undefined =>
  useFamilyQueries(projectId).family;

/** The family as a query that has data only once it is complete, for screens that act on all environments. */
export function useCompleteFamily(projectId: string) {
  const { family, missing } = useFamilyQueries(projectId);
  return { ...combineQueries<unknown>(missing), data: missing.length === 0 ? family : undefined };
}
