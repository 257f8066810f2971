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
  shared: number;
  /** Sent to Redis and awaiting a reply. */
  telling: number;
  /** Not yet sent to Redis, or sent without getting a reply, in which case Redis may still have received it. */
  untold: number;
  /** Identifies the unacknowledged counts, so that Redis adds them only once if they are resent. */
  since: number;
}

type Waiting = (allowance: Allowance) => void;

export interface RequestLimitOptions {
  readonly requests: number;
  readonly windowMs: number;
  /** If undefined, this node counts alone. */
  readonly shared?: SharedWindows;
}

const mostKeys = 100_000;
const mostTold = 500;
/** The maximum delay before new counts are sent to Redis. */
const tellAfterMs = 200;
/** The limit is divided into this many slices. A node may use one slice before syncing with Redis. */
const slices = 20;

/**
 * Limits the requests per key within a window. Each node counts locally and syncs with Redis in the background to learn
 * the cluster-wide count. A request waits for Redis only if this node has used a whole slice (5% of the limit) since
 * the last reply. So n nodes exceed the limit by at most n slices while Redis is available, and each allows the full
 * limit while it is not.
 */
export class RequestLimit {
  readonly #windows = new LRUCache<string, Window>({ max: mostKeys });
  readonly #untold = new Set<string>();
  /** Requests that are waiting for a reply from Redis. */
  readonly #waiting = new Map<string, Waiting[]>();
  readonly #slice: number;
  #telling: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isTurnAhead = false;
  #lastSince = 0;

  constructor(private readonly options: RequestLimitOptions) {
    this.#slice = Math.max(1, Math.floor(options.requests / slices));
  }

  /** Counts a request unless it exceeds the limit. */
  consume(key: string): Allowance | Promise<Allowance> {
    const window = this.#windowOf(key);
    return this.#mustAsk(window) ? this.#consumeShared(key) : this.#count(key, window);
  }

  /**
   * Counts the request without waiting for Redis. Returns undefined, and counts nothing, if it would have to wait or
   * exceeds the limit.
   */
  consumeNow(key: string): Allowance | undefined {
    const window = this.#windowOf(key);
    if (this.#mustAsk(window)) return undefined;
    const allowance = this.#count(key, window);
    return allowance.isAllowed ? allowance : undefined;
  }

  #consumeShared(key: string): Promise<Allowance> {
    return new Promise((resolve) => {
      const waiting = this.#waiting.get(key);
      if (waiting) waiting.push(resolve);
      else this.#waiting.set(key, [resolve]);
      this.#untold.add(key);
      this.#sendCountsSoon();
    });
  }

  #mustAsk({ shared, telling, untold }: Window): boolean {
    const ahead = telling + untold;
    return ahead >= this.#slice && shared + ahead < this.options.requests && (this.options.shared?.isUsable ?? false);
  }

  #count(key: string, window: Window): Allowance {
    const { requests: limit, shared } = this.options;
    const used = window.shared + window.telling + window.untold;
    if (used >= limit) return this.#allowance(false, window);
    window.untold += 1;
    if (shared) this.#sendCountsLater(key, window);
    return this.#allowance(true, window);
  }

  #allowance(isAllowed: boolean, { shared, telling, untold, endsAt }: Window): Allowance {
    const { requests: limit } = this.options;
    const used = Math.min(limit, shared + telling + untold);
    return { isAllowed, limit, used, resetMs: Math.max(0, endsAt - performance.now()) };
  }

  #windowOf(key: string): Window {
    const now = performance.now();
    const known = this.#windows.get(key);
    if (known && known.endsAt > now) return known;
    const since = ++this.#lastSince;
    const window = { endsAt: now + this.options.windowMs, shared: 0, telling: 0, untold: 0, since };
    this.#windows.set(key, window);
    return window;
  }

  #sendCountsLater(key: string, { untold }: Window): void {
    this.#untold.add(key);
    // Sync at half a slice, so that the reply usually arrives before a request has to wait.
    if (2 * untold >= this.#slice) this.#sendCountsSoon();
    this.#timer ??= setTimeout(() => void this.#sendCounts(), tellAfterMs).unref();
  }

  #sendCountsSoon(): void {
    if (this.#isTurnAhead || this.#telling) return;
    this.#isTurnAhead = true;
    setImmediate(() => void this.#sendCounts());
  }

  /** Never rejects. Counts that could not be sent are kept for the next attempt. */
  #sendCounts(): Promise<void> {
    this.#isTurnAhead = false;
    this.#telling ??= this.#sendCountsNow().finally(() => {
      this.#telling = undefined;
      clearTimeout(this.#timer);
      this.#timer = this.#untold.size > 0 ? setTimeout(() => void this.#sendCounts(), tellAfterMs).unref() : undefined;
      if (this.#isAwaited) this.#sendCountsSoon();
    });
    return this.#telling;
  }

  /** Whether a request is waiting, or soon will be, for unsent counts. */
  get #isAwaited(): boolean {
    if (this.#waiting.size > 0) return true;
    if (!this.options.shared?.isUsable) return false;
    return [...this.#untold].some((key) => 2 * (this.#windows.peek(key)?.untold ?? 0) >= this.#slice);
  }

  async #sendCountsNow(): Promise<void> {
    const told = this.#toTell();
    if (told.length === 0) return;
    const counts = new Map(
      told.map(({ key, window: { telling, since }, waiting }) => [key, { count: telling + waiting.length, since }]),
    );
    const answers = await this.options.shared?.add(counts, this.options.windowMs).catch(() => undefined);
    for (const { key, window, waiting } of told) {
      const answer = answers?.get(key);
      if (answer) this.#onAnswer(answer, window, waiting);
      else this.#onNoAnswer(key, window, waiting);
    }
  }

  #onAnswer({ total, resetMs }: SharedWindow, window: Window, waiting: readonly Waiting[]): void {
    window.shared = total;
    window.telling = 0;
    window.since = ++this.#lastSince;
    window.endsAt = performance.now() + resetMs;
    // Redis counted the rejected requests too. That is harmless, because their window is already full.
    const passing = waiting.length - Math.max(0, total - this.options.requests);
    waiting.forEach((resolve, place) => resolve(this.#allowance(place < passing, window)));
  }

  #onNoAnswer(key: string, window: Window, waiting: readonly Waiting[]): void {
    window.untold += window.telling;
    window.telling = 0;
    this.#untold.add(key);
    for (const resolve of waiting) resolve(this.#count(key, window));
  }

  /** Takes the next batch of counts to send. Expired windows are skipped unless a request is waiting on them. */
  #toTell(): { readonly key: string; readonly window: Window; readonly waiting: readonly Waiting[] }[] {
    const told = [];
    const now = performance.now();
    for (const key of this.#untold) {
      if (told.length === mostTold) break;
      this.#untold.delete(key);
      const waiting = this.#waiting.get(key) ?? [];
      this.#waiting.delete(key);
      const window = waiting.length > 0 ? this.#windowOf(key) : this.#windows.peek(key);
      if (!window || (waiting.length === 0 && (window.endsAt <= now || window.untold === 0))) continue;
      window.telling = window.untold;
      window.untold = 0;
      told.push({ key, window, waiting });
    }
    return told;
  }
}
