import type { Request, Response } from 'express';
import { pipeline, Readable } from 'node:stream';
import { etagWithCoding, matchEtag } from '../../common/http/etag';
import { type AcceptedCodings, acceptedCodings, type Coding } from './compression/accepted-codings';
import { createCompressionStream } from './compression/compressor';
import { awaitRepresentation, readyRepresentation } from './compression/representation';
import type { LargeResponse } from './large-response';
import { type CachedResponse, contentTypeOf, textSecurityPolicy } from './response-cache';

/** Sends 304 if the client has the current version, and otherwise the body in an encoding that the client accepts. */
export function sendResponse(
  request: Request,
  response: Response,
  result: CachedResponse | LargeResponse,
  isUnchanged = false,
): void | Promise<void> {
  const accepted = acceptedCodings(request.headers['accept-encoding']);
  if (!('body' in result)) return sendLarge(request, response, result, accepted, isUnchanged);
  const send = ({ etag, coding, body }: { etag: string; coding: Coding | null; body: Buffer }): void => {
    if (response.headersSent || !writeHeaders(request, response, result, { etag, coding }, isUnchanged)) return;
    response.setHeader('Content-Length', body.length).end(body);
  };
  const ready = readyRepresentation(result, accepted);
  return ready ? send(ready) : awaitRepresentation(result, accepted).then(send);
}

/** Sets the status and headers, and returns whether a body should follow. Node omits the body for HEAD. */
function writeHeaders(
  request: Request,
  response: Response,
  result: Pick<CachedResponse, 'etag' | 'isText'>,
  { etag, coding }: { readonly etag: string; readonly coding: Coding | null },
  isUnchanged: boolean,
): boolean {
  const matchedEtag =
    matchEtag(request.headers['if-none-match'], result.etag, etag) ?? (isUnchanged ? etag : undefined);
  response.setHeader('ETag', matchedEtag ?? etag);
  // A 304 needs it too, because it updates the headers of the cached response.
  if (result.isText) response.append(...textSecurityPolicy);
  if (matchedEtag !== undefined) {
    response.status(304).end();
    return false;
  }
  response.status(200).setHeader('Content-Type', contentTypeOf(result));
  if (coding !== null) response.setHeader('Content-Encoding', coding);
  return true;
}

function sendLarge(
  request: Request,
  response: Response,
  result: LargeResponse,
  { preferred }: AcceptedCodings,
  isUnchanged: boolean,
): void {
  // Prefer gzip, whose chunks are cached for the next client. Brotli would have to compress again for each client.
  const coding = preferred.includes('gzip') ? 'gzip' : (preferred[0] ?? null);
  const { etag } = result;
  if (!writeHeaders(request, response, result, { etag: etagWithCoding(etag, coding), coding }, isUnchanged)) return;
  if (request.method === 'HEAD') return void response.end();
  // Backpressure ensures that each chunk is built only after the client has read the previous one.
  const chunks = Readable.from(coding === 'gzip' ? result.gzip() : result.text());
  // Ignore errors: the client has closed the connection.
  const onEnded = (): void => undefined;
  if (coding === 'br') pipeline(chunks, createCompressionStream(coding), response, onEnded);
  else pipeline(chunks, response, onEnded);
}
