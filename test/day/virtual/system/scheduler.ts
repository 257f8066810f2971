import { EventQueue } from '../../../sim/event-queue';
import type { Random } from '../../../sim/random';

/** The wall clock at virtual time 0, in milliseconds since the epoch. */
const epochMs = Date.UTC(2026, 0, 1);
const resolved = Promise.resolve();

/** Has the methods of Node's `Timeout` that the product calls. */
export class Timer {
  isCancelled = false;

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/**
 * A simulated operating system process. Its timers are dropped when it exits. It reaches another process only by
 * calling that one's `after`, so that each promise continues in the process that created it.
 */
export class VirtualProcess {
  readonly startedAt: number;
  /** The listeners that the process has passed to `process.on`. */
  readonly listeners = new Map<string | symbol, (value: string) => void>();
  readonly #exitListeners = new Set<() => void>();
  #hasExited = false;

  constructor(
    readonly scheduler: Scheduler,
    readonly name: string,
  ) {
    this.startedAt = scheduler.now;
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  /** Each process has its own monotonic clock, so times that are sent without conversion are wrong. */
  get uptimeMs(): number {
    return this.scheduler.now - this.startedAt;
  }

  after(ms: number, work: () => void, timer = new Timer()): Timer {
    this.scheduler.schedule(this, ms, work, timer);
    return timer;
  }

  every(ms: number, work: () => void): Timer {
    const timer = new Timer();
    const tick = (): void => {
      this.after(ms, tick, timer);
      work();
    };
    return this.after(ms, tick, timer);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve));
  }

  /** Returns a function that removes the listener. */
  onExit(listener: () => void): () => void {
    this.#exitListeners.add(listener);
    return () => this.#exitListeners.delete(listener);
  }

  exit(): void {
    if (this.#hasExited) return;
    this.#hasExited = true;
    for (const listener of this.#exitListeners) listener();
    this.#exitListeners.clear();
  }

  log(message: string): void {
    this.scheduler.trace?.(this, message);
  }
}

/** Runs the timers of all processes in the order of virtual time, and every promise callback between two timers. */
export class Scheduler {
  now = 0;
  /** The process whose code is running. It is undefined while virtual time stands still. */
  current: VirtualProcess | undefined;
  trace: ((process: VirtualProcess, message: string) => void) | undefined;
  readonly #queue = new EventQueue();
  #failure: Error | undefined;

  constructor(readonly random: Random) {}

  get wallClockMs(): number {
    return epochMs + this.now;
  }

  spawn(name: string): VirtualProcess {
    return new VirtualProcess(this, name);
  }

  schedule(process: VirtualProcess, ms: number, work: () => void, timer: Timer): void {
    this.#queue.add(this.now + Math.max(0, Math.ceil(ms)), () => {
      if (timer.isCancelled || process.hasExited) return;
      this.current = process;
      work();
    });
  }

  /** Runs cleanup code in a process that has exited. The timers that it starts never fire. */
  afterExit(process: VirtualProcess, work: () => void): void {
    this.#queue.add(this.now, () => {
      this.current = process;
      work();
    });
  }

  /** Ends the day with an error that the product would only log, or retry. */
  fail(error: unknown): void {
    this.#failure ??= error instanceof Error ? error : new Error(String(error));
  }

  /** Runs `work` in a process, and lets time pass until it has settled. */
  run<Result>(process: VirtualProcess, work: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      let finish: (() => void) | undefined;
      process.after(0, () => {
        work().then(
          (result) => (finish = () => resolve(result)),
          (error: unknown) => this.fail(error),
        );
      });
      // Node runs a tick that a promise callback has queued only after all other promise callbacks.
      const stepLater = (): void => globalThis.process.nextTick(step);
      const step = (): void => {
        this.current = undefined;
        if (this.#failure) return reject(this.#failure);
        if (finish) return finish();
        this.#runNextTimer();
        void resolved.then(stepLater);
      };
      void resolved.then(stepLater);
    });
  }

  #runNextTimer(): void {
    try {
      while (this.current === undefined) {
        const event = this.#queue.removeFirst();
        if (!event) throw new Error('no timer is left, but the work has not ended');
        this.now = event.at;
        event.run();
      }
    } catch (error) {
      this.fail(error);
    }
  }
}
