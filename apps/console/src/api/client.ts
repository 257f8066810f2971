import createClient from 'openapi-fetch';
import { nodeUrl } from '../urls';
import { readJson, writeJson } from '../json/json-text';
import type { components, paths } from './api-types';
import { login } from './login';
import { health } from './node-health';
import { hasCode, problemOf, unreachable } from './problem';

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
    Promise.reject(signal.aborted ? error : unreachable());

async function send(request: Request): Promise<Response> {
  const { method, headers, signal } = request;
  // Buffer the body, because streaming a request requires HTTP/2.
  const body = method === 'GET' ? undefined : await request.text();
  for (let attempt = 1; ; attempt++) {
    const accessToken = await login.accessToken();
    headers.set('Authorization', `Bearer ${accessToken}`);
    const reply = await fetch(urlWithConsistency(request), { method, headers, signal, body }).catch(
      rejectAsUnreachable(signal),
    );
    if (reply.status !== 401 || attempt > 2 || (await isPasswordError(reply))) return reply;
    await login.renewRejectedToken(accessToken);
  }
}

/**
 * Whether the 401 is for a password in the body rather than for the access token. Such a request must not be retried,
 * because every attempt counts as a failed login.
 */
async function isPasswordError(reply: Response): Promise<boolean> {
  const body: unknown = await reply
    .clone()
    .json()
    .catch(() => undefined);
  return hasCode(problemOf(reply, body), 'invalid-credentials');
}

/** Requests a local read while the node has no quorum, since it can still serve those. */
function urlWithConsistency({ method, url }: Request): string {
  if (method !== 'GET' || health.get().status !== 'noQuorum') return url;
  return `${url}${url.includes('?') ? '&' : '?'}consistency=local`;
}

async function fetchExact(request: Request): Promise<Response> {
  const reply = await send(request);
  if (!reply.ok || !reply.headers.get('Content-Type')?.startsWith('application/json')) return reply;
  const text = await reply.text().catch(rejectAsUnreachable(request.signal));
  const headers = new Headers(reply.headers);
  // Without a length, openapi-fetch would parse the body itself.
  headers.set('Content-Length', String(text.length));
  return new ExactResponse(text, { status: reply.status, headers });
}

/** The public API client, typed from the OpenAPI document. */
export const api = createClient<paths>({
  baseUrl: nodeUrl,
  // Wrapped because openapi-fetch passes the headers as a second argument.
  bodySerializer: (body: unknown) => writeJson(body),
  fetch: fetchExact,
});

/** Opens a streaming response: a watch stream or a file download. */
export const openStream = (path: string, signal: AbortSignal): Promise<Response> => requestOrThrow(path, { signal });

/** Untyped request, for responses that have the same shape on several routes. */
export const requestJson = async <Result>(path: string, init: RequestInit): Promise<Result> =>
  (await (await requestOrThrow(path, init)).json()) as Result;

async function requestOrThrow(path: string, init: RequestInit): Promise<Response> {
  const reply = await send(new Request(nodeUrl + path, init));
  if (!reply.ok) throw problemOf(reply, await reply.json().catch(() => undefined));
  return reply;
}

interface Result<Data> {
  readonly data?: Data;
  readonly error?: unknown;
  readonly response: Response;
}

/** Returns the body of a successful response, or throws a `Problem`. */
export async function dataOf<Data>(reply: Promise<Result<Data>>): Promise<Data> {
  const { data, error, response } = await reply;
  if (!response.ok) throw problemOf(response, error);
  return data as Data;
}
