import type { IncomingMessage, ServerResponse } from 'node:http';

/** Whether the request comes from a browser's EventSource or a compatible library. */
export const isEventSource = ({ method, url = '', headers }: IncomingMessage): boolean =>
  method === 'GET' &&
  /^\/v1\/watch(?:[/?]|$)/i.test(url) &&
  headers.accept === 'text/event-stream' &&
  /\bno-cache\b/.test(headers['cache-control'] ?? '');

/**
 * Makes an EventSource retry later. It gives up permanently on any status other than 200, but reconnects when a stream
 * ends (HTML Standard, 9.2.3), so this sends a stream that sets a retry delay and ends immediately. It omits the blank
 * line, which would dispatch an event and could reset the last event ID.
 */
export function sendEventSourceRetry(response: ServerResponse, code: string, retryAfterSeconds: number): void {
  response.statusCode = 200;
  response.setHeader('Content-Type', 'text/event-stream; charset=utf-8');
  response.setHeader('Cache-Control', 'private, no-store');
  response.end(`: ${code}\nretry: ${retryAfterSeconds * 1000}\n`);
}
