import { promisify } from 'node:util';
import { constants, crc32, deflateRaw } from 'node:zlib';
import type { ConfigEntity } from '../configs/config.entity';
import type { ProjectHead, ProjectPiece } from './project-text';
import { projectPiece } from './project-text';

/** A separately compressed piece. The trailer of gzip needs checksum and length of everything up to here. */
interface DeflatedPiece extends ProjectPiece {
  /** The checksum of all text up to the end of this piece. */
  readonly crc: number;
  readonly textBytes: number;
}

const compress = promisify(deflateRaw);
/** Ends at a byte boundary and refers to nothing before it, so that pieces from different times can be joined. */
const byItself = { level: constants.Z_BEST_SPEED, finishFlush: constants.Z_FULL_FLUSH };

/** RFC 1952: deflate, no name, no time, made on Unix. */
const gzipHead = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3]);

function gzipEnd({ crc, textBytes }: Pick<DeflatedPiece, 'crc' | 'textBytes'>): Buffer {
  const end = Buffer.alloc(10);
  // An empty final block, because none of the pieces is marked as the last one.
  end.writeUInt8(3);
  end.writeUInt32LE(crc, 2);
  end.writeUInt32LE(textBytes % 2 ** 32, 6);
  return end;
}

/**
 * All configs of a project that is too large for one body. Its rows never change, so a slow client still gets a single
 * state. Pieces are made when a client needs them. The first ones, up to `mostKept` bytes with their compressed form,
 * are kept for the next client, so the cost grows steadily with the size.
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

  /** The memory that this uses besides the rows. It grows while clients read. */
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

  /** Counts a piece as kept if there is room for it. */
  #makeRoomFor({ bytes }: ProjectPiece): boolean {
    // A short compressed piece keeps the larger buffer that it was written to.
    const size = bytes.buffer.byteLength;
    if (this.#kept + size > this.mostKept) return false;
    this.#kept += size;
    this.onGrown();
    return true;
  }
}
