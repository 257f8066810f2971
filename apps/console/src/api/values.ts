import { type InfiniteData, infiniteQueryOptions, queryOptions } from '@tanstack/react-query';
import { cheap, polled } from './freshness';
import { api, type ApiSchemas, dataOf } from './client';

export type ValueColumn = ApiSchemas['ValueColumnDto'];
export type ValueRow = ApiSchemas['ValueRowDto'];
export type ValueField = ApiSchemas['ValueFieldDto'];
export type ValueFolder = ApiSchemas['ValueFolderDto'];
export type ValueMark = ApiSchemas['ValueMarkDto'];

export interface ValuesFilter {
  readonly environments: string;
  readonly q?: string | undefined;
  readonly prefix?: string | undefined;
  readonly differing?: boolean | undefined;
}

/** The size above which folders are collapsed, and the exceptions as comma-separated prefixes. */
export interface Folding {
  readonly collapseAbove?: number;
  readonly collapsed?: string;
  readonly expanded?: string;
}

export const maxFieldsPerRow = 500;
const firstRowTopPx = 250;
const rowHeightPx = 52;

/** The readable environments, and a revision that changes with any of their values. */
export const valuesRevisionQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'configs', 'revision'],
    staleTime: 0,
    ...cheap,
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/values/revision', { params: { path: { projectId } }, signal })),
  });

/** A search starts with about one window of rows, because the next keystroke usually replaces them. */
function pageSizeOf({ q }: ValuesFilter, cursor: string | undefined): number {
  if (cursor !== undefined) return q ? 30 : 100;
  return q ? Math.min(30, Math.max(10, Math.ceil((innerHeight - firstRowTopPx) / rowHeightPx))) : 30;
}

/** `folding` is not part of the key, so that collapsing a folder keeps the loaded pages and the scroll position. */
export const valuesQuery = (projectId: string, filter: ValuesFilter, folding: Folding) =>
  infiniteQueryOptions({
    queryKey: ['project', projectId, 'values', filter],
    // `useValuePages` refetches it when the revision changes. Only marks that were still being computed are polled.
    staleTime: Infinity,
    ...polled<InfiniteData<{ readonly hasAllMarks: boolean }>>((data) =>
      data?.pages.some(({ hasAllMarks }) => !hasAllMarks) ? 'fast' : 'never',
    ),
    initialPageParam: undefined as string | undefined,
    queryFn: async ({ pageParam: cursor, signal }) => {
      const query = { ...filter, ...folding, cursor, limit: pageSizeOf(filter, cursor) };
      const requestedAt = Date.now();
      const page = await dataOf(
        api.GET('/v1/projects/{projectId}/values', { params: { path: { projectId }, query }, signal }),
      );
      return { ...page, filter, folding, requestedAt };
    },
    getNextPageParam: ({ nextCursor }) => nextCursor ?? undefined,
  });

/** As many fields of a row as the API returns. The key includes the cells, so that it follows their versions and marks. */
export const allFieldsQuery = (projectId: string, filter: ValuesFilter, { key, cells }: ValueRow) =>
  queryOptions({
    queryKey: ['project', projectId, 'fields', key, filter, cells],
    staleTime: Infinity,
    queryFn: ({ signal }) => {
      const params = { path: { projectId }, query: { ...filter, key, fields: maxFieldsPerRow } };
      return dataOf(api.GET('/v1/projects/{projectId}/values', { params, signal }));
    },
  });
