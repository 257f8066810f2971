import { api, type ApiSchemas, dataOf } from './client';
import { allPagesQuery } from './queries';

export type Share = ApiSchemas['ShareDto'];
export type Link = ApiSchemas['LinkDto'];

/** The shares of one config, or of all configs of the project. */
export const sharesQuery = (projectId: string, key?: string) =>
  allPagesQuery(['project', projectId, 'shares', key], (cursor, signal) => {
    const params = { path: { projectId }, query: { key, limit: 200, cursor } };
    return dataOf(api.GET('/v1/projects/{projectId}/shares', { params, signal }));
  });

/** Whether a change of the config reaches this consumer. */
export const isInEffect = ({ isLinked, isConsumerDeleted }: Share): boolean => isLinked && !isConsumerDeleted;

/** The configs that other projects have shared with this one, whether or not it links them. */
export const linksQuery = (projectId: string) =>
  allPagesQuery(['project', projectId, 'links'], (cursor, signal) => {
    const params = { path: { projectId }, query: { limit: 200, cursor } };
    return dataOf(api.GET('/v1/projects/{projectId}/links', { params, signal }));
  });
