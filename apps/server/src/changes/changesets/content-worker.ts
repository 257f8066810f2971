import type { OnModuleDestroy } from '@nestjs/common';
import { Injectable } from '@nestjs/common';
import { LargeJobPool } from '../../common/threads/large-job-pool';
import { workerEntry } from '../../common/threads/worker-entry';
import { runJob } from './content-jobs';
import type { ContentJob, JobInput, JobName, JobResult } from './content-jobs';

const maxWaiting = 64;

/** Patches contents and plans undos. Large inputs go to a worker thread, so that they do not block other requests. */
@Injectable()
export class ContentWorker implements OnModuleDestroy {
  readonly #pool = new LargeJobPool<ContentJob, unknown>(workerEntry(__dirname, 'content.worker'), runJob, maxWaiting);

  async run<Name extends JobName>(name: Name, input: JobInput<Name>): Promise<JobResult<Name>> {
    return (await this.#pool.run({ name, input })) as JobResult<Name>;
  }

  async onModuleDestroy(): Promise<void> {
    await this.#pool.close();
  }
}
