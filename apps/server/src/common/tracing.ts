import type { IncomingMessage, ServerResponse } from 'node:http';

export type SpanAttributes = Readonly<Record<string, string | number | boolean>>;

/** Trace IDs under the log field names that OpenTelemetry defines. */
export interface TraceIds {
  readonly trace_id: string;
  readonly span_id: string;
}

export type HttpHandler = (request: IncomingMessage, response: ServerResponse) => void;

/**
 * Records spans for requests and log entries. Only sampled traces cost anything. Times are `performance.now()`
 * timestamps. Attributes must never contain a path, config content or other client input.
 */
export interface Tracer {
  /** Wraps the outermost handler to create a span for each request, as a child of the span in `traceparent`. */
  requests(handler: HttpHandler): HttpHandler;
  /** Wraps the routes, so that their spans are children of the request's span. */
  routes(handler: HttpHandler): HttpHandler;
  /** Runs `work` in a child of the active span, or without a span if none is active. */
  inSpan<T>(name: string, attributes: SpanAttributes, work: () => T): T;
  /** Records a finished span as a child of the span in `traceparent`. */
  record(name: string, traceparent: string, startedAt: number, endedAt: number, attributes: SpanAttributes): void;
  /** Records a finished span as a child of this response's request span, if there is one. */
  recordForResponse(response: ServerResponse, name: string, startedAt: number, attributes: SpanAttributes): void;
  /** Returns the IDs of the active span. */
  active(): TraceIds | undefined;
  /** Returns the IDs of the span for this response's request. */
  of(response: ServerResponse): TraceIds | undefined;
  /** The W3C traceparent of the active span. */
  traceparent(): string | undefined;
  /** Flushes the remaining spans within the shutdown deadline. */
  stop(): Promise<void>;
}

let tracer: Tracer | undefined;

/** Returns the tracer, or undefined if no endpoint is configured. In that case no tracing code is loaded. */
export const tracing = (): Tracer | undefined => tracer;

export function setTracer(next: Tracer | undefined): void {
  tracer = next;
}

export const inSpan = <T>(name: string, attributes: SpanAttributes, work: () => T): T =>
  tracer ? tracer.inSpan(name, attributes, work) : work();
