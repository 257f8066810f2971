import { JsonText, parseStored } from '@config-guardian/values';
import { workerEntry } from '../../../common/threads/worker-entry';
import { toPoolRejection } from '../../../common/threads/pool-rejection';
import { JobLimitError, JobStarvedError, WorkerPool } from '../../../common/threads/worker-pool';
import type { DiffPreview, PreviewRequest } from './diff-preview';
import type { DiffJob, DiffRequest } from './diff-text';
import { replacementText, runDiffJob } from './diff-text';

/** Inputs up to this combined length are diffed on the main thread, which takes a few milliseconds at most. */
const maxInlineLength = 16 * 1024;
const timeoutMs = 5000;
const poolOptions = { size: 1, wallLimitMs: 8000, maxWaiting: 32, maxHeapMb: 512 };

/** Diffs canonical JSON texts. Large ones are diffed in a worker thread, so that they do not block other requests. */
export class TextDiff {
  readonly #pool = new WorkerPool<DiffJob, Uint8Array>({
    entry: workerEntry(__dirname, 'diff.worker'),
    ...poolOptions,
  });

  /**
   * Returns the `patch` and `changes` fields as JSON text or bytes. A diff that exceeds the time or memory limit is
   * reported as one replacement. Rejects with `overloaded` if the queue is full, and with `not-ready` after `close`.
   */
  async between(request: DiffRequest): Promise<string | Uint8Array> {
    if (request.before === request.after) return '"patch":[],"changes":[]';
    return (await this.#run(request)) ?? replacementText(request);
  }

  /** Returns the first few changes, without long values. Has the same limits as `between`. */
  async preview(request: PreviewRequest): Promise<DiffPreview> {
    const { before, after, limit } = request;
    if (before === after) return { changes: [], hasMore: false };
    const preview = await this.#run(request);
    if (preview !== undefined) return parseStored(Buffer.from(preview).toString()) as unknown as DiffPreview;
    const kind = before === null ? 'added' : after === null ? 'removed' : 'changed';
    return { changes: limit === 0 ? [] : [{ pointer: '', kind, isCut: true }], hasMore: limit === 0 };
  }

  /** Returns undefined if the job exceeds the time or memory limit. */
  async #run(job: DiffJob): Promise<string | Uint8Array | undefined> {
    if ((job.before?.length ?? 0) + (job.after?.length ?? 0) <= maxInlineLength) return runDiffJob(job);
    try {
      return await this.#pool.run(job, [timeoutMs]);
    } catch (error) {
      if (error instanceof JobLimitError || error instanceof JobStarvedError) return undefined;
      throw toPoolRejection(error);
    }
  }

  /** Returns only the list of changes. `before` is null for a creation, and `after` is null for a deletion. */
  async changes(before: string | null, after: string | null, maxBytes: number): Promise<JsonText> {
    if (before === null || after === null) {
      const [kind, side, text] = before === null ? ['added', 'after', after] : ['removed', 'before', before];
      return new JsonText(text === null ? '[]' : `[{"pointer":"","kind":"${kind}","${side}":${text}}]`);
    }
    if (before === after) return new JsonText('[]');
    const diff = await this.between({ before, after, maxBytes, withoutPatch: true });
    const text = typeof diff === 'string' ? diff : Buffer.from(diff).toString();
    return new JsonText(text.slice('"changes":'.length));
  }

  close(): Promise<void> {
    return this.#pool.close();
  }
}
