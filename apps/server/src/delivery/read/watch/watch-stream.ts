import type { ServerResponse } from 'node:http';
import { slowReaderTimeoutMs } from '../../../common/http/server/server-limits';
import { Rejected } from '../../../common/problems/rejected';
import type { ChangeRing, BufferedChanges } from './change-ring';
import { type EventFrames, heartbeatFrame, openingFrame, resyncFrames, type WatchedKeys } from './event-frames';
import type { WatchCredential, Watcher } from './watchers';

/** Dependencies shared by all streams on a node. */
export interface StreamSource {
  readonly ring: Pick<ChangeRing, 'floorOf' | 'after'>;
  readonly frames: EventFrames;
  readonly appliedIndex: () => number;
  /** Milliseconds since the state was last confirmed to be current. */
  readonly stateAgeMs: () => number;
  /** Whether this index is ahead of every node. Rejects if that cannot be determined right now. */
  readonly isAheadOfAll: (index: number) => Promise<boolean>;
  /** Whether a client at this index may hold writes that a database failover lost. */
  readonly isLostIndex: (index: number) => boolean;
  /** Returns all watched configs in chunks. Rejects if the encryption key for one of their secrets is missing. */
  readonly projectChunks: (projectId: string, keys: WatchedKeys) => Iterable<Buffer | string>;
  /** Whether the credential still allows reading. */
  readonly isAuthorized: (credential: WatchCredential) => boolean;
  /** Called when a stream is closed because its client stopped reading. */
  readonly onSlowClientClosed: () => void;
}

/** Maximum backlog for a slow client. Beyond it the stream is closed, and the client catches up when it reconnects. */
const maxUnsentBytes = 8 * 1024 ** 2;
const retryMs = 1_000;
/** A position that makes the stream start again with a resync. */
const needsResync = -1;
const nothingAcknowledged = -1;

/**
 * One stream of server-sent events. It stores only a position, and reads the changes after it from the ring whenever
 * the client can accept more. A slow client therefore uses no memory beyond the data in flight.
 *
 * The position is the log index up to which the stream has examined the changes. A frame is one encoded event, and a
 * resync is an event with all watched configs, which replaces everything that the client has.
 */
export class WatchStream implements Watcher {
  readonly kind = 'stream';
  /** Whether the socket's buffer is full, so that nothing is written until it drains. */
  #isBlocked = false;
  #isCheckingPosition = false;
  /** The remaining chunks of a resync in progress. */
  #resync: Iterator<Buffer | string> | undefined;
  /** While the client is blocked: the index up to which the backlog has been measured, and its size. */
  #backlogIndex = 0;
  #unsentBytes = 0;

  /** The index of the latest event sent to the client. */
  #sentIndex: number;
  /** The index up to which the client has acknowledged all events. */
  #acknowledgedIndex: number;
  /** Returns the `candidates` event, which has the values that rollouts are trying. */
  #candidatesFrame: (() => Buffer) | undefined;
  #sentCandidates: Buffer | undefined;
  /** Encodes the unsent `health` event, which asks the client to report its work. */
  #pendingHealth: (() => string) | undefined;
  #hasBegun = false;

  /**
   * The stream sends the changes after `position`, or starts with a resync (all watched configs) if `position` is -1.
   * The position may be ahead of this node, or come from another cluster. `acknowledgedIndex` is the index that the
   * client reports having applied.
   */
  constructor(
    private readonly source: StreamSource,
    private readonly response: ServerResponse,
    readonly credential: WatchCredential,
    readonly keys: WatchedKeys,
    private position: number,
    acknowledgedIndex = nothingAcknowledged,
  ) {
    this.#sentIndex = position;
    this.#acknowledgedIndex = acknowledgedIndex;
  }

