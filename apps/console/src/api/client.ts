import createClient from 'openapi-fetch';
import { nodeUrl } from './urls';
import { readJson, writeJson } from '../json/json-text';
import type { components, paths } from './api-types';
import { recordLogIndex } from './log-index';
import { login } from './login';
import { health } from './node-health';
import { hasCode, problemOf, unreachableProblem } from './problem';

export type ApiSchemas = components['schemas'];

/** A response whose `json()` preserves the exact source text of stored values. */
class ExactResponse extends Response {
  override async json(): Promise<unknown> {
    return readJson(await this.text());
  }
}

/** Treats a truncated response like no response: the outcome is unknown in both cases. */
const rejectAsUnreachable =
  (signal: AbortSignal) =>
  (error: unknown): Promise<never> =>
    Promise.reject(signal.aborted ? error : unreachableProblem());

async function send(request: Request): Promise<Response> {
  const { method, headers, signal } = request;
  // Buffer the body, because streaming a request requires HTTP/2.
  const body = method === 'GET' ? undefined : await request.text();
  for (let attempt = 1; ; attempt++) {
    const accessToken = await login.accessToken();
    headers.set('Authorization', `Bearer ${accessToken}`);
    const response = await fetch(urlWithConsistency(request), {
      method,
      headers,
      signal,
      body,
      redirect: 'manual',
    }).catch(rejectAsUnreachable(signal));
    const index = response.headers.get('X-Config-Index');
    if (index !== null) recordLogIndex(index);
    // Nodes send this header with every successful response. A proxy's own response lacks it.
    else if (response.ok) throw problemOf(response, undefined);
    if (response.status !== 401 || attempt > 2 || !(await isTokenError(response))) return response;
    await login.renewRejectedToken(accessToken);
  }
}

/**
 * Whether the 401 is for the access token, rather than from a proxy or for a password in the body. A wrong password
 * must not be retried, because every attempt counts as a failed login.
 */
async function isTokenError(response: Response): Promise<boolean> {
  const body: unknown = await response
    .clone()
    .json()
    .catch(() => undefined);
  return !hasCode(problemOf(response, body), 'invalid-credentials', 'proxy-response');
}

/** Adds `consistency=local` to reads while the node has no quorum, because the node can still serve local reads. */
function urlWithConsistency({ method, url }: Request): string {
  if (method !== 'GET' || health.get().status !== 'noQuorum') return url;
  return `${url}${url.includes('?') ? '&' : '?'}consistency=local`;
}

/** Sends a request and wraps a JSON response in `ExactResponse`. */
async function fetchExact(request: Request): Promise<Response> {
  const response = await send(request);
  if (!response.ok || !response.headers.get('Content-Type')?.startsWith('application/json')) return response;
  const text = await response.text().catch(rejectAsUnreachable(request.signal));
  const headers = new Headers(response.headers);
  // Without a length, openapi-fetch would parse the body itself.
  headers.set('Content-Length', String(text.length));
  return new ExactResponse(text, { status: response.status, headers });
}

/** The public API client, typed from the OpenAPI document. */
export const api = createClient<paths>({
  baseUrl: nodeUrl,
  // Wrapped because openapi-fetch passes the headers as a second argument.
  bodySerializer: (body: unknown) => writeJson(body),
  fetch: fetchExact,
});

/** Opens a streaming response, for a file download. */
export const openStream = (path: string, signal: AbortSignal): Promise<Response> => requestOrThrow(path, { signal });

/** Untyped request, for responses that have the same shape on several routes. */
export const requestJson = async <Result>(path: string, init: RequestInit): Promise<Result> =>
  (await (await requestOrThrow(path, init)).json()) as Result;

async function requestOrThrow(path: string, init: RequestInit): Promise<Response> {
  const response = await send(new Request(nodeUrl + path, init));
  if (!response.ok) throw problemOf(response, await response.json().catch(() => undefined));
  return response;
}

interface Result<Data> {
  readonly data?: Data;
  readonly error?: unknown;
  readonly response: Response;
}

/** Returns the body of a successful response, or throws a `Problem`. */
export async function dataOf<Data>(request: Promise<Result<Data>>): Promise<Data> {
  const { data, error, response } = await request;
  if (!response.ok) throw problemOf(response, error);
  return data as Data;
}
