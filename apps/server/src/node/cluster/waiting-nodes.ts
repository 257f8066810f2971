import {
  invitedMethod,
  type JoinRequest,
  PeerError,
  type PeerIdentity,
  waitingMethod,
} from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { reject } from '../../common/problems/rejected';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import type { AddMemberDto } from './cluster.dto';
import type { MemberIdentity, JoiningNode } from './member.rules';

const requestTimeoutMs = 5_000;

/** Contacts a node that is waiting to join, using the details that an administrator entered. */
@Injectable()
export class WaitingNodes {
  constructor(
    private readonly network: PeerNetwork,
    private readonly logger: PinoLogger,
  ) {}

  /** Returns the node at the address. Rejects if it has a different ID or belongs to another cluster. */
  async find({ id, raftAddress, apiAddress }: AddMemberDto): Promise<JoiningNode> {
    if (!this.network.transport)
      reject('node-not-joinable', 'This node was started without CLUSTER_SECRET, so other nodes cannot connect to it.');
    const { from, incarnation, role } = await this.#identify(raftAddress);
    if (from.nodeId !== id) reject('node-not-joinable', `The node at ${raftAddress} is ${from.nodeId}, not ${id}.`);
    const { version, clusterVersion } = from;
    return { nodeId: id, incarnation, raftAddress, apiAddress, ...(role && { role }), version, clusterVersion };
  }

  /** Notifies the node that it was added. If this fails, the node finds out with its next join request. */
  async invite({ nodeId, raftAddress }: MemberIdentity): Promise<void> {
    const { clusterId } = this.network.identity;
    try {
      await this.network.requestAt(raftAddress, invitedMethod, { clusterId }, requestTimeoutMs);
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      if (error.code !== 'formed') this.logger.warn(`could not notify ${nodeId} that it was added: ${error.message}`);
    }
  }

  /**
   * A waiting node reports its incarnation in the response. A node that has already joined reports it in the handshake.
   */
  async #identify(
    address: string,
  ): Promise<{ readonly from: PeerIdentity } & Pick<JoiningNode, 'incarnation' | 'role'>> {
    const { clusterId } = this.network.identity;
    try {
      const { from, response } = await this.network.requestAt<JoinRequest>(
        address,
        waitingMethod,
        {},
        requestTimeoutMs,
      );
      return { from, incarnation: response.incarnation, role: response.role };
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      if (error.code !== 'formed') return reject('node-not-joinable', `No waiting node responded: ${error.message}.`);
    }
    const { from } = await this.network.requestAt(address, 'cluster/standing', {}, requestTimeoutMs);
    if (from.clusterId !== clusterId) reject('node-not-joinable', `The node at ${address} belongs to another cluster.`);
    return { from, incarnation: from.incarnation };
  }
}
