import { shorten } from '@config-guardian/values';
import { type ArgumentsHost, type ExceptionFilter, Catch, HttpException } from '@nestjs/common';
import type { Request, Response } from 'express';
import { PinoLogger } from 'nestjs-pino';
import { limitErrors } from '../problems/input-errors';
import { type ProblemCode, problems } from '../problems/problems';
import { describeErrors, Rejected, type RejectionDetail } from '../problems/rejected';
import { inCurrentWording } from '../problems/released-messages';
import { isPreflight } from './server/cors';
import { isEventSource, sendEventSourceRetry } from './event-source';
import { requestLogFields } from './middleware/access-log.middleware';
import { describeMistake } from './validation/mistake-hints';
import { formatConfigAge } from './read-query';
import { redactPath } from './redact-path';
import type { ContextRequest } from './request-context';
import { rememberProblem } from './sent-problem';
import { uriReference } from './uri-reference';
import type { ProblemDto } from './problem-docs';

interface RouterLayer {
  readonly route?: { readonly methods: Readonly<Record<string, boolean>> };
  match(path: string): boolean;
}

/** The methods that controllers can declare. A layer that handles every method is middleware. */
const routeMethods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'] as const;

/**
 * Returns a path's methods for the Allow header of a 405, or an empty list for an unknown path. Reads them from the
 * Express router, so there is no second route list to maintain. GET implies HEAD.
 */
function allowedMethods(request: Request): readonly string[] {
  const { stack } = (request.app as unknown as { readonly router: { readonly stack: readonly RouterLayer[] } }).router;
  const methods = new Set<string>();
  for (const layer of stack) {
    const declared = layer.route?.methods ?? {};
    if ('options' in declared || !layer.match(request.path)) continue;
    for (const method of routeMethods) if (declared[method.toLowerCase()]) methods.add(method);
  }
  if (methods.has('GET')) methods.add('HEAD');
  return [...methods].sort();
}

/** An RFC 9457 problem document with this API's extension fields: `code`, `requestId` and the rejection's details. */
export type ProblemDocument = Omit<ProblemDto, 'errors' | 'breaks' | 'changesets'> &
  Pick<RejectionDetail, 'errors' | 'breaks' | 'changesets'>;

const maxTextLength = 1000;

/** `schema-changed` is an internal code, which tells the proposer of a command to retry. Clients see `overloaded`. */
const publicCodeOf = ({ code }: Rejected): ProblemCode => (code === 'schema-changed' ? 'overloaded' : code);

/** Builds the response body for a rejection. `mistake` is a hint from `describeMistake` that replaces the detail. */
export function problemDocument(
  rejection: Rejected,
  request: { readonly path: string; readonly requestId: string; readonly mistake?: string | undefined },
): ProblemDocument {
  const code = publicCodeOf(rejection);
  const { title, explanation, status } = problems[code];
  const { currentVersion, breaks, hidden, changesets, warnings, failedPrecondition } = rejection.detail;
  const detail = rejection.detail.detail && inCurrentWording(rejection.detail.detail);
  const errors =
    rejection.detail.errors &&
    limitErrors(rejection.detail.errors).map((error) => ({ ...error, message: inCurrentWording(error.message) }));
  return {
    type: `/problems/${code}`,
    title,
    status: failedPrecondition === undefined ? status : 412,
    detail: shorten(request.mistake ?? detail ?? describeErrors(errors) ?? explanation, maxTextLength),
    instance: uriReference(request.path, maxTextLength),
    code,
    requestId: request.requestId,
    ...(errors && { errors }),
    ...(currentVersion !== undefined && { currentVersion }),
    ...(breaks && { breaks }),
    ...(hidden !== undefined && { hidden }),
    ...(changesets && { changesets }),
    ...(warnings && { warnings }),
  };
}

type CauseFinder = (rejection: Rejected, status: number) => string | undefined;

/** Translates all errors to HTTP responses. Anything other than an expected rejection becomes `internal-error`. */
@Catch()
export class ProblemDetailsFilter implements ExceptionFilter {
  /**
   * `databaseFault` describes a transient database error, and returns undefined for other errors. `findCause` returns
   * a known fault of the node that explains a rejection, whose own detail is then only a symptom.
   */
  constructor(
    private readonly logger: PinoLogger,
    private readonly databaseFault: (error: unknown) => string | undefined = () => undefined,
    private readonly findCause: CauseFinder = () => undefined,
  ) {}

  catch(error: unknown, host: ArgumentsHost): void {
    const request = host.switchToHttp().getRequest<ContextRequest>();
    const response = host.switchToHttp().getResponse<Response>();
    const rejection = error instanceof Rejected ? error : this.#translate(error, request);
    if (rejection.code === 'internal-error')
      this.logger.error({ err: error, ...requestLogFields(request) }, 'unexpected exception');
    sendProblem(request, response, rejection, this.findCause);
  }

  #translate(error: unknown, request: ContextRequest): Rejected {
    const fault = this.databaseFault(error);
    if (fault === undefined) return translateHttpException(error, request);
    return new Rejected('not-ready', { detail: fault, retryAfterSeconds: 1 });
  }
}

