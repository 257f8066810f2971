import { promisify } from 'node:util';
import { constants, crc32, deflateRaw } from 'node:zlib';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { buildProjectChunk, type ProjectChunk, type ProjectHead } from './project-json';

/** An independently compressed chunk. The gzip trailer needs the running checksum and length. */
interface DeflatedChunk extends ProjectChunk {
  /** The checksum of all text up to the end of this chunk. */
  readonly crc: number;
  readonly textBytes: number;
}

const compress = promisify(deflateRaw);
/**
 * A full flush ends on a byte boundary and has no back-references, so chunks compressed at different times can be
 * concatenated.
 */
const independentChunkOptions = { level: constants.Z_BEST_SPEED, finishFlush: constants.Z_FULL_FLUSH };

/** The gzip header (RFC 1952): deflate, no file name, no timestamp, Unix. */
const gzipHeader = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3]);

function gzipTrailer({ crc, textBytes }: Pick<DeflatedChunk, 'crc' | 'textBytes'>): Buffer {
  const end = Buffer.alloc(10);
  // An empty final block, because none of the chunks is marked as final.
  end.writeUInt8(3);
  end.writeUInt32LE(crc, 2);
  end.writeUInt32LE(textBytes % 2 ** 32, 6);
  return end;
}

/**
 * A response with all configs of a project that is too large for a single buffer. Rows are immutable, so even a slow
 * client gets a consistent snapshot. Chunks are built on demand. The first `maxCachedBytes` of them, including their
 * compressed forms, are cached for the next client, so the cost grows gradually with the size.
 */
export class LargeResponse {
  readonly #textChunks = new Map<number, ProjectChunk>();
  readonly #deflatedChunks = new Map<number, Promise<DeflatedChunk>>();
  #cachedBytes = 0;

  constructor(
    readonly etag: string,
    private readonly head: ProjectHead,
    private readonly rows: readonly ConfigEntity[],
    private readonly onGrown: () => void,
    private readonly maxCachedBytes = 32 * 1024 ** 2,
  ) {}

  /** Memory used in addition to the rows. It grows as clients read. */
  get memoryBytes(): number {
    return this.#cachedBytes + this.rows.length * 8;
  }

  *text(): Generator<Buffer> {
    let next = 0;
    do {
      const chunk = this.#textFrom(next);
      if (!this.#textChunks.has(next) && this.#tryReserve(chunk)) this.#textChunks.set(next, chunk);
      next = chunk.nextRow;
      yield chunk.bytes;
    } while (next < this.rows.length);
  }

  async *gzip(): AsyncGenerator<Buffer> {
    yield gzipHeader;
    let last: Omit<DeflatedChunk, 'bytes'> = { nextRow: 0, crc: 0, textBytes: 0 };
    do {
      const chunk: DeflatedChunk = await this.#deflateAfter(last);
      last = chunk;
      yield chunk.bytes;
    } while (last.nextRow < this.rows.length);
    yield gzipTrailer(last);
  }

  #textFrom(firstRow: number): ProjectChunk {
    return this.#textChunks.get(firstRow) ?? buildProjectChunk(this.head, this.rows, firstRow);
  }

  /** Returns the compressed chunk that follows `last`. Concurrent callers share one compression. */
  #deflateAfter(last: Omit<DeflatedChunk, 'bytes'>): Promise<DeflatedChunk> {
    const firstRow = last.nextRow;
    const cached = this.#deflatedChunks.get(firstRow);
    if (cached) return cached;
    const deflating = this.#deflate(last);
    this.#deflatedChunks.set(firstRow, deflating);
    deflating.then(
      (chunk) => void (this.#tryReserve(chunk) || this.#deflatedChunks.delete(firstRow)),
      () => this.#deflatedChunks.delete(firstRow),
    );
    return deflating;
  }

  async #deflate({ nextRow, crc, textBytes }: Omit<DeflatedChunk, 'bytes'>): Promise<DeflatedChunk> {
    const text = this.#textFrom(nextRow);
    const bytes = await compress(text.bytes, independentChunkOptions);
    return { nextRow: text.nextRow, bytes, crc: crc32(text.bytes, crc), textBytes: textBytes + text.bytes.length };
  }

  /** Reserves cache space for a chunk. Returns false if the cache is full. */
  #tryReserve({ bytes }: ProjectChunk): boolean {
    // A small compressed chunk retains the larger buffer that it was written to.
    const size = bytes.buffer.byteLength;
    if (this.#cachedBytes + size > this.maxCachedBytes) return false;
    this.#cachedBytes += size;
    this.onGrown();
    return true;
  }
}
