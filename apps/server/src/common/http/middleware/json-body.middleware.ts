import express, { type NextFunction, type Request, type RequestHandler, type Response } from 'express';
import { readLargeBody, largeBodyBytes } from '../../json/large-body-parser';
import { readBody } from '../../json/read-body';
import { Rejected } from '../../problems/rejected';
import { sendProblem } from '../problem-details.filter';
import type { ContextRequest } from '../request-context';
import { sendContinue } from '../server/unreadable-requests';
import { startRequestHash, fingerprintRequest } from './context.middleware';

export interface BodyLimits {
  readonly maxRequestBytes: number;
  /** A higher size limit for changesets, if any. */
  readonly maxChangesetBytes?: number;
  /** The maximum nesting depth of a config's content. */
  readonly maxDepth: number;
}

interface ReaderLimits extends BodyLimits {
  readonly inflate: boolean;
  /** Nesting levels that wrap the content in the body. They do not count towards `maxDepth`. */
  readonly outerLevels: number;
}

const methodsWithBody = new Set(['POST', 'PUT', 'PATCH', 'DELETE']);

/** Bodies that are read before authentication must be small and uncompressed. */
const credentialLimits = { maxRequestBytes: 16 * 1024, inflate: false };
const publicPaths: ReadonlySet<string> = new Set([
  '/v1/auth/login',
  '/v1/auth/refresh',
  '/v1/auth/logout',
  '/v1/auth/exchange',
  '/console/session',
  '/console/session/link',
]);
/** Clients send their reports to these public routes. The limit is higher: a report can list 8 KiB of keys several times. */
const longReportPaths: ReadonlySet<string> = new Set([
  '/v1/watch/applied',
  '/v1/watch/health',
  '/v1/watch/counters',
  '/v1/watch/turns',
  '/v1/watch/turns/results',
]);
const longReportLimits = { ...credentialLimits, maxRequestBytes: 32 * 1024 };

/** The handlers of these routes read the body as a stream. */
const streamPaths = /^\/v1\/(?:cluster\/restore|projects\/[^/]+\/import)$/;

/** Routes that accept many configs in one request. */
const changesetPaths = /^\/v1\/(?:changesets|requests(?:\/[^/]+)?)$/;

/** Decides whether a request's body may be read. Rejects if not, for example because the caller is unknown. */
export type Admission = (request: ContextRequest) => Promise<void>;

/**
 * Parses the body with `readBody`, which, unlike Express's JSON parser, rejects values that JavaScript would silently
 * alter. Public routes accept only small bodies. On other routes the body is read only if `admit` accepts the request.
 * If it does not, the rejection is stored in the request context and thrown when the route runs.
 */
export function jsonBodyMiddleware(limits: BodyLimits, admit: Admission = () => Promise.resolve()): RequestHandler[] {
  const readDefault = bodyReader({ ...limits, inflate: true, outerLevels: 1 });
  const { maxRequestBytes, maxChangesetBytes = 0 } = limits;
  const readChangeset = bodyReader({
    ...limits,
    inflate: true,
    // The body, its `items` array, and the item.
    outerLevels: 3,
    maxRequestBytes: Math.max(maxRequestBytes, maxChangesetBytes),
  });
  const readCredentials = bodyReader({ ...limits, ...credentialLimits, outerLevels: 1 });
  const readLongReport = bodyReader({ ...limits, ...longReportLimits, outerLevels: 1 });
  const readerAfterAdmission = (path: string): RequestHandler => {
    if (streamPaths.test(path)) return skipBody;
    if (path.startsWith('/v1/auth/')) return readCredentials;
    return changesetPaths.test(path) ? readChangeset : readDefault;
  };
  return [
    (request, response, next) => {
      if (!methodsWithBody.has(request.method) || !hasBody(request)) return skipBody(request, response, next);
      const path = request.path.toLowerCase().replace(/\/$/, '');
      if (publicPaths.has(path)) return readCredentials(request, response, next);
      if (longReportPaths.has(path)) return readLongReport(request, response, next);
      const read = readerAfterAdmission(path);
      admit(request as ContextRequest).then(
        () => read(request, response, next),
        (error: unknown) => (error instanceof Rejected ? deferRejection(request, response, error, next) : next(error)),
      );
    },
  ];
}

function bodyReader(limits: ReaderLimits): RequestHandler {
  const { inflate } = limits;
  const read = express.raw({ type: () => true, limit: limits.maxRequestBytes, inflate });
  return (request, response, next) => {
    if (contentLength(request) > limits.maxRequestBytes)
      return sendProblem(request, response, tooLargeRejection(limits));
    if (!isJson(request.headers['content-type'])) {
      return sendProblem(
        request,
        response,
        new Rejected('unsupported-media-type', {
          detail: `Unsupported Content-Type (${describeType(request.headers['content-type'])}). Send application/json in UTF-8.`,
        }),
      );
    }
    if (!inflate && !isUncompressed(request))
      return sendProblem(request, response, bodyRejection(unsupportedEncodingError, limits));
    sendContinue(request, response);
    const stopTimeout = startBodyTimeout(request, response);
    const isLengthUnknown = contentLength(request) === 0;
    if (isLengthUnknown) rejectWhenTooLarge(request, response, limits);
    read(request, response, (error?: unknown) => {
      const isInTime = stopTimeout();
      if (!isInTime || response.headersSent) return;
      if (error) return sendProblem(request, response, bodyRejection(error, limits));
      parse(request, response, next, limits);
    });
  };
}

