import { Worker } from 'node:worker_threads';
import type { Deadline } from '../deadline';
import { Rejected } from '../problems/rejected';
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
  readonly workerData?: string;
  readonly size: number;
  /** The maximum wall-clock time of a job, however busy the machine is. Time in the queue does not count. */
  readonly wallLimitMs: number;
  readonly maxWaiting: number;
  readonly maxHeapMb: number;
}

/** The job exceeded its CPU time or memory limit, and its thread was terminated. */
export class JobLimitError extends Error {
  constructor(readonly reason: string) {
    super(reason);
  }
}

export class PoolOverloadedError extends Rejected {
  constructor(detail: string) {
    super('overloaded', { detail, retryAfterSeconds: 1 });
  }
}

/** The machine was too busy to finish the job in time, and its thread was terminated. The result is unknown. */
export class JobStarvedError extends PoolOverloadedError {}

export interface RunOptions {
  /** Related jobs share a group. If one exceeds its limits, the whole group is throttled; see `throttledGroups`. */
  readonly group?: string | null;
  /** After a job, the jobs of other owners go first, so that one owner's flood delays them by one job only. */
  readonly owner?: string | undefined;
  /** The caller stops waiting at this time, so a job that is still queued then is dropped, and rejects with `timeout`. */
  readonly deadline?: Deadline | undefined;
}

interface Job<Request, Reply> extends RunOptions {
  readonly request: Request;
  /** The CPU time limit for each phase of the job. */
  readonly limitsMs: readonly number[];
  readonly resolve: (reply: Reply) => void;
  readonly reject: (error: Error) => void;
}

interface PoolThread<Request, Reply> {
  readonly worker: Worker;
  /** Set once the thread is ready. */
  clock: ThreadClock | undefined;
  job: Job<Request, Reply> | undefined;
  startedAt: number;
  phase: number;
  /** The CPU time at which the phase began. */
  phaseStartCpuMs: number;
  timer: NodeJS.Timeout | undefined;
}

const maxThrottledGroups = 1000;
const minCheckIntervalMs = 10;

/**
 * Runs jobs on worker threads with CPU time and memory limits. Each thread runs one job at a time while the rest queue
 * here, so terminating a thread affects only its own job. Threads start on demand and do not keep the process alive.
 */
export class WorkerPool<Request, Reply> {
  private readonly threads = new Set<PoolThread<Request, Reply>>();
  private queue: Job<Request, Reply>[] = [];
  /**
   * The groups in which a job has exceeded its limits. In a pool of two or more threads, jobs of these groups may
   * occupy all threads but one, so that other jobs can still run.
   */
  private readonly throttledGroups = new Set<string>();
  private lastOwner: string | undefined;
  private isClosed = false;

  constructor(private readonly options: WorkerPoolOptions) {}

  /** `limitsMs` is the CPU time limit for each phase of the job. */
  run(request: Request, limitsMs: readonly number[], options: RunOptions = {}): Promise<Reply> {
    if (this.isClosed) return Promise.reject(stoppingError());
    this.dropExpiredJobs();
    if (this.queue.length >= this.options.maxWaiting)
      return Promise.reject(new PoolOverloadedError('Too many tasks of this kind are queued.'));
    return new Promise((resolve, reject) => {
      this.queue.push({ ...options, request, limitsMs, resolve, reject });
      this.dispatch();
    });
  }

  /** Starts the first thread ahead of the first job. */
  warmUp(): void {
    if (!this.isClosed && this.threads.size === 0) this.addThread();
  }

  async close(): Promise<void> {
    this.isClosed = true;
    const threads = [...this.threads];
    for (const thread of threads) this.settle(thread, (job) => job.reject(stoppingError()));
    for (const job of this.queue.splice(0)) job.reject(stoppingError());
    this.threads.clear();
    await Promise.all(threads.map(({ worker }) => worker.terminate()));
  }

  private dropExpiredJobs(): void {
    const expiredJobs = new Set(this.queue.filter(({ deadline }) => deadline?.isExpired));
    if (expiredJobs.size === 0) return;
    this.queue = this.queue.filter((job) => !expiredJobs.has(job));
    for (const job of expiredJobs) job.reject(new Rejected('timeout'));
  }

  private dispatch(): void {
    this.dropExpiredJobs();
    for (const thread of this.threads) {
      if (!thread.clock || thread.job) continue;
      const job = this.takeNext();
      if (!job) return;
      this.start(thread, job);
    }
    // Threads start one at a time. With little CPU time, two would both take twice as long to become ready.
    const isStarting = [...this.threads].some(({ clock }) => !clock);
    if (this.queue.length > 0 && !isStarting && this.threads.size < this.options.size) this.addThread();
  }

  private takeNext(): Job<Request, Reply> | undefined {
    const runningThrottledCount = [...this.threads].filter(({ job }) => job && this.isThrottled(job)).length;
    const canStartThrottled = this.options.size === 1 || runningThrottledCount < this.options.size - 1;
    const startable = this.queue.filter((job) => canStartThrottled || !this.isThrottled(job));
    const next = startable.find(({ owner }) => owner !== this.lastOwner) ?? startable[0];
    if (!next) return undefined;
    this.queue.splice(this.queue.indexOf(next), 1);
    this.lastOwner = next.owner;
    return next;
  }

  private isThrottled({ group }: Job<Request, Reply>): boolean {
    return group != null && this.throttledGroups.has(group);
  }

  private start(thread: PoolThread<Request, Reply>, job: Job<Request, Reply>): void {
    thread.job = job;
    thread.worker.ref();
    thread.startedAt = performance.now();
    this.beginPhase(thread, job, 0);
    thread.worker.postMessage(job.request);
  }

