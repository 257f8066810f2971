import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import type { CountedRequests } from './counted-requests';
import { parseMessage } from './counter-message';

const maxLineLength = 4_096;

/**
 * Receives the messages of one start of the service. Each process has one connection, which closes when it ends.
 * Workers may run as another user, so everyone can connect, and only a token identifies the service.
 */
export class CounterSocket {
  readonly path: string;
  readonly token = randomBytes(16).toString('hex');
  readonly #connections = new Set<Socket>();
  #server: Server;

  /** Throws if it cannot listen. */
  constructor(
    readonly directory: string,
    private readonly counts: Pick<CountedRequests, 'onMessage' | 'onGone'>,
  ) {
    this.path = join(directory, `${randomBytes(6).toString('hex')}.sock`);
    this.#server = this.#listen();
  }

  /** Listens again if the socket's file has been removed, so that new workers can still connect. */
  repair(): void {
    if (existsSync(this.path)) return;
    this.#server.close();
    this.#server = this.#listen();
  }

  close(): void {
    this.#server.close();
    for (const connection of this.#connections) connection.destroy();
  }

  #listen(): Server {
    const server = createServer((connection) => this.#receive(connection)).on('error', () => undefined);
    // A Unix socket is bound synchronously, although an error is emitted later.
    server.listen({ path: this.path, readableAll: true, writableAll: true, exclusive: true });
    if (!server.listening) throw new Error(`cannot listen on ${this.path}`);
    return server;
  }

  #receive(connection: Socket): void {
    this.#connections.add(connection);
    let incompleteLine = '';
    connection.setEncoding('utf8').on('data', (text: string) => {
      const lines = (incompleteLine + text).split('\n');
      incompleteLine = lines.pop()?.slice(0, maxLineLength) ?? '';
      const messages = lines.flatMap((line) => (line && parseMessage(line, this.token)) || []);
      for (const message of messages) this.counts.onMessage(connection, message);
    });
    connection.on('error', () => undefined);
    connection.on('close', () => {
      this.#connections.delete(connection);
      this.counts.onGone(connection);
    });
  }
}
