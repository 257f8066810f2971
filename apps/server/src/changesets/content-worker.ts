import type { OnModuleDestroy } from '@nestjs/common';
import { Injectable } from '@nestjs/common';
import { toPoolRejection } from '../common/threads/pool-rejection';
import { workerEntry } from '../common/threads/worker-entry';
import { WorkerPool } from '../common/threads/worker-pool';
import { runJob } from './content-jobs';
import type { ContentJob, JobInput, JobName, JobResult } from './content-jobs';

/** Inputs up to this combined length are handled on the main thread, which takes a few milliseconds at most. */
const maxInlineLength = 16 * 1024;
const timeoutMs = 5000;
const poolOptions = { size: 1, wallLimitMs: 8000, maxWaiting: 64, maxHeapMb: 512 };

const lengthOf = (input: unknown): number =>
  typeof input === 'string'
    ? input.length
    : typeof input === 'object' && input !== null
      ? Object.values(input).reduce<number>((sum, part) => sum + lengthOf(part), 0)
      : 0;

/** Patches contents and plans undos. Large inputs go to a worker thread, so that they do not block other requests. */
@Injectable()
export class ContentWorker implements OnModuleDestroy {
  readonly #pool = new WorkerPool<ContentJob, unknown>({
    entry: workerEntry(__dirname, 'content.worker'),
    ...poolOptions,
  });

  async run<Name extends JobName>(name: Name, input: JobInput<Name>): Promise<JobResult<Name>> {
    if (lengthOf(input) <= maxInlineLength) return runJob({ name, input });
    try {
      return (await this.#pool.run({ name, input }, [timeoutMs])) as JobResult<Name>;
    } catch (error) {
      throw toPoolRejection(error);
    }
  }

  /** The worker thread would otherwise keep the process alive. */
  async onModuleDestroy(): Promise<void> {
    await this.#pool.close();
  }
}
