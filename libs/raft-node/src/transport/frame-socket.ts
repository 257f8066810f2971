import type { Socket } from 'node:net';
import { FrameReader, type OnFrame } from './frame';
import { ConnectionRejection } from './connection-rejection';
import type { TransportCounters } from './transport-counters';
import { HANDSHAKE_FRAME_BYTES } from './transport-limits';

export interface FrameSocketEvents {
  onFrame: OnFrame;
  /** Called when any bytes arrive, even part of a frame. */
  onBytes(): void;
  onDrain(): void;
  /** Called once, as the last event. */
  onClose(): void;
}

/** Wraps a plain or TLS socket as a stream of frames. A protocol violation closes the socket and is counted. */
export class FrameSocket {
  /** Why the socket was closed, as far as this side knows. */
  reason = 'the peer closed the connection';
  rejection: ConnectionRejection | null = null;
  private readonly reader = new FrameReader(HANDSHAKE_FRAME_BYTES);
  private events: FrameSocketEvents;
  private isOpen = true;

  constructor(
    private readonly socket: Socket,
    private readonly counters: TransportCounters,
    /** The peer's name in log messages: its address, plus its node ID after the handshake. */
    public peerName: string,
    events: FrameSocketEvents,
  ) {
    this.events = events;
    socket.on('data', (chunk: Buffer) => this.onData(chunk));
    socket.on('drain', () => this.events.onDrain());
    socket.on('error', (error) => (this.reason = error.message));
    socket.on('close', () => this.onClose());
  }

  /** Switches to new event handlers and a new size limit, starting with the next frame. */
  switchHandlers(events: FrameSocketEvents, limit: number): void {
    this.events = events;
    this.reader.limit = limit;
  }

  /** Returns false if the caller should wait for `onDrain` before writing more. */
  write(bytes: Buffer): boolean {
    if (!this.isOpen) return false;
    return this.socket.write(bytes);
  }

  pause(): void {
    this.socket.pause();
  }

  resume(): void {
    this.socket.resume();
  }

  reject(rejection: ConnectionRejection): void {
    if (this.recordRejection(rejection)) this.destroy(rejection.message);
  }

  /** Like `reject`, but first flushes what was written, so that the peer can work out the reason itself. */
  rejectAfterFlush(rejection: ConnectionRejection): void {
    if (this.recordRejection(rejection)) this.end(rejection.message);
  }

  /** Closes the socket once everything written has been sent. */
  end(reason: string): void {
    this.stop(reason);
    // Keep reading until the peer closes too. Closing with unread data sends a reset, which can discard what was
    // written.
    this.socket.resume();
    this.socket.end();
  }

  destroy(reason: string): void {
    this.stop(reason);
    this.socket.destroy();
  }

  private recordRejection(rejection: ConnectionRejection): boolean {
    if (this.rejection !== null || !this.isOpen) return false;
    this.counters.recordRejection(rejection, this.peerName);
    this.rejection = rejection;
    return true;
  }

  private stop(reason: string): void {
    if (this.isOpen) this.reason = reason;
    this.isOpen = false;
    this.reader.stop();
  }

  private onData(chunk: Buffer): void {
    if (!this.isOpen) return;
    this.events.onBytes();
    try {
      this.reader.push(chunk, (type, payload) => this.events.onFrame(type, payload));
    } catch (error) {
      if (!(error instanceof ConnectionRejection)) throw error;
      this.reject(error);
    }
  }

  private onClose(): void {
    this.isOpen = false;
    this.reader.stop();
    this.events.onClose();
  }
}
