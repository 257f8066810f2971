import { createHash } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';

/** An HTTP response of the agent's server. */
export interface Reply {
  /** 200 by default. */
  readonly status?: number;
  /** `application/json` by default. */
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly etag?: string;
  /** Use an iterable for large bodies, so that they are never held in memory in full. */
  readonly body: string | Iterable<string>;
}

/** These headers stop browsers from exposing a response to other origins, even as a script. */
export const commonHeaders: Readonly<Record<string, string>> = {
  'Cache-Control': 'no-cache',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'X-Content-Type-Options': 'nosniff',
};

export async function sendReply(request: IncomingMessage, response: ServerResponse, reply: Reply): Promise<void> {
  const { status = 200, type = 'application/json', etag, body } = reply;
  if (etag !== undefined && matchesEtag(etag, request.headers['if-none-match']))
    return void response.writeHead(304, headersOf(reply)).end();
  if (typeof body === 'string')
    return void response.writeHead(status, headersWithLength(reply, Buffer.byteLength(body))).end(body);
  response.writeHead(status, [...headersOf(reply), 'Content-Type', type]);
  if (request.method === 'HEAD') return void response.end();
  return pipeline(Readable.from(toChunks(body)), response);
}

const commonHeaderList = Object.entries(commonHeaders).flat();

const headersOf = ({ headers, etag }: Reply): string[] => [
  ...(headers ? Object.entries({ ...commonHeaders, ...headers }).flat() : commonHeaderList),
  ...(etag === undefined ? [] : ['ETag', etag]),
];

const headersWithLength = (reply: Reply, bytes: number): string[] =>
  headersOf(reply).concat('Content-Type', reply.type ?? 'application/json', 'Content-Length', String(bytes));

/** Up to this size, the head and the body are sent as one string. */
const maxInlineBodyBytes = 4_096;

/** A response that is ready to be sent any number of times. */
export class PreparedReply {
  readonly byteLength: number;
  readonly #status: number;
  readonly #headers: string[];
  /** A string holds one byte in each character. */
  readonly #body: Buffer | string;

  constructor(reply: Reply & { readonly body: string }) {
    const body = Buffer.from(reply.body);
    this.byteLength = body.length;
    this.#status = reply.status ?? 200;
    this.#headers = headersWithLength(reply, body.length);
    this.#body = body.length > maxInlineBodyBytes ? body : body.toString('latin1');
  }

  send(response: ServerResponse): void {
    response.writeHead(this.#status, this.#headers).end(this.#body, 'latin1');
  }
}

const maxCachedBytes = 16 * 1024 * 1024;
/** An estimate of the memory of an entry, apart from its target and body. */
const entryBytes = 1_024;

/** Prepared replies by request target, for one revision of the values. It starts over when it is full. */
export class ReplyCache {
  readonly #replies = new Map<string, PreparedReply>();
  #revision = 0;
  #bytes = 0;

  get(target: string, revision: number): PreparedReply | undefined {
    return revision === this.#revision ? this.#replies.get(target) : undefined;
  }

  set(target: string, revision: number, reply: PreparedReply): void {
    const bytes = entryBytes + target.length + reply.byteLength;
    if (bytes > maxCachedBytes) return;
    if (revision !== this.#revision || this.#bytes + bytes > maxCachedBytes) {
      this.#replies.clear();
      [this.#revision, this.#bytes] = [revision, 0];
    }
    this.#replies.set(target, reply);
    this.#bytes += bytes;
  }
}

/** Computes an ETag that changes whenever one of the strings does. */
export function etagOf(parts: Iterable<string>): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${part.length}:`).update(part);
  return `"${hash.digest('base64url').slice(0, 22)}"`;
}

/** Whether If-None-Match contains the ETag. Proxies that compress a response turn it into a weak ETag. */
const matchesEtag = (etag: string, ifNoneMatch = ''): boolean =>
  ifNoneMatch.split(',').some((tag) => ['*', etag].includes(tag.trim().replace(/^W\//, '')));

const chunkLength = 65_536;

/** Joins short pieces, because each write costs a system call. */
function* toChunks(pieces: Iterable<string>): Generator<string> {
  let chunk = '';
  for (const piece of pieces) {
    chunk += piece;
    if (chunk.length < chunkLength) continue;
    yield chunk;
    chunk = '';
  }
  if (chunk !== '') yield chunk;
}