  /**
   * The index up to which the client has applied all changes. A client that acknowledged the last event it was sent is
   * up to date, because any later changes were to other keys.
   */
  get appliedIndex(): number {
    // A position that is ahead of this node may be from another cluster.
    if (this.position > this.source.appliedIndex()) return 0;
    const hasUnacknowledgedEvents = this.#acknowledgedIndex < this.#sentIndex;
    return Math.max(0, hasUnacknowledgedEvents ? this.#acknowledgedIndex : this.position);
  }

  acknowledge(index: number): void {
    this.#acknowledgedIndex = Math.max(this.#acknowledgedIndex, index);
  }

  /** Sends this frame whenever the stream has caught up with the changes and the function returns a new one. */
  followCandidates(currentFrame: () => Buffer): void {
    this.#candidatesFrame = currentFrame;
  }

  /**
   * Sends a `health` event after the pending changes. It replaces an unsent one. The event is encoded only when it is
   * written, because it contains ages, which would otherwise be outdated.
   */
  sendHealth(encode: () => string): void {
    this.#pendingHealth = encode;
    if (this.#hasBegun && !this.#isClosed) this.#resume();
  }

  begin(): void {
    this.#hasBegun = true;
    this.#write(openingFrame(this.position, retryMs));
    this.sendHeartbeat();
  }

  wake(): void {
    if (this.#isClosed) return;
    if (this.#isBlocked) return this.#countUnsent();
    try {
      for (let frame = this.#nextFrame(); frame !== undefined; frame = this.#nextFrame()) {
        this.#write(frame);
        if (this.#isBlocked) return;
      }
    } catch (error) {
      // An encryption key is missing. End the stream, so that the client reconnects to another node.
      if (!(error instanceof Rejected)) throw error;
      this.end();
    }
  }

  sendHeartbeat(): void {
    this.#updateTimeout();
    this.#checkPosition();
    this.wake();
    if (!this.#isBlocked && !this.#isClosed) this.#write(heartbeatFrame(this.position, this.source.stateAgeMs()));
  }

  end(): void {
    // Unsent data would keep the connection open.
    if (this.#isBlocked) this.response.destroy();
    else this.response.end();
    this.#updateTimeout();
  }

  /** The server closes a socket that times out. Only a backlog needs the timer, which slows down every write. */
  #updateTimeout(): void {
    const { socket } = this.response;
    const timeoutMs = socket?.writableLength ? slowReaderTimeoutMs : 0;
    if (socket && (socket.timeout ?? 0) !== timeoutMs) socket.setTimeout(timeoutMs);
  }

  get #isClosed(): boolean {
    return this.response.destroyed || this.response.writableEnded;
  }

  /**
   * Returns the next frame and advances the position, or returns undefined if there is nothing to send. The order is:
   * the rest of a resync, the changes, the `health` event, and the `candidates` event if it has changed.
   */
  #nextFrame(): Buffer | string | undefined {
    const chunk = this.#resync?.next();
    if (chunk && chunk.done !== true) return chunk.value;
    this.#resync = undefined;
    const { ring } = this.source;
    if (this.position < ring.floorOf(this.credential.projectId) || this.position < 0) return this.#beginResync();
    if (this.source.isLostIndex(this.position)) return this.#beginResync();
    for (let event = this.#eventAfter(this.position); event; event = this.#eventAfter(this.position)) {
      this.position = event.index;
      const frame = this.source.frames.of(event, this.keys);
      // Null means that a secret in the event is unresolved, and undefined that the event has no watched config.
      if (frame === null) return this.#beginResync();
      if (!frame) continue;
      this.#sentIndex = event.index;
      return frame;
    }
    const health = this.#pendingHealth?.();
    this.#pendingHealth = undefined;
    if (health !== undefined) return health;
    if (this.position > this.source.appliedIndex()) return undefined;
    this.position = this.source.appliedIndex();
    const candidates = this.#candidatesFrame?.();
    if (candidates === this.#sentCandidates) return undefined;
    this.#sentCandidates = candidates;
    return candidates;
  }

  /**
   * Handles a client that is ahead of this node: either the node is lagging, or the client comes from another cluster.
   */
  #checkPosition(): void {
    if (this.#isCheckingPosition || this.position <= this.source.appliedIndex()) return;
    this.#isCheckingPosition = true;
    this.source.isAheadOfAll(this.position).then(
      (isForeign) => {
        this.#isCheckingPosition = false;
        if (isForeign) this.position = needsResync;
        this.#resume();
      },
      // The next heartbeat retries.
      () => (this.#isCheckingPosition = false),
    );
  }

  #eventAfter(after: number): BufferedChanges | undefined {
    return this.source.ring.after(this.credential.projectId, after);
  }

  #beginResync(): Buffer | string | undefined {
    this.position = this.source.appliedIndex();
    this.#sentIndex = this.position;
    this.#acknowledgedIndex = nothingAcknowledged;
    this.#sentCandidates = undefined;
    this.#resync = resyncFrames(this.position, this.source.projectChunks(this.credential.projectId, this.keys));
    return this.#nextFrame();
  }

  #write(frame: Buffer | string): void {
    // Write to the socket directly. The response would batch the writes of one turn, which is pure overhead when each
    // of a thousand streams gets a single frame.
    const out = this.response.socket ?? this.response;
    if (out.write(frame)) return;
    this.#isBlocked = true;
    this.#backlogIndex = this.position;
    this.#unsentBytes = 0;
    out.once('drain', () => {
      this.#isBlocked = false;
      this.#resume();
    });
  }

  #resume(): void {
    if (this.source.isAuthorized(this.credential)) this.wake();
    else this.end();
  }

  /** Adds the new changes to the backlog of a blocked client, and closes the stream if that exceeds the limit. */
  #countUnsent(): void {
    for (let event = this.#eventAfter(this.#backlogIndex); event; event = this.#eventAfter(this.#backlogIndex)) {
      this.#backlogIndex = event.index;
      for (const { key, content } of event.changes)
        if (this.keys === null || this.keys.has(key)) this.#unsentBytes += key.length + (content?.length ?? 0);
    }
    if (this.#unsentBytes <= maxUnsentBytes) return;
    this.source.onSlowClientClosed();
    this.response.destroy();
  }
}
