import { LRUCache } from 'lru-cache';
import type { SharedWindow, SharedWindows } from './shared-windows';

/** Whether a request may pass, and the state of its key in the current window. */
export interface Allowance {
  readonly isAllowed: boolean;
  readonly limit: number;
  readonly used: number;
  readonly resetMs: number;
}

/** The count of one key until the window ends. */
interface Window {
  endsAt: number;
  /** The count of all nodes in the last answer of Redis. */
  shared: number;
  /** Sent to Redis, but not answered yet. */
  telling: number;
  /** Not sent to Redis yet, or not answered: Redis may have received it all the same. */
  untold: number;
  /** Identifies the unanswered counts, so that Redis adds them only once if they are sent again. */
  since: number;
}

type Waiting = (allowance: Allowance) => void;

export interface RequestLimitOptions {
  readonly requests: number;
  readonly windowMs: number;
  /** Undefined: this node counts alone. */
  readonly shared?: SharedWindows;
}

const mostKeys = 100_000;
const mostTold = 500;
/** After this time at the latest, new counts are sent to Redis. */
const tellAfterMs = 200;
/** The limit is divided into this many slices. A node may use one before the others know of it. */
const slices = 20;

/**
 * Limits the requests of each key within a window. Each node counts at once and synchronises with Redis in the
 * background, which returns the count of all nodes. A request waits for Redis only if this node has used a whole slice
 * (a twentieth of the limit) since the last answer. So n nodes let through at most n slices more than the limit while
 * Redis answers, and the limit each while it does not.
 */
export class RequestLimit {
  readonly #windows = new LRUCache<string, Window>({ max: mostKeys });
  readonly #untold = new Set<string>();
  /** Requests that wait for an answer of Redis. */
  readonly #waiting = new Map<string, Waiting[]>();
  readonly #slice: number;
  #telling: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isTurnAhead = false;
  #lastSince = 0;

  constructor(private readonly options: RequestLimitOptions) {
    this.#slice = Math.max(1, Math.floor(options.requests / slices));
  }

  /** Counts a request, unless it is one too many. */
  consume(key: string): Allowance | Promise<Allowance> {
    const window = this.#windowOf(key);
    return this.#mustAsk(window) ? this.#consumeShared(key) : this.#count(key, window);
  }

  /**
   * Counts the request without waiting for Redis. Undefined, and not counted, if it would have to wait or exceeds the
   * limit.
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
    // Half a slice early, so that the answer usually arrives before a request has to wait.
    if (2 * untold >= this.#slice) this.#sendCountsSoon();
    this.#timer ??= setTimeout(() => void this.#sendCounts(), tellAfterMs).unref();
  }

  #sendCountsSoon(): void {
    if (this.#isTurnAhead || this.#telling) return;
    this.#isTurnAhead = true;
    setImmediate(() => void this.#sendCounts());
  }

  /** Never rejects. Counts that could not be sent are kept for the next time. */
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

  /** Whether a request waits, or soon would, for counts that were not sent yet. */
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
    // Refused requests were counted too, which does no harm: their window is full.
    const passing = waiting.length - Math.max(0, total - this.options.requests);
    waiting.forEach((resolve, place) => resolve(this.#allowance(place < passing, window)));
  }

  #onNoAnswer(key: string, window: Window, waiting: readonly Waiting[]): void {
    window.untold += window.telling;
    window.telling = 0;
    this.#untold.add(key);
    for (const resolve of waiting) resolve(this.#count(key, window));
  }

  /** Windows that have ended are skipped, unless a request still waits in them. */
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
