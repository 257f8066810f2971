import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:tls';
import { type Address, formatAddress } from './address';
import type { FrameSocket } from './frame-socket';
import { AcceptorHandshake, type Agreement, type HandshakeParty } from './handshake';
import { SOCKET_OPTIONS, tlsServerOptions, type TransportTls } from './network';
import type { OpenSockets } from './open-sockets';
import { ConnectionRejection } from './connection-rejection';
import { OwnClusterReplaced } from './replaced-cluster';
import { runHandshake } from './run-handshake';
import { describeAcceptFailure } from './tls-failure';
import type { PeerIdentity, ReplacementNotice } from './transport';
import type { TransportCounters } from './transport-counters';
import type { TransportLimits } from './transport-limits';

export interface ListenerContext {
  readonly party: () => HandshakeParty;
  readonly limits: TransportLimits;
  readonly counters: TransportCounters;
  readonly tls: TransportTls | undefined;
  readonly sockets: OpenSockets;
  readonly onHandshakeComplete: (socket: FrameSocket, agreement: Agreement) => void;
  readonly onForeignPeer: (peer: PeerIdentity) => void;
  readonly onReplaced: (notice: ReplacementNotice) => void;
}

/** An inbound connection that has not completed its handshake. */
interface PendingConnection {
  readonly socket: Socket;
  readonly handshakeTimer: NodeJS.Timeout;
  frameSocket?: FrameSocket;
}

/** Accepts connections and runs the handshake on them. */
export class Listener {
  private readonly server: Server;
  private readonly tlsServer: TlsServer | null;
  /** Keyed by remote address and port, oldest first. */
  private readonly pending = new Map<string, PendingConnection>();

  constructor(private readonly context: ListenerContext) {
    const { tls, limits, counters } = context;
    this.server = createServer(SOCKET_OPTIONS, (socket) => this.accept(socket));
    this.tlsServer = tls === undefined ? null : createTlsServer(tlsServerOptions(tls, limits.handshakeMs));
    this.tlsServer?.on('secureConnection', (socket) => this.startHandshake(socket));
    this.tlsServer?.on('tlsClientError', (error, socket) => {
      const rejection = new ConnectionRejection('tls', describeAcceptFailure(error, socket));
      counters.recordRejection(rejection, remoteNameOf(socket));
    });
  }

  async listen({ host, port }: Address): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.server.once('error', reject);
      this.server.listen({ host, port }, () => {
        this.server.off('error', reject);
        resolve();
      });
    });
    // Usually caused by too many open files. Existing connections are unaffected.
    this.server.on('error', (error) =>
      this.context.counters.log('warn', `Cannot accept connections: ${error.message}.`),
    );
  }

  setTls(tls: TransportTls): void {
    this.tlsServer?.setSecureContext(tlsServerOptions(tls, this.context.limits.handshakeMs));
  }

  get address(): string {
    const { address, port } = this.server.address() as AddressInfo;
    return formatAddress(address, port);
  }

  async close(): Promise<void> {
    for (const { socket, handshakeTimer } of this.pending.values()) {
      clearTimeout(handshakeTimer);
      socket.destroy();
    }
    if (this.server.listening) await new Promise((resolve) => this.server.close(resolve));
  }

  private accept(socket: Socket): void {
    const remoteName = remoteNameOf(socket);
    const { handshakeMs, maxPendingHandshakes } = this.context.limits;
    if (this.pending.size >= maxPendingHandshakes) this.evictOldest();
    const handshakeTimer = setTimeout(() => {
      this.reject(remoteName, new ConnectionRejection('slow', `no handshake within ${handshakeMs} ms`));
    }, handshakeMs);
    this.pending.set(remoteName, { socket, handshakeTimer });
    this.context.sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => this.removePending(remoteName));
    if (this.tlsServer === null) this.startHandshake(socket);
    else this.tlsServer.emit('connection', socket);
  }

  private startHandshake(socket: Socket): void {
    const remoteName = remoteNameOf(socket);
    const connection = this.pending.get(remoteName);
    if (connection === undefined) return void socket.destroy();
    const { counters, party, onHandshakeComplete, onForeignPeer, onReplaced } = this.context;
    connection.frameSocket = runHandshake(socket, new AcceptorHandshake(party()), counters, remoteName, {
      onAgreement: (frameSocket, agreement) => {
        this.removePending(remoteName);
        onHandshakeComplete(frameSocket, agreement);
      },
      onFailure: (_reason, rejection) => {
        this.removePending(remoteName);
        if (rejection?.foreignPeer) onForeignPeer(rejection.foreignPeer);
        if (rejection instanceof OwnClusterReplaced) onReplaced(rejection.notice);
      },
    });
  }

  /**
   * Closes the oldest pending connection. A real peer completes its handshake within milliseconds, so the oldest
   * connection is the least likely to be a real peer.
   */
  private evictOldest(): void {
    for (const remoteName of this.pending.keys()) {
      return this.reject(
        remoteName,
        new ConnectionRejection('crowded', 'too many connections are waiting for a handshake'),
      );
    }
  }

  private reject(remoteName: string, rejection: ConnectionRejection): void {
    const connection = this.pending.get(remoteName);
    this.removePending(remoteName);
    if (connection?.frameSocket !== undefined) connection.frameSocket.reject(rejection);
    else this.context.counters.recordRejection(rejection, remoteName);
    connection?.socket.destroy();
  }

  private removePending(remoteName: string): void {
    clearTimeout(this.pending.get(remoteName)?.handshakeTimer);
    this.pending.delete(remoteName);
  }
}

function remoteNameOf({ remoteAddress, remotePort }: Socket): string {
  return remoteAddress === undefined ? 'a closed socket' : formatAddress(remoteAddress, remotePort ?? 0);
}
