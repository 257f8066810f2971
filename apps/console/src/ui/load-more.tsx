import { Button, Center, Loader } from '@mantine/core';
import { useIntersection } from '@mantine/hooks';
import { useEffect } from 'react';
import { QueryView, type QueryViewProps } from './query-view';

interface LoadMoreProps {
  readonly hasNextPage: boolean;
  readonly isFetchingNextPage: boolean;
  readonly isFetchNextPageError: boolean;
  readonly fetchNextPage: () => unknown;
  /** How far below the window the end of the list may be for the next page to load. */
  readonly marginPx?: number;
}

/** Loads the next page when the end of a list scrolls into view. Keyboard users can press its button. */
export function LoadMore({
  hasNextPage,
  isFetchingNextPage,
  isFetchNextPageError,
  fetchNextPage,
  marginPx = 400,
}: LoadMoreProps) {
  const { ref, entry } = useIntersection({ rootMargin: `${marginPx}px` });
  const isInView = entry?.isIntersecting ?? false;
  useEffect(() => {
    // After a failure, only the button retries.
    if (isInView && hasNextPage && !isFetchingNextPage && !isFetchNextPageError) void fetchNextPage();
  }, [isInView, hasNextPage, isFetchingNextPage, isFetchNextPageError, fetchNextPage]);
  if (!hasNextPage) return null;
  return (
    <Center ref={ref} py="sm">
      {isFetchingNextPage && isInView ? (
        <Loader size="sm" aria-label="Loading more" />
      ) : (
        <Button variant="subtle" onClick={() => void fetchNextPage()}>
          Show more
        </Button>
      )}
    </Center>
  );
}

interface PagedViewProps<Data> extends QueryViewProps<Data> {
  readonly query: QueryViewProps<Data>['query'] & LoadMoreProps;
}

/** A `QueryView` of a paginated list, which loads further pages as the user scrolls. */
export const PagedView = <Data,>(props: PagedViewProps<Data>) => (
  <>
    <QueryView {...props} />
    <LoadMore {...props.query} />
  </>
);