/** A 503 promises that nothing was written, so any server failure after a possible write becomes `outcome-unknown`. */
function accountForWrites(rejection: Rejected, { context }: Partial<ContextRequest>): Rejected {
  const { status, title } = problems[publicCodeOf(rejection)];
  if (status < 500 || rejection.code === 'outcome-unknown' || !context?.deadline.mayHaveWritten) return rejection;
  const cause = rejection.detail.detail ?? `${title}.`;
  const detail = `${cause} The change may have been applied. Repeat the request with the same Idempotency-Key to get the outcome.`;
  return new Rejected('outcome-unknown', { detail, retryAfterSeconds: 1, changesets: rejection.detail.changesets });
}

/** Appends the node's fault to the detail, if `findCause` knows of one. */
function withCause(rejection: Rejected, findCause?: CauseFinder): Rejected {
  const { code, detail } = rejection;
  if (code === 'schema-changed') return rejection;
  const cause = findCause?.(rejection, problems[code].status);
  if (cause === undefined) return rejection;
  return new Rejected(code, {
    ...detail,
    detail: `${inCurrentWording(detail.detail ?? problems[code].explanation)} ${cause}`,
  });
}

/** Sends the rejection as a problem document with its headers. If the response has already started, aborts it instead. */
export function sendProblem(request: Request, response: Response, failure: Rejected, findCause?: CauseFinder): void {
  // The node already responded to this request during shutdown.
  if (response.writableEnded) return;
  if (response.headersSent) return void response.destroy();
  const rejection = withCause(accountForWrites(failure, request as Partial<ContextRequest>), findCause);
  const requestId = (request as Partial<ContextRequest>).context?.requestId ?? '';
  const mistake = rejection.code === 'schema-changed' ? undefined : describeMistake(rejection.code, request);
  // The query string is omitted, because it may contain secrets.
  const problem = problemDocument(rejection, { path: redactPath(request.path) || '/', requestId, mistake });
  rememberProblem(response, problem);
  const { retryAfterSeconds, allow, etag } = rejection.detail;
  const isTemporary = problem.status === 503 || problem.status === 429;
  const retryAfter = Math.max(1, Math.ceil(retryAfterSeconds ?? 1));
  if (retryAfterSeconds !== undefined || isTemporary) response.setHeader('Retry-After', String(retryAfter));
  setStateHeaders(request as Partial<ContextRequest>, response);
  if (etag !== undefined) response.setHeader('ETag', etag);
  if (allow) response.setHeader('Allow', allow.join(', '));
  if (problem.status === 401) response.setHeader('WWW-Authenticate', challengeOf(problem.code, request));
  if (isTemporary && isEventSource(request)) return sendEventSourceRetry(response, problem.code, retryAfter);
  response.status(problem.status).type('application/problem+json').send(JSON.stringify(problem));
}

/** Reports which state the request was answered from, unless the handler has already done so. */
function setStateHeaders({ context }: Partial<ContextRequest>, response: Response): void {
  const { stateIndex, stateAgeMs } = context ?? {};
  if (stateIndex && !response.hasHeader('X-Config-Index')) response.setHeader('X-Config-Index', String(stateIndex()));
  if (stateAgeMs && !response.hasHeader('X-Config-Age'))
    response.setHeader('X-Config-Age', formatConfigAge(stateAgeMs()));
}

/** Some clients of Spring's protocol send their password only after a Basic challenge. */
function challengeOf(code: string, { path }: Request): string {
  if (code !== 'invalid-api-key') return 'Bearer';
  return /^\/spring\//i.test(path) ? 'Basic realm="Config Guardian"' : 'ApiKey';
}

function translateHttpException(error: unknown, request: Request): Rejected {
  if (error instanceof HttpException && error.getStatus() === 404) {
    const allow = allowedMethods(request);
    if (allow.length > 0)
      return new Rejected('method-not-allowed', {
        // When CORS is enabled, preflights are handled before they get here.
        detail: isPreflight(request)
          ? 'Cross-origin requests are disabled. Set CORS_ORIGINS to allow them.'
          : `${request.method} is not allowed for this path.`,
        allow,
      });
    return new Rejected('route-not-found', {
      detail: `No route matches ${request.method} ${redactPath(request.path)}.`,
    });
  }
  // Nest turns a URIError into a 400 before it looks for a handler.
  if (error instanceof HttpException && error.getStatus() === 400)
    return new Rejected('validation-failed', {
      detail: 'The path contains invalid percent-encoding.',
      errors: [{ parameter: 'path', message: 'must be percent-encoded UTF-8' }],
    });
  // Express reports these two for static files.
  if (error instanceof HttpException && error.getStatus() === 416) return new Rejected('range-not-satisfiable');
  if (error instanceof HttpException && error.getStatus() === 412)
    return new Rejected('version-conflict', {
      detail: 'The file does not match If-Match or If-Unmodified-Since. Request it without these headers.',
      failedPrecondition: 'if-match',
    });
  return new Rejected('internal-error');
}
