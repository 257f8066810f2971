import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';

export const grantRole = (projectId: string, body: ApiSchemas['GrantRoleDto']) =>
  retryWrite((header) =>
    dataOf(api.POST('/v1/projects/{projectId}/roles', { params: { path: { projectId }, header }, body })),
  );
