import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from './client';
import { projectPermissionsQuery, currentUserQuery } from './queries';

type Permission = ApiSchemas['ProjectPermissionsDto']['permissions'][number];

/** Whether the user has a permission in a project. False while that is unknown, and without a project. */
export function usePermission(projectId: string | undefined, permission: Permission): boolean {
  const { data } = useQuery({ ...projectPermissionsQuery(projectId ?? ''), enabled: projectId !== undefined });
  return data?.permissions.includes(permission) ?? false;
}

/** Returns a test of whether the user can open a project. Unlike `usePermission`, it sends no request to the project. */
export function useCanOpen(): (projectId: string | null) => boolean {
  const { data: user } = useQuery(currentUserQuery());
  return (id) =>
    id !== null && user !== undefined && (user.isAdmin || user.roles.some((role) => role.projectId === id));
}
