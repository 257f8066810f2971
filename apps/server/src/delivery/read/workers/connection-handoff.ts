import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';

/** Sent along with a socket over the Node.js IPC channel, the only channel that can carry a socket. */
export interface HandoffMessage {
  /** The ID of the handoff, which the worker sends back to confirm receipt. */
  readonly connection: number;
}

/**
 * A connection being handed to a worker. The node keeps it open until the worker confirms receipt. If the worker dies
 * first, the connection is closed, like the worker's other connections.
 */
export class ConnectionHandoff {
  #pendingConnection: Socket | undefined;
  #id = 0;

  constructor(private readonly worker: Pick<ChildProcess, 'send'>) {}

  get isPending(): boolean {
    return this.#pendingConnection !== undefined;
  }

  send(connection: Socket): void {
    const id = ++this.#id;
    // If the client has already disconnected, the worker will notice.
    connection.on('error', () => undefined);
    // Detach the socket from its server. Otherwise both processes would track which connections came from that server.
    Object.assign(connection, { server: null });
    this.#pendingConnection = connection;
    const message: HandoffMessage = { connection: id };
    // Errors can be ignored: the worker has exited, or will be killed for not responding.
    this.worker.send(message, connection, { keepOpen: true }, () => undefined);
  }

  /** Called when the worker confirms receipt. Closes only the node's handle: the worker keeps its own. */
  onReceived(id: number): void {
    if (id === this.#id) this.end();
  }

  end(): void {
    this.#pendingConnection?.destroy();
    this.#pendingConnection = undefined;
  }
}
