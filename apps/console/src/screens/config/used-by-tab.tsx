import { useQuery } from '@tanstack/react-query';
import type { Shapes } from '../../api/client';
import { instances } from '../../api/queries';
import { Awaited } from '../../ui/awaited';
import { Empty } from '../../ui/empty';
import { When } from '../../ui/when';
import { Written } from '../../ui/written-text';

/** Lists the connected instances, and whether each has applied this version. */
export function UsedByTab({ current }: { current: Shapes['ConfigDto'] }) {
  const answer = useQuery({ ...instances(current.projectId), refetchInterval: 3_000 });
  return (
    <Awaited answer={answer}>
      {({ items, unreachableNodes }) =>
        items.length === 0 ? (
          <Empty icon="cluster" title="No services connected">
            Services that use the SDK or cg agent appear here, with the version they are running. Services that call the
            API directly are not tracked.
          </Empty>
        ) : (
          <>
            {unreachableNodes.length > 0 && (
              <p className="error">Instances on unreachable nodes are not listed: {unreachableNodes.join(', ')}</p>
            )}
            <table className="rows">
              <thead>
                <tr>
                  <th>Service</th>
                  <th>Instance</th>
                  <th>Status</th>
                  <th>Connected</th>
                </tr>
              </thead>
              <tbody>
                {items.map(({ app, instance, appliedIndex, lost, refused, connectedSince, node }) => (
                  <tr key={`${app} ${instance} ${node}`}>
                    <td>
                      <Written>{app}</Written>
                    </td>
                    <td>
                      <Written isCode>{instance}</Written>
                    </td>
                    <td className="col-narrow">
                      {lost
                        ? 'disconnected'
                        : appliedIndex >= current.modIndex
                          ? 'up to date'
                          : refused
                            ? 'needs the new API key'
                            : 'pending'}
                    </td>
                    <td className="col-narrow" data-label="Connected">
                      <When time={connectedSince} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </>
        )
      }
    </Awaited>
  );
}
