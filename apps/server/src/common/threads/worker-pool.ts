import { Worker } from 'node:worker_threads';
import { ThreadClock } from './thread-clock';
import type { ThreadMessage } from './thread-messages';

/**
 * Node can terminate an out-of-memory thread only if V8 needs less than 16 MiB of extra heap to do so. With a larger
 * young generation V8 may need more, and aborts the whole process.
 */
const youngHeapMb = 12;

export interface WorkerPoolOptions {
  /** A module for `Worker`: a file, or source text with `eval`. */
  readonly entry: { readonly source: string; readonly eval: boolean };
  readonly size: number;
  /** The maximum wall-clock time of a job, however busy the machine is. Time in the queue does not count. */
  readonly wallLimitMs: number;
  readonly maxWaiting: number;
  readonly maxHeapMb: number;
}

/** The job exceeded its CPU time or memory limit, and its thread was terminated. */
export class JobCutOff extends Error {
  constructor(readonly reason: string) {
    super(reason);
  }
}

/** The machine was too busy to finish the job in time, and its thread was terminated. The result is unknown. */
export class JobStarved extends Error {}

export class PoolFull extends Error {}
export class PoolClosed extends Error {}

interface Job<Request, Reply> {
  readonly request: Request;
  /** Once a job exceeds its limits, all jobs in its group become suspects; see `takeNext`. */
  readonly group: string | null;
  /** The CPU time limit for each phase of the job. */
  readonly limitsMs: readonly number[];
  readonly resolve: (reply: Reply) => void;
  readonly reject: (error: Error) => void;
}

interface Seat<Request, Reply> {
  readonly worker: Worker;
  /** Set once the thread is ready. */
  clock: ThreadClock | undefined;
  job: Job<Request, Reply> | undefined;
  startedAt: number;
  phase: number;
  /** The CPU time at which the phase began. */
  phaseFrom: number;
  timer: NodeJS.Timeout | undefined;
}

const maxSuspects = 1000;
const shortestWaitMs = 10;

/**
 * Runs jobs on worker threads with CPU time and memory limits. Each thread runs one job at a time while the rest queue
 * here, so terminating a thread affects only its own job. Threads start on demand and do not keep the process alive.
 */
export class WorkerPool<Request, Reply> {
  private readonly seats = new Set<Seat<Request, Reply>>();
  private readonly waiting: Job<Request, Reply>[] = [];
  /**
   * Groups with a job that exceeded its limits. In a pool of two or more threads, one thread is always kept free of
   * their jobs.
   */
  private readonly suspects = new Set<string>();
  private isClosed = false;

  constructor(private readonly options: WorkerPoolOptions) {}

  /** `limitsMs` is the CPU time limit for each phase of the job. */
  run(request: Request, limitsMs: readonly number[], group: string | null = null): Promise<Reply> {
    if (this.isClosed) return Promise.reject(stoppingError());
    if (this.waiting.length >= this.options.maxWaiting)
      return Promise.reject(new PoolFull('Too many tasks of this kind are queued.'));
    return new Promise((resolve, reject) => {
      this.waiting.push({ request, group, limitsMs, resolve, reject });
      this.dispatch();
    });
  }

  async close(): Promise<void> {
    this.isClosed = true;
    const seats = [...this.seats];
    for (const seat of seats) this.settle(seat, (job) => job.reject(stoppingError()));
    for (const job of this.waiting.splice(0)) job.reject(stoppingError());
    this.seats.clear();
    await Promise.all(seats.map(({ worker }) => worker.terminate()));
  }

  private dispatch(): void {
    for (const seat of this.seats) {
      if (!seat.clock || seat.job) continue;
      const job = this.takeNext();
      if (!job) return;
      this.start(seat, job);
    }
    const starting = [...this.seats].filter(({ clock }) => !clock).length;
    if (this.waiting.length > starting && this.seats.size < this.options.size) this.openSeat();
  }

  private takeNext(): Job<Request, Reply> | undefined {
    const occupied = [...this.seats].filter(({ job }) => job && this.isSuspect(job)).length;
    const mayTakeSuspect = this.options.size === 1 || occupied < this.options.size - 1;
    const index = this.waiting.findIndex((job) => mayTakeSuspect || !this.isSuspect(job));
    return index < 0 ? undefined : this.waiting.splice(index, 1)[0];
  }

  private isSuspect({ group }: Job<Request, Reply>): boolean {
    return group !== null && this.suspects.has(group);
  }

  private start(seat: Seat<Request, Reply>, job: Job<Request, Reply>): void {
    seat.job = job;
    seat.worker.ref();
    seat.startedAt = performance.now();
    this.beginPhase(seat, job, 0);
    seat.worker.postMessage(job.request);
  }

  private openThread(): Worker | undefined {
    const { entry, maxHeapMb } = this.options;
    try {
      return new Worker(entry.source, {
        eval: entry.eval,
        // The thread gets no environment variables, because they contain secrets.
        env: {},
        resourceLimits: { maxOldGenerationSizeMb: maxHeapMb, maxYoungGenerationSizeMb: youngHeapMb, stackSizeMb: 8 },
      });
    } catch {
      return undefined;
    }
  }

