import { Skeleton } from '@mantine/core';
import type { ReactNode } from 'react';
import { ErrorAlert } from './error-alert';

interface QueryState<Data> {
  readonly data: Data | undefined;
  readonly error: unknown;
  readonly refetch: () => unknown;
}

interface QueryViewProps<Data> {
  readonly query: QueryState<Data>;
  /** The approximate height of the content, for the loading skeleton. */
  readonly height?: number;
  readonly children: (data: Data) => ReactNode;
}

/** Renders a query's data, a skeleton while it loads, or its error with a retry button. */
export function QueryView<Data>({ query: { data, error, refetch }, height = 160, children }: QueryViewProps<Data>) {
  if (data !== undefined) return children(data);
  if (error) return <ErrorAlert error={error} onRetry={() => void refetch()} />;
  return <Skeleton h={height} role="status" aria-label="Loading" />;
}
