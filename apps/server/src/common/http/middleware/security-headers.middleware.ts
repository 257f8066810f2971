import type { RequestHandler } from 'express';
import helmet from 'helmet';
import type { IncomingMessage, ServerResponse } from 'node:http';

type Header = readonly [name: string, value: string];

const policy = {
  contentSecurityPolicy: { directives: { 'base-uri': ["'none'"], 'upgrade-insecure-requests': null } },
};

/**
 * Helmet's headers are the same for every response, so compute them once instead of running thirteen functions per
 * request.
 */
function recordHeaders(): readonly Header[] {
  const recorded: Header[] = [];
  const recorder = {
    setHeader: (name: string, value: string) => recorded.push([name, value]),
    removeHeader: () => undefined,
  };
  helmet(policy)({} as IncomingMessage, recorder as unknown as ServerResponse, (error?: unknown) => {
    if (error) throw error as Error;
  });
  return recorded;
}

const isHttpsOnly = ([name]: Header): boolean => name === 'Strict-Transport-Security';
const headers = recordHeaders();
const httpsHeaders = headers.filter(isHttpsOnly);

/** Headers for every response. */
export const plainHeaders: readonly Header[] = headers.filter((header) => !isHttpsOnly(header));

/** Headers for every HTTPS response. */
export const headersOverTls: readonly Header[] = headers;

export function securityHeaders(): RequestHandler {
  return (request, response, next) => {
    for (const [name, value] of plainHeaders) response.setHeader(name, value);
    // Never send HSTS over HTTP (RFC 6797, 7.2). With TRUST_PROXY, the proxy reports the client's protocol.
    if (request.secure) for (const [name, value] of httpsHeaders) response.setHeader(name, value);
    next();
  };
}
