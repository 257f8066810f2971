import type { Socket } from 'node:net';

/** Tracks all of a transport's sockets, including those still in their handshake, so that closing it leaks none. */
export class OpenSockets {
  private readonly sockets = new Set<Socket>();
  private onEmpty: () => void = () => undefined;

  add(socket: Socket): void {
    this.sockets.add(socket);
    socket.once('close', () => {
      this.sockets.delete(socket);
      if (this.sockets.size === 0) this.onEmpty();
    });
  }

  /** Resolves when all sockets are closed. Any still open after `graceMs` are destroyed. */
  async waitUntilClosed(graceMs: number): Promise<void> {
    if (this.sockets.size === 0) return;
    const graceTimer = setTimeout(() => this.sockets.forEach((socket) => socket.destroy()), graceMs);
    await new Promise<void>((resolve) => (this.onEmpty = resolve));
    clearTimeout(graceTimer);
  }
}
