import { Skeleton } from '@mantine/core';
import type { ReactNode } from 'react';
import { Trouble } from './trouble';

interface Answer<Data> {
  readonly data: Data | undefined;
  readonly error: unknown;
  readonly refetch: () => unknown;
}

interface AwaitedProps<Data> {
  readonly answer: Answer<Data>;
  /** The approximate height of the content, for the loading skeleton. */
  readonly height?: number;
  readonly children: (data: Data) => ReactNode;
}

/** Renders a query's data, a skeleton while it loads, or its error with a retry button. */
export function Awaited<Data>({ answer: { data, error, refetch }, height = 160, children }: AwaitedProps<Data>) {
  if (data !== undefined) return children(data);
  if (error) return <Trouble error={error} onRetry={() => void refetch()} />;
  return <Skeleton h={height} role="status" aria-label="Loading" />;
}
