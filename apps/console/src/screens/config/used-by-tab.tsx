import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { instancesQuery } from '../../api/queries';
import { untrackedReadsNote } from '../../editing/publishing/connected-instances';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { RelativeTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';

/**
 * Lists the connected instances, and whether each has applied this version. In the API, `lost` means that an instance
 * has disconnected, and `refused` that its API key was rejected.
 */
export function UsedByTab({ current }: { current: ApiSchemas['ConfigDto'] }) {
  const query = useQuery({ ...instancesQuery(current.projectId, current.key), refetchInterval: 3_000 });
  return (
    <QueryView query={query}>
      {({ items, unreachableNodes }) =>
        items.length === 0 ? (
          <Empty icon="cluster" title="No subscribed instances">
            Services that use the SDK or cg agent appear here, with the version they are running. {untrackedReadsNote}
          </Empty>
        ) : (
          <>
            <p className="hint">
              These instances subscribe to this config or to its whole project, so some may never read it.{' '}
              {untrackedReadsNote}
            </p>
            {unreachableNodes.length > 0 && (
              <p className="error">Instances on unreachable nodes are not listed: {unreachableNodes.join(', ')}</p>
            )}
            <Table columns={['Service', 'Instance', 'API key', 'Status', 'Connected']}>
              {items.map(
                ({ app, instance, apiKeyName, appliedIndex, lost, refused, failures, connectedSince, node }) => (
                  <tr key={`${app} ${instance} ${node}`}>
                    <td>
                      <UserText>{app}</UserText>
                    </td>
                    <td>
                      <UserText isCode>{instance}</UserText>
                    </td>
                    <td data-label="API key">{apiKeyName ?? 'default'}</td>
                    <td className="col-narrow">
                      {lost
                        ? 'disconnected'
                        : appliedIndex >= current.modIndex
                          ? 'up to date'
                          : refused
                            ? 'needs the new API key'
                            : 'pending'}
                      {failures?.map(({ key, kind }) => (
                        <div key={key} className="error">
                          failed on <UserText isCode>{key}</UserText> ({kind})
                        </div>
                      ))}
                    </td>
                    <td className="col-narrow" data-label="Connected">
                      <RelativeTime time={connectedSince} />
                    </td>
                  </tr>
                ),
              )}
            </Table>
          </>
        )
      }
    </QueryView>
  );
}
