import type { Request, RequestHandler, Response } from 'express';
import type { IncomingHttpHeaders, ServerResponse } from 'node:http';
import type { PinoLogger } from 'nestjs-pino';
import { type TraceIds, tracing } from '../../tracing';
import { traceIdFromHeaders } from '../traceparent';
import { redactPath } from '../redact-path';
import type { ContextRequest } from '../request-context';
import { findSentProblem } from '../sent-problem';

const uuid = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** Not logged, because monitoring calls them every few seconds. */
const unloggedPaths: ReadonlySet<string> = new Set(['/health', '/ready', '/metrics']);
/** Logged only if it fails, because one change is followed by up to 24,000 of these reports. */
const counterReportPath = '/v1/watch/counters';

/**
 * Logs one line per request, when it completes. Runs right after the context middleware, so requests rejected by later
 * middleware are logged too. A per-request logger, as in pino-http, would cost a tenth of the request time, and
 * nestjs-pino's async storage would slow down every promise.
 */
export function accessLog({ logger }: PinoLogger): RequestHandler {
  return (request: Request, response: Response, next) => {
    if (!unloggedPaths.has(request.path)) {
      const startedAt = performance.now();
      response.once('close', () => logRequest(logger, request as ContextRequest, response, startedAt));
    }
    next();
  };
}

interface LoggedRequest {
  readonly requestId: string;
  readonly headers: IncomingHttpHeaders;
  /** The IDs of the request's span, if it has one. */
  readonly trace?: TraceIds | undefined;
  readonly actorId?: string | null;
  /** The API token that authenticated the request, if any. */
  readonly tokenId?: string | undefined;
  readonly projectId?: string | null;
}

/** The fields that all log lines about a request have in common. */
const commonFields = ({ requestId, headers, trace, actorId, tokenId, projectId }: LoggedRequest) => ({
  reqId: requestId,
  ...(trace ?? traceIdFromHeaders(headers)),
  ...(actorId && { actorId }),
  ...(tokenId && { tokenId }),
  ...(projectId && { projectId }),
});

const toLoggedRequest = ({ headers, params, context }: ContextRequest): LoggedRequest => {
  const { requestId, actorId, token, apiKeyProjectId } = context;
  return {
    requestId,
    headers,
    actorId,
    tokenId: token?.tokenId,
    projectId: apiKeyProjectId ?? asUuid(params?.['projectId']),
  };
};

/** The same fields, for lines logged while the request is in progress. */
export const requestLogFields = (request: ContextRequest) => commonFields(toLoggedRequest(request));

/** Builds an access log line. `startedAt` is a `performance.now()` timestamp. */
export function accessLine({
  method,
  url,
  statusCode,
  startedAt,
  ...request
}: LoggedRequest & {
  readonly method: string | undefined;
  readonly url: string | undefined;
  readonly statusCode: number;
  readonly startedAt: number;
}) {
  return {
    ...commonFields(request),
    req: { method, path: redactPath(url) },
    res: { status: statusCode },
    responseTime: Math.round(performance.now() - startedAt),
  };
}

function logRequest(
  logger: PinoLogger['logger'],
  request: ContextRequest,
  response: Response,
  startedAt: number,
): void {
  const { method, originalUrl: url } = request;
  const { statusCode } = response;
  if (url === counterReportPath && statusCode === 204) return;
  const trace = tracing()?.of(response);
  const line = accessLine({ ...toLoggedRequest(request), trace, method, url, statusCode, startedAt });
  writeAccessLine(logger, { ...line, res: { ...line.res, ...problemFields(response) } }, response);
}

/**
 * Omits the detail of client errors, because it may echo a secret from the request. Server errors are logged in full.
 */
function problemFields(response: Response): { readonly code?: string; readonly detail?: string } {
  const problem = findSentProblem(response);
  if (!problem) return {};
  const { status, code, detail } = problem;
  return status >= 500 ? { code, detail } : { code };
}

/** Logs the value only if it is a UUID: the caller may have put a credential there by mistake. */
const asUuid = (value: unknown): string | null =>
  typeof value === 'string' && uuid.test(value) ? value.toLowerCase() : null;

export function writeAccessLine(
  logger: PinoLogger['logger'],
  line: ReturnType<typeof accessLine>,
  { statusCode, writableFinished }: Pick<ServerResponse, 'statusCode' | 'writableFinished'>,
): void {
  if (statusCode >= 500) logger.error(line, 'request failed');
  else logger.info(line, writableFinished ? 'request completed' : 'request aborted');
}
