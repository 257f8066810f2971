import { FRAME, readFrames } from './frame';
import type { FrameSocket } from './frame-socket';
import type { Agreement } from './handshake';
import type { OutgoingFrame } from './outgoing-frame';
import { ConnectionRejection } from './connection-rejection';
import { RecordVerifier, RecordSigner } from './record-tag';
import { SendQueue } from './send-queue';
import type { TransportCounters } from './transport-counters';
import type { TransportLimits } from './transport-limits';

/** A record's overhead on top of its largest frame's payload: the tag and the frame header, rounded up. */
const RECORD_OVERHEAD = 64;

export interface AuthenticatedConnectionEvents {
  /** `payload` is a view into the received data, not a copy. */
  onFrame(type: number, payload: Buffer): void;
  /** Called every `pingMs` while the connection is open. */
  onTick(): void;
  onClose(reason: string): void;
}

/**
 * A connection that has completed its handshake. Both sides send frames in order, in records that carry an
 * authentication tag.
 */
export class AuthenticatedConnection {
  private readonly queue = new SendQueue();
  private readonly signer: RecordSigner;
  private readonly verifier: RecordVerifier;
  private readonly timer: NodeJS.Timeout;
  private isFlushScheduled = false;
  private isSocketFull = false;
  private isReadingPaused = false;
  private isClosing = false;
  private silentTicks = 0;

  constructor(
    private readonly socket: FrameSocket,
    { sendKey, receiveKey }: Agreement,
    private readonly limits: TransportLimits,
    private readonly counters: TransportCounters,
    private readonly events: AuthenticatedConnectionEvents,
  ) {
    this.signer = new RecordSigner(sendKey);
    this.verifier = new RecordVerifier(receiveKey);
    socket.switchHandlers(
      {
        onFrame: (type, payload) => this.onFrame(type, payload),
        onBytes: () => (this.silentTicks = 0),
        onDrain: () => this.onDrain(),
        onClose: () => this.onClose(),
      },
      limits.maxFrameBytes + RECORD_OVERHEAD,
    );
    this.timer = setInterval(() => this.tick(), limits.pingMs);
  }

  /** Returns true if the frame fits within the queue's limits. `push` does not check them. */
  hasRoomFor(frame: OutgoingFrame): boolean {
    const { maxQueueBytes, maxQueueFrames } = this.limits;
    return !this.isClosing && this.queue.length < maxQueueFrames && this.queue.bytes + frame.maxBytes <= maxQueueBytes;
  }

  /**
   * Queues the frame to be sent at the end of this turn, together with the turn's other frames. They stay queued while
   * the socket is full.
   */
  push(frame: OutgoingFrame): void {
    if (this.isClosing) return;
    this.queue.push(frame);
    if (this.isFlushScheduled || this.isSocketFull) return;
    this.isFlushScheduled = true;
    queueMicrotask(() => this.flush());
  }

  /** Sends the queued frames, then closes. */
  end(reason: string): void {
    if (this.isClosing) return;
    while (this.sendRecord());
    this.isClosing = true;
    this.socket.end(reason);
  }

  reject(rejection: ConnectionRejection): void {
    this.isClosing = true;
    this.socket.reject(rejection);
  }

  destroy(reason: string): void {
    this.isClosing = true;
    this.socket.destroy(reason);
  }

  private flush(): void {
    this.isFlushScheduled = false;
    while (!this.isSocketFull && !this.isClosing && this.sendRecord());
    this.applyBackpressure();
  }

  /** Returns false if no frame is queued. */
  private sendRecord(): boolean {
    const record = this.queue.nextRecord();
    if (record === null) return false;
    this.signer.sign(record);
    this.isSocketFull = !this.socket.write(record);
    return true;
  }

  /** Applies backpressure: stops reading requests from a peer that is not reading its responses. */
  private applyBackpressure(): void {
    const isQueueFull = this.queue.bytes > this.limits.maxQueueBytes;
    if (isQueueFull === this.isReadingPaused) return;
    this.isReadingPaused = isQueueFull;
    if (isQueueFull) this.socket.pause();
    else this.socket.resume();
  }

  private onDrain(): void {
    this.silentTicks = 0;
    this.isSocketFull = false;
    this.flush();
  }

  private onFrame(type: number, payload: Buffer): void {
    if (type !== FRAME.record)
      throw new ConnectionRejection('protocol', `unexpected frame type ${type} outside a record`);
    readFrames(this.verifier.verify(payload), (innerType, body) => {
      if (this.isClosing) return;
      this.counters.framesReceived += 1;
      this.events.onFrame(innerType, body);
    });
  }

  /** Counts ticks rather than elapsed time, so that a pause of this process is not mistaken for a silent peer. */
  private tick(): void {
    this.silentTicks += 1;
    const silenceMs = this.silentTicks * this.limits.pingMs;
    if (silenceMs <= this.limits.silenceMs) return this.events.onTick();
    if (this.isClosing) this.socket.destroy('the peer did not read the remaining data');
    else this.reject(new ConnectionRejection('silent', `no traffic for ${silenceMs} ms`));
  }

  private onClose(): void {
    this.isClosing = true;
    clearInterval(this.timer);
    this.events.onClose(this.socket.reason);
  }
}
