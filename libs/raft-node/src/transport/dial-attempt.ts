import type { LookupFunction, Socket } from 'node:net';
import { type Address, parseAddress } from './address';
import { checkCertificateDates } from './certificate-time';
import { DialledSession } from './dialled-session';
import type { FrameSocket } from './frame-socket';
import { DiallerHandshake, type HandshakeParty } from './handshake';
import type { ConnectionLane } from './hello';
import { openSocket, type TransportTls } from './network';
import type { OpenSockets } from './open-sockets';
import { ConnectionRejection } from './connection-rejection';
import { OwnClusterReplaced } from './replaced-cluster';
import { runHandshake } from './run-handshake';
import type { TransportCounters } from './transport-counters';
import type { TransportLimits } from './transport-limits';
import { PeerError, type PeerErrorCode, type ReplacementNotice } from './transport';

/** The dependencies shared by all outbound connections. */
export interface DialContext {
  readonly party: () => HandshakeParty;
  readonly limits: TransportLimits;
  readonly counters: TransportCounters;
  readonly tls: () => TransportTls | undefined;
  readonly lookup: LookupFunction | undefined;
  readonly sockets: OpenSockets;
  readonly onReplaced: (notice: ReplacementNotice) => void;
}

export interface DialTarget {
  readonly address: string;
  readonly lane: ConnectionLane;
  /** The ID of the node expected at this address, or null to accept any. */
  readonly expectedNodeId: string | null;
}

/** One attempt to connect, including the handshake. */
export class DialAttempt {
  /** Rejects with a PeerError: `unreachable` if no connection was established, or `refused` if the handshake failed. */
  readonly session: Promise<DialledSession>;
  private readonly socket: Socket;
  private readonly handshakeTimer: NodeJS.Timeout;
  private frameSocket: FrameSocket | null = null;
  private isConnected = false;
  private failureReason = 'the connection was closed';
  private resolve: (session: DialledSession) => void;
  private reject: (error: PeerError) => void;

  /** Throws a PeerError if the address is malformed. */
  constructor(
    private readonly context: DialContext,
    private readonly target: DialTarget,
  ) {
    const address = addressOf(target);
    this.session = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    this.handshakeTimer = setTimeout(() => this.onHandshakeTimeout(), context.limits.handshakeMs);
    const { tls, lookup } = context;
    this.socket = openSocket(address, tls(), lookup, () => this.onConnect());
    context.sockets.add(this.socket);
    this.socket.once('connect', () => (this.isConnected = true));
    this.socket.on('error', (error) => (this.failureReason = error.message));
    this.socket.on('close', () => this.onClose());
  }

  /** Also destroys the session, if it has already been established. */
  abort(): void {
    this.failureReason = 'closed by this node';
    this.frameSocket?.destroy(this.failureReason);
    this.socket.destroy();
  }

  private onConnect(): void {
    const { context, target, socket } = this;
    const handshake = new DiallerHandshake(context.party(), target.lane, target.expectedNodeId);
    this.frameSocket = runHandshake(socket, handshake, context.counters, target.address, {
      onAgreement: (frameSocket, agreement) => {
        clearTimeout(this.handshakeTimer);
        this.resolve(new DialledSession(frameSocket, agreement, context.limits, context.counters));
      },
      onFailure: (reason, rejection) => {
        if (rejection instanceof OwnClusterReplaced) context.onReplaced(rejection.notice);
        const cause = suggestCause(handshake, context.tls());
        this.fail('refused', rejection?.message ?? `${reason}, during the handshake: ${cause}`);
      },
    });
  }

  private onHandshakeTimeout(): void {
    const rejection = new ConnectionRejection('slow', `no handshake within ${this.context.limits.handshakeMs} ms`);
    if (this.frameSocket !== null) return this.frameSocket.reject(rejection);
    this.failureReason = rejection.message;
    this.socket.destroy();
  }

  private onClose(): void {
    if (this.frameSocket !== null) return;
    if (!this.isConnected) return this.fail('unreachable', this.failureReason);
    this.context.counters.recordRejection(new ConnectionRejection('tls', this.failureReason), this.target.address);
    this.fail('refused', this.failureReason);
  }

  private fail(code: PeerErrorCode, reason: string): void {
    clearTimeout(this.handshakeTimer);
    this.reject(new PeerError(code, `${this.target.address}: ${reason}`));
  }
}

/** The address may come from a peer, so it may be malformed. */
function addressOf({ address }: DialTarget): Address {
  try {
    return parseAddress(address);
  } catch (error) {
    throw new PeerError('unreachable', (error as RangeError).message);
  }
}

/** A peer checks the certificate before it sends its hello, and the cluster secret after that. */
function suggestCause({ hasReceivedHello }: DiallerHandshake, tls: TransportTls | undefined): string {
  if (hasReceivedHello) return 'the peer may have a different cluster secret';
  if (tls === undefined) return 'the peer may require mutual TLS, or be shutting down';
  const dateProblem = checkCertificateDates(tls.cert);
  if (dateProblem !== undefined) return `this node's certificate ${dateProblem}`;
  return "the peer may have rejected this node's certificate, and its log has the reason";
}
