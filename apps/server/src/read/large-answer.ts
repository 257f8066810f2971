import { promisify } from 'node:util';
import { constants, crc32, deflateRaw } from 'node:zlib';
import type { ConfigEntity } from '../configs/config.entity';
import type { ProjectHead, ProjectPiece } from './project-text';
import { projectPiece } from './project-text';

/** An independently compressed chunk. The gzip trailer needs the running checksum and length. */
interface DeflatedPiece extends ProjectPiece {
  /** The checksum of all text up to the end of this chunk. */
  readonly crc: number;
  readonly textBytes: number;
}

const compress = promisify(deflateRaw);
/**
 * A full flush ends on a byte boundary and has no back-references, so chunks compressed at different times can be
 * concatenated.
 */
const byItself = { level: constants.Z_BEST_SPEED, finishFlush: constants.Z_FULL_FLUSH };

/** The gzip header (RFC 1952): deflate, no file name, no timestamp, Unix. */
const gzipHead = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3]);

function gzipEnd({ crc, textBytes }: Pick<DeflatedPiece, 'crc' | 'textBytes'>): Buffer {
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
export class LargeAnswer {
  readonly #text = new Map<number, ProjectPiece>();
  readonly #deflated = new Map<number, Promise<DeflatedPiece>>();
  #kept = 0;

  constructor(
    readonly etag: string,
    private readonly head: ProjectHead,
    private readonly rows: readonly ConfigEntity[],
    private readonly onGrown: () => void,
    private readonly mostKept = 32 * 1024 ** 2,
  ) {}

  /** Memory used in addition to the rows. It grows as clients read. */
  get keptBytes(): number {
    return this.#kept + this.rows.length * 8;
  }

  *text(): Generator<Buffer> {
    let next = 0;
    do {
      const piece = this.#textFrom(next);
      if (!this.#text.has(next) && this.#makeRoomFor(piece)) this.#text.set(next, piece);
      next = piece.next;
      yield piece.bytes;
    } while (next < this.rows.length);
  }

  async *gzip(): AsyncGenerator<Buffer> {
    yield gzipHead;
    let last: Omit<DeflatedPiece, 'bytes'> = { next: 0, crc: 0, textBytes: 0 };
    do {
      const piece: DeflatedPiece = await this.#deflateAfter(last);
      last = piece;
      yield piece.bytes;
    } while (last.next < this.rows.length);
    yield gzipEnd(last);
  }

  #textFrom(place: number): ProjectPiece {
    return this.#text.get(place) ?? projectPiece(this.head, this.rows, place);
  }

  /** Concurrent callers share the work. */
  #deflateAfter(last: Omit<DeflatedPiece, 'bytes'>): Promise<DeflatedPiece> {
    const place = last.next;
    const kept = this.#deflated.get(place);
    if (kept) return kept;
    const making = this.#deflate(last);
    this.#deflated.set(place, making);
    making.then(
      (piece) => void (this.#makeRoomFor(piece) || this.#deflated.delete(place)),
      () => this.#deflated.delete(place),
    );
    return making;
  }

  async #deflate({ next, crc, textBytes }: Omit<DeflatedPiece, 'bytes'>): Promise<DeflatedPiece> {
    const text = this.#textFrom(next);
    const bytes = await compress(text.bytes, byItself);
    return { next: text.next, bytes, crc: crc32(text.bytes, crc), textBytes: textBytes + text.bytes.length };
  }

  /** Reserves cache space for a chunk. Returns false if the cache is full. */
  #makeRoomFor({ bytes }: ProjectPiece): boolean {
    // A small compressed chunk retains the larger buffer that it was written to.
    const size = bytes.buffer.byteLength;
    if (this.#kept + size > this.mostKept) return false;
    this.#kept += size;
    this.onGrown();
    return true;
  }
}
