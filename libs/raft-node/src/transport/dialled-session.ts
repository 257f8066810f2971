import { memberId, type MemberId, type Message } from '@config-guardian/raft';
import { FRAME } from './frame';
import type { FrameSocket } from './frame-socket';
import type { Agreement } from './handshake';
import { messageFrame } from './message-codec';
import { PendingRequests } from './pending-requests';
import { ConnectionRejection } from './connection-rejection';
import { controlFrame, readResponse, readFailure, requestFrame } from './request-frames';
import { AuthenticatedConnection } from './authenticated-connection';
import type { TransportCounters } from './transport-counters';
import type { TransportLimits } from './transport-limits';
import { PeerError, type PeerIdentity } from './transport';

/** An outbound connection. It sends this node's messages and requests, and receives responses. */
export class DialledSession {
  readonly peer: PeerIdentity;
  onClose: (reason: string) => void = () => undefined;
  /** Called when there has been no request for `idleMs`. */
  onIdle: () => void = () => undefined;
  private readonly connection: AuthenticatedConnection;
  private readonly pending = new PendingRequests();
  private readonly from: MemberId;
  private readonly to: MemberId;
  private readonly isSameCluster: boolean;
  private isRetired = false;
  private idleTicks = 0;

  constructor(
    socket: FrameSocket,
    agreement: Agreement,
    private readonly limits: TransportLimits,
    counters: TransportCounters,
  ) {
    this.peer = agreement.peer;
    this.from = memberId(agreement.local.nodeId, agreement.local.incarnation);
    this.to = memberId(agreement.peer.nodeId, agreement.peer.incarnation);
    this.isSameCluster = agreement.isSameCluster;
    this.connection = new AuthenticatedConnection(socket, agreement, limits, counters, {
      onFrame: (type, payload) => this.onFrame(type, payload),
      onTick: () => this.tick(),
      onClose: (reason) => this.finish(reason),
    });
  }

  /**
   * Returns false if the message was dropped, because the queue is full or its sender and recipient do not match the
   * handshake.
   */
  send(message: Message): boolean {
    if (!this.isSameCluster || message.from !== this.from || message.to !== this.to) return false;
    const frame = messageFrame(message);
    if (frame.maxBytes > this.limits.maxFrameBytes || !this.connection.hasRoomFor(frame)) return false;
    this.connection.push(frame);
    return true;
  }

  request(method: string, body: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const frameForSizeCheck = requestFrame(0, method, body);
    if (frameForSizeCheck.maxBytes > this.limits.maxFrameBytes) {
      return rejectRequest('too-large', `the request of ${body.byteLength} bytes is too large`);
    }
    if (this.pending.size >= this.limits.maxRequestsInFlight || !this.connection.hasRoomFor(frameForSizeCheck)) {
      return rejectRequest('unreachable', 'too many requests in flight');
    }
    this.idleTicks = 0;
    const { frame, response } = this.pending.add(
      (id) => requestFrame(id, method, body),
      timeoutMs,
      () => this.endWhenRetired(),
    );
    this.connection.push(frame);
    return response;
  }

  /** Closes the connection once all requests have been answered. The caller must not send new ones. */
  retire(): void {
    this.isRetired = true;
    this.endWhenRetired();
  }

  end(reason: string): void {
    this.connection.end(reason);
  }

  destroy(reason: string): void {
    this.connection.destroy(reason);
  }

  private onFrame(type: number, payload: Buffer): void {
    if (type === FRAME.answer) {
      const { id, body } = readResponse(payload);
      this.pending.onResponse(id, body);
    } else if (type === FRAME.failure) {
      const { id, code, message } = readFailure(payload);
      this.pending.onFailure(id, new PeerError(code, message));
    } else if (type !== FRAME.pong) {
      throw new ConnectionRejection('protocol', `unexpected frame type ${type} on an outbound connection`);
    }
  }

  private tick(): void {
    this.connection.push(controlFrame(FRAME.ping));
    this.idleTicks = this.pending.size > 0 ? 0 : this.idleTicks + 1;
    if (this.idleTicks * this.limits.pingMs >= this.limits.idleMs) this.onIdle();
  }

  private endWhenRetired(): void {
    if (this.isRetired && this.pending.size === 0) this.connection.end('replaced');
  }

  private finish(reason: string): void {
    this.pending.onConnectionClose(reason);
    this.onClose(reason);
  }
}

function rejectRequest(code: string, message: string): Promise<never> {
  return Promise.reject(new PeerError(code, message));
}
