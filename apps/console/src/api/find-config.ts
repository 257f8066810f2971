import { api, dataOf } from './client';

/** Fetches a config that may not exist. It checks the list first, because browsers log every 404 as an error. */
export async function findConfig(projectId: string, key: string, signal?: AbortSignal) {
  const params = { path: { projectId }, query: { prefix: key, limit: 1 } };
  const { items } = await dataOf(api.GET('/v1/projects/{projectId}/configs', { params, signal }));
  if (items[0]?.key !== key) return undefined;
  return dataOf(api.GET('/v1/projects/{projectId}/configs/{key}', { params: { path: { projectId, key } }, signal }));
}