  /** No new thread could be started. Existing threads take over the queue; if there are none, the queued jobs fail. */
  private goOnWithoutIt(): void {
    if (this.seats.size > 0) return;
    const error = new PoolFull('The machine does not have the resources to start another thread.');
    for (const job of this.waiting.splice(0)) job.reject(error);
  }

  private openSeat(): void {
    const worker = this.openThread();
    if (!worker) return this.goOnWithoutIt();
    const seat: Seat<Request, Reply> = {
      worker,
      clock: undefined,
      job: undefined,
      startedAt: 0,
      phase: 0,
      phaseFrom: 0,
      timer: undefined,
    };
    this.seats.add(seat);
    worker.on('message', (message: ThreadMessage<Reply>) => this.receive(seat, message));
    worker.on('error', (error: NodeJS.ErrnoException) => this.lose(seat, error));
    worker.on('exit', () => {
      seat.clock?.close();
      this.lose(seat, new Error('the worker thread exited'));
    });
  }

  private receive(seat: Seat<Request, Reply>, message: ThreadMessage<Reply>): void {
    if (message.kind === 'next-phase') {
      if (seat.job) this.beginPhase(seat, seat.job, seat.phase + 1);
      return;
    }
    if (message.kind === 'ready') seat.clock = new ThreadClock(message.threadId);
    else this.settle(seat, (job) => job.resolve(message.reply));
    seat.worker.unref();
    this.dispatch();
  }

  private beginPhase(seat: Seat<Request, Reply>, job: Job<Request, Reply>, phase: number): void {
    seat.phase = phase;
    seat.phaseFrom = seat.clock?.computedMs ?? 0;
    this.enforceLimitsAfter(seat, job, Math.min(job.limitsMs[phase] ?? 0, this.wallLeftMs(seat)));
  }

  private wallLeftMs({ startedAt }: Seat<Request, Reply>): number {
    return this.options.wallLimitMs - (performance.now() - startedAt);
  }

  private enforceLimitsAfter(seat: Seat<Request, Reply>, job: Job<Request, Reply>, delayMs: number): void {
    clearTimeout(seat.timer);
    // If the main thread was busy, the reply may already be waiting, so let it be handled first.
    seat.timer = setTimeout(() => {
      const { phase } = seat;
      setImmediate(() => {
        if (seat.job === job && seat.phase === phase) this.enforceLimits(seat, job);
      });
    }, delayMs);
  }

  private enforceLimits(seat: Seat<Request, Reply>, job: Job<Request, Reply>): void {
    const { wallLimitMs } = this.options;
    const limitMs = job.limitsMs[seat.phase] ?? 0;
    const leftMs = limitMs - ((seat.clock?.computedMs ?? 0) - seat.phaseFrom);
    const wallLeftMs = this.wallLeftMs(seat);
    if (leftMs <= 0) this.cutOff(seat, `it exceeded ${limitMs} ms of CPU time`);
    else if (wallLeftMs <= 0)
      this.end(seat, new JobStarved(`The machine is too busy: the task did not finish within ${wallLimitMs} ms.`));
    else this.enforceLimitsAfter(seat, job, Math.max(shortestWaitMs, Math.min(leftMs, wallLeftMs)));
  }

  private cutOff(seat: Seat<Request, Reply>, reason: string): void {
    const group = seat.job?.group;
    if (group != null) this.suspect(group);
    this.end(seat, new JobCutOff(reason));
  }

  private end(seat: Seat<Request, Reply>, error: Error): void {
    this.seats.delete(seat);
    this.settle(seat, (job) => job.reject(error));
    void seat.worker.terminate();
    this.dispatch();
  }

  /** The thread exited on its own, because it ran out of memory or hit a bug. */
  private lose(seat: Seat<Request, Reply>, error: NodeJS.ErrnoException): void {
    if (!this.seats.has(seat)) return;
    if (error.code === 'ERR_WORKER_OUT_OF_MEMORY')
      return this.cutOff(seat, `it exceeded ${this.options.maxHeapMb} MB of memory`);
    this.seats.delete(seat);
    this.settle(seat, (job) => job.reject(error));
    if (error.code === 'ERR_WORKER_INIT_FAILED') return this.goOnWithoutIt();
    // Otherwise a thread that fails at startup would be restarted forever.
    if (!seat.clock) for (const job of this.waiting.splice(0)) job.reject(error);
    this.dispatch();
  }

  private settle(seat: Seat<Request, Reply>, outcome: (job: Job<Request, Reply>) => void): void {
    clearTimeout(seat.timer);
    const { job } = seat;
    seat.job = undefined;
    if (job) outcome(job);
  }

  private suspect(group: string): void {
    const [oldest] = this.suspects;
    if (this.suspects.size >= maxSuspects && oldest !== undefined) this.suspects.delete(oldest);
    this.suspects.add(group);
  }
}

const stoppingError = (): PoolClosed => new PoolClosed('The node is shutting down.');
