import { createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { Server as TlsServer } from 'node:tls';
import type { Address } from './address';
import { formatAddress } from './address';
import type { FrameSocket } from './frame-socket';
import type { Agreement, Party } from './handshake';
import { AcceptorHandshake } from './handshake';
import type { TransportTls } from './network';
import { SOCKET_OPTIONS, tlsServerOptions } from './network';
import type { OpenSockets } from './open-sockets';
import { ConnectionRejection } from './connection-rejection';
import { runHandshake } from './run-handshake';
import type { PeerIdentity } from './transport';
import type { TransportCounters } from './transport-counters';
import type { TransportLimits } from './transport-limits';

export interface ListenerContext {
  readonly party: () => Party;
  readonly limits: TransportLimits;
  readonly counters: TransportCounters;
  readonly tls: TransportTls | undefined;
  readonly sockets: OpenSockets;
  readonly onAgreed: (socket: FrameSocket, agreement: Agreement) => void;
  readonly onForeignPeer: (peer: PeerIdentity) => void;
}

/** An inbound connection that has not completed its handshake. */
interface PendingConnection {
  readonly socket: Socket;
  readonly deadline: NodeJS.Timeout;
  frames?: FrameSocket;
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
    this.tlsServer?.on('secureConnection', (socket) => this.begin(socket));
    this.tlsServer?.on('tlsClientError', ({ message }, socket) => {
      counters.recordRejection(new ConnectionRejection('tls', message), remoteNameOf(socket));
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
    for (const { socket, deadline } of this.pending.values()) {
      clearTimeout(deadline);
      socket.destroy();
    }
    if (this.server.listening) await new Promise((resolve) => this.server.close(resolve));
  }

  private accept(socket: Socket): void {
    const name = remoteNameOf(socket);
    const { handshakeMs, unauthenticated } = this.context.limits;
    if (this.pending.size >= unauthenticated) this.evictOldest();
    const deadline = setTimeout(() => {
      this.reject(name, new ConnectionRejection('slow', `no handshake within ${handshakeMs} ms`));
    }, handshakeMs);
    this.pending.set(name, { socket, deadline });
    this.context.sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => this.removePending(name));
    if (this.tlsServer === null) this.begin(socket);
    else this.tlsServer.emit('connection', socket);
  }

  private begin(socket: Socket): void {
    const name = remoteNameOf(socket);
    const connection = this.pending.get(name);
    if (connection === undefined) return void socket.destroy();
    const { counters, party, onAgreed, onForeignPeer } = this.context;
    connection.frames = runHandshake(socket, new AcceptorHandshake(party()), counters, name, {
      onAgreement: (frames, agreement) => {
        this.removePending(name);
        onAgreed(frames, agreement);
      },
      onFailure: (_reason, rejection) => {
        this.removePending(name);
        if (rejection?.foreignPeer) onForeignPeer(rejection.foreignPeer);
      },
    });
  }

  /**
   * Closes the oldest pending connection. A real peer needs only milliseconds, so the oldest is the least likely to be
   * one.
   */
  private evictOldest(): void {
    for (const name of this.pending.keys()) {
      return this.reject(name, new ConnectionRejection('crowded', 'too many connections are waiting for a handshake'));
    }
  }

  private reject(name: string, rejection: ConnectionRejection): void {
    const connection = this.pending.get(name);
    this.removePending(name);
    if (connection?.frames !== undefined) connection.frames.reject(rejection);
    else this.context.counters.recordRejection(rejection, name);
    connection?.socket.destroy();
  }

  private removePending(name: string): void {
    clearTimeout(this.pending.get(name)?.deadline);
    this.pending.delete(name);
  }
}

function remoteNameOf({ remoteAddress, remotePort }: Socket): string {
  return remoteAddress === undefined ? 'a closed socket' : formatAddress(remoteAddress, remotePort ?? 0);
}
