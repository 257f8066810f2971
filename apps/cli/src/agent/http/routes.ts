import type { AgentValues } from '../agent-values';
import type { Reply } from './reply';
import { configReply, configsReply, healthReply } from './config-replies';
import { type FlagContext, flagErrorReply, flagReply, flagsReply } from './flag-replies';
import { problemReply, RequestError } from './request-error';
import { springReply } from './spring-replies';

type Route =
  | {
      readonly method: 'GET';
      readonly handle: (values: AgentValues, query: URLSearchParams, accept?: string) => Reply | Promise<Reply>;
    }
  | { readonly method: 'POST'; readonly handle: (values: AgentValues, context: FlagContext) => Reply };

const flagsPath = '/ofrep/v1/evaluate/flags';

/** Throws a 404 error for an unknown path. */
export function findRoute(path: string): Route {
  const key = stripPrefix('/configs/', path);
  const flag = stripPrefix(`${flagsPath}/`, path);
  if (path === '/health') return { method: 'GET', handle: healthReply };
  if (path === '/configs') return { method: 'GET', handle: configsReply };
  if (key !== undefined)
    return { method: 'GET', handle: (values, query) => configReply(values, decodeSegment(key), query) };
  if (path === flagsPath) return { method: 'POST', handle: flagsReply };
  if (flag !== undefined)
    return { method: 'POST', handle: (values, context) => flagReply(values, decodeSegment(flag), context) };
  const spring = stripPrefix('/spring/', path);
  if (spring !== undefined)
    return { method: 'GET', handle: (values, query, accept) => springReply(values, spring, { query, accept }) };
  throw new RequestError(
    404,
    'route-not-found',
    `Path not found. The agent serves /configs, /configs/KEY, /health and ${flagsPath}/FLAG, and Spring's protocol under /spring.`,
  );
}

/** Formats an error as OFREP or as problem details, depending on the path. */
export function errorReply(path: string, error: unknown): Reply {
  const requestError =
    error instanceof RequestError ? error : new RequestError(500, 'internal-error', `Internal error: ${String(error)}`);
  if (!path.startsWith('/ofrep/')) return problemReply(requestError);
  const flag = stripPrefix(`${flagsPath}/`, path);
  return flagErrorReply(flag && (tryToDecode(flag) ?? flag), requestError);
}

const stripPrefix = (prefix: string, path: string): string | undefined =>
  path.startsWith(prefix) ? path.slice(prefix.length) : undefined;

function decodeSegment(text: string): string {
  const result = tryToDecode(text);
  if (result !== undefined) return result;
  throw new RequestError(400, 'malformed-request', `Invalid path ${text}: encode a percent sign in the path as %25.`);
}

function tryToDecode(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch {
    return undefined;
  }
}
