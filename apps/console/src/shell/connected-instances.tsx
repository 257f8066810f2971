import { useQuery } from '@tanstack/react-query';
import { formatCount } from '@config-guardian/values';
import { instancesQuery } from '../api/queries';
import { CurrentEnvironment } from './current-environment';

/** Counts the connected service instances, which receive the changes published to this project. */
function useInstanceCount(projectId: string, key?: string) {
  const { data, error, refetch } = useQuery(instancesQuery(projectId, key));
  const count = data?.items.filter(({ lost }) => !lost).length;
  return { count, error: data ? null : error, refetch, unreachableNodes: data?.unreachableNodes ?? [] };
}

/** Whether the project's instances have loaded: undefined while loading, false on error. Publishing waits for this. */
export function useAreInstancesLoaded(projectId: string): boolean | undefined {
  const { count, error } = useInstanceCount(projectId);
  return count !== undefined ? true : error ? false : undefined;
}

export const formatInstanceCount = (count: number, target = 'it'): string =>
  count === 0 ? 'No services connected' : `${formatCount(count, 'instance')} running ${target}`;

/** Shows the target environment and its instance count next to a publish button. */
export const PublishTarget = ({ projectId }: { projectId: string }) => (
  <span className="audience">
    <CurrentEnvironment projectId={projectId} />
    <InstanceCount projectId={projectId}>
      {(count) => (count === 0 ? formatInstanceCount(count) : `${formatCount(count, 'instance')} connected`)}
    </InstanceCount>
  </span>
);

interface InstanceCountProps {
  readonly projectId: string;
  /** Counts only the instances that may watch this config. */
  readonly configKey?: string;
  /** Formats the instance count. */
  readonly children: (count: number) => string;
}

/** Shows the instance count, or why it is unknown or incomplete. */
export function InstanceCount({ projectId, configKey, children: describe }: InstanceCountProps) {
  const { count, error, refetch, unreachableNodes } = useInstanceCount(projectId, configKey);
  if (error)
    return (
      <span role="alert" className="error">
        Could not load the connected instances.{' '}
        <button type="button" className="link" onClick={() => void refetch()}>
          Try again
        </button>
      </span>
    );
  if (count === undefined) return null;
  return (
    <span className="hint">
      {describe(count)}
      {unreachableNodes.length > 0 && `, possibly more: ${unreachableNodes.join(', ')} did not respond`}
    </span>
  );
}
