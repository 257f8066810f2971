import { useQuery } from '@tanstack/react-query';
import { instances } from '../../api/queries';
import { instancesRun, Runners } from '../../shell/audience';

/** Shows how many connected instances have applied a change. */
export function Arrival({ projectId, index }: { projectId: string; index: number }) {
  const { data } = useQuery({
    ...instances(projectId),
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data?.items.some(({ appliedIndex, lost }) => !lost && appliedIndex < index) ? 1_000 : false,
  });
  const arrived = data?.items.filter(({ appliedIndex, lost }) => !lost && appliedIndex >= index).length ?? 0;
  return (
    <Runners projectId={projectId}>
      {(count) => (count === 0 ? instancesRun(count) : `${arrived} of ${instancesRun(count)}`)}
    </Runners>
  );
}
