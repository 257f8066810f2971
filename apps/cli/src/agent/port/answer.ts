import { createHash } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';

export interface Answer {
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
export const headersOfAll: Readonly<Record<string, string>> = {
  'Cache-Control': 'no-cache',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'X-Content-Type-Options': 'nosniff',
};

export async function sendAnswer(
  { method, headers: asked }: IncomingMessage,
  response: ServerResponse,
  { status = 200, type = 'application/json', headers, etag, body }: Answer,
): Promise<void> {
  response.setHeaders(new Map(Object.entries({ ...headersOfAll, ...headers, ...(etag && { ETag: etag }) })));
  if (etag !== undefined && isKnown(etag, asked['if-none-match'])) return void response.writeHead(304).end();
  response.setHeader('Content-Type', type);
  if (typeof body === 'string')
    return void response.writeHead(status, { 'Content-Length': Buffer.byteLength(body) }).end(body);
  response.writeHead(status);
  if (method === 'HEAD') return void response.end();
  return pipeline(Readable.from(inBlocks(body)), response);
}

/** An ETag that changes with any of the parts. */
export function etagOf(parts: Iterable<string>): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${part.length}:`).update(part);
  return `"${hash.digest('base64url').slice(0, 22)}"`;
}

/** Whether If-None-Match contains the ETag. Proxies that compress a response turn it into a weak ETag. */
const isKnown = (etag: string, known = ''): boolean =>
  known.split(',').some((one) => ['*', etag].includes(one.trim().replace(/^W\//, '')));

const blockLength = 65_536;

/** Joins short pieces, because each write costs a system call. */
function* inBlocks(pieces: Iterable<string>): Generator<string> {
  let block = '';
  for (const piece of pieces) {
    block += piece;
    if (block.length < blockLength) continue;
    yield block;
    block = '';
  }
  if (block !== '') yield block;
}
