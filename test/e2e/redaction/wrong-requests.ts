import { fillPath, type Operation } from '../../support/http/operations';

export interface WrongRequest {
  readonly what: string;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

interface LeakOptions {
  /** Valid path parameters for the operation. */
  readonly validParameters: Readonly<Record<string, string | number>>;
  readonly accessToken: string;
  readonly secret: string;
  /** Whether the secret is a credential issued by this service, which can be recognized anywhere by its format. */
  readonly hasKnownFormat: boolean;
}

const json = { 'Content-Type': 'application/json' };
/** Excludes X-Request-Id, which is echoed on purpose (see the conventions in api.md). */
const headersWithValues = [
  'Idempotency-Key',
  'If-Match',
  'If-None-Match',
  'Last-Event-ID',
  'Accept',
  'Accept-Encoding',
];
const otherHeaders = ['Cookie', 'X-Api-Key', 'Proxy-Authorization', 'Referer', 'Origin', 'User-Agent', 'traceparent'];

/** Builds variants of one operation with the secret in every place where a confused client could put it. */
export function wrongRequests(
  { method, path, query, members }: Operation,
  options: LeakOptions,
): readonly WrongRequest[] {
  const { validParameters, accessToken, secret, hasKnownFormat } = options;
  const authorized = { Authorization: `Bearer ${accessToken}` };
  const validPath = fillPath(path, validParameters);
  const parameters = [...query, 'password', 'apiKey', 'access_token', 'refreshToken'];
  const requests: WrongRequest[] = [
    ...parameters.map((name) => ({
      what: `query ${name}`,
      method,
      headers: authorized,
      path: `${validPath}?${name}=${encodeURIComponent(secret)}`,
    })),
    ...[...headersWithValues, ...otherHeaders].map((name) => ({
      what: `header ${name}`,
      method,
      path: validPath,
      headers: { ...authorized, [name]: secret },
    })),
    ...['Bearer', 'Basic', 'Digest', ''].map((scheme) => ({
      what: `authorization ${scheme}`,
      method,
      path: validPath,
      headers: { Authorization: `${scheme} ${secret}`.trim() },
    })),
    { what: 'another method', method: 'TRACE', path: validPath, headers: authorized },
  ];
  if (hasKnownFormat) requests.push(...inPath({ method, path, validParameters, authorized, secret }));
  return method === 'get'
    ? requests
    : [...requests, ...inBody({ method, path: validPath, authorized, secret, members })];
}

interface PathOptions extends Pick<LeakOptions, 'validParameters' | 'secret'> {
  readonly method: string;
  readonly path: string;
  readonly authorized: Readonly<Record<string, string>>;
}

function inPath({ method, path, validParameters, authorized, secret }: PathOptions): readonly WrongRequest[] {
  const parameterNames = [...path.matchAll(/\{([^}]+)\}/g)].map(([, name = '']) => name);
  const paths = parameterNames.map((name) => fillPath(path, { ...validParameters, [name]: secret }));
  const variants = [...paths, `${fillPath(path, validParameters)}/${secret}`, `/elsewhere/${secret}`];
  return variants.map((variant) => ({ what: 'path', method, path: variant, headers: authorized }));
}

function inBody(options: {
  readonly method: string;
  readonly path: string;
  readonly authorized: Readonly<Record<string, string>>;
  readonly secret: string;
  readonly members: readonly string[];
}): readonly WrongRequest[] {
  const { method, path, authorized, secret, members } = options;
  const bodies: readonly (readonly [string, string])[] = [
    ['not JSON', secret],
    ['truncated', `{"password":"${secret}`],
    ['with trailing data', `{"password":"${secret}"} ${secret}`],
    ['with a duplicate field', `{"password":"${secret}","password":"${secret}"}`],
    ['with an out-of-range number', `{"password":"${secret}","n":1e400}`],
    ['a string', JSON.stringify(secret)],
    ['a list', JSON.stringify([secret])],
    ['unknown fields', JSON.stringify({ unknown: secret, password_: { nested: [secret] } })],
    ...[secret, [secret], { nested: secret }].map(
      (value) =>
        [
          `fields of type ${Array.isArray(value) ? 'list' : typeof value}`,
          JSON.stringify(Object.fromEntries(members.map((name) => [name, value]))),
        ] as const,
    ),
  ];
  const headers = { ...authorized, ...json };
  return [
    ...bodies.map(([what, body]) => ({ what: `body ${what}`, method, path, headers, body })),
    {
      what: 'body with an invalid Content-Type',
      method,
      path,
      headers: { ...headers, 'Content-Type': secret },
      body: secret,
    },
    {
      what: 'body with an invalid Content-Encoding',
      method,
      path,
      headers: { ...headers, 'Content-Encoding': secret },
      body: secret,
    },
  ];
}
