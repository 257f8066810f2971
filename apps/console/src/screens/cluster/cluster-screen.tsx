import { useQuery } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import { cluster, me } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { Awaited } from '../../ui/awaited';
import { ConfirmButton } from '../../ui/confirm-button';
import { Screen } from '../../ui/screen';
import { Written } from '../../ui/written-text';

/**
 * The leader hears from every node several times a second. A node that is silent for longer than this is unreachable.
 */
const silentMs = 5_000;

export function ClusterScreen() {
  const node = useQuery({ ...cluster(), refetchInterval: 3_000 });
  const { data } = node;
  const { data: self } = useQuery(me());
  const lead = useChange(
    (to: string, header) => dataOf(api.POST('/v1/cluster/leader/transfer', { params: { header }, body: { to } })),
    { changes: [['cluster']], done: ({ leaderId }) => `${leaderId ?? 'No node'} is now the leader.` },
  );
  return (
    <Screen
      title="Cluster"
      about={
        data &&
        `Connected to ${data.nodeId}. Leader: ${data.leaderId === data.nodeId ? 'this node' : (data.leaderId ?? 'none')}. The cluster has ${data.members.length} ${data.members.length === 1 ? 'node' : 'nodes'}.`
      }
    >
      <Awaited answer={node}>
        {({ members, commitIndex }) => (
          <table className="rows">
            <thead>
              <tr>
                <th>Node</th>
                <th>Role</th>
                <th>Status</th>
                <th>Version</th>
                <th>
                  <span className="sr-only">Actions</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {members.map(({ id, role, isLeader, matchIndex, lastContactMs, version, apiAddress }) => {
                const isSilent = lastContactMs === null || lastContactMs > silentMs;
                const behind = matchIndex === null || isLeader ? 0 : Math.max(0, commitIndex - matchIndex);
                return (
                  <tr key={id}>
                    <td>
                      <b>
                        <Written>{id}</Written>
                      </b>
                      <div className="aside">
                        <Written isCode>{apiAddress}</Written>
                      </div>
                    </td>
                    <td className="col-narrow">
                      <span className="tag">{isLeader ? 'leader' : role}</span>
                    </td>
                    <td>
                      {isSilent && !isLeader ? (
                        <span className="tag" data-is="error">
                          unreachable
                        </span>
                      ) : behind > 100 ? (
                        `${behind.toLocaleString('en')} entries behind`
                      ) : (
                        'healthy'
                      )}
                    </td>
                    <td className="col-narrow" data-label="Version">
                      {version}
                    </td>
                    <td className="col-narrow">
                      {self?.isAdmin && !isLeader && !isSilent && role === 'voter' && (
                        <ConfirmButton
                          label="Make leader"
                          of={id}
                          question="Writes pause briefly while leadership is transferred."
                          onConfirm={() => lead.mutate(id)}
                        />
                      )}
                    </td>
                  </tr>
                );
              })}
            </tbody>
          </table>
        )}
      </Awaited>
    </Screen>
  );
}
