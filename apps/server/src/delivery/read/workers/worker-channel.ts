import type { Socket } from 'node:net';
import { encodeFrame, FrameReader } from './frames';
import type { NodeMessage, WorkerMessage } from './messages';

export interface ChannelOptions {
  readonly onMessage: (message: WorkerMessage) => void;
  /** Called when the worker's backlog exceeds `maxUnsentBytes`. */
  readonly onBacklogExceeded: () => void;
  readonly maxUnsentBytes?: number;
}

const defaultMaxUnsentBytes = 64 * 1024 ** 2;

/** The node's end of the channel to one worker. Messages arrive in order, or else the worker is restarted. */
export class WorkerChannel {
  #isCorked = false;
  #lastSyncId = 0;

  constructor(
    private readonly socket: Socket,
    private readonly options: ChannelOptions,
  ) {
    const reader = new FrameReader((message) => options.onMessage(message as WorkerMessage));
    socket.on('data', (chunk: Buffer) => reader.push(chunk));
    // An error means that the worker has exited, which is handled elsewhere.
    socket.on('error', () => undefined);
  }

  send(message: NodeMessage): void {
    this.sendFrame(encodeFrame(message));
  }

  /**
   * Sends a message that was encoded once for all workers. Messages from the same event loop turn are written together.
   */
  sendFrame(bytes: Buffer): void {
    if (this.socket.destroyed) return;
    if (!this.#isCorked) {
      this.#isCorked = true;
      this.socket.cork();
      process.nextTick(() => {
        this.#isCorked = false;
        this.socket.uncork();
      });
    }
    this.socket.write(bytes);
    if (this.socket.writableLength > (this.options.maxUnsentBytes ?? defaultMaxUnsentBytes))
      this.options.onBacklogExceeded();
  }

  /**
   * Resolves when the worker can accept more data. Always yields to the event loop first, so that other work can run.
   */
  async waitForDrain(): Promise<void> {
    await new Promise<void>((resolve) => setImmediate(resolve));
    if (this.socket.destroyed || !this.socket.writableNeedDrain) return;
    await new Promise<void>((resolve) => {
      this.socket.once('drain', resolve).once('close', resolve);
    });
  }

  /**
   * Starts a full sync, superseding any earlier one. The returned function reports whether this sync is still current.
   */
  beginSync(): () => boolean {
    const syncId = ++this.#lastSyncId;
    this.send({ type: 'begin' });
    return () => syncId === this.#lastSyncId && !this.socket.destroyed;
  }

  close(): void {
    this.socket.destroy();
  }
}
