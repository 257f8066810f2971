import { type LogMember, memberId } from '@config-guardian/raft-node';
import { aMachine } from '../../../../../test/support/storage/state-machine';
import { Deadline } from '../../common/deadline';
import type { Settings } from '../../common/settings/settings';
import type { RequestContext } from '../../common/http/request-context';
import type { CommandDefinition } from '../../storage/consensus/command';
import type { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import type { DomainEvents } from '../../storage/consensus/domain-events';
import type { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { createFirstAdmin } from '../../access/users/commands/create-first-admin.command';
import { usersFeature } from '../../access/users/users.feature';
import { ClusterChanges } from './cluster-changes';
import type { ClusterView } from './cluster-view';
import { clusterFeature } from './cluster.feature';
import { clusterMembers } from './cluster-members.table';
import { announceMember } from './commands/announce-member.command';
import type { ReplicationProgress } from './replication-progress';
import { PeerDirectory } from './peer-directory';
import type { RemovalDrain } from './removal-drain';
import type { SharedReplicas } from './shared-replicas';
import type { WaitingNodes } from './waiting-nodes';

const addresses = (nodeId: string) => ({ raftAddress: `${nodeId}:7400`, apiAddress: `http://${nodeId}:8080` });

/** Three voters. The third crashed before announcing itself and never connected to this node. */
function aClusterWithASilentMember(waitingNodes: object = {}) {
  const machine = aMachine(usersFeature, clusterFeature);
  machine.run(createFirstAdmin, { userId: 'root', email: 'root@example.com', passwordHash: 'hash' });
  for (const nodeId of ['node-1', 'node-2'])
    machine.run(announceMember, {
      nodeId,
      incarnation: 'first',
      ...addresses(nodeId),
      version: '1.0.0',
      clusterVersion: 1,
    });
  const members = ['node-1', 'node-2', 'node-3'].map(
    (nodeId) => ({ nodeId, member: memberId(nodeId, 'first'), role: 'voter' }) as LogMember,
  );
  const currentMembers = () =>
    members.filter(({ nodeId }) => machine.state.of(clusterMembers).get(nodeId)?.standing !== 'removed');
  const run =
    (actor: string | null) =>
    (command: CommandDefinition<object>, payload: object): Promise<unknown> =>
      Promise.resolve(machine.run(command, payload, { actor }));
  const consensus = {
    state: machine.state,
    findRepeated: () => undefined,
    execute: run('root'),
    executeAsSystem: run(null),
    status: () => {
      const voters = currentMembers().map(({ member }) => member);
      const configuration = { voters, learners: [], outgoing: [] };
      return {
        members: currentMembers(),
        voters: currentMembers().map(({ nodeId }) => nodeId),
        configuration,
        commitIndex: 9,
      };
    },
  } as unknown as ConsensusService;
  const alive = ['node-1', 'node-2'].map((nodeId) => ({ member: memberId(nodeId, 'first'), isActive: true }));
  const replicationProgress = {
    fetch: () => Promise.resolve([]),
    toMemberProgress: () => alive,
  } as unknown as ReplicationProgress;
  const directory = new PeerDirectory(
    {} as ConsensusNode,
    consensus,
    {} as PeerNetwork,
    {} as DomainEvents,
    { clusterPeers: new Map([['node-3', 'node-3:7400']]) } as unknown as Settings,
  );
  const view = { read: () => Promise.resolve('the cluster') } as unknown as ClusterView;
  return {
    machine,
    changes: new ClusterChanges(
      consensus,
      view,
      replicationProgress,
      waitingNodes as WaitingNodes,
      directory,
      {} as SharedReplicas,
      {} as RemovalDrain,
      { removalDrainMs: 0, requestTimeoutMs: 5_000 },
    ),
  };
}

describe('a member that crashed before announcing itself', () => {
  const context = () => ({ deadline: Deadline.after(5_000) }) as RequestContext;

  it('can be removed like any other member, and keeps its row', async () => {
    const { machine, changes } = aClusterWithASilentMember();
    await expect(changes.remove('node-3', context())).resolves.toBe('the cluster');
    expect(machine.state.of(clusterMembers).get('node-3')).toMatchObject({
      incarnation: 'first',
      raftAddress: 'node-3:7400',
      standing: 'removed',
    });
  });

  it('keeps its node ID, which a node with another disk cannot reuse', async () => {
    const waitingNode = {
      nodeId: 'node-3',
      incarnation: 'second',
      ...addresses('node-3'),
      version: '1',
      clusterVersion: 1,
    };
    const { machine, changes } = aClusterWithASilentMember({ find: () => Promise.resolve(waitingNode) });
    const request = { id: 'node-3', ...addresses('node-3') };
    await expect(changes.add(request, context())).rejects.toThrow('node-id-used');
    expect(machine.state.of(clusterMembers).get('node-3')).toMatchObject({ incarnation: 'first', standing: 'voter' });
  });

  it('must be removed before another voter is added', async () => {
    const waitingNode = {
      nodeId: 'node-4',
      incarnation: 'first',
      ...addresses('node-4'),
      version: '1',
      clusterVersion: 1,
    };
    const { machine, changes } = aClusterWithASilentMember({ find: () => Promise.resolve(waitingNode) });
    await expect(changes.add({ id: 'node-4', ...addresses('node-4') }, context())).rejects.toMatchObject({
      code: 'quorum-at-risk',
      detail: { detail: expect.stringContaining('Restart or remove node-3 first.') },
    });
    expect(machine.state.of(clusterMembers).get('node-4')).toBeUndefined();
  });

  it('is distinguished from a node that was never a member', async () => {
    const { changes } = aClusterWithASilentMember();
    await expect(changes.remove('node-4', context())).rejects.toMatchObject({ code: 'member-not-found' });
  });
});
