import { once } from 'node:events';
import { Agent, type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';

/** Calls a route below /v1 as one user, and throws unless it succeeds. */
export type ApiSession = <Result = { id: string }>(method: string, path: string, body?: object) => Promise<Result>;

/** `fetch` and the global agent may use the user's proxy. */
const agent = new Agent();

export async function logIn(url: string, email: string, password: string): Promise<ApiSession> {
  const headers: Record<string, string> = { 'content-type': 'application/json' };
  async function call<Result>(method: string, path: string, body?: object): Promise<Result> {
    const outgoing = request(`${url}/v1${path}`, { method, headers, agent }).end(JSON.stringify(body));
    const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
    const result = JSON.parse(await text(response)) as Result & { readonly detail?: string };
    if (Number(response.statusCode) >= 400) throw new Error(`${method} /v1${path} failed: ${result.detail}`);
    return result;
  }
  const { accessToken } = await call<{ accessToken: string }>('POST', '/auth/login', { email, password });
  headers['authorization'] = `Bearer ${accessToken}`;
  return call;
}
