import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { Stream } from './stream';

/** `forward`: bytes sent by the connecting node. `backward`: bytes that it receives on the same connection. */
export type Direction = 'forward' | 'backward';
export const directions: readonly Direction[] = ['forward', 'backward'];

interface Target {
  readonly host: string;
  readonly port: number;
}

function parseTarget(address: string): Target {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
}

/**
 * A TCP proxy for connections from one node to another. A cut silently drops bytes in one or both directions, like a
 * broken network. Connections that lost bytes cannot continue, so they are reset when the link is healed.
 */
export class LinkProxy {
  readonly #connections = new Set<Connection>();
  readonly #cut = new Set<Direction>();
  readonly #delayMs = { forward: 0, backward: 0 };
  readonly #server: Server;

  private constructor(private target: Target) {
    // Half-open connections are forwarded as they are.
    this.#server = createServer({ allowHalfOpen: true, noDelay: true }, (near) => this.#accept(near));
  }

  static async to(target: string): Promise<LinkProxy> {
    const proxy = new LinkProxy(parseTarget(target));
    proxy.#server.listen(0, '127.0.0.1');
    await once(proxy.#server, 'listening');
    return proxy;
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  get connections(): number {
    return this.#connections.size;
  }

  /** Redirects new connections to this target. Existing ones are unaffected. */
  redirectTo(target: string): void {
    this.target = parseTarget(target);
  }

  /** Drops all bytes in these directions from now on, including on new connections. */
  cut(...selectedDirections: readonly Direction[]): void {
    for (const direction of selectedDirections.length === 0 ? directions : selectedDirections) {
      this.#cut.add(direction);
      for (const connection of this.#connections) connection.streams[direction].isCut = true;
    }
  }

  heal(...selectedDirections: readonly Direction[]): void {
    for (const direction of selectedDirections.length === 0 ? directions : selectedDirections) {
      this.#cut.delete(direction);
      for (const connection of this.#connections) connection.streams[direction].isCut = false;
    }
    for (const connection of [...this.#connections]) if (connection.isBroken) connection.reset();
  }

  /** Delays all bytes by this long, preserving their order. 0 removes the delay. */
  delay(ms: number, ...selectedDirections: readonly Direction[]): void {
    for (const direction of selectedDirections.length === 0 ? directions : selectedDirections) {
      this.#delayMs[direction] = ms;
      for (const connection of this.#connections) connection.streams[direction].delayMs = ms;
    }
  }

  /** Resets all connections. New ones are still accepted. */
  reset(): void {
    for (const connection of [...this.#connections]) connection.reset();
  }

  async close(): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#server.close();
    this.reset();
    await closed;
  }

  #accept(near: Socket): void {
    const far = connect({ ...this.target, allowHalfOpen: true, noDelay: true });
    const connection = new Connection(near, far, (ended) => this.#connections.delete(ended));
    this.#connections.add(connection);
    for (const direction of directions) {
      connection.streams[direction].isCut = this.#cut.has(direction);
      connection.streams[direction].delayMs = this.#delayMs[direction];
    }
  }
}

class Connection {
  readonly streams: Readonly<Record<Direction, Stream>>;

  constructor(
    private readonly near: Socket,
    private readonly far: Socket,
    onEnd: (ended: Connection) => void,
  ) {
    this.streams = { forward: new Stream(near, far), backward: new Stream(far, near) };
    for (const socket of [near, far]) {
      socket.on('error', () => this.reset());
      socket.on('close', () => {
        if (near.destroyed && far.destroyed) onEnd(this);
        // If one side closes its connection, the other one is closed too, unless the link is cut.
        else if (socket.errored || !this.#isCutFrom(socket)) this.reset();
      });
    }
  }

  /** Whether bytes were lost, which corrupts the rest of the stream. */
  get isBroken(): boolean {
    return directions.some((direction) => this.streams[direction].hasLost);
  }

  reset(): void {
    for (const direction of directions) this.streams[direction].stop();
    for (const socket of [this.near, this.far]) {
      // Resetting a socket that is shutting down never closes its handle, and Node then hangs at exit.
      if (socket.writableEnded || socket.connecting) socket.destroy();
      else socket.resetAndDestroy();
    }
  }

  #isCutFrom(socket: Socket): boolean {
    return this.streams[socket === this.near ? 'forward' : 'backward'].isCut;
  }
}
