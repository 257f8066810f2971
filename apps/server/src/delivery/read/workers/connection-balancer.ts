import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { tolerateAcceptErrors } from '../../../common/http/server/server-limits';

/** A process that accepts connections and serves their requests. */
export interface Backend {
  readonly isListening: boolean;
  /** A connection was handed over, but the worker has not confirmed it yet. */
  readonly hasPendingHandoff: boolean;
  accept(connection: Socket): void;
}

/** Matches the default listen backlog of Node.js. */
const maxBacklog = 511;

/**
 * Listens on the port and hands each connection, unread, to the backends in round-robin order. A backend gets one
 * connection at a time, so a hung backend delays at most one client. If the workers shared the listening socket, the
 * kernel would give most of a burst to a single process. `node:cluster` also uses round-robin, but leaks a connection
 * if its worker dies before confirming it.
 */
export class ConnectionBalancer {
  readonly #server = createServer({ pauseOnConnect: true, noDelay: true }, (connection) => {
    if (this.#queue.length >= maxBacklog) connection.destroy();
    else this.#queue.push(connection);
    this.assign();
  });
  readonly #queue: Socket[] = [];
  #lastPosition = 0;

  constructor(private readonly backends: readonly Backend[]) {}

  /** Resolves with the bound port, or rejects if it cannot be bound. */
  async listen(port: number, host: string, log: Parameters<typeof tolerateAcceptErrors>[1]): Promise<number> {
    tolerateAcceptErrors(this.#server, log);
    await once(this.#server.listen(port, host), 'listening');
    return (this.#server.address() as AddressInfo).port;
  }

  /** Assigns queued connections. Call it when a backend confirms a connection, starts listening, or exits. */
  assign(): void {
    while (this.#queue.length > 0) {
      const backend = this.#nextBackend();
      const connection = backend && this.#queue.shift();
      if (!backend || !connection) break;
      backend.accept(connection);
    }
    if (!this.backends.some(({ isListening }) => isListening)) this.#closeQueued();
  }

  /** Stops accepting connections. */
  close(): void {
    if (this.#server.listening) this.#server.close();
    this.#closeQueued();
  }

  #nextBackend(): Backend | undefined {
    const { backends } = this;
    for (let n = 1; n <= backends.length; n++) {
      const position = (this.#lastPosition + n) % backends.length;
      const backend = backends[position];
      if (!backend?.isListening || backend.hasPendingHandoff) continue;
      this.#lastPosition = position;
      return backend;
    }
    return undefined;
  }

  #closeQueued(): void {
    for (const connection of this.#queue.splice(0)) connection.destroy();
  }
}
