import { inOwnMemory } from '../../common/own-memory';
import type { Coding } from './accepted-codings';
import { codings } from './accepted-codings';
import type { Compressor } from './compressor';

/**
 * A compressed body is used only if it is below this fraction of the original size. Otherwise decompressing is not
 * worth it.
 */
const worthwhile = 0.9;

/** Caches the compressed forms of a body. Each requested coding is compressed once. */
export class CompressedBodies {
  readonly #made = new Map<Coding, Buffer>();
  readonly #underWay = new Map<Coding, Promise<Buffer>>();

  constructor(
    private readonly body: Buffer,
    private readonly compressor: Pick<Compressor, 'compress' | 'isBusy'>,
    /** Called when a compressed body is added to the cache. */
    private readonly onMade: () => void,
  ) {}

  /** The total size of the compressed bodies. */
  get bytes(): number {
    let sum = 0;
    for (const coding of codings) sum += this.#made.get(coding)?.length ?? 0;
    return sum;
  }

  /**
   * Returns the first preferred coding that is ready and small enough. Starts compressing the best one if it is
   * missing, unless the compressor is busy. In that case a later request starts it, so nothing queues up.
   */
  ready(preferred: readonly Coding[]): Coding | undefined {
    const [best] = preferred;
    if (best === undefined) return undefined;
    if (!this.#made.has(best) && !this.#underWay.has(best) && !this.compressor.isBusy)
      void this.make(best).catch(() => undefined);
    return preferred.find((coding) => {
      const made = this.#made.get(coding);
      return made !== undefined && made.length < this.body.length * worthwhile;
    });
  }

  get(coding: Coding): Buffer | undefined {
    return this.#made.get(coding);
  }

  /**
   * Compresses the body and waits for the result, whatever its size. Clients that reject uncompressed responses need
   * this.
   */
  async make(coding: Coding): Promise<Buffer> {
    const made = this.#made.get(coding) ?? this.#underWay.get(coding);
    if (made) return made;
    const making = this.compressor.compress(this.body, coding);
    this.#underWay.set(coding, making);
    try {
      const body = inOwnMemory(await making);
      this.#made.set(coding, body);
      this.onMade();
      return body;
    } finally {
      this.#underWay.delete(coding);
    }
  }
}
