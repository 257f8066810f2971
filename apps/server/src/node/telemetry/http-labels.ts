import type { IncomingMessage, ServerResponse } from 'node:http';

const methods: ReadonlySet<string> = new Set(['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS']);

/** Clients can send arbitrary methods, so all unknown ones share one label. */
export const methodLabel = ({ method }: Pick<IncomingMessage, 'method'>): string =>
  method !== undefined && methods.has(method) ? method : 'other';

/**
 * Uses the route pattern, never the path, which is unbounded and may contain an API key. Express sets `route` once one
 * matches.
 */
export function routeLabel(request: object): string {
  const { route } = request as { readonly route?: { readonly path?: unknown } };
  return typeof route?.path === 'string' ? route.path : 'none';
}

/** Uses 499, like nginx, if the client disconnected before the response was complete. */
export const statusLabel = ({
  statusCode,
  writableFinished,
}: Pick<ServerResponse, 'statusCode' | 'writableFinished'>): string => (writableFinished ? String(statusCode) : '499');
