import { connect, createServer, type Server, type Socket } from 'node:net';
import { parseAddress } from '../src/transport/address';

/** One connection through a Tap. Records the traffic and lets a test tamper with it. */
export class TappedConnection {
  readonly fromDialler: Buffer[] = [];
  readonly fromAcceptor: Buffer[] = [];
  private pausedSteps: (() => void)[] | null = null;
  /** Transforms what the dialler sends. Returning null drops the chunk. */
  change: (chunk: Buffer) => Buffer | null = (chunk) => chunk;

  constructor(
    readonly dialler: Socket,
    readonly acceptor: Socket,
  ) {
    dialler.on('data', (chunk: Buffer) => {
      this.fromDialler.push(chunk);
      const changed = this.change(chunk);
      if (changed !== null) this.forward(() => acceptor.write(changed));
    });
    acceptor.on('data', (chunk: Buffer) => {
      this.fromAcceptor.push(chunk);
      this.forward(() => dialler.write(chunk));
    });
    for (const [one, other] of [
      [dialler, acceptor],
      [acceptor, dialler],
    ] as const) {
      one.on('error', () => undefined);
      one.on('close', () => this.forward(() => other.destroy()));
    }
  }

  /** Silently stops forwarding data until `release`. */
  hold(): void {
    this.pausedSteps = [];
    this.dialler.pause();
    this.acceptor.pause();
  }

  release(): void {
    const pausedSteps = this.pausedSteps ?? [];
    this.pausedSteps = null;
    for (const step of pausedSteps) step();
    this.dialler.resume();
    this.acceptor.resume();
  }

  private forward(step: () => void): void {
    if (this.pausedSteps === null) step();
    else this.pausedSteps.push(step);
  }
}

/** A TCP proxy between two transports that acts as a man in the middle. */
export class Tap {
  readonly connections: TappedConnection[] = [];
  private readonly server: Server;

  constructor(
    private target: string,
    onConnection: (connection: TappedConnection) => void = () => undefined,
  ) {
    this.server = createServer((dialler) => {
      const acceptor = connect({ ...parseAddress(this.target), noDelay: true });
      const connection = new TappedConnection(dialler, acceptor);
      this.connections.push(connection);
      onConnection(connection);
    });
  }

  get address(): string {
    return `127.0.0.1:${(this.server.address() as { port: number }).port}`;
  }

  async open(): Promise<this> {
    await new Promise<void>((resolve) => this.server.listen(0, '127.0.0.1', resolve));
    return this;
  }

  async close(): Promise<void> {
    for (const { dialler, acceptor } of this.connections) {
      dialler.destroy();
      acceptor.destroy();
    }
    await new Promise((resolve) => this.server.close(resolve));
  }
}
