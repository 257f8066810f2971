import type { Request } from 'express';
import type { ProblemCode } from '../../problems/problems';

const isId = (text: string): boolean => /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text);

/** For each not-found problem: the ID parameter, the resource type, and the route that searches by name. */
const idLookups: Partial<Record<ProblemCode, readonly [parameter: string, resource: string, searchRoute: string]>> = {
  'project-not-found': ['projectId', 'project', 'GET /v1/projects?q='],
  'schema-not-found': ['schemaId', 'schema', 'GET /v1/schemas?q='],
  'team-not-found': ['teamId', 'team', 'GET /v1/teams?name='],
  'user-not-found': ['userId', 'user', 'GET /v1/users?q='],
};

/** Returns a hint if the request shows a common mix-up: a name instead of an ID, or the wrong kind of credential. */
export function describeMistake(code: ProblemCode, request: Request): string | undefined {
  if (code === 'unauthenticated') return tokenHint(request.headers.authorization);
  if (code === 'invalid-api-key') return apiKeyHint(request.headers['x-api-key'] ?? request.params['apiKey']);
  const [parameter, resource, searchRoute] = idLookups[code] ?? [];
  if (parameter === undefined) return undefined;
  const body = request.body as Readonly<Record<string, unknown>> | null | undefined;
  const items: readonly unknown[] = Array.isArray(body?.['items']) ? body['items'] : [];
  const value = [request.params, body, ...items]
    .map((source) => (source as typeof body)?.[parameter])
    .find((candidate) => typeof candidate === 'string' && !isId(candidate));
  if (value === undefined) return undefined;
  // Do not echo the value: it may be a misplaced secret.
  return `${parameter} must be a ${resource} ID. To look up the ID by name, call ${searchRoute}NAME.`;
}

function tokenHint(authorization = ''): string | undefined {
  if (!/^Bearer cfg_/i.test(authorization)) return undefined;
  return (
    'This is an API key, which services use to read configs. Use an API token, which starts with cgt_, or an ' +
    'access token from POST /v1/auth/login.'
  );
}

function apiKeyHint(value: unknown): string | undefined {
  if (typeof value !== 'string') return undefined;
  if (/^(?:undefined|null|\$\{?\w+\}?)$/.test(value))
    return `The API key is the literal string "${value}", probably because a variable is not set.`;
  if (/^(?:cgt_|eyJ)/.test(value)) return "This is a user's token, not an API key. An API key starts with cfg_.";
  return undefined;
}
