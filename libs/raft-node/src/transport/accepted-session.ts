import { memberId, type MemberId } from '@config-guardian/raft';
import { FRAME } from './frame';
import type { FrameSocket } from './frame-socket';
import type { Agreement } from './handshake';
import type { ConnectionLane } from './hello';
import { decodeMessage } from './message-codec';
import type { OutgoingFrame } from './outgoing-frame';
import { ConnectionRejection } from './connection-rejection';
import { responseFrame, controlFrame, failureFrame, readRequest } from './request-frames';
import { AuthenticatedConnection } from './authenticated-connection';
import type { TransportCounters } from './transport-counters';
import type { TransportLimits } from './transport-limits';
import type { PeerIdentity, TransportHandlers } from './transport';

/** An inbound connection. It receives the peer's messages and requests, and sends responses. */
export class AcceptedSession {
  private readonly connection: AuthenticatedConnection;
  private readonly peer: PeerIdentity;
  readonly from: MemberId;
  readonly lane: ConnectionLane;
  private readonly to: MemberId;
  private readonly acceptsMessages: boolean;
  private requestsInFlight = 0;
  private isRetired = false;

  constructor(
    socket: FrameSocket,
    agreement: Agreement,
    private readonly limits: TransportLimits,
    counters: TransportCounters,
    private readonly handlers: TransportHandlers,
    onClose: () => void,
  ) {
    this.peer = agreement.peer;
    this.from = memberId(agreement.peer.nodeId, agreement.peer.incarnation);
    this.to = memberId(agreement.local.nodeId, agreement.local.incarnation);
    this.lane = agreement.lane;
    this.acceptsMessages = agreement.isSameCluster && agreement.lane === 'messages';
    this.connection = new AuthenticatedConnection(socket, agreement, limits, counters, {
      onFrame: (type, payload) => this.onFrame(type, payload),
      onTick: () => undefined,
      onClose,
    });
  }

  /** Closes the connection once the requests in flight have been answered. The peer then reconnects. */
  retire(): void {
    this.isRetired = true;
    if (this.requestsInFlight === 0) this.connection.end('replaced');
  }

  end(reason: string): void {
    this.connection.end(reason);
  }

  destroy(reason: string): void {
    this.connection.destroy(reason);
  }

  private onFrame(type: number, payload: Buffer): void {
    switch (type) {
      case FRAME.message:
        if (!this.acceptsMessages)
          throw new ConnectionRejection('cluster', 'received a message on a connection that does not carry messages');
        return this.handlers.onMessage(decodeMessage(payload, this.from, this.to), this.peer);
      case FRAME.request:
        return this.handleRequest(readRequest(payload));
      case FRAME.ping:
        return this.connection.push(controlFrame(FRAME.pong));
      default:
        throw new ConnectionRejection('protocol', `unexpected frame type ${type} on an inbound connection`);
    }
  }

  private handleRequest({ id, method, body }: ReturnType<typeof readRequest>): void {
    if (this.requestsInFlight >= this.limits.maxRequestsInFlight) {
      this.connection.push(failureFrame(id, 'overloaded', 'too many requests in flight'));
      return;
    }
    this.requestsInFlight += 1;
    void this.buildResponse(id, method, body).then((frame) => {
      this.requestsInFlight -= 1;
      this.connection.push(frame);
      if (this.isRetired) this.retire();
    });
  }

  private async buildResponse(id: number, method: string, body: Buffer): Promise<OutgoingFrame> {
    try {
      const frame = responseFrame(id, await this.handlers.onRequest(method, body, this.peer));
      if (frame.maxBytes <= this.limits.maxFrameBytes) return frame;
      return failureFrame(id, 'too-large', `the response of ${frame.maxBytes} bytes is too large`);
    } catch (error) {
      return failureFrame(id, codeOf(error), error instanceof Error ? error.message : String(error));
    }
  }
}

function codeOf(error: unknown): string {
  const code = (error as { code?: unknown } | null)?.code;
  return typeof code === 'string' ? code : 'failed';
}
