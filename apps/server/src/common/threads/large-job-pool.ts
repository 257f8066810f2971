import { toPoolRejection } from './pool-rejection';
import { WorkerPool } from './worker-pool';

/** Jobs whose strings have up to this combined length take a few milliseconds at most. */
const maxInlineLength = 16 * 1024;
const timeoutMs = 5000;

/** The combined length of all strings in a job. */
export const lengthOf = (input: unknown): number =>
  typeof input === 'string'
    ? input.length
    : typeof input === 'object' && input !== null
      ? Object.values(input).reduce<number>((sum, part) => sum + lengthOf(part), 0)
      : 0;

/** Runs a pure computation on the main thread if its input is small, and otherwise in a worker thread. */
export class LargeJobPool<Job, Reply> {
  readonly #pool: WorkerPool<Job, Reply>;

  /** `compute` is the function that the worker thread at `entry` runs. */
  constructor(
    entry: ConstructorParameters<typeof WorkerPool>[0]['entry'],
    private readonly compute: (job: Job) => Reply,
    maxWaiting: number,
  ) {
    this.#pool = new WorkerPool({ entry, size: 1, wallLimitMs: 8000, maxWaiting, maxHeapMb: 512 });
  }

  async run(job: Job): Promise<Reply> {
    if (lengthOf(job) <= maxInlineLength) return this.compute(job);
    try {
      return await this.#pool.run(job, [timeoutMs]);
    } catch (error) {
      throw toPoolRejection(error);
    }
  }

  /** The worker thread would otherwise keep the process alive. */
  close(): Promise<void> {
    return this.#pool.close();
  }
}
