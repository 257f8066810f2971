import type { Request, Response } from 'express';
import { pipeline, Readable } from 'node:stream';
import { etagIn, matchEtag } from '../common/http/etag';
import type { AcceptedCodings, Coding } from './compression/accepted-codings';
import { acceptedCodings } from './compression/accepted-codings';
import { compressing } from './compression/compressor';
import { representationInTime, representationNow } from './compression/representation';
import type { LargeAnswer } from './large-answer';
import type { PreparedAnswer } from './prepared-answers';

/** Sends 304 if the client has the current version, and otherwise the body in an encoding that the client accepts. */
export function sendAnswer(
  request: Request,
  response: Response,
  answer: PreparedAnswer | LargeAnswer,
  isUnchanged = false,
): void | Promise<void> {
  const accepted = acceptedCodings(request.headers['accept-encoding']);
  if (!('body' in answer)) return sendLarge(request, response, answer, accepted, isUnchanged);
  const send = ({ etag, coding, body }: { etag: string; coding: Coding | null; body: Buffer }): void => {
    if (response.headersSent || !beginAnswer(request, response, answer.etag, { etag, coding }, isUnchanged)) return;
    response.setHeader('Content-Length', body.length).end(body);
  };
  const ready = representationNow(answer, accepted);
  return ready ? send(ready) : representationInTime(answer, accepted).then(send);
}

/** Sets the status and headers, and returns whether a body should follow. Node omits the body for HEAD. */
function beginAnswer(
  request: Request,
  response: Response,
  plainEtag: string,
  { etag, coding }: { readonly etag: string; readonly coding: Coding | null },
  isUnchanged: boolean,
): boolean {
  const known = matchEtag(request.headers['if-none-match'], plainEtag, etag) ?? (isUnchanged ? etag : undefined);
  response.setHeader('ETag', known ?? etag);
  if (known !== undefined) {
    response.status(304).end();
    return false;
  }
  response.status(200).setHeader('Content-Type', 'application/json; charset=utf-8');
  if (coding !== null) response.setHeader('Content-Encoding', coding);
  return true;
}

function sendLarge(
  request: Request,
  response: Response,
  answer: LargeAnswer,
  { preferred }: AcceptedCodings,
  isUnchanged: boolean,
): void {
  // Prefer gzip, whose chunks are cached for the next client. Brotli would have to compress again for each client.
  const coding = preferred.includes('gzip') ? 'gzip' : (preferred[0] ?? null);
  const { etag } = answer;
  if (!beginAnswer(request, response, etag, { etag: etagIn(etag, coding), coding }, isUnchanged)) return;
  if (request.method === 'HEAD') return void response.end();
  // Backpressure ensures that each chunk is built only after the client has read the previous one.
  const pieces = Readable.from(coding === 'gzip' ? answer.gzip() : answer.text());
  // Ignore errors: the client has closed the connection.
  const onEnded = (): void => undefined;
  if (coding === 'br') pipeline(pieces, compressing(coding), response, onEnded);
  else pipeline(pieces, response, onEnded);
}
