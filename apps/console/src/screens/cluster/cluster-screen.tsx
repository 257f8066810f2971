import { Alert, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { formatCount, nodeHealthOf } from '@config-guardian/values';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { polled } from '../../api/freshness';
import { health as nodeHealth } from '../../api/node-health';
import { cluster, currentUserQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { useChange } from '../../ui/use-change';
import { QueryView } from '../../ui/query-view';
import { ConfirmButton } from '../../ui/confirm-button';
import { Screen } from '../../ui/screen';
import { StatusBadge } from '../../ui/status-badge';
import { Table } from '../../ui/table';
import { UserText, UserNote } from '../../ui/user-text';

function describeConnection({ nodeId, leaderId, members }: ApiSchemas['ClusterDto'], isStale: boolean): string {
  if (isStale)
    return `${nodeId} is not reporting the state of the cluster. To check it, open the console on another node.`;
  if (leaderId === null)
    return `Connected to ${nodeId}, which has no leader and cannot accept writes. If this persists, check the other nodes, or their PostgreSQL if they share one. This list may be incomplete.`;
  return `Connected to ${nodeId}. Leader: ${leaderId === nodeId ? 'this node' : leaderId}. The cluster has ${formatCount(members.length, 'node')}.`;
}

export function ClusterScreen() {
  const clusterQuery = useQuery({ ...cluster(), ...polled('fast') });
  const { data, failureReason } = clusterQuery;
  // The last response says nothing about the nodes once the node that sent it stops responding.
  const isStale = useSubject(nodeHealth).status === 'unreachable' || failureReason !== null;
  const { data: currentUser } = useQuery(currentUserQuery());
  const transferLeadership = useChange(
    (to: string, header) => dataOf(api.POST('/v1/cluster/leader/transfer', { params: { header }, body: { to } })),
    { successMessage: ({ leaderId }) => `${leaderId ?? 'No node'} is now the leader.` },
  );
  return (
    <Screen title="Cluster" subtitle={data && describeConnection(data, isStale)}>
      {[data?.clockWarning, data?.promotionWarning].filter(Boolean).map((warning) => (
        <Alert key={warning} color="orange" mb="md">
          {warning}
        </Alert>
      ))}
      <QueryView query={clusterQuery}>
        {({ members, commitIndex, nodeId, leaderId }) => (
          <Table columns={['Node', 'Role', 'Status', 'Version']} hasActions>
            {members.map(({ id, role, isLeader, matchIndex, lastContactMs, version, apiAddress, encryption }) => {
              const health = isStale
                ? 'unknown'
                : nodeHealthOf({ matchIndex, lastContactMs, encryption }, { leaderId, commitIndex });
              const isDown = health === 'unreachable' || health === 'cannot decrypt';
              const canLead = health !== 'unknown' && !isDown && role === 'voter';
              const lag = `${(commitIndex - (matchIndex ?? 0)).toLocaleString('en')} entries behind`;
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
                    <span className="tag">{isLeader && !isStale ? 'leader' : role}</span>
                  </td>
                  <td>
                    {leaderId === null && id === nodeId && !isStale ? (
                      <StatusBadge tone="red">no leader</StatusBadge>
                    ) : (
                      <StatusBadge tone={isDown ? 'red' : health === 'healthy' ? 'green' : 'orange'}>
                        {health === 'behind' ? lag : health}
                      </StatusBadge>
                    )}
                    {(health === 'cannot decrypt' || health === 'key mismatch') && (
                      <UserNote text={encryption.detail} />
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
      {data && (
        <Text size="sm" c="dimmed" mt="md">
          Cluster ID <UserText isCode>{data.clusterId}</UserText>, cluster version {data.clusterVersion}.
          {data.replacedClusterIds && (
            <>
              {' '}
              It replaced <UserText isCode>{data.replacedClusterIds.join(', ')}</UserText>.
            </>
          )}
        </Text>
      )}
    </Screen>
  );
}
