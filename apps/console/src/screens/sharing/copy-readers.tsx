import { countInstances, formatCount } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import { instancesQuery } from '../../api/queries';
import { MissingInstances, untrackedReadsNote } from '../../editing/publishing/connected-instances';

/** Loads the instances that lose a copy. `projectId` is the project that the user is in: the owner or the consumer. */
export function useCopyReaders(projectId: string, consumerId: string, key: string) {
  const query = useQuery({ ...instancesQuery(projectId, key), staleTime: 0 });
  const readers = query.data?.items.filter((each) => each.projectId === consumerId && !each.lost);
  return { query, count: query.isFetchedAfterMount && readers ? countInstances(readers) : undefined };
}

export const CopyReaders = ({ query, count }: ReturnType<typeof useCopyReaders>) => (
  <p>
    {count !== undefined && (
      <b className={count > 0 ? 'error' : undefined}>{formatCount(count, 'connected instance')} may read it. </b>
    )}
    <MissingInstances failed={query.error ? [query] : []} unreachableNodes={query.data?.unreachableNodes} />{' '}
    <span className="hint">{untrackedReadsNote}</span>
  </p>
);
