import type { IncomingMessage, ServerResponse } from 'node:http';

/** The rest of a body is discarded until the client goes idle or the total time runs out. */
const drainIdleTimeoutMs = 1_000;
const drainTimeoutMs = 30_000;

/**
 * A response can be sent before the request body is complete, for example if it is too large or unauthorized. If the
 * connection closed then, a client that is still sending would see a reset instead of the response. So this sends the
 * whole response immediately, but ends it only once the client has finished or stopped sending.
 */
export function drainBodyBeforeEnd(request: IncomingMessage, response: ServerResponse): void {
  const { 'content-length': length = '0', 'transfer-encoding': coding } = request.headers;
  if (length === '0' && coding === undefined) return;
  // Capture these before middleware wraps them: a wrapper's `write` does nothing after its `end`.
  const write = response.write.bind(response) as (...args: WriteArgs) => boolean;
  const end = response.end.bind(response) as (...args: readonly unknown[]) => ServerResponse;
  response.end = (...args: readonly unknown[]): ServerResponse => {
    if (request.complete || request.destroyed) return end(...args);
    const [chunk = '', encoding = 'utf8'] = args.filter((arg) => typeof arg !== 'function') as Partial<WriteArgs>;
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk;
    // Content-Length lets the client see that the response is complete before it ends.
    if (!response.headersSent && bytes.byteLength > 0) response.setHeader('Content-Length', bytes.byteLength);
    if (bytes.byteLength > 0) write(bytes, encoding);
    else response.flushHeaders();
    void drain(request).then(() => {
      end(...args.filter((arg) => typeof arg === 'function'));
      if (!request.complete) response.once('finish', () => request.socket.destroy());
    });
    return response;
  };
}

type WriteArgs = [chunk: string | Uint8Array, encoding: BufferEncoding];

function drain(request: IncomingMessage): Promise<void> {
  return new Promise((resolve) => {
    const stop = (): void => {
      clearTimeout(idleTimer);
      clearTimeout(totalTimer);
      resolve();
    };
    const [idleTimer, totalTimer] = [setTimeout(stop, drainIdleTimeoutMs), setTimeout(stop, drainTimeoutMs)] as const;
    request.on('data', () => idleTimer.refresh());
    request.once('end', stop).once('close', stop).resume();
  });
}
