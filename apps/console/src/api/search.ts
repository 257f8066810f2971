import { queryOptions } from '@tanstack/react-query';
import { api, dataOf } from './client';
import { expensive } from './freshness';
import { filteredPagedQuery } from './queries';

const wordMatching = { match: 'words' } as const;

/** Fetch more results than are shown, because key matches rank highest. */
const pageSize = 50;

/** Searches the configs of all projects by key and value, or by key only. Production results come first. */
export const configSearchQuery = (q: string, within?: 'key') =>
  queryOptions({
    queryKey: ['found', q, within],
    ...expensive,
    queryFn: ({ signal }) => {
      const query = { q, limit: pageSize, ...wordMatching, ...(within && { in: within }) };
      return dataOf(api.GET('/v1/configs', { params: { query }, signal }));
    },
  });

/** The same search, paginated. */
export const pagedConfigSearchQuery = (q: string) => ({
  ...filteredPagedQuery(['found', 'pages', q], (cursor, signal) =>
    dataOf(api.GET('/v1/configs', { params: { query: { q, limit: pageSize, cursor, ...wordMatching } }, signal })),
  ),
  ...expensive,
});
