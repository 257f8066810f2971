import type { IncomingHttpHeaders } from 'node:http';
import type { TraceIds } from '../tracing';

/**
 * W3C Trace Context: version, trace ID, parent ID, flags. The strict pattern ensures that only hex digits reach the
 * log.
 */
const traceparentPattern = /^[\da-f]{2}-(?!0{32})([\da-f]{32})-[\da-f]{16}-[\da-f]{2}/;

/** Returns the caller's trace ID, whether or not this node records spans for it. */
export function traceIdFromHeaders({ traceparent }: IncomingHttpHeaders): Pick<TraceIds, 'trace_id'> | undefined {
  const traceId = typeof traceparent === 'string' ? traceparentPattern.exec(traceparent)?.[1] : undefined;
  return traceId === undefined ? undefined : { trace_id: traceId };
}
