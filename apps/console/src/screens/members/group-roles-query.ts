import { queryOptions } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';

export const groupRolesQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'roles', 'groups'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/group-roles', { params: { path: { projectId } }, signal })),
  });
