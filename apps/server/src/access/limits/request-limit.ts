import { LRUCache } from 'lru-cache';
import type { SharedWindow, SharedWindows } from './shared-windows';

/** Whether a request is allowed, and its key's usage in the current window. */
export interface Allowance {
  readonly isAllowed: boolean;
  readonly limit: number;
  readonly used: number;
  readonly resetMs: number;
}

/** One key's request count in the current window. */
interface Window {
  endsAt: number;
  /** The cluster-wide count in the last reply from Redis. */
  clusterCount: number;
  /** Requests that were sent to Redis and are awaiting its reply. */
  inFlight: number;
  /** Requests not yet sent to Redis, or sent without getting a reply. In the latter case Redis may have received them. */
  unsent: number;
  /** A sequence number for the unacknowledged counts, so that Redis adds them only once if they are resent. */
  sequence: number;
}

type Waiter = (allowance: Allowance) => void;

export interface RequestLimitOptions {
  /** The maximum number of requests per key and window. */
  readonly requests: number;
  readonly windowMs: number;
  /** The counters shared through Redis. If undefined, this node counts only its own requests. */
  readonly shared?: SharedWindows;
}

const maxKeys = 100_000;
const maxBatchSize = 500;
/** The maximum delay before new counts are sent to Redis. */
const syncDelayMs = 200;
/** The limit is divided into this many slices. A node may use one slice before syncing with Redis. */
const sliceCount = 20;

/**
 * Limits the requests per key within a window. Each node counts locally and syncs with Redis in the background to
 * learn the cluster-wide count. A request waits for Redis only if this node has used a whole slice (5% of the limit)
 * since the last reply. While Redis is available, n nodes therefore exceed the limit by at most n slices. While it is
 * unavailable, each node allows the full limit.
 */
export class RequestLimit {
  readonly #windows = new LRUCache<string, Window>({ max: maxKeys });
  readonly #unsentKeys = new Set<string>();
  /** Requests that are waiting for a reply from Redis. */
  readonly #waiting = new Map<string, Waiter[]>();
  readonly #sliceSize: number;
  #activeSync: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isSyncScheduled = false;
  #lastSequence = 0;

  constructor(private readonly options: RequestLimitOptions) {
    this.#sliceSize = Math.max(1, Math.floor(options.requests / sliceCount));
  }

  /** Counts a request unless it exceeds the limit. */
  consume(key: string): Allowance | Promise<Allowance> {
    const window = this.#windowOf(key);
    return this.#mustSync(window) ? this.#consumeAfterSync(key) : this.#count(key, window);
  }

  /**
   * Counts the request without waiting for Redis. Returns undefined, and counts nothing, if it would have to wait or
   * exceeds the limit.
   */
  consumeNow(key: string): Allowance | undefined {
    const window = this.#windowOf(key);
    if (this.#mustSync(window)) return undefined;
    const allowance = this.#count(key, window);
    return allowance.isAllowed ? allowance : undefined;
  }

  #consumeAfterSync(key: string): Promise<Allowance> {
    return new Promise((resolve) => {
      const waiting = this.#waiting.get(key);
      if (waiting) waiting.push(resolve);
      else this.#waiting.set(key, [resolve]);
      this.#unsentKeys.add(key);
      this.#sendCountsSoon();
    });
  }

