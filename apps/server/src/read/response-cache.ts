import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { toUnpooled, unpooledFromString } from '../common/unpooled-buffer';
import type { ConfigEntity } from '../configs/config.entity';
import { CompressedBodies } from './compression/compressed-bodies';
import { Compressor } from './compression/compressor';
import { LargeResponse } from './large-response';
import { toConfigJson, projectChunks } from './project-json';
import type { ProjectHead } from './project-json';

/** A cached response: the uncompressed body with its ETag, and compressed forms that are built on demand. */
export interface CachedResponse {
  readonly etag: string;
  readonly body: Buffer;
  readonly compressed: CompressedBodies;
  /** The body is plain text instead of JSON. */
  readonly isText?: boolean;
}

/** The fields of a config that appear in responses. */
export type ServedConfig = Pick<ConfigEntity, 'key' | 'version' | 'content' | 'modIndex'>;

/** `plain` wraps the content in an object with its key and version. `raw` is the content alone. */
type JsonRepresentation = 'plain' | 'raw';

/** `text` is the bytes of a content that is a string. */
export type Representation = JsonRepresentation | 'text';

export const contentTypeOf = ({ isText }: Pick<CachedResponse, 'isText'>): string =>
  isText ? 'text/plain; charset=utf-8' : 'application/json; charset=utf-8';

/** Sent with text in addition to the general policy, because an editor can store HTML or a script as a text config. */
export const textSecurityPolicy = ['Content-Security-Policy', "default-src 'none'; sandbox"] as const;

const mebibyte = 1024 ** 2;
const maxCacheBytes = 64 * mebibyte;
/** Limit on the total content size. Larger projects are streamed in chunks, without a Content-Length. */
const maxBufferedCharacters = 8 * mebibyte;
const entryOverheadBytes = 300;
const emptyBody = Buffer.alloc(0);

/** An LRU cache with a size limit in bytes, including compressed bodies. */
class BoundedCache<Key extends object> {
  readonly #entries = new LRUCache<Key, CachedResponse>({
    maxSize: maxCacheBytes,
    sizeCalculation: ({ body, compressed }) => body.length + compressed.bytes + entryOverheadBytes,
  });

  constructor(private readonly compressor: Compressor) {}

  get(key: Key): CachedResponse | undefined {
    return this.#entries.get(key);
  }

  add(key: Key, etag: string, body: Buffer, isText = false): CachedResponse {
    const onGrown = (): void => {
      // lru-cache recomputes the size only when it is given a new object.
      if (this.#entries.peek(key)?.body === body) this.#entries.set(key, { ...response });
    };
    const response = { etag, body, compressed: new CompressedBodies(body, this.compressor, onGrown), isText };
    this.#entries.set(key, response);
    return response;
  }
}

/**
 * Caches responses by the object identity of their row or revision. Rows and revisions are immutable (a new version is
 * a new object), so entries never go stale. Entries for deleted objects are evicted when the cache is full.
 */
@Injectable()
export class ResponseCache {
  readonly #compressor = new Compressor();

  readonly #configs: Readonly<Record<Representation, BoundedCache<ServedConfig>>> = {
    plain: new BoundedCache(this.#compressor),
    raw: new BoundedCache(this.#compressor),
    text: new BoundedCache(this.#compressor),
  };

  readonly #projects = new BoundedCache<object>(this.#compressor);
  readonly #largeResponses = new LRUCache<object, { readonly response: LargeResponse }>({
    maxSize: maxCacheBytes,
    sizeCalculation: ({ response }) => response.memoryBytes,
  });

  readonly #emptyCompressed = new CompressedBodies(emptyBody, this.#compressor, () => undefined);

  /** Returns undefined if text is requested and the content is not a string that UTF-8 can encode. */
  config(row: ServedConfig, representation: JsonRepresentation): CachedResponse;
  config(row: ServedConfig, representation: Representation): CachedResponse | undefined;
  config(row: ServedConfig, representation: Representation): CachedResponse | undefined {
    const cache = this.#configs[representation];
    const cached = cache.get(row);
    if (cached) return cached;
    if (representation === 'text') {
      const text = row.content.startsWith('"') ? (JSON.parse(row.content) as string) : undefined;
      return text?.isWellFormed()
        ? cache.add(row, `"${row.modIndex}-text"`, unpooledFromString(text), true)
        : undefined;
    }
    return representation === 'raw'
      ? cache.add(row, `"${row.modIndex}-raw"`, unpooledFromString(row.content))
      : cache.add(row, `"${row.modIndex}"`, unpooledFromString(toConfigJson(row)));
  }

  /** Returns the response with all configs of a revision, if it is cached. */
  cachedProject(revision: object): CachedResponse | undefined {
    return this.#projects.get(revision);
  }

  /** Returns the response with all configs of a revision. Calls `rows` only on a cache miss. */
  project(
    revision: object,
    etag: string,
    head: ProjectHead,
    rows: () => readonly ConfigEntity[],
  ): CachedResponse | LargeResponse {
    const cached = this.#projects.get(revision) ?? this.#largeResponses.get(revision)?.response;
    if (cached) return cached;
    const allRows = rows();
    // Stop at the limit, because reading `content` resolves its secret references.
    let characters = 0;
    if (allRows.every(({ content }) => (characters += content.length) <= maxBufferedCharacters))
      return this.#projects.add(revision, etag, toUnpooled(Buffer.concat([...projectChunks(head, allRows)])));
    const onGrown = (): void => {
      // lru-cache recomputes the size only when it is given a new object.
      if (this.#largeResponses.peek(revision)?.response === response) this.#largeResponses.set(revision, { response });
    };
    const response = new LargeResponse(etag, head, allRows, onGrown);
    this.#largeResponses.set(revision, { response });
    return response;
  }

  /** Returns a response with no body, for a client whose ETag matches. */
  withoutBody(etag: string): CachedResponse {
    return { etag, body: emptyBody, compressed: this.#emptyCompressed };
  }
}
