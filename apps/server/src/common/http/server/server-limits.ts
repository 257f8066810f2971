import type { Server } from 'node:http';
import type { Server as ConnectionServer } from 'node:net';

/** How long a client may go without reading its response. */
export const slowReaderTimeoutMs = 30_000;

/**
 * Sets the timeouts for receiving a request and for idle connections. Proxies and load balancers keep idle connections
 * open for a minute; if the server closed them sooner, an in-flight request could be lost.
 */
export function setServerTimeouts(server: Server, keepAliveMs: number): void {
  server.keepAliveTimeout = keepAliveMs;
  server.headersTimeout = 10_000;
  server.requestTimeout = 30_000;
}

const warningIntervalMs = 60_000;

/**
 * Keeps the process alive when `accept` fails for lack of memory or file descriptors, which affects only one client.
 * The warning is rate-limited, because the next client is likely to fail too.
 */
export function tolerateAcceptErrors(server: ConnectionServer, log: { warn(text: string): void }): void {
  let warnedAt = Number.NEGATIVE_INFINITY;
  server.on('error', ({ syscall, message }: NodeJS.ErrnoException) => {
    // The caller of `listen` handles listen errors.
    if (syscall !== 'accept' || performance.now() - warnedAt < warningIntervalMs) return;
    warnedAt = performance.now();
    log.warn(`failed to accept a connection: ${message}`);
  });
}
