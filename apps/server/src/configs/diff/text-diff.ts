import { JsonText } from '@config-guardian/values';
import { workerEntry } from '../../common/threads/worker-entry';
import { toPoolRejection } from '../../common/threads/pool-rejection';
import { JobLimitError, JobStarvedError, WorkerPool } from '../../common/threads/worker-pool';
import type { DiffRequest } from './diff-text';
import { diffTexts, replacementText } from './diff-text';

/** Inputs up to this combined length are diffed on the main thread, which takes a few milliseconds at most. */
const maxInlineLength = 16 * 1024;
const timeoutMs = 5000;
const poolOptions = { size: 1, wallLimitMs: 8000, maxWaiting: 32, maxHeapMb: 512 };

/** Diffs canonical JSON texts. Large ones are diffed in a worker thread, so that they do not block other requests. */
export class TextDiff {
  readonly #pool = new WorkerPool<DiffRequest, Uint8Array>({
    entry: workerEntry(__dirname, 'diff.worker'),
    ...poolOptions,
  });

  /**
   * Returns the `patch` and `changes` fields as JSON text or bytes. A diff that exceeds the time or memory limit is
   * reported as one replacement. Rejects with `overloaded` if the queue is full, and with `not-ready` after `close`.
   */
  async between(request: DiffRequest): Promise<string | Uint8Array> {
    if (request.before === request.after) return '"patch":[],"changes":[]';
    if (request.before.length + request.after.length <= maxInlineLength) return diffTexts(request);
    try {
      return await this.#pool.run(request, [timeoutMs]);
    } catch (error) {
      if (error instanceof JobLimitError || error instanceof JobStarvedError) return replacementText(request);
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
