import {
  joinMethod,
  type JoinRequest,
  type JoinResponse,
  PeerError,
  type PeerIdentity,
  waitingMethod,
} from '@config-guardian/raft-node';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { isAddress } from '../../common/settings/cluster-settings';
import { problems } from '../../common/problems/problems';
import { Rejected } from '../../common/problems/rejected';
import { Readiness } from '../../common/readiness';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { clusterMembers } from './cluster-members.table';
import { announceMember } from './commands/announce-member.command';
import { PeerDirectory } from './peer-directory';

const requestTimeoutMs = 5_000;

/** Handles join requests. Any member can accept one, because knowing the cluster secret authorizes the node. */
@Injectable()
export class JoinHandler implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly readiness: Readiness,
    private readonly directory: PeerDirectory,
  ) {}

  onModuleInit(): void {
    this.network.on(joinMethod, (body, from) => this.#join(body as JoinRequest, from));
  }

  async #join(request: JoinRequest, from: PeerIdentity): Promise<JoinResponse> {
    const { nodeId, incarnation, raftAddress, apiAddress, role } = request;
    const isValid = nodeId === from.nodeId && incarnation && isAddress(raftAddress) && typeof apiAddress === 'string';
    if (!isValid || ![undefined, 'voter', 'learner'].includes(role))
      throw new PeerError('malformed', 'the join request does not identify the joining node');
    if (this.readiness.reason !== null) throw new PeerError('not-ready', this.readiness.reason);
    const { version, clusterVersion } = from;
    const memberRow = this.consensus.state.of(clusterMembers).get(nodeId);
    const isMember = memberRow?.incarnation === incarnation && memberRow.standing !== 'removed';
    if (!isMember || memberRow.raftAddress !== raftAddress) {
      await this.#requireReachable(request);
      await this.#recordMember({ nodeId, incarnation, raftAddress, apiAddress, role, version, clusterVersion });
    }
    return { clusterId: this.consensus.status().clusterId };
  }

  /**
   * Rejects a node that cannot be reached at its advertised address. Such a node would wait forever, and its node ID
   * could never be used again.
   */
  async #requireReachable({ nodeId, incarnation, raftAddress }: JoinRequest): Promise<void> {
    const reason = await this.network.requestAt<JoinRequest>(raftAddress, waitingMethod, {}, requestTimeoutMs).then(
      ({ from, response }) => (response.incarnation === incarnation ? undefined : `${from.nodeId} responded instead`),
      (error: Error) => error.message,
    );
    if (reason !== undefined)
      throw new PeerError(
        'unreachable',
        `the cluster cannot reach ${nodeId} at ${raftAddress}, the address from RAFT_ADVERTISE or RAFT_LISTEN (${reason})`,
      );
  }

  async #recordMember(member: JoinRequest & Pick<PeerIdentity, 'version' | 'clusterVersion'>): Promise<void> {
    try {
      await this.directory.ensureRecorded(member.nodeId);
      await this.consensus.executeAsSystem(announceMember, member);
    } catch (error) {
      if (!(error instanceof Rejected) || error.code === 'schema-changed') throw error;
      const { explanation } = problems[error.code];
      throw new PeerError(error.code, `${member.nodeId}: ${error.detail.detail ?? explanation}`);
    }
  }
}
