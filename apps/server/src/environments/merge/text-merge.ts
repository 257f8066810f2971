import type { OnModuleDestroy } from '@nestjs/common';
import { Injectable } from '@nestjs/common';
import { toPoolRejection } from '../../common/threads/pool-rejection';
import { workerEntry } from '../../common/threads/worker-entry';
import { WorkerPool } from '../../common/threads/worker-pool';
import type { MergeReply } from './merge-reply';
import { decodeReply } from './merge-reply';
import type { MergedTexts, MergeRequest } from './merge-texts';
import { mergeTexts } from './merge-texts';

/** Inputs up to this combined length are merged on the main thread, which takes a few milliseconds at most. */
const maxInlineLength = 16 * 1024;
const timeoutMs = 5000;
const poolOptions = { size: 1, wallLimitMs: 8000, maxWaiting: 32, maxHeapMb: 512 };

/** Merges canonical JSON texts. Large ones are merged in a worker thread, so that they do not block other requests. */
@Injectable()
export class TextMerge implements OnModuleDestroy {
  readonly #pool = new WorkerPool<MergeRequest, MergeReply>({
    entry: workerEntry(__dirname, 'merge.worker'),
    ...poolOptions,
  });

  async merge(request: MergeRequest): Promise<MergedTexts> {
    const { base, parent, current } = request;
    const length = [base, parent, current].reduce((sum, text) => sum + (text?.length ?? 0), 0);
    if (length <= maxInlineLength) return mergeTexts(request);
    try {
      return await decodeReply(await this.#pool.run(request, [timeoutMs]));
    } catch (error) {
      throw toPoolRejection(error);
    }
  }

  /** The worker thread would otherwise keep the process alive. */
  async onModuleDestroy(): Promise<void> {
    await this.#pool.close();
  }
}
