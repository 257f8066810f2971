import { Skeleton } from '@mantine/core';
import type { ReactNode } from 'react';
import { ErrorAlert } from './error-alert';

interface QueryState<Data> {
  readonly data: Data | undefined;
  readonly error: unknown;
  readonly refetch: () => unknown;
}

export interface QueryViewProps<Data> {
  readonly query: QueryState<Data>;
  /** The approximate height of the content, for the loading skeleton. */
  readonly height?: number;
  readonly children: (data: Data) => ReactNode;
}

/** Renders a query's data, a skeleton while it loads, or its error with a retry button. */
export function QueryView<Data>({ query, height = 160, children }: QueryViewProps<Data>) {
  if (query.data !== undefined) return children(query.data);
  if (query.error) return <QueryError query={query} />;
  return <Skeleton h={height} role="status" aria-label="Loading" />;
}

/** Combines queries for a `QueryView`. The result has data only when all of them do. */
export function combineQueries<Data>(results: readonly QueryState<Data>[]): QueryState<readonly Data[]> {
  const loaded = results.flatMap(({ data }) => (data === undefined ? [] : [data]));
  return {
    data: loaded.length === results.length ? loaded : undefined,
    error: results.find(({ error }) => error)?.error,
    refetch: () => Promise.all(results.map(({ refetch }) => refetch())),
  };
}

/** The error of a query, if it has one, with a retry button. */
export const QueryError = ({ query, title }: { query: Omit<QueryState<unknown>, 'data'>; title?: string }) =>
  Boolean(query.error) && <ErrorAlert title={title} error={query.error} onRetry={() => void query.refetch()} />;
