import { waitTimeoutMs } from '../common/eventually';
import { checkResponse } from './openapi-responses';
import { adminEmail, adminPassword } from '../node/remote-world';

export interface ApiResponse<Body = Record<string, unknown>> {
  readonly status: number;
  readonly body: Body;
  readonly headers: Headers;
}

/** An HTTP client for a node in another process, which may die mid-response. */
export class ApiClient {
  #token = '';

  constructor(readonly url: string) {}

  /** The Authorization header value, once logged in. */
  get authorization(): string {
    return `Bearer ${this.#token}`;
  }

  /** Rejects if the response is incomplete or does not match the OpenAPI document. */
  async send<Body = Record<string, unknown>>(
    method: string,
    path: string,
    body?: unknown,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<ApiResponse<Body>> {
    const response = await fetch(`${this.url}${path}`, {
      method,
      headers: {
        ...(this.#token !== '' && { authorization: this.authorization }),
        ...(body !== undefined && { 'content-type': 'application/json' }),
        ...headers,
      },
      ...(body !== undefined && { body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(waitTimeoutMs),
    });
    const text = await response.text();
    const { status } = response;
    const [type = ''] = (response.headers.get('content-type') ?? '').split(';');
    checkResponse(method.toLowerCase(), path, { status, type: type.trim(), text });
    return { status, body: (text === '' ? {} : JSON.parse(text)) as Body, headers: response.headers };
  }

  /** Like `send`, but returns the body and rejects unless the request succeeds. */
  async call<Body = Record<string, unknown>>(method: string, path: string, body?: unknown): Promise<Body> {
    const response = await this.send<Body>(method, path, body);
    if (response.status >= 300)
      throw new Error(`${method} ${path}: ${response.status} ${JSON.stringify(response.body)}`);
    return response.body;
  }

  async logIn(email = adminEmail, password = adminPassword): Promise<void> {
    const { accessToken } = await this.call<{ accessToken: string }>('POST', '/v1/auth/login', { email, password });
    this.#token = accessToken;
  }
}
