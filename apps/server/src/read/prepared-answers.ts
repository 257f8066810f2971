import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { inOwnMemory, textInOwnMemory } from '../common/own-memory';
import type { ConfigEntity } from '../configs/config.entity';
import { CompressedBodies } from './compression/compressed-bodies';
import { Compressor } from './compression/compressor';
import { LargeAnswer } from './large-answer';
import { plainText, projectPieces } from './project-text';
import type { ProjectHead } from './project-text';

/** A cached response: the uncompressed body with its ETag, and compressed forms that are built on demand. */
export interface PreparedAnswer {
  readonly etag: string;
  readonly body: Buffer;
  readonly compressed: CompressedBodies;
}

/** The fields of a config that appear in responses. */
export type ServedConfig = Pick<ConfigEntity, 'key' | 'version' | 'content' | 'modIndex'>;

export type Representation = 'plain' | 'raw';

const mebibyte = 1024 ** 2;
const cacheBytes = 64 * mebibyte;
/** Limit on the total content size. Larger projects are streamed in chunks, without a Content-Length. */
const longestBody = 8 * mebibyte;
const entryOverhead = 300;
const nothing = Buffer.alloc(0);

/** An LRU cache with a size limit in bytes, including compressed bodies. */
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
      // lru-cache recomputes the size only when it is given a new object.
      if (this.#kept.peek(key)?.body === body) this.#kept.set(key, { ...answer });
    };
    const answer = { etag, body, compressed: new CompressedBodies(body, this.compressor, onGrown) };
    this.#kept.set(key, answer);
    return answer;
  }
}

/**
 * Caches responses by the object identity of their row or revision. Those are immutable (a new version is a new
 * object), so entries never go stale. Entries for deleted objects are evicted when the cache is full.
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

  /** Returns the response with all configs of a revision, if it is cached. */
  preparedProject(revision: object): PreparedAnswer | undefined {
    return this.#projects.get(revision);
  }

  /** Returns the response with all configs of a revision. Calls `rows` only on a cache miss. */
  project(
    revision: object,
    etag: string,
    head: ProjectHead,
    rows: () => readonly ConfigEntity[],
  ): PreparedAnswer | LargeAnswer {
    const kept = this.#projects.get(revision) ?? this.#largeAnswers.get(revision)?.answer;
    if (kept) return kept;
    const all = rows();
    // Stop at the limit, because reading `content` resolves its secret references.
    let characters = 0;
    if (all.every(({ content }) => (characters += content.length) <= longestBody))
      return this.#projects.add(revision, etag, inOwnMemory(Buffer.concat([...projectPieces(head, all)])));
    const onGrown = (): void => {
      // lru-cache recomputes the size only when it is given a new object.
      if (this.#largeAnswers.peek(revision)?.answer === answer) this.#largeAnswers.set(revision, { answer });
    };
    const answer = new LargeAnswer(etag, head, all, onGrown);
    this.#largeAnswers.set(revision, { answer });
    return answer;
  }

  /** Returns a response with no body, for a client whose ETag matches. */
  withoutBody(etag: string): PreparedAnswer {
    return { etag, body: nothing, compressed: this.#nothingCompressed };
  }
}
