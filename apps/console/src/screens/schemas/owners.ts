import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { currentUserQuery, projectQuery } from '../../api/queries';

/** The project whose admins can edit a schema, or null if only system administrators can. */
export type Owner = string | null;

/** The user's permissions on schemas. */
export function useSchemaPermissions() {
  const { data: currentUser } = useQuery(currentUserQuery());
  const isAdmin = currentUser?.isAdmin === true;
  const adminProjects = (currentUser?.roles ?? []).filter(
    ({ role, parentId }) => role === 'admin' && parentId === undefined,
  );
  return {
    isLoaded: currentUser !== undefined,
    isAdmin,
    /** The projects that can own a schema the user creates. System administrators can pick any project. */
    adminProjects,
    canCreate: isAdmin || adminProjects.length > 0,
    canEdit: (owner: Owner | undefined): boolean =>
      isAdmin || adminProjects.some(({ projectId }) => projectId === owner),
  };
}

/**
 * Returns the ID of the project that would own a schema created for `projectId`: the base project of an environment,
 * or otherwise the project itself. Undefined while loading.
 */
export function useBaseProjectId(projectId: string | undefined): string | undefined {
  const { data: current } = useQuery({ ...projectQuery(projectId ?? ''), enabled: projectId !== undefined });
  return current && (current.parentId ?? current.id);
}

/**
 * Returns the name of the project that owns a schema. Null if the user has no access to that project, and undefined
 * while loading.
 */
export function useOwnerName(owner: Owner | undefined): string | null | undefined {
  const { data: currentUser } = useQuery(currentUserQuery());
  const membership = currentUser?.roles.find(({ projectId }) => projectId === owner);
  const shouldFetch = Boolean(owner) && membership === undefined && currentUser?.isAdmin === true;
  const { data: ownerProject } = useQuery({ ...projectQuery(owner ?? ''), enabled: shouldFetch });
  return membership?.projectName ?? ownerProject?.name ?? (currentUser && !shouldFetch ? null : undefined);
}

/** Schema names are unique across projects, so a proposed one starts with the project's name, as in `cg`. */
export function useProposedSchemaName(projectId: string | undefined, configKey: string): string {
  const projectName = useOwnerName(useBaseProjectId(projectId));
  return projectName && configKey ? `${projectName}.${configKey}` : configKey;
}

/** The owner of a new schema, and a setter. The owner is undefined if the user has to select one. */
export function useNewOwner(forProjectId: string | undefined) {
  const [choice, setChoice] = useState<{ readonly owner: Owner | undefined }>();
  const { isAdmin, adminProjects, canEdit } = useSchemaPermissions();
  const baseProjectId = useBaseProjectId(forProjectId);
  const defaultOwner = isAdmin ? null : adminProjects.length === 1 ? adminProjects[0]?.projectId : undefined;
  const suggestedOwner = forProjectId === undefined ? defaultOwner : canEdit(baseProjectId) ? baseProjectId : undefined;
  return [choice ? choice.owner : suggestedOwner, (owner: Owner | undefined) => setChoice({ owner })] as const;
}

/** The owner field of a create-schema request. */
export const toOwnerField = (owner: Owner | undefined): { readonly projectId?: string } =>
  owner ? { projectId: owner } : {};
