import { useQuery } from '@tanstack/react-query';
import { formatCount } from '@config-guardian/values';
import { api, dataOf } from '../../api/client';
import { cluster, currentUserQuery } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { QueryView } from '../../ui/query-view';
import { ConfirmButton } from '../../ui/confirm-button';
import { Screen } from '../../ui/screen';
import { StatusBadge } from '../../ui/status-badge';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';

/**
 * The leader hears from every node several times a second. A node that is silent for longer than this is unreachable.
 */
const unreachableAfterMs = 5_000;

export function ClusterScreen() {
  const clusterQuery = useQuery({ ...cluster(), refetchInterval: 3_000 });
  const { data } = clusterQuery;
  const { data: currentUser } = useQuery(currentUserQuery());
  const transferLeadership = useChange(
    (to: string, header) => dataOf(api.POST('/v1/cluster/leader/transfer', { params: { header }, body: { to } })),
    { invalidates: [['cluster']], successMessage: ({ leaderId }) => `${leaderId ?? 'No node'} is now the leader.` },
  );
  return (
    <Screen
      title="Cluster"
      subtitle={
        data &&
        (data.leaderId === null
          ? `Connected to ${data.nodeId}, which has no leader and cannot accept writes. If this persists, check the other nodes, or their PostgreSQL if they share one. This list may be incomplete.`
          : `Connected to ${data.nodeId}. Leader: ${data.leaderId === data.nodeId ? 'this node' : data.leaderId}. The cluster has ${formatCount(data.members.length, 'node')}.`)
      }
    >
      <QueryView query={clusterQuery}>
        {({ members, commitIndex, nodeId, leaderId }) => (
          <Table columns={['Node', 'Role', 'Status', 'Version']} hasActions>
            {members.map(({ id, role, isLeader, matchIndex, lastContactMs, version, apiAddress, encryption }) => {
              const cannotDecrypt = encryption.status === 'cannot-decrypt';
              const isUnreachable = lastContactMs === null || lastContactMs > unreachableAfterMs;
              const canLead = leaderId !== null && !isUnreachable && !cannotDecrypt && role === 'voter';
              const lag = matchIndex === null || isLeader ? 0 : Math.max(0, commitIndex - matchIndex);
              return (
                <tr key={id}>
                  <td>
                    <b>
                      <UserText>{id}</UserText>
                    </b>
                    <div className="aside">
                      <UserText isCode>{apiAddress}</UserText>
                    </div>
                  </td>
                  <td className="col-narrow">
                    <span className="tag">{isLeader ? 'leader' : role}</span>
                  </td>
                  <td>
                    {leaderId === null ? (
                      <StatusBadge tone={id === nodeId ? 'red' : 'orange'}>
                        {id === nodeId ? 'no leader' : 'unknown'}
                      </StatusBadge>
                    ) : isUnreachable && !isLeader ? (
                      <StatusBadge tone="red">unreachable</StatusBadge>
                    ) : cannotDecrypt || encryption.status === 'mismatch' ? (
                      <>
                        <StatusBadge tone={cannotDecrypt ? 'red' : 'orange'}>
                          {cannotDecrypt ? 'cannot decrypt' : 'key mismatch'}
                        </StatusBadge>
                        <div className="aside">
                          <UserText>{encryption.detail}</UserText>
                        </div>
                      </>
                    ) : lag > 100 ? (
                      <StatusBadge tone="orange">{`${lag.toLocaleString('en')} entries behind`}</StatusBadge>
                    ) : (
                      <StatusBadge tone="green">healthy</StatusBadge>
                    )}
                  </td>
                  <td className="col-narrow" data-label="Version">
                    {version}
                  </td>
                  <td className="col-narrow">
                    {currentUser?.isAdmin && !isLeader && canLead && (
                      <ConfirmButton
                        label="Make leader"
                        target={id}
                        message="Writes pause briefly while leadership is transferred."
                        onConfirm={() => transferLeadership.mutate(id)}
                      />
                    )}
                  </td>
                </tr>
              );
            })}
          </Table>
        )}
      </QueryView>
    </Screen>
  );
}
