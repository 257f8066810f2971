import { SpringError, type SpringRequest, springResponse } from '@config-guardian/protocols';
import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { toUnpooled, unpooledFromString } from '../../common/unpooled-buffer';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { shortHash } from '../../access/projects/project-fingerprint';
import { CompressedBodies } from './compression/compressed-bodies';
import { Compressor } from './compression/compressor';
import { LargeResponse } from './large-response';
import { projectChunks, type ProjectHead, toConfigJson } from './project-json';

/** A cached response: the uncompressed body with its ETag, and compressed forms that are built on demand. */
export interface CachedResponse {
  readonly etag: string;
  readonly body: Buffer;
  readonly compressed: CompressedBodies;
  /** The body is plain text instead of JSON. */
  readonly isText?: boolean;
  /** For a Spring response, each key that was looked up to build it, with the serial number of the row that it had. */
  readonly lookups?: Lookups;
  /** The body is the reason why a Spring response cannot be rendered. Such requests cost the most, and clients retry them. */
  readonly isRejection?: boolean;
}

type Lookups = readonly (readonly [key: string, rowSerial: number])[];

/** A request of Spring's protocol, and a string that identifies it in the cache. */
export interface SpringTarget {
  readonly request: SpringRequest;
  readonly id: string;
}

export const toSpringTarget = (request: SpringRequest): SpringTarget => ({ request, id: JSON.stringify(request) });

/** The fields of a config that appear in responses. */
export type ServedConfig = Pick<ConfigEntity, 'key' | 'version' | 'content' | 'modIndex'>;

type FindConfig = (key: string) => ServedConfig | undefined;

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
const lookupOverheadBytes = 100;
const emptyBody = Buffer.alloc(0);

/** An LRU cache with a size limit in bytes, including compressed bodies. */
class BoundedCache<Key extends object | string> {
  readonly #entries = new LRUCache<Key, CachedResponse>({
    maxSize: maxCacheBytes,
    sizeCalculation: ({ body, compressed, lookups = [] }, key) =>
      lookups.reduce(
        (bytes, [configKey]) => bytes + 2 * configKey.length + lookupOverheadBytes,
        body.length + compressed.bytes + entryOverheadBytes + (typeof key === 'string' ? 2 * key.length : 0),
      ),
  });

  constructor(private readonly compressor: Compressor) {}

  get(key: Key): CachedResponse | undefined {
    return this.#entries.get(key);
  }

  add(
    key: Key,
    etag: string,
    body: Buffer,
    isText = false,
    spring?: Pick<CachedResponse, 'lookups' | 'isRejection'>,
  ): CachedResponse {
    const onGrown = (): void => {
      // lru-cache recomputes the size only when it is given a new object.
      if (this.#entries.peek(key)?.body === body) this.#entries.set(key, { ...response });
    };
    const compressed = new CompressedBodies(body, this.compressor, onGrown);
    const response = { etag, body, compressed, isText, ...spring };
    this.#entries.set(key, response);
    return response;
  }
}

/**
 * Caches responses by the object identity of their row or revision. Rows and revisions are immutable (a new version is
 * a new object), so entries never go stale. Entries for deleted objects are evicted when the cache is full.
 *
 * A revision is any object that stands for one state of a project, or of a selection of its configs. Responses to
 * Spring's protocol are the exception: they are cached by their request, and checked on each use.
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

  readonly #springResponses = new BoundedCache<string>(this.#compressor);
  /** Serial numbers identify rows without keeping old ones in memory. */
  readonly #rowSerials = new WeakMap<ServedConfig, number>();
  #lastRowSerial = 0;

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

  /**
   * Returns the response to a request of Spring's protocol. It stays cached while every key that it looked up has the
   * same row or is still missing, so it survives changes to the configs of other applications. `find` must throw for a
   * config that exists but cannot be served.
   */
  spring(projectId: string, target: SpringTarget, find: FindConfig): CachedResponse {
    const cached = this.#springResponses.get(projectId + target.id);
    const response = cached?.lookups?.every(([key, serial]) => this.#serialOf(find(key)) === serial)
      ? cached
      : this.#buildSpring(projectId, target, find);
    if (response.isRejection) throw new SpringError('config-not-renderable', String(response.body));
    return response;
  }

  /**
   * Renders and caches a response. `rows` collects the configs that rendering looks up, which determine its version.
   */
  #buildSpring(projectId: string, { request, id }: SpringTarget, find: FindConfig): CachedResponse {
    const rows = new Map<string, ServedConfig | undefined>();
    const get = (key: string) => {
      const row = find(key);
      rows.set(key, row);
      return row && { text: row.content };
    };
    const version = (): string =>
      shortHash([projectId, ...[...rows].flatMap(([key, row]) => (row ? [key, row.modIndex] : []))].join());
    const add = (text: string, isRejection = false): CachedResponse => {
      const body = unpooledFromString(text);
      const lookups = [...rows].map(([key, row]) => [key, this.#serialOf(row)] as const);
      const etag = `"${shortHash(version() + id)}"`;
      const isText = Boolean(request.resource);
      return this.#springResponses.add(projectId + id, etag, body, isText, { lookups, isRejection });
    };
    try {
      return add(springResponse({ get }, request, version));
    } catch (error) {
      if (error instanceof SpringError && error.code === 'config-not-renderable') return add(error.message, true);
      throw error;
    }
  }

  /** Returns 0 for a missing config. */
  #serialOf(row: ServedConfig | undefined): number {
    if (!row) return 0;
    const serial = this.#rowSerials.get(row);
    if (serial !== undefined) return serial;
    this.#rowSerials.set(row, ++this.#lastRowSerial);
    return this.#lastRowSerial;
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
