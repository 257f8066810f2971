import { Button, Center, Loader } from '@mantine/core';
import { useIntersection } from '@mantine/hooks';
import { useEffect } from 'react';

interface LoadMoreProps {
  readonly hasNextPage: boolean;
  readonly isFetchingNextPage: boolean;
  readonly isFetchNextPageError: boolean;
  readonly fetchNextPage: () => unknown;
}

/** Loads the next page when the end of a list scrolls into view. Keyboard users can press its button. */
export function LoadMore({ hasNextPage, isFetchingNextPage, isFetchNextPageError, fetchNextPage }: LoadMoreProps) {
  const { ref, entry } = useIntersection({ rootMargin: '400px' });
  const isInView = entry?.isIntersecting ?? false;
  useEffect(() => {
    // After a failure, only the button retries.
    if (isInView && hasNextPage && !isFetchingNextPage && !isFetchNextPageError) void fetchNextPage();
  }, [isInView, hasNextPage, isFetchingNextPage, isFetchNextPageError, fetchNextPage]);
  if (!hasNextPage) return null;
  return (
    <Center ref={ref} py="sm">
      {isFetchingNextPage ? (
        <Loader size="sm" aria-label="Loading more" />
      ) : (
        <Button variant="subtle" onClick={() => void fetchNextPage()}>
          Show more
        </Button>
      )}
    </Center>
  );
}
