import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { freePort } from '../common/free-port';

/**
 * A proxy between a node and its database socket. Close it to simulate an outage, or pause it to simulate an
 * unresponsive database.
 */
export class TcpProxy {
  readonly #sockets = new Set<Socket>();
  readonly #server: Server;
  #isPaused = false;
  #port = 0;

  private constructor(
    private readonly user: string,
    private readonly database: string,
    private readonly socketPath: string,
  ) {
    this.#server = createServer((downstream) => this.#forward(downstream));
  }

  static async inFrontOf(databaseUrl: string): Promise<TcpProxy> {
    const [, user = '', database = '', query] = /^postgresql:\/\/([^@]*)@\/([^?]*)\?(.*)$/.exec(databaseUrl) ?? [];
    const params = new URLSearchParams(query);
    const proxy = new TcpProxy(user, database, `${params.get('host')}/.s.PGSQL.${params.get('port')}`);
    await proxy.open();
    return proxy;
  }

  get url(): string {
    return `postgresql://${this.user}@127.0.0.1:${this.#port}/${this.database}`;
  }

  async open(): Promise<void> {
    // Avoid an ephemeral port: an outgoing connection could take it while the proxy is closed.
    this.#port ||= await freePort();
    this.#server.listen(this.#port, '127.0.0.1');
    await once(this.#server, 'listening');
  }

  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    for (const socket of this.#sockets) socket.destroy();
    await closed;
  }

  pause(): void {
    this.#isPaused = true;
    for (const socket of this.#sockets) socket.pause();
  }

  resume(): void {
    this.#isPaused = false;
    for (const socket of this.#sockets) socket.resume();
  }

  #forward(downstream: Socket): void {
    // Drop a connection that arrives during `close`, which would otherwise wait for it.
    if (!this.#server.listening) return void downstream.destroy();
    const upstream = connect(this.socketPath);
    for (const [socket, other] of [
      [downstream, upstream],
      [upstream, downstream],
    ] as const) {
      this.#sockets.add(socket);
      socket.on('data', (chunk) => other.write(chunk));
      socket.on('error', () => other.destroy());
      socket.on('close', () => {
        this.#sockets.delete(socket);
        other.destroy();
      });
      if (this.#isPaused) socket.pause();
    }
  }
}