  private createWorker(): Worker | undefined {
    const { entry, workerData, maxHeapMb } = this.options;
    try {
      return new Worker(entry.source, {
        eval: entry.eval,
        workerData,
        // The thread gets no environment variables, because they contain secrets.
        env: {},
        resourceLimits: { maxOldGenerationSizeMb: maxHeapMb, maxYoungGenerationSizeMb: youngHeapMb, stackSizeMb: 8 },
      });
    } catch {
      return undefined;
    }
  }

  /** No new thread could be started. Existing threads take over the queue; if there are none, the queued jobs fail. */
  private handleStartFailure(): void {
    if (this.threads.size > 0) return;
    const error = new PoolOverloadedError('The machine does not have the resources to start another thread.');
    for (const job of this.queue.splice(0)) job.reject(error);
  }

  private addThread(): void {
    const worker = this.createWorker();
    if (!worker) return this.handleStartFailure();
    const thread: PoolThread<Request, Reply> = {
      worker,
      clock: undefined,
      job: undefined,
      startedAt: 0,
      phase: 0,
      phaseStartCpuMs: 0,
      timer: undefined,
    };
    this.threads.add(thread);
    worker.on('message', (message: ThreadMessage<Reply>) => this.receive(thread, message));
    worker.on('error', (error: NodeJS.ErrnoException) => this.handleExit(thread, error));
    worker.on('exit', () => {
      thread.clock?.close();
      this.handleExit(thread, new Error('the worker thread exited'));
    });
  }

  private receive(thread: PoolThread<Request, Reply>, message: ThreadMessage<Reply>): void {
    if (message.kind === 'next-phase') {
      if (thread.job) this.beginPhase(thread, thread.job, thread.phase + 1);
      return;
    }
    if (message.kind === 'ready') thread.clock = new ThreadClock(message.threadId);
    else this.settle(thread, (job) => job.resolve(message.reply));
    thread.worker.unref();
    this.dispatch();
  }

  private beginPhase(thread: PoolThread<Request, Reply>, job: Job<Request, Reply>, phase: number): void {
    thread.phase = phase;
    thread.phaseStartCpuMs = thread.clock?.cpuTimeMs ?? 0;
    this.enforceLimitsAfter(thread, job, Math.min(job.limitsMs[phase] ?? 0, this.wallLeftMs(thread)));
  }

  private wallLeftMs({ startedAt }: PoolThread<Request, Reply>): number {
    return Math.max(0, this.options.wallLimitMs - (performance.now() - startedAt));
  }

  private enforceLimitsAfter(thread: PoolThread<Request, Reply>, job: Job<Request, Reply>, delayMs: number): void {
    clearTimeout(thread.timer);
    // If the main thread was busy, the reply may already be waiting, so let it be handled first.
    thread.timer = setTimeout(() => {
      const { phase } = thread;
      setImmediate(() => {
        if (thread.job === job && thread.phase === phase) this.enforceLimits(thread, job);
      });
    }, delayMs);
  }

  private enforceLimits(thread: PoolThread<Request, Reply>, job: Job<Request, Reply>): void {
    const { wallLimitMs } = this.options;
    const limitMs = job.limitsMs[thread.phase] ?? 0;
    const remainingCpuMs = limitMs - ((thread.clock?.cpuTimeMs ?? 0) - thread.phaseStartCpuMs);
    const wallLeftMs = this.wallLeftMs(thread);
    if (remainingCpuMs <= 0) this.abortOverLimit(thread, `it exceeded ${limitMs} ms of CPU time`);
    else if (wallLeftMs <= 0)
      this.terminate(
        thread,
        new JobStarvedError(`The machine is too busy: the task did not finish within ${wallLimitMs} ms.`),
      );
    else this.enforceLimitsAfter(thread, job, Math.max(minCheckIntervalMs, Math.min(remainingCpuMs, wallLeftMs)));
  }

  private abortOverLimit(thread: PoolThread<Request, Reply>, reason: string): void {
    const group = thread.job?.group;
    if (group != null) this.throttleGroup(group);
    this.terminate(thread, new JobLimitError(reason));
  }

  private terminate(thread: PoolThread<Request, Reply>, error: Error): void {
    this.threads.delete(thread);
    this.settle(thread, (job) => job.reject(error));
    void thread.worker.terminate();
    this.dispatch();
  }

  /** The thread exited on its own, because it ran out of memory or hit a bug. */
  private handleExit(thread: PoolThread<Request, Reply>, error: NodeJS.ErrnoException): void {
    if (!this.threads.has(thread)) return;
    if (error.code === 'ERR_WORKER_OUT_OF_MEMORY')
      return this.abortOverLimit(thread, `it exceeded ${this.options.maxHeapMb} MB of memory`);
    this.threads.delete(thread);
    this.settle(thread, (job) => job.reject(error));
    if (error.code === 'ERR_WORKER_INIT_FAILED') return this.handleStartFailure();
    // If the thread failed at startup, fail the queued jobs too. Otherwise they would restart the thread forever.
    if (!thread.clock) for (const job of this.queue.splice(0)) job.reject(error);
    this.dispatch();
  }

  private settle(thread: PoolThread<Request, Reply>, settleJob: (job: Job<Request, Reply>) => void): void {
    clearTimeout(thread.timer);
    const { job } = thread;
    thread.job = undefined;
    if (job) settleJob(job);
  }

  private throttleGroup(group: string): void {
    const [oldest] = this.throttledGroups;
    if (this.throttledGroups.size >= maxThrottledGroups && oldest !== undefined) this.throttledGroups.delete(oldest);
    this.throttledGroups.add(group);
  }
}

const stoppingError = (): Rejected =>
  new Rejected('not-ready', { detail: 'The node is shutting down.', retryAfterSeconds: 1 });
