import { useQuery } from '@tanstack/react-query';
import { instances } from '../../api/queries';
import { formatInstanceCount, InstanceCount } from '../../shell/connected-instances';

/** Shows how many connected instances have applied a change. */
export function RolloutStatus({ projectId, index }: { projectId: string; index: number }) {
  const { data } = useQuery({
    ...instances(projectId),
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data?.items.some(({ appliedIndex, lost }) => !lost && appliedIndex < index) ? 1_000 : false,
  });
  const appliedCount = data?.items.filter(({ appliedIndex, lost }) => !lost && appliedIndex >= index).length ?? 0;
  return (
    <InstanceCount projectId={projectId}>
      {(count) => (count === 0 ? formatInstanceCount(count) : `${appliedCount} of ${formatInstanceCount(count)}`)}
    </InstanceCount>
  );
}
