import { queryOptions } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from './client';
import { allPagesQuery } from './queries';
import { retryWrite } from './retry-write';

export type Delegation = ApiSchemas['DelegationDto'];

export const delegationQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'delegation'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/delegation', { params: { path: { projectId } }, signal })),
  });

/** Omitted fields keep their values. */
export const setDelegation = (projectId: string, body: Partial<Delegation>): Promise<unknown> =>
  retryWrite((header) =>
    dataOf(api.PUT('/v1/projects/{projectId}/delegation', { params: { path: { projectId }, header }, body })),
  );

/** The projects whose setup the user can copy into a new project. */
export const copyableProjectsQuery = () =>
  allPagesQuery(['projects', 'copyable'], (cursor, signal) => {
    const query = { copyable: true, sort: 'name', limit: 200, cursor } as const;
    return dataOf(api.GET('/v1/projects', { params: { query }, signal }));
  });
