import type { LookupFunction, Socket } from 'node:net';
import type { Address } from './address';
import { parseAddress } from './address';
import { untimelyCertificate } from './certificate-time';
import { DialledSession } from './dialled-session';
import type { FrameSocket } from './frame-socket';
import type { Party } from './handshake';
import { DiallerHandshake } from './handshake';
import type { ConnectionLane } from './hello';
import type { TransportTls } from './network';
import { openSocket } from './network';
import type { OpenSockets } from './open-sockets';
import { Refusal } from './refusal';
import { shakeHands } from './shaking-hands';
import type { TransportCounters } from './transport-counters';
import type { TransportLimits } from './transport-limits';
import type { PeerErrorCode } from './transport';
import { PeerError } from './transport';

/** The dependencies shared by all outbound connections. */
export interface DiallingContext {
  readonly party: () => Party;
  readonly limits: TransportLimits;
  readonly counters: TransportCounters;
  readonly tls: () => TransportTls | undefined;
  readonly lookup: LookupFunction | undefined;
  readonly sockets: OpenSockets;
}

export interface Target {
  readonly address: string;
  readonly lane: ConnectionLane;
  /** The ID of the node expected at this address, or null to accept any. */
  readonly expected: string | null;
}

/** One attempt to connect, including the handshake. */
export class Dialling {
  /** Rejects with a PeerError: `unreachable` if no connection was established, or `refused` if the handshake failed. */
  readonly session: Promise<DialledSession>;
  private readonly socket: Socket;
  private readonly deadline: NodeJS.Timeout;
  private frames: FrameSocket | null = null;
  private reached = false;
  private failure = 'the connection was closed';
  private resolve: (session: DialledSession) => void;
  private reject: (error: PeerError) => void;

  /** Throws a PeerError if the address is malformed. */
  constructor(
    private readonly context: DiallingContext,
    private readonly target: Target,
  ) {
    const address = addressOf(target);
    this.session = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    this.deadline = setTimeout(() => this.tooSlow(), context.limits.handshakeMs);
    const { tls, lookup } = context;
    this.socket = openSocket(address, tls(), lookup, () => this.onConnect());
    context.sockets.add(this.socket);
    this.socket.once('connect', () => (this.reached = true));
    this.socket.on('error', (error) => (this.failure = error.message));
    this.socket.on('close', () => this.onClose());
  }

  /** Also destroys the session, if it has already been established. */
  abort(): void {
    this.failure = 'closed by this node';
    this.frames?.destroy(this.failure);
    this.socket.destroy();
  }

  private onConnect(): void {
    const { context, target, socket } = this;
    const handshake = new DiallerHandshake(context.party(), target.lane, target.expected);
    this.frames = shakeHands(socket, handshake, context.counters, target.address, {
      onAgreement: (through, agreement) => {
        clearTimeout(this.deadline);
        this.resolve(new DialledSession(through, agreement, context.limits, context.counters));
      },
      onFailure: (reason, refusal) => this.fail('refused', refusal?.message ?? duringHandshake(reason, context.tls())),
    });
  }

  private tooSlow(): void {
    const refusal = new Refusal('slow', `no handshake within ${this.context.limits.handshakeMs} ms`);
    if (this.frames !== null) return this.frames.refuse(refusal);
    this.failure = refusal.message;
    this.socket.destroy();
  }

  private onClose(): void {
    if (this.frames !== null) return;
    if (!this.reached) return this.fail('unreachable', this.failure);
    this.context.counters.refuse(new Refusal('tls', this.failure), this.target.address);
    this.fail('refused', this.failure);
  }

  private fail(code: PeerErrorCode, reason: string): void {
    clearTimeout(this.deadline);
    this.reject(new PeerError(code, `${this.target.address}: ${reason}`));
  }
}

/** The address may come from a peer, so it may be malformed. */
function addressOf({ address }: Target): Address {
  try {
    return parseAddress(address);
  } catch (error) {
    throw new PeerError('unreachable', (error as RangeError).message);
  }
}

function duringHandshake(reason: string, tls: TransportTls | undefined): string {
  const untimely = tls && untimelyCertificate(tls.cert);
  const cause = untimely
    ? `this node's certificate ${untimely}`
    : 'the peer may have a different cluster secret, or require a certificate';
  return `${reason}, during the handshake: ${cause}`;
}
