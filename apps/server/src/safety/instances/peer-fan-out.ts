import { memberId } from '@config-guardian/raft-node';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import type { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import type { DepartedReplicas } from './departed-replicas';
import type { StoppedNodes } from './stopped-nodes';

const peerTimeoutMs = 2_000;

/** Sends one request to all other nodes in parallel. A node that fails or times out is reported as unreachable. */
export class PeerFanOut {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly stoppedNodes: StoppedNodes,
    private readonly departedReplicas: DepartedReplicas,
  ) {}

  /** Like `broadcast`, but `unreachable` names the nodes that may have instances and have not responded. */
  async request<PeerResponse>(method: string, body: object) {
    const departed = this.departedReplicas.missingFrom(this.consensus.status().members);
    const { responses, unreachable } = await this.broadcast<PeerResponse>(method, body);
    const reachable = responses.map(([nodeId]) => nodeId);
    return {
      responses,
      unreachable: [...(await this.stoppedNodes.omitFrom(unreachable, reachable)), ...departed].sort(),
    };
  }

  /** Sends the request to all other nodes. Returns their responses by node ID, and the IDs of the nodes that failed. */
  async broadcast<PeerResponse>(
    method: string,
    body: object,
  ): Promise<{ readonly responses: readonly (readonly [string, PeerResponse])[]; readonly unreachable: string[] }> {
    const { nodeId, incarnation } = this.network.identity;
    const peers = this.consensus.status().members.filter(({ member }) => member !== memberId(nodeId, incarnation));
    const responses: [string, PeerResponse][] = [];
    const unreachable: string[] = [];
    await Promise.all(
      peers.map(async ({ nodeId: peerId }) => {
        try {
          responses.push([peerId, await this.network.request<PeerResponse>(peerId, method, body, peerTimeoutMs)]);
        } catch {
          unreachable.push(peerId);
        }
      }),
    );
    return { responses, unreachable: unreachable.sort() };
  }
}
