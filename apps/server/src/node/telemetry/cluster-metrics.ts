import { Injectable } from '@nestjs/common';
import { ClockComparison } from '../cluster/clock-comparison';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { Metrics } from './metrics';

/** Metrics about the cluster's nodes, as this node sees them. */
@Injectable()
export class ClusterMetrics {
  constructor(
    private readonly metrics: Metrics,
    private readonly node: ConsensusNode,
    clocks: ClockComparison,
    network: PeerNetwork,
  ) {
    this.#registerIdentity(network);
    this.#registerVoters();
    this.#registerLag();
    metrics.counter(
      'raft_takeovers_total',
      'Elections that this node won because there was no leader, excluding leadership transfers.',
      () => (node.isStarted ? node.log.status().takeovers : 0),
    );
    metrics.gaugeBy(
      'clock_behind_seconds',
      "How far this node's clock is behind the most advanced clock in the cluster. Absent while no other node responds.",
      [],
      () => (clocks.behindMs === undefined ? [] : [[{}, clocks.behindMs / 1000]]),
    );
  }

  #registerIdentity(network: PeerNetwork): void {
    const { metrics, node } = this;
    metrics.gaugeBy(
      'cluster_info',
      "Always 1, with this node's cluster ID and release as labels. Absent until the node has opened its log.",
      ['cluster_id', 'version'],
      () => {
        const { clusterId, version } = network.identity;
        return clusterId === null ? [] : [[{ cluster_id: clusterId, version }, 1]];
      },
    );
    metrics.gauge('cluster_version', 'The feature level that all members support, as known to this node.', () =>
      node.isStarted ? node.machine.state.clusterVersion : undefined,
    );
  }

  #registerVoters(): void {
    const { metrics, node } = this;
    metrics.gauge('raft_voters', 'Number of voting nodes, as known to this node.', () =>
      node.isStarted ? node.log.status().voters.length : undefined,
    );
    metrics.gauge('raft_has_vote', '1 if this node is a voter, otherwise 0.', () => {
      if (!node.isStarted) return undefined;
      const { voters, nodeId } = node.log.status();
      return Number(voters.includes(nodeId));
    });
  }

  #registerLag(): void {
    const { metrics, node } = this;
    metrics.gaugeBy(
      'raft_peer_lag_entries',
      'Log entries that a peer has not confirmed as durable. Until a peer responds to a new leader, counts the ' +
        'entries since the election. Reported only by the leader.',
      ['member', 'role'],
      () => {
        if (!node.isStarted) return [];
        const { role, members } = node.log.status();
        if (role !== 'leader') return [];
        return members.map(({ nodeId, role: peerRole, missingEntries }) => [
          { member: nodeId, role: peerRole },
          missingEntries ?? 0,
        ]);
      },
    );
  }
}
