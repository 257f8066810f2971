import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';

/** Sent along with a socket over Node's IPC channel, the only channel that can carry one. */
export interface HandoffMessage {
  readonly connection: number;
}

/**
 * A connection being handed to a worker. The node keeps it open until the worker confirms receipt. If the worker dies
 * first, the connection is closed, like the worker's other connections.
 */
export class ConnectionHandoff {
  #sent: Socket | undefined;
  #id = 0;

  constructor(private readonly worker: Pick<ChildProcess, 'send'>) {}

  get isPending(): boolean {
    return this.#sent !== undefined;
  }

  send(connection: Socket): void {
    const id = ++this.#id;
    // If the client has already disconnected, the worker will notice.
    connection.on('error', () => undefined);
    // Otherwise both processes would track which connections came from this server.
    Object.assign(connection, { server: null });
    this.#sent = connection;
    const message: HandoffMessage = { connection: id };
    // Errors can be ignored: the worker has exited, or will be killed for not responding.
    this.worker.send(message, connection, { keepOpen: true }, () => undefined);
  }

  /** Closes only the node's handle. The worker keeps its own. */
  onTaken(id: number): void {
    if (id === this.#id) this.end();
  }

  end(): void {
    this.#sent?.destroy();
    this.#sent = undefined;
  }
}
