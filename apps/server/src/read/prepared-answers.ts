import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { inOwnMemory, textInOwnMemory } from '../common/own-memory';
import type { ConfigEntity } from '../configs/config.entity';
import { CompressedBodies } from './compression/compressed-bodies';
import { Compressor } from './compression/compressor';
import { LargeAnswer } from './large-answer';
import { plainText, projectPieces } from './project-text';
import type { ProjectHead } from './project-text';

/** A response that was built once: the ETag of the plain bytes, and the bytes, compressed on first request. */
export interface PreparedAnswer {
  readonly etag: string;
  readonly body: Buffer;
  readonly compressed: CompressedBodies;
}

/** The parts of a config that responses contain. */
export type ServedConfig = Pick<ConfigEntity, 'key' | 'version' | 'content' | 'modIndex'>;

export type Representation = 'plain' | 'raw';

const mebibyte = 1024 ** 2;
const cacheBytes = 64 * mebibyte;
/** The size of the contents. Larger projects are sent in pieces, without a Content-Length. */
const longestBody = 8 * mebibyte;
const entryOverhead = 300;
const nothing = Buffer.alloc(0);

/** A cache with a limit in bytes, compressed bodies included. */
class AnswersOf<Key extends object> {
  readonly #kept = new LRUCache<Key, PreparedAnswer>({
    maxSize: cacheBytes,
    sizeCalculation: ({ body, compressed }) => body.length + compressed.bytes + entryOverhead,
  });

  constructor(private readonly compressor: Compressor) {}

  get(key: Key): PreparedAnswer | undefined {
    return this.#kept.get(key);
  }

  add(key: Key, etag: string, body: Buffer): PreparedAnswer {
    const onGrown = (): void => {
      // The cache computes the size again only for a new object.
      if (this.#kept.peek(key)?.body === body) this.#kept.set(key, { ...answer });
    };
    const answer = { etag, body, compressed: new CompressedBodies(body, this.compressor, onGrown) };
    this.#kept.set(key, answer);
    return answer;
  }
}

/**
 * Caches responses by the identity of the row or revision behind them. These never change, because a new version is a
 * new object, so nothing here can be outdated. Entries of deleted objects leave when the cache is full.
 */
@Injectable()
export class PreparedAnswers {
  readonly #compressor = new Compressor();

  readonly #configs: Readonly<Record<Representation, AnswersOf<ServedConfig>>> = {
    plain: new AnswersOf(this.#compressor),
    raw: new AnswersOf(this.#compressor),
  };

  readonly #projects = new AnswersOf<object>(this.#compressor);
  readonly #largeAnswers = new LRUCache<object, { readonly answer: LargeAnswer }>({
    maxSize: cacheBytes,
    sizeCalculation: ({ answer }) => answer.keptBytes,
  });

  readonly #nothingCompressed = new CompressedBodies(nothing, this.#compressor, () => undefined);

  config(row: ServedConfig, representation: Representation): PreparedAnswer {
    const cache = this.#configs[representation];
    const kept = cache.get(row);
    if (kept) return kept;
    return representation === 'raw'
      ? cache.add(row, `"${row.modIndex}-raw"`, textInOwnMemory(row.content))
      : cache.add(row, `"${row.modIndex}"`, textInOwnMemory(plainText(row)));
  }

  /** The response with all configs of a revision, if it was built before. */
  preparedProject(revision: object): PreparedAnswer | undefined {
    return this.#projects.get(revision);
  }

  /** The response with all configs of a revision. Reads its rows only once. */
  project(
    revision: object,
    etag: string,
    head: ProjectHead,
    rows: () => readonly ConfigEntity[],
  ): PreparedAnswer | LargeAnswer {
    const kept = this.#projects.get(revision) ?? this.#largeAnswers.get(revision)?.answer;
    if (kept) return kept;
    const all = rows();
    // Stops at the limit, because each access of a content fills in its secrets.
    let characters = 0;
    if (all.every(({ content }) => (characters += content.length) <= longestBody))
      return this.#projects.add(revision, etag, inOwnMemory(Buffer.concat([...projectPieces(head, all)])));
    const onGrown = (): void => {
      // The cache computes the size again only for a new object.
      if (this.#largeAnswers.peek(revision)?.answer === answer) this.#largeAnswers.set(revision, { answer });
    };
    const answer = new LargeAnswer(etag, head, all, onGrown);
    this.#largeAnswers.set(revision, { answer });
    return answer;
  }

  /** A response without a body, for a client that has it already. */
  withoutBody(etag: string): PreparedAnswer {
    return { etag, body: nothing, compressed: this.#nothingCompressed };
  }
}
