import type { AgentValues } from '../agent-values';
import type { Answer } from './answer';
import { configAnswer, configsAnswer, healthAnswer } from './config-answers';
import { flagAnswer, flagProblemAnswer, flagsAnswer } from './flag-answers';
import { problemAnswer, RefusedRequest } from './refused-request';

interface Route {
  readonly method: 'GET' | 'POST';
  readonly answer: (values: AgentValues) => Answer;
}

const flagsPath = '/ofrep/v1/evaluate/flags';

/** Throws a 404 error for an unknown path. */
export function routeTo(path: string): Route {
  const key = behind('/configs/', path);
  const flag = behind(`${flagsPath}/`, path);
  if (path === '/health') return { method: 'GET', answer: healthAnswer };
  if (path === '/configs') return { method: 'GET', answer: configsAnswer };
  if (key !== undefined) return { method: 'GET', answer: (values) => configAnswer(values, decoded(key)) };
  if (path === flagsPath) return { method: 'POST', answer: flagsAnswer };
  if (flag !== undefined) return { method: 'POST', answer: (values) => flagAnswer(values, decoded(flag)) };
  throw new RefusedRequest(
    404,
    'route-not-found',
    `Path not found. The agent serves /configs, /configs/KEY, /health and ${flagsPath}/FLAG.`,
  );
}

/** Formats an error as OFREP or as problem details, depending on the path. */
export function failureAnswer(path: string, error: unknown): Answer {
  const refused =
    error instanceof RefusedRequest
      ? error
      : new RefusedRequest(500, 'internal-error', `Internal error: ${String(error)}`);
  if (!path.startsWith('/ofrep/')) return problemAnswer(refused);
  const flag = behind(`${flagsPath}/`, path);
  return flagProblemAnswer(flag && (tryToDecode(flag) ?? flag), refused);
}

const behind = (start: string, path: string): string | undefined =>
  path.startsWith(start) ? path.slice(start.length) : undefined;

function decoded(text: string): string {
  const found = tryToDecode(text);
  if (found !== undefined) return found;
  throw new RefusedRequest(400, 'malformed-request', `Invalid path ${text}: encode a percent sign in the path as %25.`);
}

function tryToDecode(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch {
    return undefined;
  }
}