  /** Whether this node has used a whole slice since the last reply, and Redis could still change the outcome. */
  #mustSync({ clusterCount, inFlight, unsent }: Window): boolean {
    const unsynced = inFlight + unsent;
    return (
      unsynced >= this.#sliceSize &&
      clusterCount + unsynced < this.options.requests &&
      (this.options.shared?.isUsable ?? false)
    );
  }

  #count(key: string, window: Window): Allowance {
    const { requests: limit, shared } = this.options;
    const used = window.clusterCount + window.inFlight + window.unsent;
    if (used >= limit) return this.#allowance(false, window);
    window.unsent += 1;
    if (shared) this.#sendCountsLater(key, window);
    return this.#allowance(true, window);
  }

  #allowance(isAllowed: boolean, { clusterCount, inFlight, unsent, endsAt }: Window): Allowance {
    const { requests: limit } = this.options;
    const used = Math.min(limit, clusterCount + inFlight + unsent);
    return { isAllowed, limit, used, resetMs: Math.max(0, endsAt - performance.now()) };
  }

  #windowOf(key: string): Window {
    const now = performance.now();
    const existing = this.#windows.get(key);
    if (existing && existing.endsAt > now) return existing;
    const sequence = ++this.#lastSequence;
    const window = { endsAt: now + this.options.windowMs, clusterCount: 0, inFlight: 0, unsent: 0, sequence };
    this.#windows.set(key, window);
    return window;
  }

  #sendCountsLater(key: string, { unsent }: Window): void {
    this.#unsentKeys.add(key);
    // Sync at half a slice, so that the reply usually arrives before a request has to wait.
    if (2 * unsent >= this.#sliceSize) this.#sendCountsSoon();
    this.#timer ??= setTimeout(() => void this.#sendCounts(), syncDelayMs).unref();
  }

  #sendCountsSoon(): void {
    if (this.#isSyncScheduled || this.#activeSync) return;
    this.#isSyncScheduled = true;
    setImmediate(() => void this.#sendCounts());
  }

  /**
   * Sends one batch, unless one is in flight, and then schedules the next. Never rejects. Counts that could not be sent
   * are kept for the next attempt.
   */
  #sendCounts(): Promise<void> {
    this.#isSyncScheduled = false;
    this.#activeSync ??= this.#sendBatch().finally(() => {
      this.#activeSync = undefined;
      clearTimeout(this.#timer);
      this.#timer =
        this.#unsentKeys.size > 0 ? setTimeout(() => void this.#sendCounts(), syncDelayMs).unref() : undefined;
      if (this.#isSyncUrgent) this.#sendCountsSoon();
    });
    return this.#activeSync;
  }

  /** Whether a request is waiting, or soon will be, for unsent counts. */
  get #isSyncUrgent(): boolean {
    if (this.#waiting.size > 0) return true;
    if (!this.options.shared?.isUsable) return false;
    return [...this.#unsentKeys].some((key) => 2 * (this.#windows.peek(key)?.unsent ?? 0) >= this.#sliceSize);
  }

  async #sendBatch(): Promise<void> {
    const batch = this.#takeBatch();
    if (batch.length === 0) return;
    const counts = new Map(
      batch.map(({ key, window: { inFlight, sequence }, waiting }) => [
        key,
        { count: inFlight + waiting.length, sequence },
      ]),
    );
    const replies = await this.options.shared?.add(counts, this.options.windowMs).catch(() => undefined);
    for (const { key, window, waiting } of batch) {
      const reply = replies?.get(key);
      if (reply) this.#onReply(reply, window, waiting);
      else this.#onNoReply(key, window, waiting);
    }
  }

  #onReply({ total, resetMs }: SharedWindow, window: Window, waiting: readonly Waiter[]): void {
    window.clusterCount = total;
    window.inFlight = 0;
    window.sequence = ++this.#lastSequence;
    window.endsAt = performance.now() + resetMs;
    // Redis counted the rejected requests too. That is harmless, because their window is already full.
    const allowedCount = waiting.length - Math.max(0, total - this.options.requests);
    waiting.forEach((resolve, index) => resolve(this.#allowance(index < allowedCount, window)));
  }

  #onNoReply(key: string, window: Window, waiting: readonly Waiter[]): void {
    window.unsent += window.inFlight;
    window.inFlight = 0;
    this.#unsentKeys.add(key);
    for (const resolve of waiting) resolve(this.#count(key, window));
  }

  /** Takes the next batch of counts to send. Expired windows are skipped unless a request is waiting on them. */
  #takeBatch(): { readonly key: string; readonly window: Window; readonly waiting: readonly Waiter[] }[] {
    const batch = [];
    const now = performance.now();
    for (const key of this.#unsentKeys) {
      if (batch.length === maxBatchSize) break;
      this.#unsentKeys.delete(key);
      const waiting = this.#waiting.get(key) ?? [];
      this.#waiting.delete(key);
      const window = waiting.length > 0 ? this.#windowOf(key) : this.#windows.peek(key);
      if (!window) continue;
      const hasNothingToSend = window.endsAt <= now || window.unsent === 0;
      if (waiting.length === 0 && hasNothingToSend) continue;
      window.inFlight = window.unsent;
      window.unsent = 0;
      batch.push({ key, window, waiting });
    }
    return batch;
  }
}
