import {
  applyDecorators,
  type CallHandler,
  type ExecutionContext,
  HttpCode,
  type NestInterceptor,
  SetMetadata,
  StreamableFile,
} from '@nestjs/common';
import type { Reflector } from '@nestjs/core';
import type { Response } from 'express';
import { from, lastValueFrom, type Observable } from 'rxjs';
import { jsonText } from '@config-guardian/values';
import { isLargeResponse, streamResponse } from './large-response';
import { formatConfigAge } from './read-query';
import { etagOf, matchEtag } from './etag';
import type { ContextRequest } from './request-context';
import { Deadline, beforeDeadline } from '../deadline';
import { reject } from '../problems/rejected';

const locationKey = Symbol('location');
const etagKey = Symbol('etag');

interface Resource {
  readonly modIndex: number;
}
type EtagOf<Body> = (resource: Body) => string;

/**
 * Responds with 201 and the new resource's Location. A null location means that the request asked not to create
 * anything, and the status is 200.
 */
export const CreatedAt = <Body>(location: (body: Body) => string | null) =>
  applyDecorators(HttpCode(201), SetMetadata(locationKey, location));

/** Responds with 201 and the new resource's Location and ETag. */
export const Created = <Body extends Resource>(location: (resource: Body) => string, etag?: EtagOf<Body>) =>
  applyDecorators(CreatedAt(location), WithEtag(etag));

/**
 * Adds an ETag based on the resource's `modIndex`, and makes GET honour If-None-Match. Pass `etag` if the response
 * includes data that can change while `modIndex` does not.
 */
export const WithEtag = <Body extends Resource>(etag: EtagOf<Body> = ({ modIndex }) => etagOf(modIndex)) =>
  SetMetadata(etagKey, etag);

const longRunningKey = Symbol('long-running');

/** Exempts the route from REQUEST_TIMEOUT. It must enforce its own timeout. */
export const LongRunning = () => SetMetadata(longRunningKey, true);

/**
 * Enforces the request deadline and sets the headers that describe the state behind a response: X-Config-Index,
 * X-Config-Age for local reads, and ETag and Location for resources.
 */
export class ResponseInterceptor implements NestInterceptor {
  constructor(
    private readonly reflector: Reflector,
    private readonly appliedIndex: () => number,
    private readonly stateAgeMs: () => number,
  ) {}

  intercept(execution: ExecutionContext, next: CallHandler): Observable<unknown> {
    const response = execution.switchToHttp().getResponse<Response>();
    const locationOf = this.reflector.get<((resource: unknown) => string | null) | undefined>(
      locationKey,
      execution.getHandler(),
    );
    const etagOfBody = this.reflector.get<EtagOf<Resource> | undefined>(etagKey, execution.getHandler());
    const request = execution.switchToHttp().getRequest<ContextRequest>();
    const isRead = isReadRequest(request);
    // Capture the index first: the state may advance while a response is read from the history.
    const indexBefore = this.appliedIndex();
    // When the state was last known to be current. Only local reads report an age.
    const confirmedAt = performance.now() - (isLocalRead(request) ? this.stateAgeMs() : Infinity);
    const hasKnownAge = confirmedAt > -Infinity;
    const { deadline } = request.context;
    // One interceptor enforces the deadline and sets the headers, because each extra interceptor costs an async
    // resource and an observable chain per request.
    const handled: Promise<unknown> = lastValueFrom(next.handle(), { defaultValue: undefined });
    const isLongRunning = this.reflector.get<boolean | undefined>(longRunningKey, execution.getHandler()) ?? false;
    const result = isLongRunning ? handled : withRequestTimeout(deadline, handled);
    return from(
      result.then((body: unknown) => {
        if (response.headersSent) return body;
        if (!response.hasHeader('X-Config-Index'))
          response.setHeader('X-Config-Index', String(isRead ? indexBefore : this.appliedIndex()));
        // Authenticated responses are private and must not be cached.
        if (request.context.actorId !== null && !response.hasHeader('Cache-Control'))
          response.setHeader('Cache-Control', 'private, no-store');
        if (hasKnownAge) response.setHeader('X-Config-Age', formatConfigAge(performance.now() - confirmedAt));
        // A dry-run delete returns a preview in the body.
        if (response.statusCode === 204 && body !== undefined) response.status(200);
        const url = locationOf?.(body);
        if (url === null) response.status(200);
        else if (url !== undefined) response.setHeader('Location', url);
        if (etagOfBody && hasModIndex(body)) setEtag(request, response, etagOfBody(body));
        return toJson(body, response);
      }),
    );
  }
}

/** Evaluates If-None-Match here, because Express does not know the ETags of other content codings. */
function setEtag(request: ContextRequest, response: Response, etag: string): void {
  const matched = isReadRequest(request) ? matchEtag(request.headers['if-none-match'], etag) : undefined;
  response.setHeader('ETag', matched ?? etag);
  // Express responds with 304 if `fresh` is true.
  Object.defineProperty(request, 'fresh', { value: matched !== undefined });
}

/** Express uses `JSON.stringify`, which would alter numbers in config contents. */
function toJson(body: unknown, response: Response): unknown {
  if (typeof body !== 'object' || body === null || body instanceof StreamableFile) return body;
  if (isLargeResponse(body)) return streamResponse(body);
  response.setHeader('Content-Type', 'application/json; charset=utf-8');
  return jsonText(body);
}

/** HEAD has the headers of GET (RFC 9110, 9.3.2). */
const isReadRequest = ({ method }: ContextRequest): boolean => method === 'GET' || method === 'HEAD';

const isLocalRead = (request: ContextRequest): boolean =>
  isReadRequest(request) && request.query['consistency'] === 'local';

const hasModIndex = (body: unknown): body is Resource =>
  typeof body === 'object' && body !== null && 'modIndex' in body;

/** Extra time after the deadline, so that a handler can first report its own, more specific timeout error. */
const graceMs = 100;

/** Rejects at the deadline even if the handler is stuck. */
function withRequestTimeout<T>(deadline: Deadline, result: Promise<T>): Promise<T> {
  const extendedDeadline = Deadline.after(deadline.remainingMs + graceMs);
  return beforeDeadline(extendedDeadline, result, () => reject('timeout'));
}
