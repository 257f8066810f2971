import type { CallHandler, ExecutionContext, NestInterceptor } from '@nestjs/common';
import { SetMetadata, StreamableFile, applyDecorators, HttpCode } from '@nestjs/common';
import type { Reflector } from '@nestjs/core';
import type { Response } from 'express';
import type { Observable } from 'rxjs';
import { from, lastValueFrom } from 'rxjs';
import { jsonText } from '@config-guardian/values';
import { isLong, longAnswer } from './long-answer';
import { configAge } from './read-query';
import { etagOf, matchEtag } from './etag';
import type { ContextRequest } from './request-context';
import { Deadline, beforeDeadline } from '../deadline';
import { reject } from '../problems/rejected';

const locationOf = Symbol('location');
const tagged = Symbol('tagged');

interface Resource {
  readonly modIndex: number;
}
type EtagOf<Shown> = (resource: Shown) => string;

/**
 * Responds with 201 and the new resource's Location. A null location means that the request asked not to create
 * anything, and the status is 200.
 */
export const CreatedAt = <Shown>(location: (shown: Shown) => string | null) =>
  applyDecorators(HttpCode(201), SetMetadata(locationOf, location));

/** Responds with 201 and the new resource's Location and ETag. */
export const Created = <Shown extends Resource>(location: (resource: Shown) => string, etag?: EtagOf<Shown>) =>
  applyDecorators(CreatedAt(location), Tagged(etag));

/**
 * Adds an ETag based on the resource's `modIndex`, and makes GET honour If-None-Match. Pass `etag` if the response
 * includes data that can change while `modIndex` does not.
 */
export const Tagged = <Shown extends Resource>(etag: EtagOf<Shown> = ({ modIndex }) => etagOf(modIndex)) =>
  SetMetadata(tagged, etag);

const unhurried = Symbol('long-running');

/** Exempts the route from REQUEST_TIMEOUT. It must enforce its own timeout. */
export const TakesItsTime = () => SetMetadata(unhurried, true);

/**
 * Enforces the request deadline and sets the headers that describe the state behind a response: X-Config-Index,
 * X-Config-Age for local reads, and ETag and Location for resources.
 */
export class AnswerInterceptor implements NestInterceptor {
  constructor(
    private readonly reflector: Reflector,
    private readonly appliedIndex: () => number,
    private readonly stateAgeMs: () => number,
  ) {}

  intercept(execution: ExecutionContext, next: CallHandler): Observable<unknown> {
    const response = execution.switchToHttp().getResponse<Response>();
    const location = this.reflector.get<((resource: unknown) => string | null) | undefined>(
      locationOf,
      execution.getHandler(),
    );
    const etag = this.reflector.get<EtagOf<Resource> | undefined>(tagged, execution.getHandler());
    const request = execution.switchToHttp().getRequest<ContextRequest>();
    const isRead = isReading(request);
    // Capture the index first: the state may advance while a response is read from the history.
    const indexBefore = this.appliedIndex();
    const confirmedAt = performance.now() - (isLocalRead(request) ? this.stateAgeMs() : Infinity);
    const { deadline } = request.context;
    // One interceptor does both jobs, because each extra interceptor costs an async resource and an observable chain
    // per request.
    const handled: Promise<unknown> = lastValueFrom(next.handle(), { defaultValue: undefined });
    const takesItsTime = this.reflector.get<boolean | undefined>(unhurried, execution.getHandler()) ?? false;
    const answer = takesItsTime ? handled : answerInTime(deadline, handled);
    return from(
      answer.then((body: unknown) => {
        if (response.headersSent) return body;
        if (!response.hasHeader('X-Config-Index'))
          response.setHeader('X-Config-Index', String(isRead ? indexBefore : this.appliedIndex()));
        // Authenticated responses are private and must not be cached.
        if (request.context.actorId !== null && !response.hasHeader('Cache-Control'))
          response.setHeader('Cache-Control', 'private, no-store');
        if (confirmedAt > -Infinity) response.setHeader('X-Config-Age', configAge(performance.now() - confirmedAt));
        // A dry-run delete returns a preview in the body.
        if (response.statusCode === 204 && body !== undefined) response.status(200);
        const place = location?.(body);
        if (place === null) response.status(200);
        else if (place !== undefined) response.setHeader('Location', place);
        if (etag && hasModIndex(body)) tellEtag(request, response, etag(body));
        return toJson(body, response);
      }),
    );
  }
}

/** Evaluates If-None-Match here, because Express does not know the ETags of other content codings. */
function tellEtag(request: ContextRequest, response: Response, etag: string): void {
  const known = isReading(request) ? matchEtag(request.headers['if-none-match'], etag) : undefined;
  response.setHeader('ETag', known ?? etag);
  Object.defineProperty(request, 'fresh', { value: known !== undefined });
}

/** Express uses `JSON.stringify`, which would alter numbers in config contents. */
function toJson(body: unknown, response: Response): unknown {
  if (typeof body !== 'object' || body === null || body instanceof StreamableFile) return body;
  if (isLong(body)) return longAnswer(body);
  response.type('json');
  return jsonText(body);
}

/** HEAD has the headers of GET (RFC 9110, 9.3.2). */
const isReading = ({ method }: ContextRequest): boolean => method === 'GET' || method === 'HEAD';

const isLocalRead = (request: ContextRequest): boolean =>
  isReading(request) && request.query['consistency'] === 'local';

const hasModIndex = (body: unknown): body is Resource =>
  typeof body === 'object' && body !== null && 'modIndex' in body;

/** Handlers that honour the deadline report what they were waiting for, so give them a moment to do so. */
const graceMs = 100;

/**
 * Rejects at the deadline even if the handler is stuck: with `timeout` if nothing was proposed, otherwise with
 * `outcome-unknown`.
 */
export function answerInTime<T>(deadline: Deadline, answer: Promise<T>): Promise<T> {
  const end = Deadline.after(deadline.remainingMs + graceMs);
  return beforeDeadline(end, answer, () => reject(deadline.hasProposed ? 'outcome-unknown' : 'timeout'));
}
