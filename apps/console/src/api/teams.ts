import { queryOptions } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from './client';
import { fetchAllPages, filteredPagedQuery } from './queries';

export type Team = ApiSchemas['TeamDto'];

/** All teams for a system administrator, and otherwise the user's own. */
export const teamsQuery = (q = '') =>
  filteredPagedQuery(['teams', 'list', q], (cursor, signal) => {
    const query = { sort: 'name', limit: 100, cursor, ...(q && { q }) } as const;
    return dataOf(api.GET('/v1/teams', { params: { query }, signal }));
  });

export const teamQuery = (teamId: string) =>
  queryOptions({
    queryKey: ['teams', 'one', teamId],
    queryFn: ({ signal }) => dataOf(api.GET('/v1/teams/{teamId}', { params: { path: { teamId } }, signal })),
  });

/** Project admins can also find a team that they are not in, by its exact name. */
export async function findTeam(name: string): Promise<Team> {
  const { items } = await dataOf(api.GET('/v1/teams', { params: { query: { name } } }));
  if (!items[0])
    throw new Error(`No team is named ${name}. Check the spelling, or ask a system administrator to create it.`);
  return items[0];
}

export const teamRolesQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'roles', 'teams'],
    queryFn: async ({ signal }) => {
      const params = { path: { projectId } };
      const { items } = await dataOf(api.GET('/v1/projects/{projectId}/team-roles', { params, signal }));
      return items;
    },
  });

export const userQuery = (userId: string) =>
  queryOptions({
    queryKey: ['users', 'one', userId],
    queryFn: ({ signal }) => dataOf(api.GET('/v1/users/{userId}', { params: { path: { userId } }, signal })),
  });

/** A user's teams with their roles, and the roles that were given to the user directly. */
export const userAccessQuery = (userId: string) =>
  queryOptions({
    queryKey: ['teams', 'of user', userId],
    queryFn: async ({ signal }) => {
      const path = { userId };
      const [{ items: teams }, directRoles] = await Promise.all([
        dataOf(api.GET('/v1/users/{userId}/teams', { params: { path }, signal })),
        fetchAllPages((cursor) =>
          dataOf(api.GET('/v1/users/{userId}/roles', { params: { path, query: { limit: 200, cursor } }, signal })),
        ),
      ]);
      return { teams, directRoles };
    },
  });
