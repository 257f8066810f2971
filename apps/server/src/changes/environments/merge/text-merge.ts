import type { OnModuleDestroy } from '@nestjs/common';
import { Injectable } from '@nestjs/common';
import { LargeJobPool } from '../../../common/threads/large-job-pool';
import { workerEntry } from '../../../common/threads/worker-entry';
import { decodeReply, mergeToReply } from './merge-reply';
import type { MergedTexts, MergeRequest } from './merge-texts';

const maxWaiting = 32;

/** Merges canonical JSON texts. Large ones are merged in a worker thread, so that they do not block other requests. */
@Injectable()
export class TextMerge implements OnModuleDestroy {
  readonly #pool = new LargeJobPool(workerEntry(__dirname, 'merge.worker'), mergeToReply, maxWaiting);

  async merge(request: MergeRequest): Promise<MergedTexts> {
    return decodeReply(await this.#pool.run(request));
  }

  async onModuleDestroy(): Promise<void> {
    await this.#pool.close();
  }
}
