import { createHash, type Hash, randomUUID } from 'node:crypto';
import type { NextFunction, Request, RequestHandler, Response } from 'express';
import { Deadline } from '../../deadline';
import { Rejected } from '../../problems/rejected';
import { sendProblem } from '../problem-details.filter';
import type { ContextRequest, RequestContext } from '../request-context';
import { RequestFingerprinter } from '../request-fingerprint';
import { hasValidHost } from '../server/host-header';
import { readHeader, requestIdOf } from '../request-id';
import { hasNoPath } from '../server/unreadable-requests';

const traceparentPattern = /^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$/;
const idempotencyKeyPattern = /^[\x21-\x7e]{1,255}$/;

/** Creates the request context. Runs first, so that even a request with a rejected body has a request ID. */
export function contextMiddleware(
  requestTimeoutMs: number,
  fingerprinter = new RequestFingerprinter(),
): RequestHandler {
  return (request: Request, response: Response, next: NextFunction) => {
    const requestId = requestIdOf(request);
    response.setHeader('X-Request-Id', requestId);
    const trace = readHeader(request, 'traceparent');
    const idempotencyKey = supportsIdempotencyKey(request) ? readHeader(request, 'idempotency-key') : null;
    const context: RequestContext = {
      requestId,
      trace: trace !== null && traceparentPattern.test(trace) ? trace : null,
      deadline: Deadline.after(requestTimeoutMs),
      idempotencyKey,
      ifMatch: readHeader(request, 'if-match'),
      ifNoneMatch: readHeader(request, 'if-none-match'),
      // Set when the body has been read.
      fingerprint: '',
      fingerprinter,
      address: request.ip ?? request.socket.remoteAddress ?? '',
      actorId: null,
      commandId: randomUUID(),
      apiKeyProjectId: null,
    };
    (request as ContextRequest).context = context;
    if (idempotencyKey !== null && !idempotencyKeyPattern.test(idempotencyKey)) {
      const message = 'must be 1 to 255 visible ASCII characters';
      return sendProblem(
        request,
        response,
        new Rejected('validation-failed', { errors: [{ header: 'Idempotency-Key', message }] }),
      );
    }
    if (hasNoPath(request)) {
      response.setHeader('Connection', 'close');
      const detail = 'The request target has no path.';
      return sendProblem(request, response, new Rejected('malformed-request', { detail }));
    }
    if (!hasValidHost(request)) {
      response.setHeader('Connection', 'close');
      const detail = 'An HTTP/1.1 request needs exactly one Host header, in the form host or host:port.';
      return sendProblem(request, response, new Rejected('malformed-request', { detail }));
    }
    next();
  };
}

/** Whether Idempotency-Key applies. Reads are already idempotent, and logging in twice must create two sessions. */
const supportsIdempotencyKey = ({ method, path }: Request): boolean =>
  method !== 'GET' && method !== 'HEAD' && method !== 'OPTIONS' && !/^\/(?:v1\/auth\/|console\/session)/i.test(path);

/** Starts the request's fingerprint hash with the method, path and query. The caller adds the body. */
export const startRequestHash = ({ method, originalUrl }: Pick<Request, 'method' | 'originalUrl'>): Hash =>
  createHash('sha256').update(`${method} ${originalUrl}\n`);

/** Stores the request's fingerprint in its context. Call it after the body has been read. */
export function fingerprintRequest(context: RequestContext, hash: Hash): void {
  const { idempotencyKey, fingerprinter } = context;
  if (idempotencyKey !== null && fingerprinter)
    Object.assign(context, fingerprinter.of(idempotencyKey, hash.digest('base64url')));
}

/**
 * The same actor and Idempotency-Key produce the same command ID on every node and across restarts. The fingerprint
 * shows whether the request itself is the same.
 */
export function commandIdOf(actorId: string, idempotencyKey: string): string {
  return createHash('sha256')
    .update(JSON.stringify([actorId, idempotencyKey]))
    .digest('base64url');
}
