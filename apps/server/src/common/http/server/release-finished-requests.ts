import { RouterExecutionContext } from '@nestjs/core/router/router-execution-context.js';

const releaseKey = Symbol('release late stream');

type Release = (stream: unknown) => void;
type HandlerStreams = unknown[] & { [releaseKey]?: Release };

interface StreamTracking {
  settleHandlerStreams: (this: StreamTracking, streams: HandlerStreams, release: Release) => void;
  trackHandlerStream: (this: StreamTracking, value: unknown, streams: HandlerStreams) => void;
}

/**
 * After each request, Nest stores a callback in a WeakMap, in case the handler still produces a stream. The callback
 * references the request and the response. Minor garbage collections keep all values of a WeakMap, so every finished
 * request would be copied twice and stay in memory until a major collection. Store the callback only once it is needed.
 */
const prototype = RouterExecutionContext.prototype as unknown as StreamTracking;
const { settleHandlerStreams, trackHandlerStream } = prototype;

prototype.settleHandlerStreams = (streams, release) => {
  streams[releaseKey] = release;
};
prototype.trackHandlerStream = function (value, streams) {
  const release = streams[releaseKey];
  if (release) settleHandlerStreams.call(this, streams, release);
  trackHandlerStream.call(this, value, streams);
};
