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

export async function sendReply(
  { method, headers: requestHeaders }: IncomingMessage,
  response: ServerResponse,
  { status = 200, type = 'application/json', headers, etag, body }: Reply,
): Promise<void> {
  response.setHeaders(new Map(Object.entries({ ...commonHeaders, ...headers, ...(etag && { ETag: etag }) })));
  if (etag !== undefined && matchesEtag(etag, requestHeaders['if-none-match']))
    return void response.writeHead(304).end();
  response.setHeader('Content-Type', type);
  if (typeof body === 'string')
    return void response.writeHead(status, { 'Content-Length': Buffer.byteLength(body) }).end(body);
  response.writeHead(status);
  if (method === 'HEAD') return void response.end();
  return pipeline(Readable.from(toChunks(body)), response);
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
