import createClient from 'openapi-fetch';
import { nodeUrl } from '../address';
import { readJson, writeJson } from '../json/json-text';
import type { components, paths } from './api-types';
import { login } from './login';
import { health } from './node-health';
import { hasCode, problemOf, unreachable } from './problem';

export type Shapes = components['schemas'];

/** A response whose `json()` preserves the exact source text of stored values. */
class ExactResponse extends Response {
  override async json(): Promise<unknown> {
    return readJson(await this.text());
  }
}

/** Treats a truncated response like no response: the outcome is unknown in both cases. */
const lost =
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
    const answer = await fetch(withFreshness(request), { method, headers, signal, body }).catch(lost(signal));
    if (answer.status !== 401 || attempt > 2 || (await isAboutPassword(answer))) return answer;
    await login.refuse(accessToken);
  }
}

/**
 * Whether the 401 is for a password in the body rather than for the access token. Such a request must not be retried,
 * because every attempt counts as a failed login.
 */
async function isAboutPassword(answer: Response): Promise<boolean> {
  const body: unknown = await answer
    .clone()
    .json()
    .catch(() => undefined);
  return hasCode(problemOf(answer, body), 'invalid-credentials');
}

/** Requests a local read while the node has no quorum, since it can still serve those. */
function withFreshness({ method, url }: Request): string {
  if (method !== 'GET' || health.get().is !== 'noQuorum') return url;
  return `${url}${url.includes('?') ? '&' : '?'}consistency=local`;
}

async function exactly(request: Request): Promise<Response> {
  const answer = await send(request);
  if (!answer.ok || !answer.headers.get('Content-Type')?.startsWith('application/json')) return answer;
  const text = await answer.text().catch(lost(request.signal));
  const headers = new Headers(answer.headers);
  // Without a length, openapi-fetch would parse the body itself.
  headers.set('Content-Length', String(text.length));
  return new ExactResponse(text, { status: answer.status, headers });
}

/** The public API client, typed from the OpenAPI document. */
export const api = createClient<paths>({
  baseUrl: nodeUrl,
  // Wrapped because openapi-fetch passes the headers as a second argument.
  bodySerializer: (body: unknown) => writeJson(body),
  fetch: exactly,
});

/** Opens a streaming response: a watch stream or a file download. */
export const openStream = (path: string, signal: AbortSignal): Promise<Response> => ask(path, { signal });

/** Untyped request, for responses that have the same shape on several routes. */
export const askFor = async <Answer>(path: string, init: RequestInit): Promise<Answer> =>
  (await (await ask(path, init)).json()) as Answer;

async function ask(path: string, init: RequestInit): Promise<Response> {
  const answer = await send(new Request(nodeUrl + path, init));
  if (!answer.ok) throw problemOf(answer, await answer.json().catch(() => undefined));
  return answer;
}

interface Answer<Data> {
  readonly data?: Data;
  readonly error?: unknown;
  readonly response: Response;
}

/** Returns the body of a successful response, or throws a `Problem`. */
export async function dataOf<Data>(answer: Promise<Answer<Data>>): Promise<Data> {
  const { data, error, response } = await answer;
  if (!response.ok) throw problemOf(response, error);
  return data as Data;
}
