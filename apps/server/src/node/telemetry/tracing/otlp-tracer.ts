import {
  context,
  type Context,
  ROOT_CONTEXT,
  type Span,
  type SpanContext,
  SpanKind,
  SpanStatusCode,
  trace,
  TraceFlags,
  type Tracer as OtelTracer,
} from '@opentelemetry/api';
import { AsyncLocalStorage } from 'node:async_hooks';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { HttpHandler, SpanAttributes, TraceIds, Tracer } from '../../../common/tracing';
import { methodLabel, routeLabel } from '../http-labels';
import type { Sampling } from './sampling';

/** A request's span or one of its descendants. Work that continues after the request ends is not traced. */
interface ActiveSpan {
  readonly span: Span;
  readonly request: { isOver: boolean };
}

const traceparentPattern = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;
const isAllZeros = (id: string): boolean => /^0+$/.test(id);

export function parseTraceparent(text: string): SpanContext | undefined {
  const match = traceparentPattern.exec(text);
  if (!match) return undefined;
  const [, traceId = '', spanId = '', flags = ''] = match;
  if (isAllZeros(traceId) || isAllZeros(spanId)) return undefined;
  return { traceId, spanId, traceFlags: parseInt(flags, 16) & TraceFlags.SAMPLED, isRemote: true };
}

const formatContext = ({ traceId, spanId, traceFlags }: SpanContext): string =>
  `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`;

const idsOf = ({ traceId, spanId }: SpanContext): TraceIds => ({ trace_id: traceId, span_id: spanId });

/** Converts a `performance.now()` timestamp to fractional milliseconds since the epoch, for OpenTelemetry. */
const toEpochMs = (at: number): number => performance.timeOrigin + at;

/**
 * Creates spans with the SDK's tracer. An enabled AsyncLocalStorage slows down asynchronous calls,
 * so only sampled requests that reach the routes use it, and it is disabled while there are none.
 */
export class OtlpTracer implements Tracer {
  readonly #storage = new AsyncLocalStorage<ActiveSpan>();
  readonly #requests = new WeakMap<ServerResponse, ActiveSpan>();
  #tracedRequestCount = 0;

  constructor(
    private readonly tracer: OtelTracer,
    private readonly shouldSample: Sampling['shouldSample'],
    private readonly flush: () => Promise<void>,
  ) {}

  requests(handler: HttpHandler): HttpHandler {
    return (request, response) => {
      this.#begin(request, response);
      handler(request, response);
    };
  }

  routes(handler: HttpHandler): HttpHandler {
    return (request, response) => {
      const active = this.#requests.get(response);
      if (active) {
        this.#tracedRequestCount += 1;
        response.once('close', () => {
          this.#tracedRequestCount -= 1;
          if (this.#tracedRequestCount === 0) this.#storage.disable();
        });
        this.#storage.run(active, handler, request, response);
      } else if (this.#tracedRequestCount > 0) this.#storage.exit(handler, request, response);
      else handler(request, response);
    };
  }

  inSpan<T>(name: string, attributes: SpanAttributes, work: () => T): T {
    const active = this.#active;
    if (!active) return work();
    const span = this.tracer.startSpan(name, { attributes }, contextWithParent(active.span.spanContext()));
    try {
      const result = this.#storage.run({ span, request: active.request }, work);
      if (!(result instanceof Promise)) {
        span.end();
        return result;
      }
      // Return the original promise, because chaining would cost a tick. Errors still reach the caller.
      result.then(
        () => span.end(),
        (error: unknown) => endWithError(span, error),
      );
      return result;
    } catch (error) {
      endWithError(span, error);
      throw error;
    }
  }

  record(name: string, traceparent: string, startedAt: number, endedAt: number, attributes: SpanAttributes): void {
    const parent = parseTraceparent(traceparent);
    if (parent) this.#recordChild(parent, name, startedAt, endedAt, attributes);
  }

  recordForResponse(response: ServerResponse, name: string, startedAt: number, attributes: SpanAttributes): void {
    const active = this.#requests.get(response);
    if (active) this.#recordChild(active.span.spanContext(), name, startedAt, performance.now(), attributes);
  }

  active(): TraceIds | undefined {
    const active = this.#active;
    return active && idsOf(active.span.spanContext());
  }

  of(response: ServerResponse): TraceIds | undefined {
    const active = this.#requests.get(response);
    return active && idsOf(active.span.spanContext());
  }

  traceparent(): string | undefined {
    const active = this.#active;
    return active && formatContext(active.span.spanContext());
  }

  stop(): Promise<void> {
    return this.flush();
  }

  get #active(): ActiveSpan | undefined {
    if (this.#tracedRequestCount === 0) return undefined;
    const active = this.#storage.getStore();
    return active && !active.request.isOver ? active : undefined;
  }

  #begin(request: IncomingMessage, response: ServerResponse): void {
    // Skip watch streams: they can last for hours, and the span would be retained until they end.
    if (request.url?.startsWith('/v1/watch')) return;
    const { traceparent } = request.headers;
    const parent = typeof traceparent === 'string' ? parseTraceparent(traceparent) : undefined;
    if (!this.shouldSample(parent)) return;
    const method = methodLabel(request);
    const span = this.tracer.startSpan(
      method,
      { kind: SpanKind.SERVER },
      parent ? contextWithParent(parent) : ROOT_CONTEXT,
    );
    if (!span.isRecording()) return;
    const active: ActiveSpan = { span, request: { isOver: false } };
    this.#requests.set(response, active);
    response.once('close', () => {
      active.request.isOver = true;
      endRequestSpan(span, method, request, response);
    });
  }

  #recordChild(
    parent: SpanContext,
    name: string,
    startedAt: number,
    endedAt: number,
    attributes: SpanAttributes,
  ): void {
    this.tracer
      .startSpan(name, { attributes, startTime: toEpochMs(startedAt) }, contextWithParent(parent))
      .end(toEpochMs(endedAt));
  }
}

const contextWithParent = (parent: SpanContext): Context => trace.setSpanContext(context.active(), parent);

/** Records only the error's type, because its message may contain client input. */
function endWithError(span: Span, error: unknown): void {
  const kind = error instanceof Error ? ((error as { code?: unknown }).code ?? error.name) : 'unknown';
  span.setAttribute('error.type', String(kind));
  span.setStatus({ code: SpanStatusCode.ERROR });
  span.end();
}

function endRequestSpan(span: Span, method: string, request: IncomingMessage, response: ServerResponse): void {
  const route = routeLabel(request);
  span.updateName(route === 'none' ? method : `${method} ${route}`);
  span.setAttribute('http.request.method', method === 'other' ? '_OTHER' : method);
  if (route !== 'none') span.setAttribute('http.route', route);
  span.setAttribute('http.response.status_code', response.statusCode);
  if (response.statusCode >= 500) span.setStatus({ code: SpanStatusCode.ERROR });
  if (!response.writableFinished) span.setAttribute('error.type', 'aborted');
  span.end();
}
