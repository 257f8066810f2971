import { parseSpringRequest } from '@config-guardian/protocols';
import type { IncomingMessage } from 'node:http';
import type { ReadLevel } from '../../../common/http/request-context';
import { isApiKey } from '../../../access/projects/api-key';
import { type Representation, type SpringTarget, toSpringTarget } from '../response-cache';
import { findTarget } from '../read-target.rules';
import { basicPassword } from '../spring/basic-password';

/** A read in one of the common forms that the fast path handles. */
export interface FastTarget {
  readonly apiKey: string;
  /** Null to read all configs of the project. */
  readonly key: string | null;
  /** Set for a request of Spring's protocol, which has no `key`. */
  readonly spring?: SpringTarget;
  readonly level: ReadLevel;
  readonly representation: Representation;
  /** The minimum log index that the response must reflect. */
  readonly minIndex: number;
  /** The route pattern, as Express would set it, for metrics. */
  readonly route: { readonly path: string };
}

/** Matches only path segments that need no decoding. An invalid key is simply not found. */
const urlPattern = /^\/v1\/read(?:\/([\w.-]+))?(?:\/([\w.-]+))?(?:\?(.*))?$/;
/** Leaves text resources, and paths that the route would reject as too long, to the route. */
const springUrlPattern = /^\/spring\/((?:[\w.,()-]|%2C){1,300}\/(?:[\w.,-]|%2C){1,300}(\/\w+)?)(?:\?(.*))?$/;
const minIndexPattern = /^(?:(.+)&)?minIndex=(\d{1,16})(?:&(.+))?$/;
const routes = {
  twoSegments: { path: '/v1/read/:apiKey/:key' },
  oneSegment: { path: '/v1/read/:apiKeyOrKey' },
  none: { path: '/v1/read' },
  spring: { path: '/spring/:names/:profiles' },
  springAtLabel: { path: '/spring/:names/:profiles/:label' },
} as const;

type ReadOptions = Pick<FastTarget, 'level' | 'representation'>;

const plain: ReadOptions = { level: 'linearizable', representation: 'plain' };
const raw: ReadOptions = { level: 'linearizable', representation: 'raw' };
const localPlain: ReadOptions = { level: 'local', representation: 'plain' };
const localRaw: ReadOptions = { level: 'local', representation: 'raw' };
const text: ReadOptions = { level: 'linearizable', representation: 'text' };
const localText: ReadOptions = { level: 'local', representation: 'text' };
const queries: ReadonlyMap<string | undefined, ReadOptions> = new Map([
  [undefined, plain],
  ['consistency=linearizable', plain],
  ['consistency=local', localPlain],
  ['raw=true', raw],
  ['raw=true&consistency=local', localRaw],
  ['consistency=local&raw=true', localRaw],
  ['format=text', text],
  ['format=text&consistency=local', localText],
  ['consistency=local&format=text', localText],
]);

/**
 * Parses a read that the fast path handles. Returns undefined for any other request, valid or not, which is left to
 * the Express routes.
 */
export function parseFastTarget({ method, url = '', headers }: IncomingMessage): FastTarget | undefined {
  if (method !== 'GET' && method !== 'HEAD') return undefined;
  if (url.startsWith('/spring/')) return parseSpringTarget(url, headers.authorization);
  const [match, first, second, query] = urlPattern.exec(url) ?? [];
  const options = match === undefined ? undefined : parseQuery(query);
  const path = options && parsePath(headers['x-api-key'], first, second);
  if (!options || !path || (path.key === null && options.representation !== 'plain')) return undefined;
  return { ...path, ...options };
}

function parseSpringTarget(url: string, authorization: string | undefined): FastTarget | undefined {
  const [, path, label, query] = springUrlPattern.exec(url) ?? [];
  const options = parseQuery(query);
  const apiKey = basicPassword(authorization);
  if (path === undefined || apiKey === undefined || options?.representation !== 'plain') return undefined;
  try {
    const spring = toSpringTarget(parseSpringRequest(path));
    return { apiKey, key: null, spring, route: label ? routes.springAtLabel : routes.spring, ...options };
  } catch {
    // The route reports the error.
    return undefined;
  }
}

function parseQuery(query: string | undefined): (ReadOptions & Pick<FastTarget, 'minIndex'>) | undefined {
  const options = queries.get(query);
  if (options) return { ...options, minIndex: 0 };
  const [, before, minIndex, after] = minIndexPattern.exec(query ?? '') ?? [];
  if (minIndex === undefined || !Number.isSafeInteger(Number(minIndex))) return undefined;
  const rest = queries.get(before === undefined ? after : after === undefined ? before : `${before}&${after}`);
  return rest && { ...rest, minIndex: Number(minIndex) };
}

function parsePath(
  header: string | readonly string[] | undefined,
  first: string | undefined,
  second: string | undefined,
): Pick<FastTarget, 'apiKey' | 'key' | 'route'> | undefined {
  const target = findTarget(header, first, second);
  if (typeof target === 'string') return undefined;
  if (second !== undefined) return { ...target, route: routes.twoSegments };
  if (first === undefined) return { ...target, route: routes.none };
  // A segment that does not look like an API key is a config key.
  if (header === undefined && !isApiKey(first)) return undefined;
  return { ...target, route: routes.oneSegment };
}
