import { queryOptions } from '@tanstack/react-query';
import { api, dataOf } from './client';
import { filteredPages } from './queries';

const byWords = { match: 'words' } as const;

/** Fetch more results than are shown, because key matches rank highest. */
const atOnce = 50;

/** Searches the configs of all projects by key and value, or by key only. Production results come first. */
export const found = (q: string, within?: 'key') =>
  queryOptions({
    queryKey: ['found', q, within],
    queryFn: ({ signal }) => {
      const query = { q, limit: atOnce, ...byWords, ...(within && { in: within }) };
      return dataOf(api.GET('/v1/configs', { params: { query }, signal }));
    },
  });

/** The same search, paginated. */
export const everyFound = (q: string) =>
  filteredPages(['found', 'pages', q], (cursor, signal) =>
    dataOf(api.GET('/v1/configs', { params: { query: { q, limit: atOnce, cursor, ...byWords } }, signal })),
  );
