import { toUnpooled } from '../../../common/unpooled-buffer';
import { type Coding, codings } from './accepted-codings';
import type { Compressor } from './compressor';

/**
 * A compressed body is used only if it is below this fraction of the original size. Otherwise decompressing is not
 * worth it.
 */
const maxCompressionRatio = 0.9;

/** Caches the compressed forms of a body. Each requested coding is compressed once. */
export class CompressedBodies {
  readonly #bodies = new Map<Coding, Buffer>();
  readonly #inProgress = new Map<Coding, Promise<Buffer>>();

  constructor(
    private readonly body: Buffer,
    private readonly compressor: Pick<Compressor, 'compress' | 'isBusy'>,
    /** Called when a compressed body is added to the cache. */
    private readonly onAdded: () => void,
  ) {}

  /** The total size of the compressed bodies. */
  get bytes(): number {
    let sum = 0;
    for (const coding of codings) sum += this.#bodies.get(coding)?.length ?? 0;
    return sum;
  }

  /**
   * Returns the first preferred coding whose body is ready and small enough. If the client's first choice is missing,
   * starts compressing it in the background. While the compressor is busy, that is left to a later request, so that no
   * work queues up.
   */
  findReadyCoding(preferred: readonly Coding[]): Coding | undefined {
    const [best] = preferred;
    if (best === undefined) return undefined;
    if (!this.#bodies.has(best) && !this.#inProgress.has(best) && !this.compressor.isBusy)
      void this.compress(best).catch(() => undefined);
    return preferred.find((coding) => {
      const compressed = this.#bodies.get(coding);
      return compressed !== undefined && compressed.length < this.body.length * maxCompressionRatio;
    });
  }

  get(coding: Coding): Buffer | undefined {
    return this.#bodies.get(coding);
  }

  /**
   * Compresses the body and waits for the result, whatever its size. Clients that reject uncompressed responses need
   * this.
   */
  async compress(coding: Coding): Promise<Buffer> {
    const compressed = this.#bodies.get(coding) ?? this.#inProgress.get(coding);
    if (compressed) return compressed;
    const compressing = this.compressor.compress(this.body, coding);
    this.#inProgress.set(coding, compressing);
    try {
      const body = toUnpooled(await compressing);
      this.#bodies.set(coding, body);
      this.onAdded();
      return body;
    } finally {
      this.#inProgress.delete(coding);
    }
  }
}
