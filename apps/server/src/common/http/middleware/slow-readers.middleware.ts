import type { RequestHandler } from 'express';
import type { ServerResponse } from 'node:http';

/**
 * Closes the connection when a client stops reading its response, which would otherwise stay in memory. The timer
 * restarts whenever data is sent, and does not apply while the handler is still working.
 */
export function slowReaderTimeout(idleMs: number): RequestHandler {
  return (_request, response, next) => {
    closeOnSlowReader(response, idleMs);
    next();
  };
}

export function closeOnSlowReader(response: ServerResponse, idleMs: number): void {
  response.setTimeout(idleMs, () => {
    if (response.headersSent) response.destroy();
  });
}
