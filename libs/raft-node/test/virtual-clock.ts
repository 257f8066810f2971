import type { Clock } from '../src/clock';

interface Timer {
  readonly at: number;
  readonly order: number;
  readonly work: () => void;
}

/** Enough event loop turns for the work that a timer triggered to finish. */
const TURNS = 6;

/** A manually advanced clock, shared by all nodes in a test. */
export class VirtualClock {
  private now = 1_000;
  private timers: Timer[] = [];
  private order = 0;

  /** Returns a node's clock, whose wall time can be offset. */
  of(node: { wallOffsetMs: number }): Clock {
    return {
      wall: () => 1_700_000_000_000 + this.now + node.wallOffsetMs,
      monotonic: () => this.now,
      after: (ms, work) => this.after(ms, work),
    };
  }

  get time(): number {
    return this.now;
  }

  after(ms: number, work: () => void): () => void {
    const timer = { at: this.now + Math.max(0, ms), order: (this.order += 1), work };
    this.timers.push(timer);
    return () => (this.timers = this.timers.filter((other) => other !== timer));
  }

  async advance(ms: number): Promise<void> {
    const endTime = this.now + ms;
    await drainEventLoop();
    for (;;) {
      const next = this.timers.reduce<Timer | undefined>((earliest, timer) => earlier(timer, earliest), undefined);
      if (next === undefined || next.at > endTime) break;
      this.now = Math.max(this.now, next.at);
      const due = this.timers.filter(({ at }) => at <= this.now).sort((a, b) => a.at - b.at || a.order - b.order);
      this.timers = this.timers.filter(({ at }) => at > this.now);
      for (const { work } of due) work();
      await drainEventLoop();
    }
    this.now = endTime;
  }

  /** Advances time until the condition holds. */
  async until(description: string, condition: () => boolean, limitMs = 30_000): Promise<void> {
    const [start, end] = [this.now, this.now + limitMs];
    while (!condition()) {
      if (this.now >= end) throw new Error(`timed out after ${limitMs} ms waiting until ${description}`);
      // Each step costs several event loop turns, so long waits take larger steps.
      await this.advance(this.now - start < 3_000 ? 5 : 100);
    }
  }

  /** Advances time until the promise settles. */
  async settled<T>(promise: Promise<T>, limitMs = 30_000): Promise<T> {
    let done = false;
    promise.then(
      () => (done = true),
      () => (done = true),
    );
    await this.until('a promise settles', () => done, limitMs);
    return promise;
  }
}

function earlier(one: Timer, other: Timer | undefined): Timer {
  return other === undefined || one.at < other.at || (one.at === other.at && one.order < other.order) ? one : other;
}

/** Waits for pending work, including real disk I/O, without advancing virtual time. */
async function drainEventLoop(): Promise<void> {
  for (let turn = 0; turn < TURNS; turn += 1) {
    await new Promise((resolve) => setImmediate(resolve));
    if (process.getActiveResourcesInfo().some((name) => /^(FS|Close)Req/.test(name))) turn = 0;
  }
}