function deferRejection(request: Request, response: Response, rejection: Rejected, next: NextFunction): void {
  (request as ContextRequest).context.bodyRejection = rejection;
  skipBody(request, response, next);
}

const skipBody: RequestHandler = (request, _response, next) => acceptBody(request, new Uint8Array(), undefined, next);

/**
 * Responds with 408 and closes the connection if the deadline passes before the body is complete. Call the returned
 * function when the body ends; it returns whether the body arrived in time.
 */
function startBodyTimeout(request: Request, response: Response): () => boolean {
  let isLate = false;
  const timer = setTimeout(
    () => {
      isLate = true;
      response.setHeader('Connection', 'close');
      sendProblem(request, response, new Rejected('request-timeout'));
    },
    (request as ContextRequest).context.deadline.remainingMs,
  );
  return () => {
    clearTimeout(timer);
    return !isLate;
  };
}

/** Rejects a body of unknown length as soon as it exceeds the limit. */
function rejectWhenTooLarge(request: Request, response: Response, limits: BodyLimits): void {
  let length = 0;
  const count = (chunk: Uint8Array): void => {
    length += chunk.byteLength;
    if (length <= limits.maxRequestBytes) return;
    request.off('data', count);
    if (!response.headersSent) sendProblem(request, response, tooLargeRejection(limits));
  };
  request.on('data', count);
}

const tooLargeRejection = ({ maxRequestBytes }: BodyLimits): Rejected =>
  new Rejected('payload-too-large', { detail: `The request body is larger than ${maxRequestBytes} bytes.` });

function parse(request: Request, response: Response, next: NextFunction, limits: ReaderLimits): void {
  const bytes = Buffer.isBuffer(request.body) ? (request.body as Uint8Array) : new Uint8Array();
  const accept = (body: unknown): void => acceptBody(request, bytes, body, next);
  const fail = (error: unknown): void =>
    error instanceof Rejected ? sendProblem(request, response, error) : next(error);
  const input = { bytes, maxDepth: limits.maxDepth, outerLevels: limits.outerLevels };
  if (bytes.length >= largeBodyBytes) return void readLargeBody(input).then(accept, fail);
  let body: unknown;
  try {
    body = readBody(input);
  } catch (error) {
    return fail(error);
  }
  accept(body);
}

/** Stores the body and the request's fingerprint, by which a retry with the same Idempotency-Key is recognized. */
function acceptBody(request: Request, bytes: Uint8Array, body: unknown, next: NextFunction): void {
  request.body = body;
  const { context } = request as ContextRequest;
  context.fingerprint = context.commandId;
  if (context.idempotencyKey !== null) fingerprintRequest(context, startRequestHash(request).update(bytes));
  next();
}

const contentLength = (request: Request): number => Number(request.headers['content-length'] ?? 0);

const hasBody = (request: Request): boolean =>
  request.headers['transfer-encoding'] !== undefined || contentLength(request) > 0;

const isUncompressed = ({ headers }: Request): boolean =>
  (headers['content-encoding'] ?? 'identity').toLowerCase() === 'identity';

/** Mimics the error that Express's body parser throws. */
const unsupportedEncodingError = { type: 'encoding.unsupported', accepted: 'none' };

const isJson = (type: string | undefined): boolean =>
  type !== undefined &&
  /^application\/(?:[a-z0-9.+-]+\+)?json\s*(?:;\s*charset\s*=\s*"?utf-8"?\s*)?$/i.test(type.trim());

/**
 * Describes the Content-Type for an error message. Echoes only a well-formed media type, because anything else may be a
 * misplaced credential.
 */
function describeType(type: string | undefined): string {
  if (type === undefined) return 'missing';
  const isType = /^[a-z]+\/[a-z0-9.+-]{1,80}\s*(?:;\s*charset\s*=\s*"?[\w-]{1,20}"?\s*)?$/i.test(type);
  return isType ? JSON.stringify(type) : 'malformed';
}

function bodyRejection(error: unknown, limits: BodyLimits): Rejected {
  switch ((error as { type?: string }).type) {
    case 'entity.too.large':
      return tooLargeRejection(limits);
    case 'encoding.unsupported':
      return new Rejected('unsupported-media-type', {
        detail:
          'Unsupported Content-Encoding. Accepted encodings: ' +
          `${(error as { accepted?: string }).accepted ?? 'gzip, deflate, br or none'}.`,
      });
    case 'request.aborted':
    case 'request.size.invalid':
      return new Rejected('request-timeout');
    default:
      return new Rejected('malformed-json', { detail: 'The request body could not be decoded.' });
  }
}
