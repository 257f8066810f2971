import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { requirePermitted } from '../../../access/projects/api-key-grant';
import { ReadService } from '../read.service';
import { ChangeRing } from './change-ring';
import { type Audience, EventFrames } from './event-frames';
import { parseAppliedIndex, parsePosition, scopeOf } from './stream-position.rules';
import { StreamSockets } from './stream-sockets';
import { type StreamSource, WatchStream } from './watch-stream';
import { type WatchCredential, Watchers } from './watchers';

/** The response headers of every stream. */
export const streamHeaders = {
  'Content-Type': 'text/event-stream; charset=utf-8',
  'Cache-Control': 'private, no-store',
  // Otherwise nginx would buffer the events.
  'X-Accel-Buffering': 'no',
};

export interface StreamRequest {
  readonly credential: WatchCredential;
  /** Comma-separated config keys, or undefined for the whole project. */
  readonly keys: string | undefined;
}

/** Called before each stream starts. May return a function to call when it ends. */
export type StreamListener = (
  stream: WatchStream,
  request: IncomingMessage,
  credential: WatchCredential,
) => (() => void) | undefined;

/** Parsed key lists are cached, because most clients of a service watch the same keys. */
const maxCachedKeyLists = 1_000;

/** Opens streams for admitted requests. */
@Injectable()
export class WatchStreams {
  readonly #sources: Readonly<Record<Audience, StreamSource>>;
  readonly #listeners: StreamListener[] = [];
  readonly #sockets = new StreamSockets();
  readonly #keyLists = new LRUCache<string, ReadonlySet<string>>({ max: maxCachedKeyLists });

  constructor(
    private readonly consensus: ConsensusService,
    private readonly watchers: Watchers,
    private readonly reads: ReadService,
    ring: ChangeRing,
  ) {
    const sourceFor = (audience: Audience): StreamSource => ({
      ring,
      appliedIndex: () => consensus.appliedIndex,
      stateAgeMs: () => consensus.stateAgeMs,
      isAheadOfAll: (index: number) => consensus.isAheadOfAll(index),
      isLostIndex: (index: number) => consensus.isLostIndex(index),
      isAuthorized: (credential: WatchCredential) => watchers.checkAccess(credential) === undefined,
      onSlowClientClosed: () => watchers.countSlowClientClose(),
      frames: new EventFrames(audience),
      projectChunks: (projectId, keys) => reads.projectChunks(projectId, keys, audience),
    });
    this.#sources = { services: sourceFor('services'), users: sourceFor('users') };
  }

  onOpened(listener: StreamListener): void {
    this.#listeners.push(listener);
  }

  /**
   * Must be called in the same event loop turn as the credential check. If this method rejects (see `Watchers.add`),
   * nothing has been sent.
   */
  open(response: ServerResponse, { credential, keys }: StreamRequest, headers: OutgoingHttpHeaders | string[]): void {
    // The client left while its request was being admitted. No `close` event would ever remove its stream.
    if (response.destroyed) return;
    const grant = 'apiKeyHash' in credential ? credential : undefined;
    const namedKeys = this.#keysOf(keys);
    if (grant && namedKeys) requirePermitted(grant, namedKeys);
    const watched = namedKeys ?? grant?.permitted ?? null;
    const scope = scopeOf(credential.projectId, namedKeys, grant?.permitted?.patterns);
    const { 'last-event-id': lastEventId, 'x-config-applied': appliedHeader } = response.req.headers;
    const resumeIndex = parsePosition(lastEventId, scope);
    const position = resumeIndex ?? this.consensus.appliedIndex;
    const appliedIndex = resumeIndex === undefined ? undefined : this.#appliedIndexOf(appliedHeader, resumeIndex);
    const audience = grant ? 'services' : 'users';
    if (audience === 'services') this.reads.requireSecrets(credential.projectId, watched);
    const stream = new WatchStream(this.#sources[audience], response, credential, watched, position, appliedIndex);
    const remove = response.req.method === 'HEAD' ? undefined : this.watchers.add(stream);
    // The response ends with its connection, so it needs no chunked encoding.
    response.useChunkedEncodingByDefault = false;
    const headersWithScope = Array.isArray(headers)
      ? [...headers, 'X-Config-Scope', scope]
      : { ...headers, 'X-Config-Scope': scope };
    response.writeHead(200, headersWithScope);
    if (!remove) return void response.end();
    response.once('close', remove);
    if (response.socket) this.#sockets.add(response.socket);
    for (const listener of this.#listeners) {
      const onClose = listener(stream, response.req, credential);
      if (onClose) response.once('close', onClose);
    }
    // Flushing the head on its own flattens it into one string. Otherwise V8 keeps a rope of about a hundred fragments
    // for the life of the stream.
    response.flushHeaders();
    stream.begin();
  }

  /** A client that has loaded a restored state may still run with the values of the history that it replaced. */
  #appliedIndexOf(header: string | readonly string[] | undefined, resumeIndex: number): number {
    const index = parseAppliedIndex(header, resumeIndex);
    return this.consensus.isPastForeignIndex(index) ? 0 : index;
  }

  #keysOf(keys: string | undefined): ReadonlySet<string> | null {
    if (keys === undefined) return null;
    const cached = this.#keyLists.get(keys);
    if (cached) return cached;
    const list = new Set(keys.split(','));
    this.#keyLists.set(keys, list);
    return list;
  }
}
