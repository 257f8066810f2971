import type { IncomingMessage } from 'node:http';

type Header = readonly [name: string, value: string];

/** The response headers that cross-origin pages may read. */
const exposedHeaders = [
  'ETag',
  'Location',
  'RateLimit-Limit',
  'RateLimit-Remaining',
  'RateLimit-Reset',
  'Retry-After',
  'X-Config-Age',
  'X-Config-Index',
  'X-Config-Scope',
  'X-Request-Id',
];

/** Without Access-Control-Max-Age, browsers repeat the preflight after five seconds. */
const preflightMaxAgeSeconds = 600;

const allowsAnyOrigin = (corsOrigins: readonly string[]): boolean => corsOrigins.includes('*');

/** Options for the CORS middleware, which also handles preflights. */
export const corsOptions = (corsOrigins: readonly string[]) => ({
  origin: allowsAnyOrigin(corsOrigins) ? '*' : [...corsOrigins],
  exposedHeaders,
  maxAge: preflightMaxAgeSeconds,
});

/** Whether responses depend on the Origin header. */
export const variesByOrigin = (corsOrigins: readonly string[] | null): boolean =>
  corsOrigins !== null && !allowsAnyOrigin(corsOrigins);

export const isPreflight = ({ method, headers }: IncomingMessage): boolean =>
  method === 'OPTIONS' && headers['access-control-request-method'] !== undefined;

/** The extra headers that the CORS middleware adds to a preflight response. */
export function preflightHeaders(corsOrigins: readonly string[], { headers }: IncomingMessage): readonly Header[] {
  const requestedHeaders = headers['access-control-request-headers'];
  return [
    ['Access-Control-Allow-Methods', 'GET,HEAD,PUT,PATCH,POST,DELETE'],
    ...(requestedHeaders ? [['Access-Control-Allow-Headers', requestedHeaders] as const] : []),
    ['Access-Control-Max-Age', String(preflightMaxAgeSeconds)],
    ['Vary', `${variesByOrigin(corsOrigins) ? 'Origin, ' : ''}Access-Control-Request-Headers`],
    ['Content-Length', '0'],
  ];
}

/**
 * The headers that the CORS middleware sets on other responses, keyed by request Origin. The `undefined` entry covers
 * unlisted origins and requests without an Origin.
 */
export function corsHeadersByOrigin(
  corsOrigins: readonly string[] | null,
): ReadonlyMap<string | undefined, readonly Header[]> {
  if (corsOrigins === null) return new Map([[undefined, []]]);
  const exposed: Header = ['Access-Control-Expose-Headers', exposedHeaders.join(',')];
  const headersFor = (origin: string): readonly Header[] => [['Access-Control-Allow-Origin', origin], exposed];
  if (allowsAnyOrigin(corsOrigins)) return new Map([[undefined, headersFor('*')]]);
  return new Map<string | undefined, readonly Header[]>([
    [undefined, [exposed]],
    ...corsOrigins.map((origin) => [origin, headersFor(origin)] as const),
  ]);
}
