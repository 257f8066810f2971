import { randomUUID } from 'node:crypto';
import { eventually } from '../../support/common/eventually';
import { hangTimeoutMs } from '../timeout';
import { isAmbiguous, isRetryable, type NodeResponse, type Reply, replyText, send } from './request';

export const adminEmail = 'admin@example.com';
export const adminPassword = 'correct horse battery';

const timeoutMs = 5_000;
/** Password verification is deliberately slow. */
const loginTimeoutMs = 20_000;

export interface RequestOptions {
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  readonly timeoutMs?: number;
}

/** A client that acts as the system administrator. An access token from one node is valid on all of them. */
export class Administrator {
  #token = '';

  constructor(
    /** Returns the URLs of the nodes to use. */
    private readonly urls: () => readonly string[],
    private readonly password: () => string = () => adminPassword,
  ) {}

  get authorization(): Readonly<Record<string, string>> {
    return { authorization: `Bearer ${this.#token}` };
  }

  async logIn(): Promise<void> {
    this.#token = (await this.newTokens()).accessToken;
  }

  /** Logs in and returns the tokens, without storing them. */
  async newTokens(): Promise<{ readonly accessToken: string; readonly refreshToken: string }> {
    const body = { email: adminEmail, password: this.password() };
    const response = await this.#retryUntilSuccess((url) =>
      send(url, { method: 'POST', path: '/v1/auth/login', body, timeoutMs: loginTimeoutMs }),
    );
    return { accessToken: String(response.body['accessToken']), refreshToken: String(response.body['refreshToken']) };
  }

  /** Sends one request to one node. */
  send(url: string, method: string, path: string, request: RequestOptions = {}): Promise<Reply> {
    const headers = { ...this.authorization, ...request.headers };
    return send(url, { method, path, body: request.body, headers, timeoutMs: request.timeoutMs ?? timeoutMs });
  }

  /**
   * Sends the request to the nodes in turn until one succeeds, and returns the response body. An idempotency key
   * ensures that a retried write is applied only once.
   */
  async do(
    method: string,
    path: string,
    body?: unknown,
    options: Pick<RequestOptions, 'timeoutMs'> = {},
  ): Promise<NodeResponse['body']> {
    const headers: Record<string, string> = method === 'GET' ? {} : { 'idempotency-key': randomUUID() };
    return (
      await this.#retryUntilSuccess(
        (url) => this.send(url, method, path, { ...options, body, headers }),
        `${method} ${path}`,
      )
    ).body;
  }

  async #retryUntilSuccess(
    request: (url: string) => Promise<Reply>,
    description = 'logging in',
  ): Promise<NodeResponse> {
    const find = async (seen: (text: string) => string): Promise<NodeResponse | undefined> => {
      for (const url of this.urls()) {
        const reply = await request(url);
        if (reply.type === 'response' && reply.status < 300) return reply;
        const text = seen(replyText(reply));
        if (!isRetryable(reply) && !isAmbiguous(reply)) throw new Error(`${description}: ${text}`);
      }
      return undefined;
    };
    return eventually(description, find, hangTimeoutMs);
  }
}
