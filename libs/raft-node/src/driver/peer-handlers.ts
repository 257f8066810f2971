import { memberId, type Message } from '@config-guardian/raft';
import { PeerError, type PeerIdentity, type TransportHandlers } from '../transport/transport';
import { asPeerError, decodeRequest } from './leader-requests';
import type { RunningMember } from './running-member';

const emptyResponse = new Uint8Array(0);

/**
 * Handles messages and requests from peers. The transport has already authenticated them, so this checks only
 * membership.
 */
export class PeerHandlers<Result> implements TransportHandlers {
  constructor(
    private readonly clusterId: string,
    private readonly getRunningMember: () => RunningMember<Result> | undefined,
    private readonly onMessageBeforeStart: (nodeId: string) => void,
  ) {}

  /**
   * A peer may send messages only in its own name. The core decides whether it is a member, because this node may not
   * have the latest configuration.
   */
  readonly onMessage = (message: Message, from: PeerIdentity): void => {
    if (from.clusterId !== this.clusterId || message.from !== memberId(from.nodeId, from.incarnation)) return;
    const running = this.getRunningMember();
    if (running === undefined) this.onMessageBeforeStart(from.nodeId);
    else running.receive(message);
  };

  readonly onRequest = async (method: string, body: Uint8Array, from: PeerIdentity): Promise<Uint8Array> => {
    const running = this.getRunningMember();
    if (running === undefined) throw new PeerError('not-leader', 'This node is starting.');
    const member = memberId(from.nodeId, from.incarnation);
    if (from.clusterId !== this.clusterId || !running.isMember(member)) {
      throw new PeerError('not-a-member', `${member} is not a member of this cluster.`);
    }
    switch (method) {
      case 'propose':
        return running.proposer.acceptForwarded(body);
      case 'change-membership':
      case 'transfer-leadership': {
        const { request, timeoutMs } = decodeRequest(method, body);
        await running.serve(request, running.now() + timeoutMs).catch((error: unknown) => {
          throw asPeerError(error);
        });
        return emptyResponse;
      }
      default:
        if (method.startsWith('snapshot/')) return running.snapshotTransfers.serve(method, body, member);
        throw new PeerError('unknown-method', `This node does not support ${method}.`);
    }
  };

  readonly onUnreachable = (nodeId: string): void => this.getRunningMember()?.reportUnreachable(nodeId);

  readonly onPeer = (): void => undefined;
}
